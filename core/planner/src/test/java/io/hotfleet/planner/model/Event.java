package io.hotfleet.planner.model;

import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.PolicySetting;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.RequestAction;
import io.hotfleet.planner.machine.RestartCause;
import io.hotfleet.planner.model.FleetUnderTest.Action;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/// One event of a history. It chooses its machine or update when it happens, and does nothing if none fits, so that
/// any part of a history is a history too.
record Event(Kind kind, long seed) {
    enum Kind {
        RUN(12),
        BEGIN(4),
        PASS(4),
        NEXT_MONTH(2),
        IMPORT(1),
        APPROVE(2),
        SWITCH_ON(2),
        LIFT(2),
        RESUME(2),
        WAKE_ALL(1),
        OUT_OF_BAND(2),
        HARMFUL_UPDATE(2),
        OUTAGE(1),
        SITE_OUTAGE(2),
        FAILING_UPDATE(1),
        UNBOOTABLE_UPDATE(1),
        REPORT_ONLY(1),
        SWITCH_OFF(3),
        RESTART(4),
        FAIL(2),
        DEFER_ONCE(3),
        KEEP_DEFERRING(1),
        WRONG_CLOCK(1),
        REPEAT(1),
        RENEW_SLOT(1),
        LOSE_ROLE(2),
        TAKE_SNAPSHOT(1),
        RETURN_TO_SNAPSHOT(2),
        REMOVE_BY_HAND(2),
        INSTALL_BY_HAND(2),
        OTHER_TOOL(3),
        UPGRADE_AGENT(1),
        ADD_MACHINE(2),
        REMOVE_MACHINE(1),
        ADD_GROUP(1),
        CHANGE_POLICY(1),
        ENTITLE(2),
        FIX(1),
        UPDATE_NOW(3),
        RESTART_NOW(3),
        UNDO_NOW(1),
        RETRY_REQUEST(1),
        CANCEL_REQUEST(2),
        EXPEDITE(4),
        CANCEL_EXPEDITE(1),
        HOTPATCH_WINDOW(2),
        HOLD_MACHINE(1),
        HOLD(2),
        PAUSE_FLEET(1),
        REVOKE_APPROVAL(1),
        BLOCK(2),
        UNBLOCK(3),
        PAUSE(1),
        ABORT(1),
        UNDO(2),
        ACCEPT(2),
        SKIP(1),
        OFFER(2),
        APPLY(2),
        APPLY_TABLE(1),
        RESTORE(1),
        TRUST_BACKUP(1);

        final int weight;

        Kind(int weight) {
            this.weight = weight;
        }

        /// Every history has the events that keep a fleet going.
        boolean isBasic() {
            return compareTo(WAKE_ALL) <= 0;
        }

        /// Those of them that neither leave a command waiting, nor need a fault to have an effect.
        boolean isCalm() {
            return isBasic() && !Set.of(PASS, SWITCH_ON, LIFT, RESUME).contains(this);
        }
    }

    void happen(Simulation simulation) {
        World world = simulation.world;
        Agents agents = simulation.agents;
        Operator operator = simulation.operator;
        Dice dice = new Dice(seed);
        world.schedules.happen(simulation, new Dice(seed + 2));
        world.added.happen(simulation, new Dice(seed + 71));
        // Without a round, the next event meets reports and changes that the leader has not seen.
        boolean roundFollows = !dice.oneIn(4);
        Function<Predicate<Machine>, Optional<Machine>> machine = fits -> dice.find(world.machines, fits);
        switch (kind) {
            case RUN -> {
                simulation.hurry();
                IntStream.range(0, dice.of(1, 2, 4, 9)).forEach(step -> simulation.step());
            }
            case BEGIN -> command(world, dice).ifPresent(command -> agents.begin(command, false));
            case PASS -> simulation.passUntil(world.now + dice.of(1, 3, 7, 20, 70, 400, World.DAY, 8 * World.DAY));
            case NEXT_MONTH -> {
                simulation.passUntil(world.vendor.nextPatchTuesday() + 30);
                importUsually(operator, dice);
            }
            case OUT_OF_BAND -> {
                publishOutOfBand(simulation);
                importUsually(operator, dice);
            }
            case HARMFUL_UPDATE -> {
                world.log(world.vendor.newest(), "is harmful from now on");
                world.vendor.newest().harmful = true;
                world.vendor.faultPersists = dice.oneIn(2);
            }
            case FAILING_UPDATE -> update(world, dice).fails = true;
            case UNBOOTABLE_UPDATE -> world.vendor.current().forEach(update -> update.preventsBoot = true);
            case SITE_OUTAGE -> world.site.fail(simulation, dice);
            case REPORT_ONLY ->
                machine.apply(one -> one.isIdle() && one.agent != Machine.Agent.OLD)
                        .ifPresent(one -> agents.setReportOnly(one, !one.reportOnly));
            case IMPORT -> operator.importReleases();
            case WAKE_ALL -> simulation.checkNothingSleeps();
            case OUTAGE -> simulation.outage(dice.of(1, 15, 200));
            case SWITCH_OFF ->
                machine.apply(one -> !one.off
                                && !one.isDownloading
                                && (one.work == null || one.agent != Machine.Agent.SILENT))
                        .ifPresent(one -> agents.switchOff(one, dice.oneIn(2)));
            case SWITCH_ON -> machine.apply(one -> one.off).ifPresent(agents::switchOn);
            case RESTART ->
                machine.apply(Machine::isIdle)
                        .ifPresent(one -> agents.restart(one, dice.pick(List.of(RestartCause.values()))));
            case FAIL -> dice.pick(world.machines).failuresAhead = dice.of(1, 1, 4);
            case DEFER_ONCE ->
                command(world, dice)
                        .ifPresent(command -> agents.defer(
                                world.machine(command.machine()),
                                command,
                                command.restart() && world.now % 2 == 0
                                        ? "the cluster is not ready: the witness is not online"
                                        : "Windows Update is busy"));
            case KEEP_DEFERRING -> dice.pick(world.machines).defers = true;
            case WRONG_CLOCK -> {
                Machine one = dice.pick(world.machines);
                one.clockBehind = dice.of(10, 120, 30 * World.DAY);
                world.log("the clock of", one, "is", one.clockBehind, "minutes behind");
            }
            case REPEAT -> machine.apply(one -> one.lastReport != null).ifPresent(agents::repeat);
            case RENEW_SLOT ->
                machine.apply(one -> one.holdsSlot && !one.off && one.work.command() != null)
                        .ifPresent(agents::renewSlot);
            case LOSE_ROLE ->
                machine.apply(one -> one.cluster != null && one.agent == Machine.Agent.WINDOWS)
                        .ifPresent(one -> one.roleOfflineHours = dice.of(1, 5, 12));
            case TAKE_SNAPSHOT -> world.machines.forEach(one -> one.snapshot = one.has);
            case RETURN_TO_SNAPSHOT ->
                machine.apply(one -> one.isIdle() && one.agent != Machine.Agent.OLD && !one.has.equals(one.snapshot))
                        .ifPresent(agents::returnToSnapshot);
            case REMOVE_BY_HAND ->
                machine.apply(one -> one.isIdle() && one.has.isHotpatch())
                        .ifPresent(one -> agents.uninstall(one, null));
            case INSTALL_BY_HAND -> {
                Update update = update(world, dice);
                machine.apply(one -> one.isIdle() && one.canInstall(update))
                        .ifPresent(one -> world.installers.install(agents, one, update));
            }
            case OTHER_TOOL -> machine.apply(Machine::isIdle).ifPresent(agents::useOtherTool);
            case UPGRADE_AGENT ->
                machine.apply(one -> one.isIdle() && one.agent == Machine.Agent.OLD)
                        .ifPresent(one -> {
                            world.log(one, "gets the current agent");
                            one.agent = Machine.Agent.WINDOWS;
                            agents.signOn(one);
                        });
            case ADD_MACHINE -> {
                operator.importReleases();
                Machine added = simulation.registrar.add(
                        dice.pick(world.machines).cluster,
                        dice.oneIn(2) ? world.vendor.newest().baseline : update(world, dice),
                        dice);
                added.placedAt = world.now;
                operator.entitle(List.of(added), Machine.Verdict.ELIGIBLE, RandomFleet.ENTITLED_MINUTES);
            }
            case REMOVE_MACHINE ->
                machine.apply(one -> world.machines.size() > 2 && (one.off || one.work == null || one.holdsSlot))
                        .ifPresent(operator::remove);
            case APPLY -> new Declarations(simulation, dice).applyFleetFile();
            case APPLY_TABLE -> new Declarations(simulation, dice).applyTable();
            case RESTORE -> world.backups.restore(simulation, dice);
            case TRUST_BACKUP -> world.backups.resume(dice.oneIn(2));
            case ADD_GROUP -> simulation.registrar.addGroup(dice);
            case CHANGE_POLICY -> operator.setPolicy(RandomFleet.policy(dice));
            case ENTITLE ->
                operator.entitle(
                        List.of(dice.pick(world.machines)),
                        dice.pick(List.of(Machine.Verdict.values())),
                        dice.of(60, World.DAY, RandomFleet.ENTITLED_MINUTES));
            case FIX -> machine.apply(one -> !one.fixed).ifPresent(operator::requireFix);
            case HOLD ->
                machine.apply(one -> one.ring >= 0)
                        .ifPresent(one -> operator.hold(one, dice.oneIn(2), dice.of(0, 30, World.DAY)));
            case UPDATE_NOW, RESTART_NOW, UNDO_NOW ->
                world.requests.submit(
                        RequestAction.valueOf(kind.name().replace("_NOW", "")),
                        dice.pick(world.machines),
                        update(world, dice),
                        dice);
            case RETRY_REQUEST -> world.requests.retry(dice);
            case CANCEL_REQUEST -> world.requests.cancel(dice);
            case EXPEDITE -> world.expedites.expedite(update(world, dice).rollout, dice);
            case CANCEL_EXPEDITE -> world.expedites.cancel(update(world, dice).rollout);
            case HOTPATCH_WINDOW ->
                operator.setPolicy(world.policy.with(
                        PolicySetting.HOTPATCH_WINDOW,
                        dice.oneIn(4) ? Policy.HotpatchWindow.KEEP : Policy.HotpatchWindow.IGNORE));
            case HOLD_MACHINE -> {
                Machine named = dice.pick(world.machines);
                if (dice.oneIn(4)) {
                    operator.holdAllBut(named);
                } else {
                    operator.holdMachine(named);
                }
            }
            case PAUSE_FLEET -> operator.setPaused(true);
            case LIFT -> operator.liftHolds();
            case APPROVE -> operator.approveAll();
            case REVOKE_APPROVAL -> operator.setApproved(update(world, dice), false);
            case BLOCK -> operator.block(update(world, dice));
            case UNBLOCK ->
                dice.find(world.vendor.updates, world.blocked::contains).ifPresent(operator::unblock);
            case PAUSE, RESUME, ABORT, UNDO -> {
                String rollout = update(world, dice).rollout;
                boolean hasDecided = dice.oneIn(2) && new MonthChoices(world, operator).decide(dice);
                if (!hasDecided) {
                    operator.steer(rollout, Action.valueOf(kind.name()), List.of());
                }
            }
            case ACCEPT, SKIP, OFFER -> {
                Machine one = machine.apply(any -> any.off || !any.evidence.isEmpty() || !any.skipped.isEmpty())
                        .orElseGet(() -> dice.pick(world.machines));
                operator.steer(
                        update(world, dice).rollout,
                        Action.valueOf(kind.name()),
                        kind == Kind.ACCEPT && dice.oneIn(3) ? List.of() : List.of(one));
            }
        }
        world.schedules.follow(world.policy);
        if (roundFollows) {
            simulation.round();
        }
    }

    private static Optional<Command> command(World world, Dice dice) {
        return dice.find(
                world.fleet.feed(), command -> world.machine(command.machine()).isIdle());
    }

    /// Mostly the newest one in the catalogue.
    private static Update update(World world, Dice dice) {
        List<Update> imported =
                world.vendor.updates.stream().filter(update -> update.imported).toList();
        return imported.get(Math.max(0, imported.size() - dice.of(1, 1, 1, 1, 2, 3, 4)));
    }

    private static void importUsually(Operator operator, Dice dice) {
        if (!dice.oneIn(5)) {
            operator.importReleases();
        }
    }

    private static void publishOutOfBand(Simulation simulation) {
        World world = simulation.world;
        LocalDate tomorrow =
                LocalDate.ofInstant(Minutes.instant(world.now), ZoneOffset.UTC).plusDays(1);
        simulation.passUntil(Minutes.of(Release.appears(tomorrow)) + 30);
        if (world.vendor.newest().date.isBefore(tomorrow)) {
            world.vendor.publish(Release.Kind.OUT_OF_BAND, tomorrow);
            world.log("the vendor publishes", world.vendor.newest());
        }
    }
}
