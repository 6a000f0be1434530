package io.hotfleet.planner.restart;

import io.hotfleet.domain.message.HostText;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.cluster.Dependencies.Place;
import io.hotfleet.planner.cluster.HostedMachines;
import io.hotfleet.planner.cluster.HostedMachines.Carried;
import io.hotfleet.planner.machine.HostOutage;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.unit.UnitSnapshot;
import io.hotfleet.planner.unit.UnitSource;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// What a host owes to the guests that stay on it: it waits for their work. [AffectedHolds] has their holds and
/// freezes, [RestartCheck] asks about their partners, and [HostTurns] keeps hosts from starving.
@NullMarked
public record HostRules(RestartRules rules) {

    /// The wait for the guest whose work is expected to take longest; null if no guest is at work.
    @Nullable
    Refusal busyGuest(Member host, long minute) {
        Refusal longest = null;
        for (Place guest : guests(host)) {
            Refusal busy = workOf(guest, minute);
            if (busy != null && (longest == null || busy.expected() > longest.expected())) {
                longest = busy;
            }
        }
        return longest;
    }

    private @Nullable Refusal workOf(Place guest, long minute) {
        UnitSnapshot unit = units().unit(guest.unit());
        String name = unit.unit().member(guest.machine()).name();
        HostOutage outage = unit.node(guest.machine()).marks().hostOutage();
        if (outage != null && outage.phase() == HostOutage.Phase.RETURNING) {
            return Refusal.turn(HostText.GUEST_NOT_BACK.of(name), Minutes.NEVER, 0);
        }
        Availability.Work work = rules.availability().workOf(unit, guest.machine());
        if (work == null) {
            return null;
        }
        if (minute < work.overdue()) {
            return Refusal.turn(HostText.GUEST_IS_UPDATED.of(name), work.overdue(), work.expected());
        }
        return work.isUnderWay() ? Refusal.turn(HostText.GUEST_OVERRUNS.of(name), Minutes.NEVER, 0) : null;
    }

    /// Since when the guest's command has been overdue, while its hosts still wait for it; NEVER if it is not.
    public long overrunSince(UnitSnapshot unit, int guest, long minute) {
        Availability.Work work = rules.availability().workOf(unit, guest);
        return work != null && work.isUnderWay() && work.overdue() <= minute ? work.overdue() : Minutes.NEVER;
    }

    private List<Place> guests(Member host) {
        List<Place> guests = new ArrayList<>();
        List<Integer> numbers = new ArrayList<>();
        for (Carried carried : hosts().guestsOf(host.number())) {
            guests.add(carried.guest());
            numbers.add(carried.guest().unit());
        }
        if (!numbers.isEmpty()) {
            units().prefetch(numbers);
        }
        return guests;
    }

    private UnitSource units() {
        return rules.related().units();
    }

    private HostedMachines hosts() {
        return rules.related().hosts();
    }
}
