package io.hotfleet.console.rehearsal;

import io.hotfleet.console.fleet.Prices;
import io.hotfleet.console.fleet.WorkCard;
import io.hotfleet.console.page.Address;
import io.hotfleet.console.page.CsvDownload;
import io.hotfleet.domain.pricing.PricePlan;
import io.hotfleet.domain.time.ComingYear;
import io.hotfleet.report.check.CheckReport;
import io.hotfleet.report.check.Explanation;
import io.hotfleet.report.stress.StressReport;
import io.quarkus.qute.TemplateInstance;
import io.quarkus.runtime.annotations.RegisterResources;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.List;
import java.util.UUID;
import org.eclipse.microprofile.rest.client.inject.RestClient;
import org.jboss.resteasy.reactive.RestQuery;
import org.jboss.resteasy.reactive.client.api.ClientMultipartForm;

/// The one page that takes files. It leads to a check and a rehearsal, or to the steps of [SetupResource]. Nothing is
/// stored in between: the browser sends the files again with each request.
@Path("/start")
@Produces(MediaType.TEXT_HTML)
@RunOnVirtualThread
@RegisterResources(globs = "example/*")
class NewRehearsalResource {
    /// The report of a larger rehearsal does not list its machines: each of its pages would have to load them.
    private static final int LISTED_MACHINES_MAX = 20_000;

    private final Rehearsals rehearsals;
    private final Prices prices;
    private final ResultReader reader;
    private final Clock clock;

    NewRehearsalResource(
            @RestClient Rehearsals rehearsals, @RestClient Prices prices, ResultReader reader, Clock clock) {
        this.rehearsals = rehearsals;
        this.prices = prices;
        this.reader = reader;
        this.clock = clock;
    }

    /// @param checked null before files were sent
    record NewRehearsal(
            List<PricePlan> plans, LocalDate today, YearMonth from, YearMonth to, boolean example, Checked checked)
            implements TemplateInstance {}

    record Checked(CheckReport report, ResultReader.Listing machines, List<WorkCard> work, List<Explained> explained) {}

    record Explained(Explanation why, List<WorkCard.Instruction> steps) {}

    /// @param check if present, the template selects the check instead of the setup
    /// @param fleet the one to update, which the script passes on
    @GET
    public TemplateInstance ask(@RestQuery boolean example, @RestQuery String check, @RestQuery String fleet) {
        return page(example, example ? check(RehearsalForm.ofExample(), new MachineSelection(), null) : null);
    }

    @GET
    @Path("example.yaml")
    @Produces("application/yaml")
    public Response example() {
        return CsvDownload.attachment(RehearsalForm.EXAMPLE_FILE, "application/yaml", RehearsalForm.exampleFile());
    }

    @POST
    @Consumes(MediaType.MULTIPART_FORM_DATA)
    public TemplateInstance preview(
            @BeanParam RehearsalForm form, @BeanParam MachineSelection selection, @RestQuery String explain) {
        return page(form.usesExample(), check(form, selection, explain));
    }

    @POST
    @Path("download/{format}")
    @Consumes(MediaType.MULTIPART_FORM_DATA)
    public Response download(
            @PathParam("format") String format,
            @BeanParam RehearsalForm form,
            @BeanParam MachineSelection selection,
            @RestQuery String lang) {
        ClientMultipartForm request = form.check().attribute("lang", "de".equals(lang) ? "de" : "en", null);
        return switch (format) {
            case "csv" -> reader.csv("check", rehearsals.check(request), selection, List.of());
            case "html" -> CsvDownload.attachment("check.html", MediaType.TEXT_HTML, rehearsals.checkAsPage(request));
            case "stress" ->
                CsvDownload.attachment(
                        "stress.html",
                        MediaType.TEXT_HTML,
                        rehearsals.stressAsPage(
                                form.uploads().attribute("lang", "de".equals(lang) ? "de" : "en", null)));
            case "xlsx" -> CsvDownload.attachment("check.xlsx", Rehearsals.XLSX, rehearsals.checkAsWorkbook(request));
            case "ps1" -> CsvDownload.attachment("fix.ps1", Rehearsals.POWERSHELL, rehearsals.checkAsScript(request));
            default -> throw new NotFoundException();
        };
    }

    record StressResult(StressReport report) implements TemplateInstance {}

    @POST
    @Path("stress")
    @Consumes(MediaType.MULTIPART_FORM_DATA)
    public TemplateInstance stress(@BeanParam RehearsalForm form) {
        return new StressResult(rehearsals.stress(form.uploads()));
    }

    @POST
    @Path("rehearsal")
    @Consumes(MediaType.MULTIPART_FORM_DATA)
    public Response start(@BeanParam RehearsalForm form) {
        int machines = reader.read(rehearsals.check(form.check()), CheckReport.class, new MachineSelection())
                .report()
                .servers();
        ClientMultipartForm request =
                form.rehearsal().attribute("detail", String.valueOf(machines <= LISTED_MACHINES_MAX), null);
        return Address.seeOther(
                "/rehearsals/{id}",
                rehearsals.begin(UUID.randomUUID().toString(), request).id());
    }

    private Checked check(RehearsalForm form, MachineSelection selection, String explain) {
        ResultReader.Result<CheckReport> result =
                reader.read(rehearsals.check(form.check()), CheckReport.class, selection);
        List<Explained> explained = form.question(explain).map(rehearsals::explain).orElse(List.of()).stream()
                .map(why -> new Explained(why, WorkCard.nextSteps(why)))
                .toList();
        return new Checked(
                result.report(), result.machines(), WorkCard.of(result.report().workList()), explained);
    }

    private TemplateInstance page(boolean example, Checked checked) {
        Instant now = clock.instant();
        return new NewRehearsal(
                prices.plans().items(),
                LocalDate.now(clock),
                ComingYear.from(now),
                ComingYear.to(now),
                example,
                checked);
    }
}
