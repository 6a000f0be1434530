package io.hotfleet.planner.restart;

import io.hotfleet.domain.fleet.FreezeCalendar;
import io.hotfleet.domain.message.CommonText;
import io.hotfleet.domain.message.HostText;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.cluster.Dependencies.Place;
import io.hotfleet.planner.cluster.HostedMachines;
import io.hotfleet.planner.cluster.HostedMachines.Carried;
import io.hotfleet.planner.machine.HostOutage;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.unit.Unit;
import io.hotfleet.planner.unit.UnitSnapshot;
import io.hotfleet.planner.unit.UnitSource;
import io.hotfleet.planner.wait.Obstacle;
import io.hotfleet.planner.wait.WaitCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// What a host owes to the guests that stay on it: it waits for their work, and a hold or freeze on a running one holds
/// it. [RestartCheck] asks about their partners, and [HostTurns] keeps hosts from starving.
@NullMarked
public record HostRules(RestartRules rules) {

    public Optional<Obstacle> holdOnGuest(Member host) {
        if (rules.restraints().holds().isEmpty()) {
            return Optional.empty();
        }
        Restraints holds = rules.restraints().withoutPause();
        return ofRunningGuests(
                host, (unit, guest) -> holds.hold(unit, guest, rules.fleet().policy())
                        .map(why -> guestIsHeld(host, guest, why)));
    }

    /// All holds of which [#holdOnGuest] names the first.
    public List<FleetHold> holdsOnGuests(Member host) {
        List<FleetHold> found = new ArrayList<>();
        for (Place guest : guests(host)) {
            UnitSnapshot unit = units().unit(guest.unit());
            List<FleetHold> holds = rules.restraints()
                    .holdsOn(
                            unit.unit(),
                            unit.unit().member(guest.machine()),
                            rules.fleet().policy());
            if (!holds.isEmpty() && rules.availability().isRunning(unit, guest.machine())) {
                found.addAll(holds);
            }
        }
        return found;
    }

    /// A freeze of a running guest's ring.
    public record GuestFreeze(FreezeCalendar.Period period, Obstacle obstacle) {}

    /// @param freezes those that the host's restart may not pass
    public Optional<GuestFreeze> freezeOnGuest(Member host, FreezeCalendar freezes, long start, long end) {
        if (freezes.periods().isEmpty()) {
            return Optional.empty();
        }
        return ofRunningGuests(host, (unit, guest) -> freezes.during(unit.ring(), start, end)
                .map(period -> new GuestFreeze(period, guestIsHeld(host, guest, period.why()))));
    }

    private <T> Optional<T> ofRunningGuests(Member host, BiFunction<Unit, Member, Optional<T>> finder) {
        for (Place guest : guests(host)) {
            Unit unit = units().unit(guest.unit()).unit();
            Optional<T> found = finder.apply(unit, unit.member(guest.machine()));
            if (found.isPresent() && rules.availability().isRunning(units().unit(guest.unit()), guest.machine())) {
                return found;
            }
        }
        return Optional.empty();
    }

    private static Obstacle guestIsHeld(Member host, Member guest, Message why) {
        return new Obstacle(
                WaitCode.HOLD, CommonText.EXPLAINED.of(HostText.GUEST_IS_HELD.of(guest.name(), host.name()), why));
    }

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
