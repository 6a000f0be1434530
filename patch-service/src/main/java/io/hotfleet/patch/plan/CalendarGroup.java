package io.hotfleet.patch.plan;

import io.hotfleet.domain.calendar.CalendarMonth;
import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.fleet.FreezeCalendar;
import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.patch.calendar.ICalendar.Appointment;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.policy.FleetDefinition;
import io.hotfleet.planner.unit.Unit;
import io.hotfleet.rest.FleetId;
import java.nio.charset.StandardCharsets;
import java.time.YearMonth;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// Machines that share their appointments: a cluster, or stand-alone machines of one product, ring and window.
///
/// @param cluster null for stand-alone machines
/// @param window null for any time
public record CalendarGroup(
        String product,
        @Nullable String cluster,
        int ring,
        @Nullable MaintenanceWindow window) {
    private static final int MINUTES_WITHOUT_WINDOW = 60;

    public static CalendarGroup of(Unit unit, Member member) {
        return new CalendarGroup(member.product(), unit.cluster() ? unit.name() : null, unit.ring(), unit.window());
    }

    /// The first time from a minute on at which its window and the freezes let it be updated.
    public MaintenanceWindow.Span firstSpan(Policy policy, long from) {
        MaintenanceWindow.Span next = FreezeCalendar.of(policy).open(window, ring, from);
        return window == null ? new MaintenanceWindow.Span(next.start(), next.start() + MINUTES_WITHOUT_WINDOW) : next;
    }

    /// What the UIDs of a month's events are made from, whether they are planned or only windows.
    String series(FleetId fleet, @Nullable YearMonth month) {
        return fleet + "/" + month + "/" + product + "/"
                + (cluster != null ? cluster : ring + "/" + (window == null ? "any" : window.text()));
    }

    /// The earliest window of a month that has no plan.
    Appointment earliest(FleetId fleet, FleetDefinition definition, int machines, CalendarMonth month, long sequence) {
        MaintenanceWindow.Span span = firstSpan(
                definition.policy(),
                Minutes.of(Release.appears(month.date()))
                        + definition.policy().rings().stream()
                                .limit(ring)
                                .mapToLong(Policy.Ring::soak)
                                .sum());
        boolean hotpatches = definition.strategy().hotpatches();
        String what = month.kind() == Release.Kind.BASELINE
                ? "baseline, restart"
                : month.kind() == Release.Kind.HOTPATCH && hotpatches ? "hotpatch" : "cumulative update, restart";
        String who = cluster != null ? cluster : machines + (machines == 1 ? " machine" : " machines");
        return new Appointment(
                UUID.nameUUIDFromBytes(series(fleet, month.month()).getBytes(StandardCharsets.UTF_8))
                        .toString(),
                sequence,
                Minutes.instant(span.start()),
                Minutes.instant(span.end()),
                who + ": " + what + " (earliest window)",
                "%s, ring %s. This is the earliest possible window, not a planned time. %s"
                        .formatted(
                                product,
                                definition.policy().ringName(ring),
                                hotpatches ? month.text() : "This fleet does not use hotpatches."),
                month.state() == CalendarMonth.State.FORECAST || ring > 0);
    }
}
