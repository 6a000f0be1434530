package io.hotfleet.console.rehearsal;

import io.hotfleet.console.fleet.WorkCard;
import io.hotfleet.console.page.Address;
import io.hotfleet.console.page.CsvDownload;
import io.hotfleet.report.rehearsal.RehearsalView;
import io.hotfleet.report.rehearsal.Report;
import io.hotfleet.report.rehearsal.Report.Strategy;
import io.hotfleet.rest.Page;
import io.quarkus.qute.TemplateInstance;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import org.eclipse.microprofile.rest.client.inject.RestClient;
import org.jboss.resteasy.reactive.RestQuery;

/// Past rehearsals, and those under way.
@Path("/rehearsals")
@Produces(MediaType.TEXT_HTML)
@RunOnVirtualThread
class RehearsalResource {
    static final List<String> STRATEGIES = List.of("HOTPATCH", "HOTPATCH_AFTER_FIXES", "CUMULATIVE");

    private final Rehearsals rehearsals;
    private final ResultReader reader;
    private final Clock clock;

    RehearsalResource(@RestClient Rehearsals rehearsals, ResultReader reader, Clock clock) {
        this.reader = reader;
        this.clock = clock;
        this.rehearsals = rehearsals;
    }

    record RehearsalList(Page<RehearsalView> page) implements TemplateInstance {}

    /// @param report null where there is none, or not yet
    /// @param strategies in the order in which they are compared
    /// @param plot null without a report
    /// @param pace null unless it runs and has come some way
    /// @param machines null without a report
    record RehearsalFigures(
            RehearsalView rehearsal,
            Report report,
            ResultReader.Listing machines,
            List<WorkCard> work,
            List<Compared> strategies,
            RestartPlot plot,
            Pace pace)
            implements TemplateInstance {}

    record RehearsedMachines(RehearsalView rehearsal, ResultReader.Listing machines, List<String> strategies)
            implements TemplateInstance {}

    record BackLink(RehearsalView rehearsal) implements TemplateInstance {}

    /// If it goes on as it went so far.
    record Pace(long reportsPerSecond, long secondsLeft) {}

    record Compared(String name, Strategy figures) {
        static List<Compared> all(Report report) {
            return STRATEGIES.stream()
                    .filter(report.strategies()::containsKey)
                    .map(name -> new Compared(name, report.strategies().get(name)))
                    .toList();
        }
    }

    @GET
    public TemplateInstance list(@RestQuery String after) {
        return new RehearsalList(rehearsals.page(after));
    }

    @GET
    @Path("{id}")
    public TemplateInstance show(@PathParam("id") String id) {
        RehearsalView rehearsal = rehearsals.one(id);
        if (!rehearsal.state().equals("DONE")) {
            return new RehearsalFigures(rehearsal, null, null, List.of(), List.of(), null, pace(rehearsal));
        }
        ResultReader.Result<Report> result = reader.read(rehearsals.figures(id), Report.class, new MachineSelection());
        Report report = result.report();
        List<Compared> strategies = Compared.all(report);
        return new RehearsalFigures(
                rehearsal,
                report,
                result.machines(),
                WorkCard.of(report.workList()),
                strategies,
                RestartPlot.of(strategies),
                null);
    }

    @GET
    @Path("{id}/machines")
    public TemplateInstance machines(@PathParam("id") String id, @BeanParam MachineSelection selection) {
        return new RehearsedMachines(
                rehearsals.one(id),
                reader.read(rehearsals.figures(id), Report.class, selection).machines(),
                STRATEGIES);
    }

    @GET
    @Path("{id}/machines.csv")
    @Produces(CsvDownload.MEDIA_TYPE)
    public Response exportMachines(@PathParam("id") String id, @BeanParam MachineSelection selection) {
        return reader.csv(rehearsals.one(id).fleet() + "-machines", rehearsals.figures(id), selection, STRATEGIES);
    }

    @GET
    @Path("{id}/download/{format}")
    public Response download(@PathParam("id") String id, @PathParam("format") String format, @RestQuery String lang) {
        String file = rehearsals.one(id).fleet() + "-rehearsal." + format;
        return switch (format) {
            case "csv" -> CsvDownload.attachment(file, CsvDownload.MEDIA_TYPE, rehearsals.table(id));
            case "json" -> CsvDownload.attachment(file, MediaType.APPLICATION_JSON, rehearsals.figures(id));
            case "html" -> CsvDownload.attachment(file, "text/html;charset=UTF-8", rehearsals.report(id, lang));
            default -> throw new NotFoundException();
        };
    }

    /// The report with a link back. It has inline styles, so this address has its own content security policy.
    @GET
    @Path("{id}/report")
    public String report(@PathParam("id") String id, @RestQuery String lang) {
        String report = rehearsals.report(id, lang);
        String back = new BackLink(rehearsals.one(id)).render();
        return report.replaceFirst("<body>", Matcher.quoteReplacement("<body>" + back));
    }

    /// The same call would remove one that has ended while the page was open.
    @POST
    @Path("{id}/cancel")
    public Response cancel(@PathParam("id") String id) {
        if (rehearsals.one(id).endedAt() == null) {
            rehearsals.remove(id);
        }
        return Address.seeOther("/rehearsals/{id}", id);
    }

    private Pace pace(RehearsalView rehearsal) {
        long seconds = Duration.between(rehearsal.createdAt(), clock.instant()).toSeconds();
        int percent = rehearsal.percent();
        return seconds < 1 || percent == 0
                ? null
                : new Pace(rehearsal.reports() / seconds, seconds * (100 - percent) / percent);
    }
}
