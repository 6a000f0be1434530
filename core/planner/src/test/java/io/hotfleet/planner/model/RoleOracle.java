package io.hotfleet.planner.model;

import static io.hotfleet.planner.model.Violation.check;

import io.hotfleet.domain.cluster.MachineGroup;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.registry.Membership;
import io.hotfleet.planner.topology.ClusterSpec;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/// Machines that turn out to be domain controllers, and the rules for them and for the soak of a group.
final class RoleOracle {
    private final World world;
    private final Set<Machine> controllers = new HashSet<>();

    /// Empty unless the fleet has several domains.
    private final Map<Machine, String> domains = new HashMap<>();

    private final Map<Machine, Long> signedOffSince = new HashMap<>();

    RoleOracle(World world) {
        this.world = world;
    }

    /// Each machine is in one of two domains, and about half of them are controllers. Their agents report both.
    void createDomains(Simulation simulation, Dice dice) {
        for (Machine machine : world.machines) {
            domains.put(machine, dice.pick(List.of("north.example", "south.example")));
            if (dice.oneIn(2)) {
                controllers.add(machine);
                world.log(machine, "is a controller of", domains.get(machine));
            }
            reportFacts(machine);
        }
    }

    void loseController(Simulation simulation, Dice dice) {
        if (dice.oneIn(20)) {
            dice.find(world.machines, one -> one.isIdle() && controllers.contains(one))
                    .ifPresent(controller -> simulation.agents.switchOff(controller, true));
        }
    }

    /// A machine is promoted or demoted while nothing is being commanded.
    void happen(Dice dice) {
        Machine machine = dice.pick(world.machines);
        if (!dice.oneIn(3)
                || !world.fleet.feed().isEmpty()
                || world.machines.stream().anyMatch(one -> one.work != null)) {
            return;
        }
        boolean promoted = controllers.add(machine) || !dice.oneIn(4);
        if (!promoted) {
            controllers.remove(machine);
        }
        world.log(machine, promoted ? "reports that it is a domain controller" : "reports no role");
        reportFacts(machine);
    }

    void reportFacts(Machine machine) {
        reportFacts(machine, null);
    }

    void reportFacts(Machine machine, String hardwareId) {
        world.fleet.reportFacts(
                machine.number,
                new Membership.Reported(
                        controllers.contains(machine) ? List.of("dc") : List.of(),
                        machine.claim,
                        null,
                        hardwareId,
                        domains.get(machine)));
    }

    boolean isController(Machine machine) {
        return controllers.contains(machine);
    }

    /// Whether it is the only controller that the fleet knows of its domain.
    boolean isOnlyController(Machine machine) {
        return controllers.contains(machine)
                && world.machines.stream()
                        .noneMatch(other -> !other.equals(machine)
                                && controllers.contains(other)
                                && mayShareDomain(machine, other));
    }

    private boolean mayShareDomain(Machine one, Machine other) {
        return !domains.containsKey(one)
                || !domains.containsKey(other)
                || domains.get(one).equals(domains.get(other));
    }

    /// The controllers from which only the role keeps this one apart.
    List<Machine> fellows(Machine machine) {
        return world.machines.stream()
                .filter(other -> controllers.contains(machine))
                .filter(other -> controllers.contains(other) && !other.equals(machine))
                .filter(other -> !isInGroup(machine) || !isInGroup(other))
                .toList();
    }

    private boolean isInGroup(Machine controller) {
        return world.groups.stream()
                .filter(group ->
                        !group.name().equals(Farm.NAME) && group.machines().contains(controller.name))
                .anyMatch(group ->
                        members(group).stream().filter(controllers::contains).count() > 1);
    }

    void afterRound() {
        signedOffSince.keySet().removeIf(machine -> machine.lastSeen > signedOffSince.get(machine));
        world.machines.stream()
                .filter(machine -> machine.signedOff && machine.clockBehind == 0 && machine.lastSeen == world.now)
                .forEach(machine -> signedOffSince.putIfAbsent(machine, world.now));
    }

    void checkRestart(Machine machine) {
        for (Machine other : fellows(machine)) {
            boolean isLost = other.off && world.now - other.lastSeen >= World.DAY;
            check(!other.isRestarting() || isLost, "domain controllers never restart together", machine, other);
            if (other.signedOff && other.seq == other.seqInLastRound) {
                check(
                        signedOffSince.getOrDefault(other, 0L) + World.DAY <= world.now,
                        "no controller restarts beside one that has just gone down",
                        machine,
                        other);
                checkThird(machine, other);
            }
        }
    }

    /// Controllers back each other up only within their domain.
    private void checkThird(Machine machine, Machine lost) {
        boolean isSameDomain =
                domains.containsKey(machine) && domains.get(machine).equals(domains.get(lost));
        if (!domains.isEmpty()) {
            world.coverage.judged(Coverage.Rule.LOST_CONTROLLER);
        }
        check(
                world.machines.stream()
                        .filter(third -> controllers.contains(third) && !third.equals(machine) && !third.signedOff)
                        .anyMatch(third -> !isSameDomain || mayShareDomain(machine, third)),
                "the last controller of a domain that is up does not restart",
                machine);
    }

    /// A group's second machine gets an update only when some member has had it for the soak.
    void checkSoak(Machine machine, Command command) {
        if (command.action() != Command.Action.INSTALL || command.isForOthers()) {
            return;
        }
        Update update = world.vendor.find(command.kb());
        long soak = world.expedites.clusterSoak(command);
        for (List<Machine> members : soakingWith(machine)) {
            List<Machine> having = members.stream()
                    .filter(one -> one.has.appears >= update.appears && !world.choices.awaits(one, update.appears))
                    .toList();
            boolean isBeingTried = members.stream()
                    .anyMatch(one -> !one.equals(machine)
                            && one.isUp()
                            && one.holdsSlot
                            && one.work != null
                            && one.work.command() != null
                            && !one.work.command().isForOthers()
                            && one.isInstalling(other -> other.appears >= update.appears));
            check(
                    soak == 0
                            || (having.isEmpty() && !isBeingTried)
                            || having.stream().anyMatch(one -> one.installedAt + soak <= world.now),
                    "a group soaks after its first machine",
                    machine,
                    update);
        }
    }

    /// Its groups, the controllers, and each cluster with the host of its witness.
    private List<List<Machine>> soakingWith(Machine machine) {
        List<List<Machine>> all =
                new ArrayList<>(world.groups.stream().map(this::members).toList());
        if (!fellows(machine).isEmpty()) {
            all.add(world.machines.stream().filter(controllers::contains).toList());
        }
        for (Machine witness : world.machines) {
            for (ClusterSpec cluster : world.clusters) {
                List<Machine> nodes = world.machines.stream()
                        .filter(node -> cluster.equals(node.cluster))
                        .toList();
                if (witness.name.equals(cluster.witnessHost()) && nodes.size() > 1) {
                    all.add(Stream.concat(nodes.stream(), Stream.of(witness)).toList());
                }
            }
        }
        all.removeIf(members -> !members.contains(machine));
        return all;
    }

    private List<Machine> members(MachineGroup group) {
        return world.machines.stream()
                .filter(one -> group.machines().contains(one.name))
                .toList();
    }
}
