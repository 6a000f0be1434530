package io.hotfleet.console.rehearsal;

import io.hotfleet.console.page.Address;
import io.hotfleet.console.rehearsal.Rehearsals.Rehearsal;
import io.hotfleet.console.rehearsal.Rehearsals.RehearsalPage;
import io.hotfleet.console.rehearsal.Rehearsals.Report;
import io.hotfleet.console.rehearsal.Rehearsals.Strategy;
import io.quarkus.qute.TemplateInstance;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import org.eclipse.microprofile.rest.client.inject.RestClient;
import org.jboss.resteasy.reactive.RestQuery;

/// Past rehearsals, and those under way.
@Path("/rehearsals")
@Produces(MediaType.TEXT_HTML)
@RunOnVirtualThread
class RehearsalResource {
    static final List<String> STRATEGIES = List.of("HOTPATCH", "HOTPATCH_AFTER_FIXES", "CUMULATIVE");

    private final Rehearsals rehearsals;
    private final Clock clock;

    RehearsalResource(@RestClient Rehearsals rehearsals, Clock clock) {
        this.clock = clock;
        this.rehearsals = rehearsals;
    }

    record RehearsalList(RehearsalPage page) implements TemplateInstance {}

    /// @param report null where there is none, or not yet
    /// @param strategies in the order in which they are compared
    /// @param plot null without a report
    /// @param pace null unless it runs and has come some way
    record RehearsalFigures(Rehearsal rehearsal, Report report, List<Compared> strategies, RestartPlot plot, Pace pace)
            implements TemplateInstance {}

    /// If it goes on as it went so far.
    record Pace(long reportsPerSecond, long secondsLeft) {}

    record Compared(String name, Strategy figures) {}

    @GET
    public TemplateInstance list(@RestQuery String after) {
        return new RehearsalList(rehearsals.page(after));
    }

    @GET
    @Path("{id}")
    public TemplateInstance show(@PathParam("id") String id) {
        Rehearsal rehearsal = rehearsals.one(id);
        if (!rehearsal.state().equals("DONE")) {
            return new RehearsalFigures(rehearsal, null, List.of(), null, pace(rehearsal));
        }
        Report report = rehearsals.figures(id);
        List<Compared> strategies = STRATEGIES.stream()
                .filter(report.strategies()::containsKey)
                .map(name -> new Compared(name, report.strategies().get(name)))
                .toList();
        return new RehearsalFigures(rehearsal, report, strategies, RestartPlot.of(strategies), null);
    }

    /// As the service wrote it: with a style of its own, for which alone this address has other rules than all others.
    @GET
    @Path("{id}/report")
    public String report(@PathParam("id") String id, @RestQuery String lang) {
        return rehearsals.report(id, lang);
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

    private Pace pace(Rehearsal rehearsal) {
        long seconds = Duration.between(rehearsal.createdAt(), clock.instant()).toSeconds();
        int percent = rehearsal.percent();
        return seconds < 1 || percent == 0
                ? null
                : new Pace(rehearsal.reports() / seconds, seconds * (100 - percent) / percent);
    }
}
