package io.hotfleet.planner.model;

import io.hotfleet.domain.fleet.Freeze;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.planner.action.Steering;
import io.hotfleet.planner.action.Urgency;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.Reason;
import io.hotfleet.planner.ring.Expedite;
import io.hotfleet.planner.rollout.ActionRefused;
import io.hotfleet.planner.rollout.Remark;
import io.hotfleet.planner.rollout.Rollout;
import io.hotfleet.planner.rollout.RolloutId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Which rollouts operators have expedited, and the rules that follow from that and from `hotpatchWindow`.
final class Expedites {
    private static final int ABSENCE_MINUTES = 120;

    private final World world;

    // By the ids of rollouts. A ring that a short soak has opened stays open, so the soak is not forgotten.
    private final Map<String, Long> restartsUntil = new HashMap<>();
    private final Map<String, Integer> shortestSoak = new HashMap<>();

    // By the id of a rollout, or the KB of an undo: when the operator let it pass freezes.
    private final Map<String, Schedules.Consent> exceptions = new HashMap<>();
    private final Set<String> everPassing = new HashSet<>();

    /// Since when the rounds have found each pilot down while it could install an expedited hotpatch.
    private Map<Absence, Long> absences = Map.of();
    private long previousRound;

    /// @param seq the pilot's last report
    private record Absence(Machine pilot, int seq, String rollout) {}

    Expedites(World world) {
        this.world = world;
    }

    void expedite(String rollout, Dice dice) {
        int soak = dice.of(0, 10, 60);
        int restarts = dice.of(0, 0, 30, 3 * World.DAY);
        expedite(rollout, soak, restarts, world.schedules.wantsException(dice));
    }

    void expedite(String rollout, int soak, int restarts, boolean passes) {
        Urgency urgency = new Urgency(soak, restarts, passes);
        if (steer(rollout, steering -> steering.expedite(urgency))) {
            world.choices.expedited(urgency);
            exceptions.remove(rollout);
            if (passes) {
                world.log("pass freezes with", rollout);
                exceptions.put(rollout, world.schedules.consent());
                everPassing.add(rollout);
            }
            world.log("expedite", rollout, "with a soak of", soak, "and restarts for", restarts, "minutes");
            restartsUntil.put(rollout, world.now + restarts);
            shorten(rollout, soak);
        }
    }

    void shorten(String rollout, int soak) {
        shortestSoak.merge(rollout, soak, Math::min);
    }

    private Stream<FixExpedites.Grant> ofFixes(Command command) {
        return world.fixes.covering(
                world.machine(command.machine()), rollouts(command).toList());
    }

    void cancel(String rollout) {
        if (steer(rollout, Steering::cancelExpedite)) {
            world.log("stop expediting", rollout);
            ended(rollout);
        }
    }

    void ended(String rollout) {
        restartsUntil.remove(rollout);
        world.fixes.ended(rollout);
        exceptions.remove(rollout);
    }

    /// Lets an undo that is under way pass freezes.
    void passWithUndo(Dice dice) {
        world.vendor
                .newest(world.undone::contains)
                .filter(_ -> world.schedules.wantsException(dice))
                .ifPresent(update -> {
                    if (steer(update.rollout, steering -> steering.undo(update.kb, true))) {
                        world.log("pass freezes with the undo of", update);
                        exceptions.put(update.kb, world.schedules.consent());
                    }
                });
    }

    /// Whether an operator has let the command pass the freeze.
    boolean passes(Command command, Freeze freeze) {
        Predicate<String> excepted = key -> isExcepted(key, freeze);
        Update has = world.machine(command.machine()).has;
        if (command.action() == Command.Action.FIX || command.isForOthers()) {
            return false;
        }
        boolean ofUndo = world.undone.stream()
                .filter(undone -> excepted.test(undone.kb))
                .anyMatch(undone -> has.equals(undone)
                        ? command.action() == Command.Action.UNINSTALL || !command.restart() || !undone.isHotpatch()
                        : !command.restart() && world.vendor.find(command.kb()).appears <= undone.appears);
        return command.others().isEmpty()
                && (ofUndo
                        || ofFixes(command)
                                .anyMatch(grant -> grant.consent() != null
                                        && grant.consent().covers(freeze)
                                        && (!command.restart() || world.now < grant.restartsUntil()))
                        || rollouts(command)
                                .filter(excepted)
                                .anyMatch(id -> !command.restart() || world.now < restartsUntil.get(id)));
    }

    /// The automatic gate passes by a pilot that is down within hours, whatever its window.
    /// One round notices that, and the next one counts it.
    void afterRound() {
        Map<Absence, Long> now = new HashMap<>();
        for (Machine pilot : world.ring(0)) {
            Update update = world.vendor.newestFor(pilot);
            if (pilot.signedOff && pilot.work == null && pilot.batch == 0 && couldInstallNow(pilot, update)) {
                Absence absence = new Absence(pilot, pilot.seq, update.rollout);
                long since = Math.max(world.outageEnded, absences.getOrDefault(absence, world.now));
                now.put(absence, since);
                world.rollouts().stream()
                        .filter(rollout -> rollout.key().id().value().equals(update.rollout))
                        .filter(rollout -> previousRound > since + ABSENCE_MINUTES
                                && !rollout.state().halted())
                        .forEach(rollout -> Violation.check(
                                world.counts(rollout).excused() > 0,
                                "an expedited hotpatch does not wait for a pilot that is down",
                                pilot,
                                update));
            }
        }
        absences = now;
        previousRound = world.now;
    }

    private boolean couldInstallNow(Machine pilot, Update update) {
        return world.policy.installer() != Policy.Installer.EXTERNAL
                && restartsUntil.containsKey(update.rollout)
                && update.isHotpatch()
                && update.awaits(pilot)
                && pilot.is(Machine.Verdict.ELIGIBLE, world.now)
                && !pilot.isIrregular(update)
                && pilot.failed.isEmpty()
                && pilot.skipped.isEmpty()
                && world.blocked.isEmpty()
                && !world.schedules.isFrozen(pilot, world.now, freeze -> isExcepted(update.rollout, freeze));
    }

    /// Whether a hotpatch that passes a freeze goes ahead of a machine whose restart may not. If that machine is a
    /// pilot, the hotpatch needs a pilot of its own.
    boolean sparesRestart(Machine machine, Update hotpatch) {
        Predicate<Machine> takesHotpatch = one -> one.canInstall(hotpatch) || one.had.containsKey(hotpatch);
        return hotpatch.isHotpatch()
                && exceptions.containsKey(hotpatch.rollout)
                && restartsUntil.get(hotpatch.rollout) <= world.now
                && machine.lacks(hotpatch)
                && !machine.canInstall(hotpatch)
                && world.schedules.isFrozenUpTo(machine.ring, freeze -> isExcepted(hotpatch.rollout, freeze))
                && (!world.triesForOthers(machine)
                        || world.machines.stream().filter(world::triesForOthers).anyMatch(takesHotpatch));
    }

    /// Another tool may install the cumulative update. A hotpatch that has passed a freeze was no trial of that.
    void checkSlot(Machine machine, Update update) {
        if (!everPassing.contains(update.rollout)
                || world.everFinished.contains(update.rollout)
                || !machine.lacks(update)) {
            return;
        }
        for (Machine earlier : world.machines) {
            boolean spared = earlier.ring < machine.ring
                    && earlier.lacks(update)
                    && earlier.is(Machine.Verdict.NOT_ELIGIBLE, world.now)
                    && world.schedules.isFrozen(earlier, world.now, _ -> false);
            Violation.check(
                    !spared || world.rollouts().stream().noneMatch(rollout -> spares(rollout, update, earlier)),
                    "another tool gets no slot ahead of a spared restart",
                    machine,
                    earlier);
        }
    }

    private static boolean spares(Rollout rollout, Update update, Machine machine) {
        return rollout.key().id().value().equals(update.rollout)
                && Expedite.firstSparedRing(rollout.rings().expedite()) <= machine.ring;
    }

    private boolean isExcepted(String key, Freeze freeze) {
        return exceptions.containsKey(key) && exceptions.get(key).covers(freeze);
    }

    /// Whether the command may begin outside its window.
    boolean frees(Command command) {
        if (command == null || command.action() != Command.Action.INSTALL) {
            return false;
        }
        boolean hotpatch = !command.restart() && command.contents() == Command.Contents.HOTPATCH;
        return (hotpatch && world.policy.hotpatchWindow() == Policy.HotpatchWindow.IGNORE)
                || ofFixes(command).anyMatch(grant -> hotpatch || world.now < grant.restartsUntil())
                || rollouts(command)
                        .map(restartsUntil::get)
                        .anyMatch(until -> until != null && (hotpatch || world.now < until));
    }

    int soak(String rollout, int usual) {
        return Math.min(usual, shortestSoak.getOrDefault(rollout, usual));
    }

    int clusterSoak(Command command) {
        IntStream ofFixes = command.isForOthers()
                ? world.fixes.soaks(world.machine(command.machine()).has.rollout)
                : ofFixes(command).mapToInt(FixExpedites.Grant::soak);
        int usual = ofFixes.reduce(world.policy.clusterSoak(), Math::min);
        return (command.isForOthers() ? Stream.of(world.machine(command.machine()).has.rollout) : rollouts(command))
                .filter(restartsUntil::containsKey)
                .mapToInt(id -> soak(id, usual))
                .min()
                .orElse(usual);
    }

    /// A baseline that is caught up belongs to a later month.
    private Stream<String> rollouts(Command command) {
        return world.vendor.updates.stream()
                .filter(update -> command.action() == Command.Action.INSTALL
                        && (command.reason() == Reason.Due.CATCH_UP
                                ? update.isCumulative() && update.baseline.kb.equals(command.kb())
                                : update.kb.equals(command.kb())))
                .flatMap(update -> command.reason() == Reason.Due.CATCH_UP
                        ? Stream.of(update.rollout, update.skippedAs)
                        : Stream.of(update.rollout));
    }

    private boolean steer(String rollout, Function<Steering, Rollout> action) {
        try {
            world.fleet.with(in -> action.apply(Steering.of(in, new RolloutId(rollout), new Remark("operator", null))));
            return true;
        } catch (ActionRefused e) {
            return false;
        }
    }
}
