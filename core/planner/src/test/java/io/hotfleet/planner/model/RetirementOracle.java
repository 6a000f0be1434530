package io.hotfleet.planner.model;

import static io.hotfleet.planner.model.Violation.check;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// What a retired machine leaves behind. If it is up and holds a restart slot, it may still restart. If an update has
/// harmed it, that still counts for its partners.
final class RetirementOracle {
    private final World world;

    /// The minute until which each former partner has to wait.
    private final Map<Machine, Long> waits = new HashMap<>();

    private final List<Harm> harms = new ArrayList<>();

    private record Harm(Machine machine, Update update, List<Machine> partners) {}

    RetirementOracle(World world) {
        this.world = world;
    }

    /// Call it before the machine leaves.
    void note(Machine machine) {
        machine.evidence.stream()
                .filter(one -> one.certain() && one.strong())
                .forEach(one -> harms.add(new Harm(machine, one.update(), world.partners(machine))));
        if (!machine.holdsSlot || !machine.isRestarting() || !isListedAsUp(machine)) {
            return;
        }
        // A slot ends by the service's clock, which differs from the fleet's.
        Optional<Duration> left = world.fleet.with(
                in -> in.state().slots().find(machine.name).map(slot -> Duration.between(in.real(), slot.until())));
        left.ifPresent(time -> world.partners(machine)
                .forEach(partner -> waits.merge(partner, world.now + time.toMinutes(), Math::max)));
    }

    /// Call it when an operator accepts a rollout's harm, resumes it or undoes it.
    void decided(String rollout) {
        harms.removeIf(harm -> harm.update.rollout.equals(rollout) || harm.update.skippedAs.equals(rollout));
    }

    void checkSpread(Machine machine, Update update) {
        for (Harm harm : harms) {
            check(
                    !harm.update.equals(update)
                            || !harm.partners.contains(machine)
                            || world.everUndone.contains(update.rollout),
                    "an update does not follow a retired partner that it has harmed",
                    machine,
                    harm.machine);
        }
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
