package io.hotfleet.planner.model;

import static io.hotfleet.planner.model.Violation.check;

import io.hotfleet.domain.cluster.MachineGroup;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.RequestAction;
import io.hotfleet.planner.wait.Obstacle;
import io.hotfleet.planner.wait.WaitCode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/// A group with limits, and its rules: no restart exceeds them, and no member waits while they leave room.
final class Farm {
    static final String NAME = "farm";

    /// What a member shows while it waits for others.
    private static final Set<WaitCode> WAITS =
            Set.of(WaitCode.RELATED_MACHINE, WaitCode.NODE_DOWN, WaitCode.NEVER_SEEN);

    private final World world;

    private final Map<Machine, Listed> commanded = new HashMap<>();

    private StatedLimits limits = StatedLimits.NONE;
    private Map<Machine, Long> waitsNeedlesslySince = Map.of();

    /// When a round last left a restart for a member in the feed, and when the first one did not; NEVER until then.
    private record Listed(long last, long gone) {}

    Farm(World world) {
        this.world = world;
    }

    /// Adds some servers, and groups them with a few of the others. One of them may have no agent.
    void create(Simulation simulation, Dice dice) {
        List<Machine> members = new ArrayList<>(
                world.machines.stream().filter(_ -> dice.oneIn(5)).limit(2).toList());
        Update previous = world.vendor
                .newest(update -> update.appears < world.vendor.newest().appears)
                .orElseThrow();
        List<Machine> added = new ArrayList<>();
        for (int count = dice.of(3, 4, 5); count > 0; count--) {
            added.add(simulation.registrar.add(null, previous, dice));
        }
        if (dice.oneIn(3)) {
            simulation.agents.switchOff(dice.pick(added), false);
        }
        simulation.operator.entitle(added, Machine.Verdict.ELIGIBLE, RandomFleet.ENTITLED_MINUTES);
        members.addAll(added);
        world.groups.add(new MachineGroup(
                NAME,
                MachineGroup.Kind.GENERAL,
                members.stream().map(member -> member.name).sorted().toList()));
        limit(dice);
    }

    /// A member dies, also while others restart, or the operator changes the limits or restarts every machine.
    void happen(Simulation simulation, Dice dice) {
        if (members().size() < 3) {
            return;
        }
        switch (dice.below(30)) {
            case 0 ->
                dice.find(members(), Machine::isIdle)
                        .ifPresent(member -> simulation.agents.switchOff(member, dice.oneIn(2)));
            case 1 -> limit(dice);
            case 2 -> world.requests.submit(RequestAction.RESTART, "*", world.vendor.newest(), dice);
            default -> {}
        }
    }

    private void limit(Dice dice) {
        limits = StatedLimits.random(dice);
        world.groups.replaceAll(group -> group.name().equals(NAME) ? group.stating(limits.declared()) : group);
        MachineGroup farm = world.groups.stream()
                .filter(group -> group.name().equals(NAME))
                .findAny()
                .orElseThrow();
        world.log("register the farm", farm.machines(), limits);
        world.fleet.register(farm);
    }

    /// Those that are in the fleet. A single one has nobody to wait for.
    private List<Machine> members() {
        for (MachineGroup group : world.groups) {
            if (group.name().equals(NAME)) {
                List<Machine> members = world.machines.stream()
                        .filter(machine -> group.machines().contains(machine.name))
                        .toList();
                return members.size() > 1 ? members : List.of();
            }
        }
        return List.of();
    }

    /// Whether members have left until the minimum leaves none to spare.
    boolean needs(Machine machine) {
        List<Machine> members = members();
        return members.contains(machine) && limits.spare(members.size()) == 0;
    }

    /// Whether it can restart while the machines that are off stay off.
    boolean canSpare(Machine machine) {
        return !members().contains(machine) || hasRoom(machine, other -> other.off && !isIgnored(other));
    }

    private boolean hasRoom(Machine machine, Predicate<Machine> isUnavailable) {
        return others(machine, isUnavailable).size() < limits.spare(members().size());
    }

    private List<Machine> others(Machine machine, Predicate<Machine> which) {
        return members().stream()
                .filter(other -> !other.equals(machine) && which.test(other))
                .toList();
    }

    /// A member that was never seen counts as unavailable, except in a proposed group.
    private boolean isIgnored(Machine member) {
        return limits.isProposed() && world.heartbeats && member.lastSeen == 0;
    }

    private boolean isUnavailable(Machine member) {
        return member.isRestarting() || member.outsideCluster || (world.isMissing(member) && !isIgnored(member));
    }

    /// For a restart command or a slot. A member that is already unavailable may restart, which may be its cure.
    void checkRestart(Machine machine) {
        if (!members().contains(machine) || machine.outsideCluster || world.isMissing(machine)) {
            return;
        }
        List<Machine> unavailable = others(machine, this::isUnavailable);
        check(hasRoom(machine, this::isUnavailable), "no restart exceeds a group's limits", machine, unavailable);
        if (unavailable.stream().anyMatch(Machine::isRestarting)) {
            world.coverage.judged(Coverage.Rule.FARM_RESTARTS_TOGETHER);
        }
        if (!others(machine, other -> other.off).isEmpty()) {
            world.coverage.judged(Coverage.Rule.FARM_SPARES_DEAD_MEMBER);
        }
    }

    /// For a restart that an agent can still begin.
    void checkOpen(Machine machine, List<Command> feed) {
        if (members().contains(machine) && !machine.outsideCluster && !world.isMissing(machine)) {
            check(
                    hasRoom(machine, other -> other.signedOff || other.isRestarting() || hasRestart(other, feed)),
                    "restarts are withdrawn until a group's limits hold",
                    machine);
        }
    }

    private static boolean hasRestart(Machine machine, List<Command> feed) {
        return feed.stream().anyMatch(command -> command.restart() && command.machine() == machine.number);
    }

    /// A member waits up to a minute for a rival that no round has decided yet, so only a longer wait is needless.
    void afterRound(List<Command> feed) {
        List<Machine> members = members();
        commanded.replaceAll((_, listed) -> new Listed(listed.last(), Math.min(listed.gone(), world.now)));
        members.stream()
                .filter(member -> hasRestart(member, feed))
                .forEach(member -> commanded.put(member, new Listed(world.now, Minutes.NEVER)));
        Map<Machine, Long> needless = new HashMap<>();
        for (Machine member : members) {
            Obstacle shown = isTiedOnlyByFarm(member) && !mayBeUnavailable(member) ? obstacle(member) : null;
            if (shown != null && WAITS.contains(shown.code())) {
                world.coverage.judged(Coverage.Rule.FARM_WAIT);
                if (hasRoom(member, other -> (mayBeUnavailable(other) && !isIgnored(other)) || keepsItsTurn(other))) {
                    long since = waitsNeedlesslySince.getOrDefault(member, world.now);
                    check(since == world.now, "a group's limits are used", member, shown.reason());
                    needless.put(member, since);
                }
            }
        }
        waitsNeedlesslySince = needless;
    }

    /// Whether a member may yet carry out a restart that was withdrawn. A slot counts it, and an older command does
    /// not.
    boolean mayHaveWithdrawnRestart(Machine machine) {
        return members().contains(machine)
                && !others(machine, other -> other.work == null && mayRestart(other))
                        .isEmpty();
    }

    private boolean mayBeUnavailable(Machine member) {
        return member.off
                || member.work != null
                || isUnavailable(member)
                || world.backups.isMissing(member)
                || member.seq > member.seqInLastRound
                || mayRestart(member)
                || world.withheld(member).filter(Command::restart).isPresent();
    }

    /// Without heartbeats, only a report ends the wait for a restart that was withdrawn.
    private boolean mayRestart(Machine member) {
        Listed listed = commanded.get(member);
        return listed != null
                && member.lastSuccess <= listed.last()
                && (!world.heartbeats || world.now < listed.gone() + World.DAY);
    }

    /// A member that goes first keeps its place while it waits for a machine outside the farm.
    private boolean keepsItsTurn(Machine member) {
        Obstacle shown = isTiedOnlyByFarm(member) ? null : obstacle(member);
        return shown != null && shown.code() == WaitCode.RELATED_MACHINE;
    }

    private boolean isTiedOnlyByFarm(Machine member) {
        return member.cluster == null
                && member.claim == null
                && world.exclusivePartners(member).isEmpty()
                && !world.roles.isController(member)
                && ChosenRings.firsts(world, member).isEmpty()
                && world.machines.stream()
                        .noneMatch(then -> ChosenRings.firsts(world, then).contains(member));
    }

    private Obstacle obstacle(Machine member) {
        return world.fleet.with(in -> {
            int unit = in.topology().unitNumberOf(member.number);
            return in.state().restraints().held(List.of(unit)).get().get(unit);
        });
    }
}
