package io.hotfleet.planner.model;

import static io.hotfleet.planner.model.Violation.check;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// A machine that is retired while it is up and holds a restart slot may still restart.
final class RetirementOracle {
    private final World world;

    /// The minute until which each former partner has to wait.
    private final Map<Machine, Long> waits = new HashMap<>();

    RetirementOracle(World world) {
        this.world = world;
    }

    /// Call it before the machine leaves.
    void note(Machine machine) {
        if (!machine.holdsSlot || !machine.isRestarting() || !isListedAsUp(machine)) {
            return;
        }
        // A slot ends by the service's clock, which differs from the fleet's.
        Optional<Duration> left = world.fleet.with(
                in -> in.state().slots().find(machine.name).map(slot -> Duration.between(in.real(), slot.until())));
        left.ifPresent(time -> world.partners(machine)
                .forEach(partner -> waits.merge(partner, world.now + time.toMinutes(), Math::max)));
    }

    void checkRestart(Machine machine) {
        check(waits.getOrDefault(machine, 0L) <= world.now, "no restart beside a retired machine's slot", machine);
        if (waits.remove(machine) != null) {
            world.log(machine, "has waited for the slot of a retired machine");
        }
    }

    private boolean isListedAsUp(Machine machine) {
        return world.fleet.with(in -> {
            int unit = in.topology().unitNumberOf(machine.number);
            return in.state()
                    .load(new int[] {unit})
                    .getFirst()
                    .node(machine.number)
                    .online();
        });
    }

    /// The engine places these holds itself.
    boolean holds(Machine machine) {
        return !world.retired.isEmpty()
                && world
                        .fleet
                        .with(in -> in.state()
                                .restraints()
                                .restraints(List.of(in.topology().unitNumberOf(machine.number)))
                                .get()
                                .holds())
                        .stream()
                        .anyMatch(hold -> hold.hold().startsWith("retirement-")
                                && (machine.name.equals(hold.machine())
                                        || machine.unit().equals(hold.cluster())));
    }
}
