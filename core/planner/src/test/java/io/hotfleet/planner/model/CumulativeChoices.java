package io.hotfleet.planner.model;

import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.fleet.ActionKind;
import io.hotfleet.planner.action.CumulativeSteering;
import io.hotfleet.planner.action.Steering;
import io.hotfleet.planner.action.Urgency;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.RequestAction;
import io.hotfleet.planner.rollout.Remark;
import io.hotfleet.planner.rollout.RolloutId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/// Hotpatches that are undone, missing or without VBS, and the operator's consent to the cumulative update instead.
final class CumulativeChoices {
    private final World world;
    private final Map<Machine, Choice> chosen = new HashMap<>();

    /// The machines whose hotpatch was doubtful when restarts were expedited.
    private final Set<Machine> expedited = new HashSet<>();

    private record Choice(Update update, long at, List<String> machines) {}

    CumulativeChoices(World world) {
        this.world = world;
    }

    void happen(Simulation simulation, Dice dice) {
        switch (dice.below(20)) {
            case 0, 1 ->
                dice.find(world.machines, one -> one.isIdle() && !one.signedOff && one.has.isHotpatch())
                        .ifPresent(one -> simulation.agents.setVbs(one, !one.vbsStopped));
            case 2 ->
                world.vendor
                        .current()
                        .filter(update -> update.imported && update.isHotpatch())
                        .findFirst()
                        .ifPresent(update ->
                                simulation.operator.steer(update.rollout, FleetUnderTest.Action.UNDO, List.of()));
            case 3 -> importWithoutHotpatch(simulation);
            case 4, 5, 6, 7, 8 -> takeOffer(dice);
            default -> {}
        }
    }

    void expedited(Urgency urgency) {
        if (urgency.restartMinutes() > 0) {
            world.machines.stream().filter(Machine::doubtsHotpatch).forEach(expedited::add);
        }
    }

    void afterRound() {
        expedited.removeIf(machine -> !machine.doubtsHotpatch());
        chosen.entrySet().removeIf(one -> !needs(one.getKey(), one.getValue().update()));
    }

    /// Whether the machine may get this update although it has, or could take, a hotpatch.
    boolean permit(Machine machine, Update update, Command command) {
        boolean isUrgent = machine.doubtsHotpatch()
                && (expedited.contains(machine) || world.requests.covers(command, RequestAction.UPDATE));
        return update.isCumulative()
                && (isUrgent
                        || (chosen.containsKey(machine)
                                && chosen.get(machine).update().equals(update)));
    }

    private void importWithoutHotpatch(Simulation simulation) {
        // A product without any earlier hotpatch does not wait for one.
        if (world.vendor
                .newest(update -> update.imported && update.kind == Release.Kind.HOTPATCH)
                .isPresent()) {
            simulation.operator.importReleases();
            simulation.passUntil(world.vendor.nextPatchTuesday() + 30);
            simulation.operator.importReleases(update -> !update.isHotpatch());
            simulation.round();
        }
    }

    private void takeOffer(Dice dice) {
        dice.find(
                        world.problems().stream()
                                .flatMap(problem -> problem.actions().stream())
                                .toList(),
                        action -> action.kind() == ActionKind.INSTALL_CUMULATIVE)
                .ifPresent(action -> {
                    RolloutId rollout = new RolloutId(action.names().get("rollout"));
                    List<String> all = steer(rollout, steering -> steering.preview(List.of()))
                            .machines();
                    List<String> names = dice.oneIn(3) ? List.of(dice.pick(all)) : all;
                    Update update = world.vendor.find(action.names().get("kb"));
                    world.log("choose", update, "for", names);
                    steer(rollout, steering -> steering.choose(names, null));
                    world.rollouts().forEach(world::noteApart);
                    chosen(update, names);
                });
    }

    /// Notes that the engine has accepted the choice for these machines.
    void chosen(Update update, List<String> names) {
        Choice choice = new Choice(update, world.now, names);
        for (Machine machine : world.machines) {
            if (names.contains(machine.name)) {
                Violation.check(
                        needs(machine, update) || world.backups.isStale(machine),
                        "the cumulative update is offered only where no hotpatch protects",
                        machine);
                chosen.merge(machine, choice, (earlier, now) -> earlier.update().equals(update) ? earlier : now);
                machine.irregular.begin();
            }
        }
    }

    boolean awaits(Machine machine, long appears) {
        return chosen.containsKey(machine)
                && needs(machine, chosen.get(machine).update())
                && chosen.get(machine).update().appears <= appears;
    }

    private boolean needs(Machine machine, Update cumulative) {
        Update hotpatch = world.vendor
                .newest(one -> one.isHotpatch() && one.appears == cumulative.appears)
                .orElseThrow();
        boolean isUnavailable = !hotpatch.imported || world.undone.contains(hotpatch);
        return machine.doubtsHotpatch()
                || (isUnavailable && (machine.lacks(cumulative) || machine.has.equals(hotpatch)));
    }

    private <T> T steer(RolloutId rollout, Function<CumulativeSteering, T> action) {
        return world.fleet.with(
                in -> action.apply(new CumulativeSteering(Steering.of(in, rollout, new Remark("operator", null)))));
    }
}
