package io.hotfleet.planner.restart;

import io.hotfleet.domain.fleet.FreezeCalendar;
import io.hotfleet.domain.message.CommonText;
import io.hotfleet.domain.message.HostText;
import io.hotfleet.domain.message.InterruptionText;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.MessageCode;
import io.hotfleet.planner.cluster.Dependencies.Place;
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

/// The holds and freezes of others that count for a machine's restart: those of the guests that go down with it, and
/// of the servers that it interrupts. A machine that is off does not count.
@NullMarked
public record AffectedHolds(RestartRules rules) {

    public Optional<Obstacle> first(Member restarting) {
        if (rules.restraints().holds().isEmpty()) {
            return Optional.empty();
        }
        Restraints holds = rules.restraints().withoutPause();
        return ofRunning(restarting, (unit, other) -> holds.hold(
                        unit, other, rules.fleet().policy())
                .map(why -> isHeld(restarting, other, why)));
    }

    /// All holds of which [#first] names one.
    public List<FleetHold> all(Member restarting) {
        List<FleetHold> found = new ArrayList<>();
        for (Place other : affected(restarting)) {
            UnitSnapshot unit = units().unit(other.unit());
            List<FleetHold> holds = rules.restraints()
                    .holdsOn(
                            unit.unit(),
                            unit.unit().member(other.machine()),
                            rules.fleet().policy());
            if (!holds.isEmpty() && rules.availability().isRunning(unit, other.machine())) {
                found.addAll(holds);
            }
        }
        return found;
    }

    /// A freeze of an affected machine's ring.
    public record Freeze(FreezeCalendar.Period period, Obstacle obstacle) {}

    /// @param freezes those that the restart may not pass
    public Optional<Freeze> freeze(Member restarting, FreezeCalendar freezes, long start, long end) {
        if (freezes.periods().isEmpty()) {
            return Optional.empty();
        }
        return ofRunning(restarting, (unit, other) -> freezes.during(unit.ring(), start, end)
                .map(period -> new Freeze(period, isHeld(restarting, other, period.why()))));
    }

    private <T> Optional<T> ofRunning(Member restarting, BiFunction<Unit, Member, Optional<T>> finder) {
        for (Place other : affected(restarting)) {
            UnitSnapshot unit = units().unit(other.unit());
            Optional<T> found = finder.apply(unit.unit(), unit.unit().member(other.machine()));
            if (found.isPresent() && rules.availability().isRunning(unit, other.machine())) {
                return found;
            }
        }
        return Optional.empty();
    }

    private Obstacle isHeld(Member restarting, Member other, Message why) {
        MessageCode effect = rules.related().hosts().carries(restarting.number(), other.number())
                ? HostText.GUEST_IS_HELD
                : InterruptionText.DEPENDENT_IS_HELD;
        return new Obstacle(WaitCode.HOLD, CommonText.EXPLAINED.of(effect.of(other.name(), restarting.name()), why));
    }

    private List<Place> affected(Member restarting) {
        List<Place> affected = rules.related().dependencies().affectedBy(restarting.number());
        if (!affected.isEmpty()) {
            units().prefetch(affected.stream().map(Place::unit).toList());
        }
        return affected;
    }

    private UnitSource units() {
        return rules.related().units();
    }
}
