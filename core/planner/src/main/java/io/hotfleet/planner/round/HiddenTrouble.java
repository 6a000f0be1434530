package io.hotfleet.planner.round;

import io.hotfleet.planner.decision.UnitDecider;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.HostOutage;
import io.hotfleet.planner.machine.Mark;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.state.LiveContext;
import io.hotfleet.planner.state.NearbyUnits;
import io.hotfleet.planner.state.WorkingSet;
import io.hotfleet.planner.unit.UnitSnapshot;
import io.hotfleet.planner.wait.Decision;
import io.hotfleet.planner.wait.Obstacle;
import io.hotfleet.planner.wait.WaitCode;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Finds a unit's own trouble behind its wait for a related machine that has not begun its command. An instance serves
/// one round.
///
/// That command may have been given only because the unit was in trouble, for example to its stand-in. If the trouble
/// then seemed to be over, the command would be withdrawn and given again without end.
@NullMarked
final class HiddenTrouble {
    private final LiveContext in;
    private final WorkingSet units;
    private final NearbyUnits nearby;

    /// As the last round has left them.
    private @Nullable Map<Integer, Obstacle> obstacles;

    HiddenTrouble(LiveContext in, WorkingSet units, NearbyUnits nearby) {
        this.in = in;
        this.units = units;
        this.nearby = nearby;
    }

    /// Empty unless the unit was in trouble, and would still be without those commands.
    ///
    /// @param shown the obstacle of its decision; null if that is a wait for a time
    Optional<Obstacle> behind(@Nullable Obstacle shown, UnitSnapshot unit, UnitDecider planner) {
        int number = unit.unit().number();
        boolean mayHide = shown == null || shown.code() == WaitCode.RELATED_MACHINE;
        if (!mayHide || !in.topology().dependencies().hasUnit(number) || !wasInTrouble(number)) {
            return Optional.empty();
        }
        Decision decision = planner.among(other -> withoutPendingCommands(nearby.unit(other)))
                .decide(withoutPendingCommands(unit), in.minute());
        return decision instanceof Decision.Hold hold && hold.code().isOwnTrouble()
                ? Optional.of(new Obstacle(hold.code(), hold.message()))
                : Optional.empty();
    }

    private boolean wasInTrouble(int unit) {
        if (obstacles == null) {
            obstacles = in.state().restraints().held(units.numbers()).get();
        }
        Obstacle before = obstacles.get(unit);
        return before != null && before.code().isOwnTrouble();
    }

    private UnitSnapshot withoutPendingCommands(UnitSnapshot unit) {
        UnitSnapshot now = hasPendingCommand(unit) ? unit.withdrawn(in.minute()) : unit;
        for (Node node : unit.nodes()) {
            HostOutage outage = node.marks().hostOutage();
            if (outage != null && outage.phase() == HostOutage.Phase.RESTARTING && isPending(outage)) {
                now = now.with(node.with(node.marks().without(outage::equals)));
            }
        }
        return now;
    }

    private boolean isPending(HostOutage outage) {
        int host = in.topology().unitNumberOf(outage.host());
        return host != 0 && hasPendingCommand(nearby.unit(host));
    }

    private static boolean hasPendingCommand(UnitSnapshot unit) {
        Command open = unit.state().open();
        return open != null
                && unit.node(open.machine()).online()
                && !unit.node(open.machine()).marks().has(Mark.Kind.STARTED);
    }
}
