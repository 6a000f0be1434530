package io.hotfleet.planner.model;

import static io.hotfleet.planner.model.Violation.check;

import io.hotfleet.domain.fleet.Freeze;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.PolicySetting;
import io.hotfleet.planner.action.OtherOffers;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.NodeReport.Outcome;
import io.hotfleet.planner.machine.OtherOffer;
import io.hotfleet.planner.machine.OtherResult;
import io.hotfleet.planner.machine.OtherResult.OtherOutcome;
import io.hotfleet.planner.machine.RequestAction;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Other updates in a history, and the rules about them. The [Oracle] applies its rules about windows, holds, quorum
/// and partners to their commands as to any other.
final class OtherUpdates {

    private final World world;
    private final List<Other> published = new ArrayList<>();
    private final Set<Machine> reverted = new HashSet<>();

    private static final class Other {
        final String kb;
        final boolean mayRestart;
        // With the minute of the first offer, and of the installation.
        final Map<Machine, Long> lacking = new HashMap<>();
        final Map<Machine, Long> having = new HashMap<>();
        final Set<Machine> failed = new HashSet<>();
        boolean blocked;
        boolean harmful;
        int failuresAhead;

        Other(String kb, boolean mayRestart) {
            this.kb = kb;
            this.mayRestart = mayRestart;
        }
    }

    OtherUpdates(World world) {
        this.world = world;
    }

    void happen(Dice dice) {
        Operator operator = new Operator(world);
        if (world.policy.otherUpdates() == null || dice.oneIn(30)) {
            operator.setPolicy(world.policy.with(
                    PolicySetting.OTHER_UPDATES,
                    dice.oneIn(8)
                            ? Policy.OtherUpdates.REPORT
                            : dice.oneIn(3) ? Policy.OtherUpdates.WITH_RESTART : Policy.OtherUpdates.INSTALL));
        }
        if (published.isEmpty() || dice.oneIn(10)) {
            Other added = new Other("KB" + (9_200_000 + published.size()), !dice.oneIn(4));
            added.harmful = dice.oneIn(8);
            added.failuresAhead = dice.of(0, 0, 0, 1, 5);
            published.add(added);
            boolean everywhere = dice.oneIn(2);
            world.machines.stream()
                    .filter(machine -> everywhere || dice.oneIn(2))
                    .forEach(machine -> offer(machine, added));
        }
        Other one = dice.pick(published);
        switch (dice.below(20)) {
            case 0, 1 -> offer(dice.pick(world.machines), one);
            case 2 -> {
                if (world.machines.stream().anyMatch(one.lacking::containsKey)) {
                    one.blocked = !one.blocked;
                    world.log(one.blocked ? "block" : "unblock", one.kb);
                    world.fleet.setBlocked(one.kb, one.blocked);
                    check(
                            !one.blocked
                                    || world.fleet.feed().stream()
                                            .noneMatch(command -> command.kbs().contains(one.kb)
                                                    && world.machine(command.machine()).work == null),
                            "a block takes effect at once",
                            one.kb);
                }
            }
            case 3 ->
                operator.setPolicy(world.policy.with(
                        PolicySetting.EXCLUDE_OTHER_UPDATES, dice.oneIn(2) ? List.of(one.kb) : List.of()));
            case 4 ->
                dice.find(world.machines, Machine::isIdle)
                        .filter(machine -> one.lacking.remove(machine) != null)
                        .ifPresent(this::search);
            default -> {}
        }
    }

    private void offer(Machine machine, Other other) {
        if (machine.isIdle()
                && machine.agent != Machine.Agent.OLD
                && !machine.has.isOlder()
                && !other.having.containsKey(machine)) {
            other.lacking.putIfAbsent(machine, world.now);
            search(machine);
        }
    }

    private void search(Machine machine) {
        List<OtherOffer> offers = lackedBy(machine)
                .map(other -> new OtherOffer(other.kb, other.mayRestart))
                .toList();
        world.log(machine, "is offered", offers);
        world.fleet.with(in -> new OtherOffers(in).record(machine.number, offers));
    }

    boolean lacks(Machine machine, String kb) {
        return find(kb).lacking.containsKey(machine);
    }

    Outcome finish(Machine machine, Command own) {
        return !install(machine, find(own.kb()))
                ? Outcome.FAILED
                : own.restart() ? Outcome.RESTARTED : Outcome.INSTALLED;
    }

    List<OtherResult> installFurther(Machine machine, Command command) {
        return command.others().stream()
                .map(kb -> new OtherResult(
                        kb,
                        !lacks(machine, kb)
                                ? OtherOutcome.NOT_OFFERED
                                : install(machine, find(kb)) ? OtherOutcome.INSTALLED : OtherOutcome.FAILED,
                        null))
                .toList();
    }

    private boolean install(Machine machine, Other other) {
        if (other.failuresAhead > 0) {
            world.log(other.kb, "fails on", machine);
            other.failuresAhead--;
            other.failed.add(machine);
            machine.failedOther = true;
            return false;
        }
        other.lacking.remove(machine);
        other.having.put(machine, world.now);
        machine.aboutToCrash |= other.harmful;
        return true;
    }

    void reverted(Machine machine) {
        reverted.add(machine);
    }

    void endFaults() {
        for (Other other : published) {
            other.harmful = false;
            other.failuresAhead = 0;
        }
    }

    boolean hasFailed(Machine machine) {
        return lackedBy(machine).anyMatch(other -> other.failed.contains(machine));
    }

    List<Machine> owed() {
        return world.machines.stream()
                .filter(machine -> lackedBy(machine).anyMatch(other -> isOwed(machine, other)))
                .toList();
    }

    /// Certainly so if the machine has the newest month, and was offered the update within that month.
    private boolean isOwed(Machine machine, Other other) {
        return world.policy.otherUpdates() == Policy.OtherUpdates.INSTALL
                && isWanted(other)
                && other.lacking.containsKey(machine)
                && other.lacking.get(machine) + World.DAY < world.vendor.nextPatchTuesday()
                && world.vendor.current().anyMatch(machine.has::equals)
                && !world.halted.contains(machine.has.rollout);
    }

    /// What has to hold for as long as an agent can begin the command.
    void checkOpen(Machine machine, Command command) {
        for (String kb : command.otherKbs()) {
            check(isWanted(find(kb)), "only the policy's other updates are installed", machine, kb);
            check(lacks(machine, kb), "a machine gets only what it is offered, and only once", machine, kb);
            check(
                    command.restart() || (command.isForOthers() && !find(kb).mayRestart),
                    "an update that may restart is planned as a restart",
                    machine,
                    kb);
        }
        if (command.isForOthers()) {
            String rollout = machine.has.rollout;
            check(world.policy.otherUpdates() == Policy.OtherUpdates.INSTALL, "with-restart adds no restart", machine);
            check(
                    !command.restart() || command.kbs().stream().anyMatch(kb -> find(kb).mayRestart),
                    "no restart without a need",
                    machine);
            check(
                    !world.halted.contains(rollout)
                            && !machine.skipped.contains(machine.has.skippedAs)
                            && (!world.policy.needsApproval() || world.approved.contains(rollout)),
                    "other updates obey their month's rollout",
                    machine);
            world.monitoring.checkSpread(machine, machine.has);
            new HarmOracle(world).checkSpread(machine, machine.has, true);
        }
    }

    void checkIssued(Machine machine, Command command, List<Command> feed) {
        for (String kb : command.otherKbs()) {
            Other other = find(kb);
            boolean tried = world.machines.stream().anyMatch(other.having::containsKey);
            check(
                    tried
                            || machine.ring < world.policy.broadRing()
                            || feed.stream()
                                    .noneMatch(earlier -> earlier.id() < command.id()
                                            && earlier.kbs().contains(kb)),
                    "an untried update goes to a single machine first",
                    machine,
                    kb);
            if (command.isForOthers()) {
                checkOwnCommand(machine, other, world.requests.covers(command, RequestAction.UPDATE));
            }
        }
        if (command.action() != Command.Action.INSTALL || !command.restart() || command.isForOthers()) {
            return;
        }
        Predicate<Freeze> passed = freeze -> world.requests.passesFreeze(command, freeze);
        if (world.schedules.runsIntoFreeze(command, passed)) {
            check(command.others().isEmpty(), "a freeze that an expedite passes still holds other updates", machine);
        } else if (!world.schedules.mayRunIntoFreezeWithOthers(command, passed)) {
            lackedBy(machine)
                    .filter(other -> isWanted(other) && !other.failed.contains(machine) && runsWell(other))
                    .forEach(other -> check(
                            command.others().contains(other.kb) || machine.reportOnly,
                            "no other update waits beyond the next restart",
                            machine,
                            other.kb));
        }
    }

    private void checkOwnCommand(Machine machine, Other other, boolean requested) {
        check(
                world.vendor
                        .newest(update -> !update.isOutOfBand() && update.appears <= other.lacking.get(machine))
                        .filter(machine::lacks)
                        .isEmpty(),
                "the month's Windows update comes first",
                machine,
                other.kb);
        if (requested || machine.ring == 0) {
            return;
        }
        List<Machine> goingFirst = world.machines.stream()
                .filter(earlier -> earlier.ring < machine.ring)
                .filter(earlier -> !earlier.isIrregular(machine.has) && !other.failed.contains(earlier))
                .toList();
        world.coverage.count(Coverage.Rule.OTHER_UPDATE_ORDER);
        if (!goingFirst.isEmpty()) {
            world.coverage.judged(Coverage.Rule.OTHER_UPDATE_ORDER);
        }
        for (Machine earlier : goingFirst) {
            check(!isOwed(earlier, other), "earlier rings get an other update first", earlier, machine, other.kb);
            check(
                    other.having.getOrDefault(earlier, 0L)
                                    + world.expedites.soak(
                                            machine.has.rollout,
                                            world.policy
                                                    .rings()
                                                    .get(earlier.ring)
                                                    .soak())
                            <= world.now,
                    "earlier rings soak with an other update",
                    earlier,
                    machine,
                    other.kb);
        }
    }

    private boolean runsWell(Other other) {
        return world.machines.stream()
                .anyMatch(machine -> other.having.containsKey(machine)
                        && !reverted.contains(machine)
                        && machine.evidence.isEmpty()
                        && !machine.irregular.hasEverApplied()
                        && machine.placedAt == 0
                        && !world.isMissing(machine));
    }

    boolean isBlocked(String kb) {
        return find(kb).blocked;
    }

    private boolean isWanted(Other other) {
        List<String> excluded = Objects.requireNonNullElse(world.policy.excludeOtherUpdates(), List.of());
        return world.policy.otherUpdates() != Policy.OtherUpdates.REPORT
                && !other.blocked
                && !excluded.contains(other.kb);
    }

    private Stream<Other> lackedBy(Machine machine) {
        return published.stream().filter(other -> other.lacking.containsKey(machine));
    }

    private Other find(String kb) {
        return published.stream().filter(other -> other.kb.equals(kb)).findAny().orElseThrow();
    }
}
