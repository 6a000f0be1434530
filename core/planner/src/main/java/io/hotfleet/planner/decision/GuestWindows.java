package io.hotfleet.planner.decision;

import io.hotfleet.domain.fleet.FreezeCalendar;
import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.planner.cluster.Dependencies.Place;
import io.hotfleet.planner.cluster.HostedMachines;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.restart.RestartRules;
import io.hotfleet.planner.selection.UpdateSelector;
import io.hotfleet.planner.unit.SelectedUpdate;
import io.hotfleet.planner.unit.Unit;
import io.hotfleet.planner.unit.UnitSnapshot;
import io.hotfleet.planner.unit.Work;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/// Moves a host's restart to a time in its own window at which the windows of its running guests are open too.
///
/// The host waits for such a time only if that costs no machine its month. Otherwise its own window counts as the
/// user's consent, and the plan names the guests.
@NullMarked
record GuestWindows(UpdateSelector selector, RestartRules rules) {
    /// The first minute from this one on in which the host is to begin. It is this one if the month has none that suits
    /// the guests.
    ///
    /// @param minutes the longest that the work can take
    long start(Unit host, Work work, long minute, long minutes) {
        Set<MaintenanceWindow> windows = ofRunningGuests(host, work.member());
        if (windows.isEmpty()) {
            return minute;
        }
        Optional.ofNullable(host.window()).ifPresent(windows::add);
        long latest = latestStart(host, work, minute, minutes);
        long start = minute;
        while (start <= latest) {
            long next = nextOpening(windows, host.ring(), start, minutes);
            if (next == start) {
                return start;
            }
            start = next;
        }
        return minute;
    }

    /// Only those that differ from the host's.
    private Set<MaintenanceWindow> ofRunningGuests(Unit host, Member member) {
        Set<MaintenanceWindow> windows = new LinkedHashSet<>();
        Collection<HostedMachines.Carried> guests = hosts().guestsOf(member.number());
        if (guests.size() > 1) {
            rules.related()
                    .units()
                    .prefetch(guests.stream().map(one -> one.guest().unit()).toList());
        }
        for (HostedMachines.Carried carried : guests) {
            Place guest = carried.guest();
            UnitSnapshot unit = rules.related().units().unit(guest.unit());
            MaintenanceWindow window = unit.unit().window();
            if (window != null
                    && !window.equals(host.window())
                    && rules.availability().isRunning(unit, guest.machine())) {
                windows.add(window);
            }
        }
        return windows;
    }

    /// The given start if the work fits all windows then, and otherwise the next one that is worth trying.
    private long nextOpening(Set<MaintenanceWindow> windows, int ring, long start, long minutes) {
        long next = selector.plan()
                .freezes()
                .during(ring, start, start + minutes)
                .map(FreezeCalendar.Period::end)
                .orElse(start);
        for (MaintenanceWindow window : windows) {
            MaintenanceWindow.Span span = window.at(start);
            boolean isTooLate = span.start() <= start && span.end() < start + minutes;
            next = Math.max(next, isTooLate ? span.end() : span.start());
        }
        return next;
    }

    /// It leaves room for the guests' own updates, and for the hosts with which this one takes turns.
    private long latestStart(Unit host, Work work, long minute, long minutes) {
        long turns = hosts().stakes(work.member().number()).stream()
                .mapToLong(stake -> stake.hosts().size())
                .max()
                .orElse(1);
        SelectedUpdate update = work.selected();
        return selector.ringGate().latestStart(host, update == null ? null : update.offer(), minute) - turns * minutes;
    }

    private HostedMachines hosts() {
        return rules.related().dependencies().hosts();
    }
}
