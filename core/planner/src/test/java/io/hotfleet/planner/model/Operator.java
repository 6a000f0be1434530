package io.hotfleet.planner.model;

import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.PolicySetting;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.action.Steering;
import io.hotfleet.planner.entitlement.Entitlement;
import io.hotfleet.planner.entitlement.Gate;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.Mark;
import io.hotfleet.planner.model.FleetUnderTest.Action;
import io.hotfleet.planner.restart.FleetHold;
import io.hotfleet.planner.rollout.Remark;
import io.hotfleet.planner.rollout.RolloutId;
import io.hotfleet.planner.wait.WaitCode;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/// An operator's actions, each applied to the fleet and noted in the [World].
record Operator(World world) {
    void importReleases() {
        importReleases(update -> true);
    }

    void importReleases(Predicate<Update> which) {
        List<Update> added = world.vendor.updates.stream()
                .filter(update -> !update.imported && which.test(update))
                .toList();
        if (!added.isEmpty()) {
            world.log("import", added);
            added.forEach(update -> update.imported = true);
            world.fleet.importReleases(added.stream().map(Update::release).toList());
        }
    }

    void setPolicy(Policy wanted) {
        notePolicy(feasible(wanted));
        world.fleet.setPolicy(world.policy);
    }

    Policy feasible(Policy wanted) {
        liftHoldsOfLostRings(wanted);
        // An order cannot undo what machines have already begun.
        boolean busy = world.machines.stream().anyMatch(machine -> machine.work != null);
        return world.schedules.withRingWindows(world.added.addTo(
                world.late.addTo(wanted).with(PolicySetting.ORDER, (busy ? world.policy : wanted).orders())));
    }

    /// A policy that lacks a held ring is refused.
    private void liftHoldsOfLostRings(Policy wanted) {
        for (FleetHold hold : List.copyOf(world.holds.values())) {
            if (hold.ring() != null
                    && IntStream.range(0, wanted.rings().size())
                            .mapToObj(wanted::ringName)
                            .noneMatch(hold.ring()::equals)) {
                world.log("lift the hold on", hold.hold());
                world.fleet.lift(hold.hold());
                world.holds.remove(hold.hold());
            }
        }
    }

    void notePolicy(Policy policy) {
        world.log("apply", policy);
        if (!policy.rings().equals(world.policy.rings())) {
            for (Machine machine : world.machines) {
                machine.ring = members(policy).equals(members(world.policy)) ? machine.ring : -1;
                machine.placedAt = world.now;
            }
        }
        if (world.policy.needsApproval() && !policy.needsApproval()) {
            world.log("approvals are no longer required");
        }
        world.policy = policy;
    }

    private static List<String> members(Policy policy) {
        return policy.rings().stream()
                .map(ring -> ring.sharePercent() + " " + ring.machines() + ring.perRole())
                .toList();
    }

    void remove(Machine machine) {
        world.log("remove", machine);
        world.retirements.note(machine);
        world.machines.remove(machine);
        world.retired.add(machine);
        world.fleet.remove(machine.number);
    }

    void entitle(List<Machine> machines, Machine.Verdict verdict, int minutes) {
        world.log(List.copyOf(machines), "are", verdict, "for", minutes, "minutes");
        boolean eligible = verdict == Machine.Verdict.ELIGIBLE;
        for (Machine machine : machines) {
            machine.verdict = verdict;
            machine.entitledUntil = world.now + minutes;
            if (verdict == Machine.Verdict.NOT_ELIGIBLE) {
                machine.irregular.begin();
            }
        }
        world.fleet.entitle(
                machines.stream().map(machine -> machine.number).toList(),
                new Entitlement(
                        world.now,
                        world.now + minutes,
                        eligible,
                        eligible ? List.of() : List.of(new Gate("ARC")),
                        verdict == Machine.Verdict.UNKNOWN));
    }

    void requireFix(Machine machine) {
        world.log("request a restart for the fixes of", machine);
        machine.needsFix = true;
        world.fleet.requireFix(machine.number);
    }

    /// Holds the machine's ring or its unit.
    ///
    /// @param minutes 0 for no end
    void hold(Machine machine, boolean wholeRing, int minutes) {
        String name = wholeRing ? world.policy.ringName(machine.ring) : machine.unit();
        FleetHold hold = new FleetHold(
                        name,
                        wholeRing ? name : null,
                        wholeRing ? null : name,
                        null,
                        "test",
                        Minutes.instant(world.now),
                        minutes == 0 ? null : Minutes.instant(world.now + minutes))
                .lettingRingsContinue(world.holdsLetRingsContinue);
        world.log("hold", name, "until", hold.until());
        world.holds.put(name, hold);
        world.fleet.hold(hold);
    }

    void holdMachine(Machine machine) {
        FleetHold hold = new FleetHold(
                        "only-" + machine.name,
                        null,
                        null,
                        null,
                        "test",
                        Minutes.instant(world.now),
                        null,
                        machine.name)
                .lettingRingsContinue(world.holdsLetRingsContinue);
        world.log("hold only", machine);
        world.holds.put(hold.hold(), hold);
        world.fleet.hold(hold);
    }

    void holdAllBut(Machine machine) {
        FleetHold hold = new FleetHold("others", null, null, null, "test", Minutes.instant(world.now), null)
                .except(machine.name);
        world.log("hold all but", machine);
        world.holds.put(hold.hold(), hold);
        world.fleet.hold(hold);
    }

    void liftHolds() {
        for (String name : world.holds.keySet()) {
            world.log("lift the hold on", name);
            world.fleet.lift(name);
        }
        world.holds.clear();
        setPaused(false);
    }

    void setPaused(boolean paused) {
        if (paused != world.paused) {
            world.log(paused ? "pause" : "resume", "the fleet");
            world.paused = paused;
            world.fleet.setPaused(paused);
            world.backups.endPause();
        }
    }

    void approveAll() {
        world.vendor.updates.stream().filter(update -> update.imported).forEach(update -> setApproved(update, true));
    }

    void setApproved(Update update, boolean approved) {
        if (world.policy.needsApproval()
                && world.machines.stream().anyMatch(machine -> machine.runs(update))
                && (approved ? world.approved.add(update.rollout) : world.approved.remove(update.rollout))) {
            world.log(approved ? "approve" : "revoke the approval of", update.rollout);
            world.fleet.setApproved(update.rollout, approved);
        }
    }

    void block(Update update) {
        world.log("block", update);
        world.blocked.add(update);
        world.fleet.setBlocked(update.kb, true);
        Violation.check(
                world.fleet.feed().stream()
                        .noneMatch(command -> command.action() == Command.Action.INSTALL
                                && command.kb().equals(update.kb)
                                && world.machine(command.machine()).work == null),
                "a block takes effect at once",
                update);
    }

    void unblock(Update update) {
        world.log("unblock", update);
        world.blocked.remove(update);
        world.undone.remove(update);
        world.fleet.setBlocked(update.kb, false);
    }

    /// @param machines none for the actions that concern the whole rollout
    void steer(String rollout, Action action, List<Machine> machines) {
        Predicate<Machine> isMissingPilot = missingPilots(rollout);
        boolean done = world.fleet.steer(
                rollout, action, machines.stream().map(machine -> machine.name).toList());
        world.log(action, rollout, machines, done ? "" : "is refused");
        if (done) {
            steered(rollout, action, machines, isMissingPilot);
        }
    }

    /// Tells the oracles of an action that concerns a whole rollout.
    void steered(String rollout, Action action) {
        steered(rollout, action, List.of(), machine -> false);
    }

    private void steered(String rollout, Action action, List<Machine> machines, Predicate<Machine> isMissingPilot) {
        Predicate<Update> ofRollout = update -> update.rollout.equals(rollout);
        switch (action) {
            case PAUSE -> world.halted.add(rollout);
            case ABORT -> {
                world.halted.add(rollout);
                world.aborted.add(rollout);
                world.undone.removeIf(ofRollout);
            }
            case UNDO -> {
                Violation.check(
                        world.vendor
                                .newest(ofRollout.and(update -> update.isHotpatch() || world.undone.contains(update)))
                                .isPresent(),
                        "only its KB undoes a cumulative update",
                        rollout);
                undone(rollout);
            }
            case RESUME -> {
                world.resumed.add(rollout);
                world.suspicions.decided(rollout);
                world.retirements.decided(rollout);
                tolerate(world.machines, rollout);
                world.aborted.remove(rollout);
                world.halted.remove(rollout);
                world.monitoring.resumed(rollout);
                excuseUnitsOf(machine -> machine.waitedInLastRound);
                world.machines.stream()
                        .filter(machine -> world.isMissing(machine) || !machine.evidence.isEmpty())
                        .forEach(machine -> excuse(machine, rollout));
            }
            case ACCEPT -> {
                world.suspicions.decided(rollout);
                world.retirements.decided(rollout);
                tolerate(machines.isEmpty() ? world.machines : machines, rollout);
                if (machines.isEmpty()) {
                    excuseUnitsOf(this::mayBeUnhealthy);
                }
                world.machines.stream()
                        .filter(machine -> machines.isEmpty()
                                ? mayBeUnhealthy(machine) || isMissingPilot.test(machine)
                                : machines.contains(machine))
                        .forEach(machine -> excuse(machine, rollout));
                // A cumulative update is judged anew if an undo gives it a rollout of its own.
                // After an undo or a harmed machine's retirement, the others stay affected until a cure or a resume.
                machines.forEach(machine -> machine.evidence.removeIf(one -> ofRollout.test(one.update())
                        && !one.update().isCumulative()
                        && !world.everUndone.contains(rollout)
                        && world.retired.stream().allMatch(gone -> gone.evidence.isEmpty())));
            }
            case SKIP ->
                machines.forEach(machine -> {
                    machine.skippedAt.put(world.vendor.newest(ofRollout).orElseThrow().skippedAs, world.now);
                    if (machine.lacks(world.vendor.newest(ofRollout).orElseThrow())
                            || isShownAsSkipped(
                                    machine, world.vendor.newest(ofRollout).orElseThrow().skippedAs)) {
                        machine.skipped.add(world.vendor.newest(ofRollout).orElseThrow().skippedAs);
                    }
                    excuse(machine, rollout);
                });
            case OFFER ->
                machines.forEach(machine -> {
                    machine.failing = null;
                    machine.lost = null;
                    world.malfunctions.offeredAgain(machine);
                    machine.skipped.remove(world.vendor.newest(ofRollout).orElseThrow().skippedAs);
                    machine.removedByHand.removeIf(ofRollout);
                    excuse(machine, rollout);
                });
        }
    }

    /// A unit is excused as a whole, also if it only waits for a missing machine.
    private void excuseUnitsOf(Predicate<Machine> which) {
        world.machines.stream()
                .filter(which)
                .flatMap(partner -> world.unit(partner).stream())
                .forEach(machine -> {
                    machine.irregular.begin();
                    machine.waived.begin();
                });
    }

    /// A machine that has the update can be skipped only if it is unhealthy or lacks an other update.
    private boolean isShownAsSkipped(Machine machine, String rollout) {
        return world.marks(machine).has(Mark.Ruling.SKIPPED, rollout);
    }

    /// The pilots and stand-ins with trouble of their own, if the rollout shows that it lacks one.
    private Predicate<Machine> missingPilots(String id) {
        return world.rollouts().stream()
                .filter(rollout -> rollout.key().id().value().equals(id))
                .filter(rollout ->
                        rollout.waiting() != null && rollout.waiting().code() == WaitCode.PILOT_MISSING)
                .findFirst()
                .<Predicate<Machine>>map(rollout -> machine -> machine.troubled.lasts()
                        && (world.isPilot(machine)
                                || rollout.clearance().ahead().contains(machine.number)))
                .orElse(machine -> false);
    }

    private boolean mayBeUnhealthy(Machine machine) {
        return !machine.evidence.isEmpty()
                || !machine.isIdle()
                || world.isMissing(machine)
                || machine.waitedInLastRound;
    }

    private void tolerate(List<Machine> machines, String rollout) {
        machines.stream()
                .filter(machine -> !machine.failed.isEmpty()
                        || !machine.removedByHand.isEmpty()
                        || world.others.hasFailed(machine))
                .forEach(machine -> machine.tolerated.add(rollout));
    }

    /// Names a cumulative update or baseline, preferably one that a machine has.
    void undoByKb(Dice dice) {
        List<String> ids =
                world.rollouts().stream().map(one -> one.key().id().value()).toList();
        Predicate<Update> fits = update -> !update.isHotpatch()
                && ids.contains(update.rollout)
                && world.vendor
                        .newest(one -> !one.imported && one.rollout.equals(update.rollout))
                        .isEmpty();
        dice.find(world.machines.stream().map(machine -> machine.has).toList(), fits)
                .or(() -> dice.oneIn(4) ? world.vendor.newest(fits) : Optional.empty())
                .ifPresent(update -> {
                    world.log("undo", update);
                    update.rollout = world.fleet
                            .with(in -> Steering.of(in, new RolloutId(update.rollout), new Remark("operator", null))
                                    .undo(update.kb))
                            .key()
                            .id()
                            .value();
                    undone(update.rollout);
                });
    }

    void undone(String rollout) {
        Update removed =
                world.vendor.newest(update -> update.rollout.equals(rollout)).orElseThrow();
        boolean wasHalted = !world.halted.add(rollout);
        List<Update> together = world.vendor.updates.stream()
                .filter(update -> update.rollout.equals(rollout))
                .toList();
        world.blocked.add(removed);
        world.undone.add(removed);
        world.everUndone.add(rollout);
        world.rollouts().forEach(world::noteApart);
        Violation.check(
                !wasHalted || together.stream().allMatch(update -> world.halted.contains(update.rollout)),
                "an undo does not end a pause",
                rollout);
    }

    /// An update without a rollout of its own is steered through a later one.
    private void excuse(Machine machine, String rollout) {
        List<String> ids =
                world.rollouts().stream().map(one -> one.key().id().value()).toList();
        Predicate<Update> steered = update -> update.rollout.equals(rollout) || !ids.contains(update.rollout);
        machine.irregular.begin();
        world.vendor.updates.stream().filter(steered).forEach(update -> machine.accepted.add(update.rollout));
        machine.doubt(steered);
        machine.waived.begin();
        machine.overdue = false;
    }
}
