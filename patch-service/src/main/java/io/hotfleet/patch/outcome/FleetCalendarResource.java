package io.hotfleet.patch.outcome;

import io.hotfleet.patch.application.LiveApplications;
import io.hotfleet.patch.calendar.ICalendar;
import io.hotfleet.patch.fleet.LiveFleets;
import io.hotfleet.patch.plan.LivePlans;
import io.hotfleet.patch.plan.PlanCalendar;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.unit.Unit;
import io.hotfleet.rest.FleetId;
import io.hotfleet.windows.MachineRole;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jboss.resteasy.reactive.RestQuery;

@Path("/api/v1/fleets/{fleet}/calendar.ics")
@Produces("text/calendar;charset=utf-8")
@Tag(name = "Calendar")
@RunOnVirtualThread
class FleetCalendarResource {

    private final LiveFleets fleets;

    private final LivePlans plans;
    private final LiveApplications applications;

    FleetCalendarResource(LiveFleets fleets, LivePlans plans, LiveApplications applications) {
        this.applications = applications;
        this.plans = plans;
        this.fleets = fleets;
    }

    @GET
    @Operation(
            summary = "Return a live fleet's planned updates as an iCalendar feed (RFC 5545)",
            description =
                    "The fleet's plan for up to twelve months, with one event for each night and update of a cluster, or of stand-alone machines"
                            + " that share a ring and a window. Held machines and completed updates have no event. When the plan changes, events keep their"
                            + " UID and move. A month that cannot be planned has its earliest windows. The filters cluster, machine, role and application are repeatable."
                            + " An application includes the machines that interrupt it.")
    public String calendar(
            @PathParam("fleet") FleetId fleet,
            @RestQuery List<String> cluster,
            @RestQuery List<String> machine,
            @RestQuery List<String> role,
            @RestQuery List<String> application) {
        Set<String> concerning = new HashSet<>();
        application.forEach(
                name -> concerning.addAll(applications.selected(fleet, name).concerningMachines()));
        List<String> roles = role.stream().map(MachineRole::named).toList();
        BiPredicate<Unit, Member> chosen = (unit, member) -> admits(cluster, unit.name()::equalsIgnoreCase)
                && admits(machine, member.name()::equalsIgnoreCase)
                && (application.isEmpty() || concerning.contains(member.name()))
                && admits(roles, wanted -> MachineRole.isAmong(wanted, member.roles()));
        PlanCalendar calendar = fleets.read(fleet, in -> PlanCalendar.of(in, chosen));
        return ICalendar.of(
                "Updates for fleet " + fleet,
                calendar.appointments(fleet, plans),
                fleets.clock().instant());
    }

    private static boolean admits(List<String> wanted, Predicate<String> fits) {
        return wanted.isEmpty() || wanted.stream().anyMatch(fits);
    }
}
