package io.hotfleet.patch.outcome;

import io.hotfleet.domain.time.Minutes;
import io.hotfleet.patch.calendar.ICalendar;
import io.hotfleet.patch.fleet.KnownFleet;
import io.hotfleet.patch.fleet.LiveFleets;
import io.hotfleet.planner.Member;
import io.hotfleet.planner.Unit;
import io.hotfleet.rest.FleetId;
import io.hotfleet.rest.ProblemException;
import io.hotfleet.rest.ProblemType;
import io.hotfleet.windows.MachineRole;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.List;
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

    FleetCalendarResource(LiveFleets fleets) {
        this.fleets = fleets;
    }

    @GET
    @Operation(
            summary = "Exports when a live fleet is patched as iCalendar (RFC 5545), to subscribe to",
            description = "Owners name their clusters, their machines or roles of their machines.")
    public String calendar(
            @PathParam("fleet") FleetId fleet,
            @RestQuery List<String> cluster,
            @RestQuery List<String> machine,
            @RestQuery List<String> role) {
        List<String> roles = role.stream().map(MachineRole::named).toList();
        BiPredicate<Unit, Member> chosen = (unit, member) -> admits(cluster, unit.name()::equalsIgnoreCase)
                && admits(machine, member.name()::equalsIgnoreCase)
                && admits(roles, member.roles()::contains);
        return fleets.read(fleet, in -> {
            KnownFleet known = in.known();
            long catalogue = in.sql()
                    .list("select version from catalogue_version", row -> row.getLong(0))
                    .getFirst();
            List<ICalendar.Appointment> appointments = new FleetCalendar(
                            fleet, known, catalogue + known.edits() + in.row().topology())
                    .appointments(
                            chosen, YearMonth.from(Minutes.instant(in.minute()).atZone(ZoneOffset.UTC)));
            if (appointments.isEmpty()) {
                throw new ProblemException(
                        ProblemType.MACHINE_NOT_FOUND, "Fleet '%s' has no machine that fits.".formatted(fleet));
            }
            return ICalendar.of("Patching of " + fleet, appointments, in.real());
        });
    }

    private static boolean admits(List<String> wanted, Predicate<String> fits) {
        return wanted.isEmpty() || wanted.stream().anyMatch(fits);
    }
}
