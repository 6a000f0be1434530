package io.hotfleet.patch.plan;

import io.hotfleet.domain.application.ApplicationStructure;
import io.hotfleet.domain.fleet.ApplicationPlan;
import io.hotfleet.domain.fleet.ColumnQuestion;
import io.hotfleet.domain.fleet.FleetProblem;
import io.hotfleet.domain.fleet.TableFindings;
import io.hotfleet.domain.fleet.UpdatePlan;
import io.hotfleet.patch.application.LiveApplications;
import io.hotfleet.patch.fleet.Audiences;
import io.hotfleet.patch.fleet.LiveFleets;
import io.hotfleet.patch.fleet.renewal.FleetRenewal;
import io.hotfleet.patch.problem.ProblemLists;
import io.hotfleet.planner.ahead.PlanScope;
import io.hotfleet.planner.problem.ProblemKind;
import io.hotfleet.rest.FleetId;
import io.hotfleet.rest.ProblemException;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.time.YearMonth;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jboss.resteasy.reactive.RestQuery;
import org.jspecify.annotations.Nullable;

@Path("/api/v1/fleets/{fleet}/plan")
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "Calendar")
@RunOnVirtualThread
class PlanResource {

    private final LivePlans plans;
    private final FleetRenewal renewal;
    private final LiveFleets fleets;
    private final ProblemLists problems;
    private final Audiences audiences;
    private final LiveApplications applications;

    PlanResource(
            LivePlans plans,
            LiveFleets fleets,
            ProblemLists problems,
            Audiences audiences,
            FleetRenewal renewal,
            LiveApplications applications) {
        this.applications = applications;
        this.renewal = renewal;
        this.audiences = audiences;
        this.fleets = fleets;
        this.problems = problems;
        this.plans = plans;
    }

    @GET
    @Operation(
            summary = "Plan which machine of a live fleet gets which update when",
            description =
                    "Runs the rollout engine ahead on a copy of the fleet. The plan assumes that the fleet is running, that every rollout is approved and that nothing fails."
                            + " month, such as 2027-01, is the last month to include. The default is the current month, or the next if that is done."
                            + " application selects its machines and those that interrupt it.")
    public UpdatePlan plan(
            @PathParam("fleet") FleetId fleet,
            @RestQuery @Nullable YearMonth month,
            @RestQuery @Nullable String application) {
        ApplicationStructure selected = application == null ? null : applications.selected(fleet, application);
        // The plan itself names the machines that are held for lack of an entitlement.
        renewal.catchUp(fleets, fleet);
        UpdatePlan plan = plans.plan(fleet, month == null ? new PlanScope.Next(true) : new PlanScope.Through(month));
        if (month != null && month.isBefore(plan.month())) {
            throw ProblemException.invalid(
                    "month", "must not be before %s, because a live fleet is planned from now".formatted(plan.month()));
        }
        TableFindings found = TableFindings.of(
                fleets.read(fleet, in -> in.known().plan().definition().policy())
                        .tables());
        // A policy that cannot work is the plan's first diagnostic.
        UpdatePlan whole = plan.withPatchGroups(found)
                .with(found.forLiveFleet().questions().stream()
                        .map(ColumnQuestion::warning)
                        .toList())
                .withProblems(fleets.read(fleet, problems::current).stream()
                        .filter(problem -> problem.kind() != ProblemKind.POLICY)
                        .map(problem -> problem.view(audiences.ofCaller(fleet), FleetProblem.SHOWN_MAX))
                        .toList());
        return selected == null ? whole : ApplicationPlan.of(whole, selected);
    }
}
