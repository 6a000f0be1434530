package io.hotfleet.console.rehearsal;

import io.hotfleet.console.fleet.Prices;
import io.hotfleet.console.fleet.WorkCard;
import io.hotfleet.console.page.Address;
import io.hotfleet.console.page.CsvDownload;
import io.hotfleet.domain.eligibility.Remedy;
import io.hotfleet.domain.pricing.PricePlan;
import io.hotfleet.domain.time.ComingYear;
import io.hotfleet.report.Format;
import io.hotfleet.report.check.CheckReport;
import io.hotfleet.report.check.Explanation;
import io.hotfleet.report.plan.PlanReport;
import io.hotfleet.report.stress.StressReport;
import io.hotfleet.report.wording.Language;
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
import java.io.IOException;
import java.io.InputStream;
import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import org.eclipse.microprofile.rest.client.inject.RestClient;
import org.jboss.resteasy.reactive.RestQuery;
import org.jboss.resteasy.reactive.client.api.ClientMultipartForm;

/// The one page that takes files. It leads through the steps of [SetupResource] to the answers of [AnswerResource], a
/// check and a rehearsal. Nothing is stored in between: the browser sends the files again with each request.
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

    record NewRehearsal(List<PricePlan> plans, LocalDate today, YearMonth from, YearMonth to)
            implements TemplateInstance {}

    /// @param singleFacts the cards that each read one fact, if another card collects the inventory
    record Checked(
            CheckReport check,
            ResultReader.Listing machines,
            List<WorkCard> work,
            List<WorkCard> singleFacts,
            List<Explained> explained)
            implements TemplateInstance {}

    record Explained(Explanation why, List<WorkCard.Instruction> steps) {}

    /// The page's script reads the parameters.
    ///
    /// @param check if present, the page begins with the work list
    /// @param fleet the one to update
    @GET
    public TemplateInstance ask(@RestQuery boolean example, @RestQuery String check, @RestQuery String fleet) {
        Instant now = clock.instant();
        return new NewRehearsal(prices.plans().items(), LocalDate.now(clock), ComingYear.from(now), ComingYear.to(now));
    }

    @GET
    @Path("example.yaml")
    @Produces("application/yaml")
    public Response example() throws IOException {
        try (InputStream file = NewRehearsalResource.class.getResourceAsStream("/example/woodgrove.yaml")) {
            return CsvDownload.attachment("woodgrove.yaml", "application/yaml", file.readAllBytes());
        }
    }

    @POST
    @Consumes(MediaType.MULTIPART_FORM_DATA)
    public TemplateInstance preview(
            @BeanParam RehearsalForm form, @BeanParam MachineSelection selection, @RestQuery String explain) {
        return check(form, selection, explain);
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
            case "plan" ->
                CsvDownload.attachment(
                        "plan.csv",
                        CsvDownload.MEDIA_TYPE,
                        PlanReport.of(rehearsals.comingMonth(form.uploads()).received(), Language.EN)
                                .render(Format.CSV));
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
        List<WorkCard> cards = WorkCard.of(result.report().workList());
        boolean collects = cards.stream().anyMatch(card -> card.remedy().equals(Remedy.COLLECT_INVENTORY.name()));
        Map<Boolean, List<WorkCard>> folded =
                cards.stream().collect(Collectors.partitioningBy(card -> collects && readsOneFact(card)));
        return new Checked(result.report(), result.machines(), folded.get(false), folded.get(true), explained);
    }

    private static boolean readsOneFact(WorkCard card) {
        return Remedy.named(card.remedy())
                .filter(remedy -> remedy.readsAFact() && remedy != Remedy.COLLECT_INVENTORY)
                .isPresent();
    }
}
