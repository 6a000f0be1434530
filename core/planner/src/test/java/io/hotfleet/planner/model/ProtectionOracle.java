package io.hotfleet.planner.model;

import io.hotfleet.domain.fleet.Exposure;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.planner.action.MachineRequests;
import io.hotfleet.planner.action.MissingFix;
import io.hotfleet.planner.machine.RequestAction;
import io.hotfleet.planner.progress.Exposures;
import io.hotfleet.planner.progress.MachineState;
import io.hotfleet.planner.progress.MachineStates;
import io.hotfleet.planner.progress.UnitReader;
import io.hotfleet.planner.rollout.MachineRequest;
import io.hotfleet.planner.rollout.Remark;
import io.hotfleet.planner.rollout.Rollout;
import java.time.YearMonth;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// For a fleet that has come to rest: every reader shows a machine as protected exactly if the newest month's update is
/// in effect on it, and each other machine has a true reason.
record ProtectionOracle(World world) {

    void check() {
        Update month = world.vendor.newest(update -> !update.isOutOfBand()).orElseThrow();
        if (world.vendor.updates.stream().anyMatch(update -> !update.imported && !update.isHotpatch())
                || world.machines.stream().anyMatch(world.backups::isStale)) {
            return;
        }
        boolean isCurrent = world.now < world.vendor.nextPatchTuesday();
        boolean hasLaterFix = world.vendor.newest().isOutOfBand();
        Map<Integer, Exposure> exposures = world.fleet.with(in -> Exposures.of(in)
                .byMachine(world.machines.stream().map(one -> one.number).toList()));
        Set<String> expedited = lackingMonthOf(month);
        Set<String> done = shownAsDone();
        Map<String, Set<String>> services = isCurrent ? world.fleet.shownAsProtected() : Map.of();
        for (Machine machine : world.machines) {
            boolean isProtected = machine.has.appears >= month.appears && !machine.doubtsHotpatch();
            Exposure exposure = exposures.get(machine.number);
            services.forEach((reader, names) -> Violation.check(
                    names.contains(machine.name) == isProtected,
                    "every reader shows who is protected",
                    reader,
                    machine));
            if (!isProtected) {
                Violation.check(
                        exposure != null && isTrue(exposure, machine),
                        "an unprotected machine has a true reason",
                        machine,
                        exposure);
                // An out-of-band release before Patch Tuesday belongs to the new calendar month.
                boolean lacksOnlyFix = machine.certainUpdate().appears >= month.appears;
                Violation.check(
                        (lacksOnlyFix ? lackingMonthOf(machine.has) : expedited).contains(machine.name),
                        "an expedite counts an unprotected machine",
                        machine);
                Violation.check(
                        !done.contains(machine.name),
                        "no tile or request shows an unprotected machine as done",
                        machine);
            } else if (isCurrent && !hasLaterFix && !world.undone.contains(machine.has)) {
                Violation.check(
                        exposure == null && !expedited.contains(machine.name),
                        "a protected machine lacks nothing",
                        machine,
                        exposure);
            }
        }
    }

    private Set<String> lackingMonthOf(Update update) {
        String month = YearMonth.from(update.date).toString();
        return world.fleet.with(in -> MissingFix.of(in, month).machines().keySet());
    }

    private boolean isTrue(Exposure exposure, Machine machine) {
        return switch (Exposure.ExposureCause.valueOf(exposure.cause())) {
            case FAILED -> !machine.failed.isEmpty();
            case UNDONE -> world.everUndone.contains(exposure.rollout());
            case HOTPATCH_MISSING -> world.vendor.current().anyMatch(update -> !update.imported);
            case HOTPATCH_UNCONFIRMED -> machine.doubtsHotpatch();
            case UNKNOWN -> !machine.is(Machine.Verdict.ELIGIBLE, world.now);
            case ON_HOLD -> world.isHeld(machine) || world.retirements.holds(machine);
            case BLOCKED -> !world.blocked.isEmpty();
            case APPROVAL -> !world.approved.contains(exposure.rollout());
            case FROZEN -> !world.policy.allFreezes().isEmpty();
            case SCHEDULED -> !world.paused && !world.halted.contains(exposure.rollout());
            case NOT_READY, LEFT_OUT, HALTED, OTHER_MACHINES -> exposure.rollout() != null;
            case NOT_IMPORTED, NOT_RECORDED -> false;
        };
    }

    private Set<String> shownAsDone() {
        return world.fleet.with(in -> {
            List<Rollout> rollouts = in.state().rollouts().all().get();
            UnitReader reader = new UnitReader(in, in.gates(rollouts));
            MachineStates tiles = new MachineStates(reader, rollouts);
            Set<String> done = new HashSet<>();
            reader.forEach(unit -> unit.snapshot().unit().members().stream()
                    .filter(member -> tiles.of(unit, member, true) == MachineState.DONE)
                    .forEach(member -> done.add(member.name())));
            if (world.policy.installer() != Policy.Installer.EXTERNAL) {
                new MachineRequests(in)
                                .preview(
                                        "check",
                                        new MachineRequest.Scope(RequestAction.UPDATE, List.of("*"), null),
                                        1,
                                        Remark.NONE)
                                .parts()
                                .stream()
                                .filter(part -> part.state() == MachineRequest.RequestState.UP_TO_DATE)
                                .forEach(part -> done.add(part.machine()));
            }
            return done;
        });
    }
}
