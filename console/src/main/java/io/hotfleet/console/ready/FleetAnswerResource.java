package io.hotfleet.console.ready;

import static io.hotfleet.console.rehearsal.AnswerResource.orReason;

import io.hotfleet.api.ServicePage;
import io.hotfleet.api.ServiceView;
import io.hotfleet.console.fleet.FleetServices;
import io.hotfleet.console.fleet.Rollouts;
import io.hotfleet.console.rehearsal.YearForecasts;
import io.hotfleet.console.rehearsal.YearSaving;
import io.hotfleet.domain.fleet.PatchNight;
import io.hotfleet.domain.fleet.UpdatePlan;
import io.hotfleet.domain.time.PatchTuesday;
import io.hotfleet.planner.registry.ServiceRisks.Verdict;
import io.quarkus.qute.TemplateInstance;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.nio.charset.StandardCharsets;
import java.time.YearMonth;
import java.util.List;
import org.eclipse.microprofile.rest.client.inject.RestClient;
import org.jspecify.annotations.NullMarked;

/// The three answers of a live fleet, which the overview and its first page load as parts until an agent reports. They
/// are computed from the fleet as it is now, so it does not matter how it was created or changed.
@NullMarked
@Path("/fleets/{fleet}/answers")
@Produces(MediaType.TEXT_HTML)
@RunOnVirtualThread
class FleetAnswerResource {
    private static final int SERVICES_NAMED_MAX = 3;

    private final Prerequisites prerequisites;
    private final Rollouts rollouts;
    private final FleetServices services;
    private final YearForecasts forecasts;

    FleetAnswerResource(
            @RestClient Prerequisites prerequisites,
            @RestClient Rollouts rollouts,
            @RestClient FleetServices services,
            YearForecasts forecasts) {
        this.prerequisites = prerequisites;
        this.rollouts = rollouts;
        this.services = services;
        this.forecasts = forecasts;
    }

    record Savings(String fleet, YearSaving year) implements TemplateInstance {}

    /// @param named the first few of the services that are in danger
    /// @param notJudged the services whose hosts or witness are unknown
    record Failures(int endangered, List<ServiceView> named, boolean anyService, List<String> notJudged)
            implements TemplateInstance {}

    record Nights(String fleet, UpdatePlan plan, List<PatchNight> nights) implements TemplateInstance {}

    @GET
    @Path("savings")
    public TemplateInstance savings(@PathParam("fleet") String fleet) {
        return orReason(() -> {
            // Like the upload of a table, assume that a server is up to date unless its update is known. Otherwise it
            // would save nothing before the next baseline.
            String export = new String(prerequisites.export(fleet, true), StandardCharsets.UTF_8);
            String assumed = export.replace("kb: unknown", "kb: up-to-date");
            YearSaving year = forecasts.of(Prerequisites.asFiles(assumed.getBytes(StandardCharsets.UTF_8)));
            return new Savings(fleet, assumed.equals(export) ? year : year.withAssumption());
        });
    }

    /// The verdicts of the page Services, to which the card leads.
    @GET
    @Path("failures")
    public TemplateInstance failures(@PathParam("fleet") String fleet) {
        return orReason(() -> {
            ServicePage page = services.page(fleet, null);
            return new Failures(
                    page.endangered(),
                    services.endangered(fleet, SERVICES_NAMED_MAX).items(),
                    !page.items().isEmpty(),
                    page.items().stream()
                            .filter(one -> one.verdict().equals(Verdict.HOSTS_UNKNOWN.name()))
                            .map(ServiceView::service)
                            .toList());
        });
    }

    @GET
    @Path("nights")
    public TemplateInstance nights(@PathParam("fleet") String fleet) {
        return orReason(() -> {
            YearMonth month = PatchTuesday.nextMonth(rollouts.fleet(fleet).at());
            UpdatePlan plan = prerequisites.plan(fleet, month.toString()).received();
            return new Nights(fleet, plan, PatchNight.of(plan));
        });
    }
}
