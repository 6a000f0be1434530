package io.hotfleet.planner.model;

import static io.hotfleet.planner.model.Violation.check;

import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.planner.state.LiveContext;
import io.hotfleet.planner.topology.Topology;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The rules about the members of rings, batches, and the order between machines.
final class RingOracle {
    private final World world;

    /// A round stores the rings. Until then, a further change can take a machine's move back.
    private final Map<Machine, Integer> stored = new HashMap<>();

    private Policy policy;
    private int revision = -1;

    /// Whether the user has divided the fleet anew, and no round has stored the result.
    private boolean divided;

    /// The rollouts whose batches have changed, so that it is unknown which machines an open one has waited for.
    private final Set<String> rebatched = new HashSet<>();

    /// The automatic gate passes a batch that has missed its window. The next one, which is no larger, is the trial.

    private final Excuse hotpatchHours = new Excuse();

    RingOracle(World world) {
        this.world = world;
    }

    void afterRound() {
        observe();
        world.machines.forEach(machine -> stored.put(machine, machine.ring));
        divided = false;
        check(
                world.policy.rings().getFirst().sharePercent() == 0
                        || world.policy.perRoleRing() == 0
                        || !world.ring(0).isEmpty()
                        || world.suspicions.mayExist()
                        || world.machines.stream()
                                .allMatch(machine -> ChosenRings.named(world, machine) >= 0
                                        || wouldLoseProtection(machine, 0)
                                        || world.unit(machine).stream().anyMatch(world.roles::isOnlyController)),
                "a first ring with a share is empty only under suspicion");
    }

    void observe() {
        hotpatchHours.set(world.policy.hotpatchesAtAnyTime() || world.policy.hotpatchSchedule() != null, world.now);
        Topology topology = world.fleet.with(LiveContext::topology);
        if (revision != topology.revision()) {
            revision = topology.revision();
            move(topology);
            world.machines.forEach(this::checkPlace);
            policy = world.policy;
        }
        for (Machine machine : world.machines) {
            machine.ineligible.set(machine.is(Machine.Verdict.NOT_ELIGIBLE, world.now), world.now);
            if (world.isOnHold(machine)) {
                world.unit(machine).forEach(node -> node.held.begin());
            }
            // The trouble of a machine that lacks an update lasts until it has installed one.
            boolean staysTroubled = machine.troubled.lasts() && machine.lacks(world.vendor.newestFor(machine));
            if (staysTroubled && machine.cluster == null) {
                continue;
            }
            if (isObstructed(machine)) {
                world.unit(machine).forEach(node -> node.troubled.begin());
            } else if (!staysTroubled
                    && (machine.cluster == null || world.unit(machine).stream().noneMatch(this::isObstructed))) {
                machine.troubled.end(world.now);
            }
        }
    }

    private boolean isObstructed(Machine machine) {
        return machine.irregular.lasts()
                || machine.lastDeferral > machine.lastSuccess
                || ChosenRings.firsts(world, machine).stream().anyMatch(first -> first.troubled.lasts())
                || machine.ignoredCommand
                || machine.awaitsRole
                || world.retirements.holds(machine)
                || world.isHeld(machine)
                || world.isNeededForQuorum(machine)
                || !machine.is(Machine.Verdict.ELIGIBLE, world.now)
                || Stream.concat(Stream.of(machine), world.needs(machine))
                        .anyMatch(other -> world.isMissing(other)
                                || other.reportOnly
                                || other.failed.stream().anyMatch(other::lacks));
    }

    private void move(Topology topology) {
        divided |= world.machines.stream().allMatch(machine -> machine.ring < 0);
        Set<Integer> inhabited = world.machines.stream()
                .filter(machine ->
                        machine.ring == topology.unitOf(machine.number).ring())
                .map(machine -> machine.ring)
                .collect(Collectors.toSet());
        for (Machine machine : world.machines) {
            int ring = topology.unitOf(machine.number).ring();
            int batch = topology.batchOf(machine.number);
            if (policy != null && (machine.ring != ring || machine.batch != batch)) {
                world.rollouts().forEach(one -> rebatched.add(one.key().id().value()));
            }
            machine.batch = batch;
            if (machine.ring >= 0 && machine.ring != ring) {
                boolean needed = ring < machine.ring
                        && (!inhabited.contains(ring)
                                || world.policy.rings().get(ring).perRole() != null);
                check(
                        needed
                                || stored.getOrDefault(machine, -1) == ring
                                || !world.policy.orders().isEmpty()
                                || !policy.orders().isEmpty(),
                        "a machine keeps its ring",
                        machine);
                if (isAutomatic(machine, ring)) {
                    world.suspicions.checkAppointment(machine);
                    check(
                            !world.isPilot(ring) || !world.roles.isOnlyController(machine),
                            "a domain's only controller is not chosen as a pilot",
                            machine);
                    check(
                            !wouldLoseProtection(machine, ring),
                            "no automatic move takes a window, freeze or hold away",
                            machine);
                }
                machine.placedAt = world.now;
            }
            if (machine.ring != ring) {
                world.log(" ", machine, "is in ring", ring, "and batch", machine.batch);
            }
            machine.ring = ring;
        }
    }

    /// An order moves machines too, but the user has declared it. Before the first round, rings are not yet in force.
    private boolean isAutomatic(Machine machine, int ring) {
        return !divided
                && world.policy.orders().isEmpty()
                && policy.orders().isEmpty()
                && stored.getOrDefault(machine, ring) != ring;
    }

    private boolean wouldLoseProtection(Machine machine, int ring) {
        return world.isRestrictedByRing(machine) || world.schedules.changesWindow(machine, ring);
    }

    private void checkPlace(Machine machine) {
        int named = ChosenRings.named(world, machine);
        check(named < 0 || named == machine.ring, "a ring has the machines that it names", machine);
        for (Machine first : ChosenRings.firsts(world, machine)) {
            check(
                    first.ring < machine.ring || (first.ring == machine.ring && first.batch <= machine.batch),
                    "no machine is in an earlier ring or batch than its first",
                    machine,
                    first);
        }
        Double percent = world.policy.rings().get(machine.ring).batchPercent();
        check(
                percent == null
                        || units(batch(machine.ring, machine.batch).stream()
                                        .filter(other ->
                                                world.unit(other).stream().allMatch(node -> node.runs(machine.has)))
                                        .toList())
                                <= Math.ceil(percent * units(world.ring(machine.ring)) / 100),
                "a batch has at most its share",
                machine);
    }

    /// The order of the rings holds within a product. It also holds across products for a machine that the user has
    /// assigned, and between the pilots and a product that has none.
    void checkEarlierRings(Machine machine, Update update) {
        boolean isInAHurry = update.isOutOfBand()
                || mayLoseMonth(machine, update)
                || world.expedites.soak(update.rollout, World.DAY) < World.DAY;
        // A machine whose update was superseded may take the successor before its ring.
        if (isInAHurry && machine.superseded.covers(update)) {
            return;
        }
        boolean isJudged = false;
        boolean hasPilots = world.machines.stream().anyMatch(other -> world.isPilot(other) && other.runs(update));
        for (Machine earlier : world.machines) {
            boolean goesFirst = earlier.runs(update)
                    || (!isInAHurry
                            && update.rollout.equals(update.skippedAs)
                            && (ChosenRings.named(world, machine) >= 0 || (!hasPilots && world.isPilot(earlier))));
            if (earlier.ring >= machine.ring
                    || !goesFirst
                    || isDelayed(earlier, update)
                    || (earlier.runs(update) && world.late.mayPass(machine, earlier, update))) {
                continue;
            }
            for (Update theirs : world.vendor.updates) {
                if (theirs.rollout.equals(update.rollout) || (theirs.isCounterpartOf(update) && isUnderWay(theirs))) {
                    isJudged |= earlier.runs(theirs);
                    int soak = world.expedites.soak(
                            theirs.rollout,
                            world.policy.rings().get(earlier.ring).soak());
                    check(
                            !theirs.awaits(earlier)
                                    && (!earlier.has.equals(theirs) || earlier.installedAt + soak <= world.now),
                            "earlier rings go first, whatever their products",
                            earlier,
                            machine,
                            update);
                }
            }
        }
        if (isJudged) {
            world.coverage.judged(Coverage.Rule.RING_ORDER);
        }
    }

    /// Whether later rings may get the update before this machine.
    boolean mayBePassed(Machine machine, Update update) {
        return machine.isIrregular(update)
                || machine.troubled.covers(update)
                || (world.holdsLetRingsContinue && !world.triesForOthers(machine) && machine.held.covers(update));
    }

    /// Another product's machine delays nobody if it is troubled, or waits for a troubled one.
    private boolean isDelayed(Machine earlier, Update update) {
        if (earlier.runs(update)) {
            return mayBePassed(earlier, update)
                    || lacksPilotOfRole(earlier, update)
                    || world.expedites.sparesRestart(earlier, update);
        }
        return world.machines.stream()
                .anyMatch(other ->
                        other.ring <= earlier.ring && (other.troubled.covers(update) || other.isIrregular(update)));
    }

    /// While a role's pilot is missing, only that role waits, so the rings and batches go on without its machines.
    private boolean lacksPilotOfRole(Machine machine, Update update) {
        if (world.triesForOthers(machine)) {
            return false;
        }
        return isPilotMissing(machine::sharesRoleWith, update)
                || (world.roles.isController(machine) && isPilotMissing(world.roles::isController, update));
    }

    /// Whether a pilot of the role has had trouble, and no other has tried the update without any.
    private boolean isPilotMissing(Predicate<Machine> hasRole, Update update) {
        List<Machine> pilots = world.machines.stream()
                .filter(world::triesForOthers)
                .filter(hasRole)
                .toList();
        return pilots.stream().anyMatch(pilot -> pilot.troubled.covers(update))
                && pilots.stream()
                        .noneMatch(pilot -> !pilot.troubled.covers(update)
                                && !pilot.isIrregular(update)
                                && pilot.had.getOrDefault(update, 0L) > 0);
    }

    private boolean isUnderWay(Update update) {
        return world.vendor.updates.stream()
                        .filter(one -> one.rollout.equals(update.rollout))
                        .allMatch(one -> one.imported)
                && update.rollout.equals(update.skippedAs)
                && world.blocked.isEmpty()
                && !world.halted.contains(update.rollout)
                && !world.monitoring.mayHold(update.rollout)
                && !world.monitoring.mayHaveStopped(update.rollout)
                && (!world.policy.needsApproval() || world.approved.contains(update.rollout))
                && world.machines.stream()
                        .allMatch(any -> any.evidence.isEmpty() && any.failed.isEmpty() && !any.failedOther);
    }

    /// Without windows, what remains of a month takes days. Three weekly windows are enough too.
    private boolean mayLoseMonth(Machine machine, Update update) {
        List<MaintenanceWindow> windows = world.machines.stream()
                .filter(other -> other.ring >= machine.ring)
                .flatMap(other -> Stream.ofNullable(world.schedules.windowOf(other)))
                .toList();
        return !world.policy.allFreezes().isEmpty()
                || windows.stream().anyMatch(MaintenanceWindow::isMonthly)
                || world.now > update.appears + (windows.isEmpty() ? 21L : 4L) * World.DAY;
    }

    /// For an installation whose rollout has never finished, when it is decided.
    void checkBatch(Machine machine, Update update) {
        int batch = machine.batch;
        if (rebatched.contains(update.rollout) || batch == 0 || machine.irregular.covers(update)) {
            return;
        }
        int soak = world.expedites.soak(
                update.rollout, world.policy.rings().get(machine.ring).batchSoakMinutes());
        // A hotpatch with hours of its own waits only for the hotpatches of the batch before.
        boolean passesRestarts = update.isHotpatch() && hotpatchHours.covers(update);
        List<Machine> before = batch(machine.ring, batch - 1).stream()
                .filter(other -> !passesRestarts || !neededRestartFor(other, update))
                .toList();
        Predicate<Machine> soaked =
                other -> !update.awaits(other) && (!other.has.equals(update) || other.installedAt + soak <= world.now);
        Predicate<Machine> isExcused = other -> other.troubled.covers(update) || mayLag(other, update);
        if (!before.stream().allMatch(isExcused)) {
            world.coverage.judged(Coverage.Rule.BATCH_ORDER);
        }
        check(
                before.stream().allMatch(soaked.or(isExcused)),
                "a batch waits until the one before has soaked",
                machine,
                update);
        check(
                before.isEmpty()
                        || before.stream()
                                .anyMatch(soaked.or(other -> other.irregular.covers(update)
                                        || lacksPilotOfRole(other, update)
                                        || other.troubled.covers(update))),
                "no batch is passed without a trial",
                machine,
                update);
    }

    /// For the cumulative update, or for the hotpatch's baseline.
    private static boolean neededRestartFor(Machine machine, Update hotpatch) {
        return machine.verdict == Machine.Verdict.NOT_ELIGIBLE
                || machine.had.getOrDefault(hotpatch.baseline, 0L) >= hotpatch.appears;
    }

    /// Whether it may be waiting for its role's pilot, or for its window while the hotpatch is expedited.
    private boolean mayLag(Machine machine, Update update) {
        return world.machines.stream()
                        .anyMatch(
                                pilot -> world.isPilot(pilot) && (pilot.troubled.covers(update) || !pilot.runs(update)))
                || (world.schedules.windowOf(machine) != null
                        && !update.isHotpatch()
                        && world.expedites.soak(update.rollout, World.DAY) < World.DAY);
    }

    /// An undo may put back the hotpatches that its removal took along, or replace the bad one, without waiting.
    void checkOrder(Machine machine, Update update) {
        if (update.isHotpatch()
                && (world.undone.contains(machine.has)
                        || (machine.isIrregular(update) && world.everFinished.contains(update.rollout)))) {
            return;
        }
        for (Machine first : ChosenRings.firsts(world, machine)) {
            if (!first.skipped.contains(update.skippedAs)) {
                boolean superseded = !first.usesWsus && world.vendor.newestFor(first).appears > update.appears;
                boolean due = first.canInstall(update)
                        && !superseded
                        && !first.removedByHand.contains(update)
                        && !first.foundGone.contains(update)
                        && (update.isHotpatch() || first.lost == null || first.lost.appears <= update.appears)
                        && (!update.isHotpatch() || first.is(Machine.Verdict.ELIGIBLE, world.now))
                        && (!update.isCumulative() || first.is(Machine.Verdict.NOT_ELIGIBLE, world.now));
                check(!due, "a machine is updated after its first", machine, first, update);
                check(
                        first.evidence.stream()
                                .noneMatch(one ->
                                        one.certain() && one.update().rollout.equals(update.rollout)),
                        "a machine waits for its first to be healthy",
                        machine,
                        first,
                        update);
            }
        }
    }

    void checkRestart(Machine machine) {
        for (Machine first : ChosenRings.firsts(world, machine)) {
            check(!first.isRestarting() && !world.isMissing(first), "no restart while a first is down", machine, first);
        }
        for (Machine then : world.machines) {
            check(
                    !then.isRestarting()
                            || world.isMissing(then)
                            || !ChosenRings.firsts(world, then).contains(machine),
                    "a first stays up while a later machine restarts",
                    machine,
                    then);
        }
    }

    private List<Machine> batch(int ring, int batch) {
        return world.ring(ring).stream()
                .filter(machine -> machine.batch == batch)
                .toList();
    }

    private static long units(List<Machine> machines) {
        return machines.stream().map(Machine::unit).distinct().count();
    }
}
