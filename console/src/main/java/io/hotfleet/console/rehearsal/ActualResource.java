package io.hotfleet.console.rehearsal;

import io.hotfleet.api.FleetView;
import io.hotfleet.api.RolloutView;
import io.hotfleet.console.fleet.Outcomes;
import io.hotfleet.console.fleet.Rollouts;
import io.hotfleet.console.page.Address;
import io.hotfleet.planner.summary.FleetSummary.Month;
import io.hotfleet.report.rehearsal.RehearsalView;
import io.quarkus.qute.TemplateInstance;
import io.quarkus.runtime.annotations.RegisterForReflection;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.time.YearMonth;
import java.util.List;
import java.util.Map;
import org.eclipse.microprofile.rest.client.inject.RestClient;
import org.jboss.resteasy.reactive.RestQuery;

/// What a rehearsal predicted, beside what a live fleet did.
@Path("/rehearsals/{id}/actual")
@Produces(MediaType.TEXT_HTML)
@RunOnVirtualThread
class ActualResource {
    private final Rehearsals rehearsals;
    private final Rollouts rollouts;
    private final Outcomes outcomes;
    private final ResultReader reader;

    ActualResource(
            @RestClient Rehearsals rehearsals,
            @RestClient Rollouts rollouts,
            @RestClient Outcomes outcomes,
            ResultReader reader) {
        this.reader = reader;
        this.rehearsals = rehearsals;
        this.rollouts = rollouts;
        this.outcomes = outcomes;
    }

    /// @param fleets some to choose from
    /// @param live null until one is chosen
    record Actual(RehearsalView rehearsal, List<FleetView> fleets, FleetView live, List<RolledOut> months)
            implements TemplateInstance {}

    /// A month of a product. An out-of-band release is an offer of its own, which one side may lack.
    record RolledOut(RolloutView rollout, List<Month> predicted, List<Month> happened) {}

    /// The months of a rehearsal's report, in the form in which a live fleet has them.
    @RegisterForReflection(registerFullHierarchy = true)
    record Prediction(Map<String, PredictedMonths> strategies) {}

    record PredictedMonths(List<Month> months) {}

    /// Only months that the fleet has rolled out: of the others nobody knows what happened.
    @GET
    public TemplateInstance show(@PathParam("id") String id, @RestQuery String fleet) {
        RehearsalView rehearsal = rehearsals.one(id);
        List<FleetView> fleets = rollouts.fleets(null).items();
        if (Address.orNull(fleet) == null) {
            return new Actual(rehearsal, fleets, null, List.of());
        }
        FleetView live = rollouts.fleet(fleet);
        List<Month> predicted = reader.read(rehearsals.figures(id), Prediction.class, new MachineSelection())
                .report()
                .strategies()
                .get(live.strategy())
                .months();
        List<Month> happened = outcomes.summary(fleet).months();
        List<RolledOut> months = rollouts.rollouts(fleet).items().reversed().stream()
                .filter(one -> !one.month().isBefore(YearMonth.parse(rehearsal.from()))
                        && !one.month().isAfter(YearMonth.parse(rehearsal.to())))
                .map(one -> new RolledOut(one, of(one, predicted), of(one, happened)))
                .toList();
        return new Actual(rehearsal, fleets, live, months);
    }

    private static List<Month> of(RolloutView rollout, List<Month> offers) {
        return offers.stream()
                .filter(offer ->
                        offer.month().equals(rollout.month()) && offer.product().equals(rollout.product()))
                .toList();
    }
}
