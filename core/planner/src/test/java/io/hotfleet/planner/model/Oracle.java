package io.hotfleet.planner.model;

import static io.hotfleet.planner.model.Violation.check;

import io.hotfleet.domain.catalog.MissedBaseline;
import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.machine.RequestAction;
import io.hotfleet.planner.rollout.Rollout;
import io.hotfleet.planner.rollout.RolloutState;
import io.hotfleet.planner.unit.UnitSnapshot;
import io.hotfleet.planner.wait.WaitCode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;

/// The safety rules of the manual, checked against the [World]. It calls none of the engine's rules, and reads only
/// what a user can see: commands, slots, and the listed machines and rollouts.
final class Oracle {
    /// Less than the longest expected duration of any restart plus the reboot timeout.
    private static final int FENCE_MINUTES = 30;

    private final World world;
    private final HarmOracle harm;
    private final RingOracle rings;
    private final PilotOracle pilots;
    private final Map<String, RolloutState.Name> states = new TreeMap<>();
    private final Map<Machine, Listed> restarts = new HashMap<>();
    private long lastCommand;

    /// The machines whose command waited for its steps after the last round.
    private List<Machine> withheld = List.of();

    /// When the feed last had a restart for a machine, and the number of the machine's last report then.
    private record Listed(Command command, long minute, int seq) {}

    Oracle(World world) {
        this.world = world;
        this.harm = new HarmOracle(world);
        this.rings = new RingOracle(world);
        this.pilots = new PilotOracle(world, rings);
    }

    void afterRound(List<Command> feed) {
        rings.afterRound();
        world.roles.afterRound();
        world.malfunctions.afterRound();
        world.choices.afterRound();
        checkMachines();
        world.rollouts().forEach(this::observe);
        world.suspicions.afterRound(states.keySet());
        for (Command command : feed) {
            Machine machine = world.machine(command.machine());
            if (command.restart()) {
                restarts.put(machine, new Listed(command, world.now, machine.seq));
            }
            if (command.id() > lastCommand) {
                lastCommand = command.id();
                world.log("  command for", machine, command);
                checkIssued(machine, command);
                // A soak that has begun during a command's steps does not withdraw it.
                if (!withheld.contains(machine)) {
                    world.roles.checkSoak(machine, command);
                }
                world.monitoring.checkIssued(machine, command);
                world.others.checkIssued(machine, command, feed);
            }
            if (machine.work == null) {
                checkOpen(machine, command, feed);
            }
        }
        world.farm.afterRound(feed);
        withheld = world.hasSteps()
                ? world.machines.stream()
                        .filter(machine -> world.withheld(machine).isPresent())
                        .toList()
                : List.of();
    }

    private void checkMachines() {
        List<UnitSnapshot> units = world.fleet.with(in -> in.state()
                .load(IntStream.rangeClosed(1, in.topology().lastUnit())
                        .filter(in.topology()::hasUnit)
                        .toArray()));
        for (UnitSnapshot unit : units) {
            for (Node node : unit.nodes()) {
                Machine machine = world.machine(node.machine());

                check(
                        machine.has.kb.equals(node.kb()) || world.backups.isStale(machine),
                        "a machine is shown with the update that it has",
                        machine,
                        machine.has,
                        node.kb());
                check(node.online() || machine.lastSeen > 0, "a machine that was never seen is no outage", machine);
            }
        }
    }

    private void observe(Rollout rollout) {
        String id = rollout.key().id().value();
        RolloutState state = rollout.state();
        RolloutState.Name before = states.put(id, state.name());
        if (before != state.name()) {
            world.log("  rollout", id, "is", state.name());
            if (state.name() == RolloutState.Name.STOPPED) {
                harm.checkStop(id);
            }
        }
        if (state.undoes() && !world.halted.contains(id)) {
            Update hotpatch =
                    world.vendor.newest(update -> update.rollout.equals(id)).orElseThrow();
            harm.checkAutomaticUndo(hotpatch);
            world.halted.add(id);
            world.blocked.add(hotpatch);
            world.undone.add(hotpatch);
            world.everUndone.add(id);
        }
        world.noteApart(rollout);
        pilots.observe(rollout);
        world.late.observe(rollout);
        if (state.name() == RolloutState.Name.FINISHED) {
            world.everFinished.add(id);
            world.expedites.ended(id);
            world.halted.remove(id);
        }
    }

    /// What has to hold at the moment of the decision.
    private void checkIssued(Machine machine, Command command) {
        if (command.restart()) {
            checkPartners(machine);
        }
        if (machine.cluster != null) {
            for (Machine node : world.unit(machine)) {
                check(
                        node.lastSuccess + world.expedites.clusterSoak(command) <= world.now,
                        "a cluster soaks between its nodes",
                        node,
                        machine);
            }
        }
        if (command.action() != Command.Action.INSTALL || command.isForOthers()) {
            return;
        }
        if (machine.ring > 0) {
            world.coverage.count(Coverage.Rule.RING_ORDER);
            world.coverage.count(Coverage.Rule.PILOTS_FIRST);
        }
        if (machine.batch > 0) {
            world.coverage.count(Coverage.Rule.BATCH_ORDER);
        }
        if (hasOwnRollout(command) && !world.requests.covers(command, RequestAction.UPDATE)) {
            checkRingOrder(machine, world.vendor.find(command.kb()));
        }
    }

    /// What has to hold for as long as an agent can begin the command.
    private void checkOpen(Machine machine, Command command, List<Command> feed) {
        checkTime(machine, command);
        check(!isExternal(), "there are no commands while another tool installs", machine);
        switch (command.action()) {
            case RECONNECT -> check(false, "nobody reconnects in a fleet without needs", machine);
            case FIX ->
                check(
                        machine.needsFix || world.requests.covers(command, RequestAction.RESTART),
                        "a plain restart was requested, and happens once",
                        machine);
            case UNINSTALL -> {
                check(
                        machine.has.kb.equals(command.kb()) && world.undone.contains(machine.has),
                        "only a current undo removes an update",
                        machine,
                        command.kb());
                check(machine.agent != Machine.Agent.OLD, "an old agent gets no removal", machine);
                check(!machine.refusedRemoval, "an impossible removal is not tried again", machine);
                world.installers.checkRemoval(machine, command);
            }
            case INSTALL -> {
                world.others.checkOpen(machine, command);
                if (!command.isForOthers()) {
                    checkInstallation(machine, world.vendor.find(command.kb()), command);
                }
            }
        }
        if (command.restart()) {
            world.farm.checkOpen(machine, feed);
            for (Machine partner : world.exclusivePartners(machine)) {
                check(!partner.signedOff, "a restart is withdrawn when a partner goes down", machine, partner);
                check(
                        !partner.isRestarting()
                                && feed.stream()
                                        .noneMatch(other -> other.restart() && other.machine() == partner.number),
                        "partners never restart together",
                        machine,
                        partner);
            }
        }
    }

    private void checkInstallation(Machine machine, Update update, Command command) {
        boolean isChosen = world.choices.permit(machine, update, command);
        check(
                (machine.canInstall(update) || isChosen) && command.restart() != update.isHotpatch(),
                "a command fits its machine",
                machine,
                machine.has,
                update);
        if (update.isHotpatch()) {
            boolean isProved = machine.is(Machine.Verdict.UNKNOWN, world.now) && machine.wasOfferedHotpatch;
            check(
                    machine.is(Machine.Verdict.ELIGIBLE, world.now) || isProved,
                    "a hotpatch needs an entitlement",
                    machine);
        } else if (update.isCumulative()) {
            boolean missedBaseline = machine.lacks(world.vendor.newest().baseline);
            check(
                    isChosen
                            || missedBaseline
                            || !machine.isOnTrackFor(update)
                            || machine.is(Machine.Verdict.NOT_ELIGIBLE, world.now),
                    "no restart where a hotpatch may do",
                    machine,
                    update);
        }
        checkWanted(machine, update);
        checkSpread(machine, update);
        if (hasOwnRollout(command)) {
            check(
                    update.isHotpatch() || machine.lost == null || machine.lost.appears <= update.appears,
                    "no restart for an older update follows an undo",
                    machine,
                    update);
            if (!pilots.isAhead(machine, update)) {
                world.suspicions.checkSpread(machine, update, states.keySet());
            }
            rings.checkOrder(machine, update);
            check(!world.halted.contains(update.rollout), "a halted rollout installs nothing", machine, update);
            boolean mayBePutBack =
                    update.isHotpatch() && machine.isIrregular(update) && world.everFinished.contains(update.rollout);
            check(
                    !world.policy.needsApproval() || world.approved.contains(update.rollout) || mayBePutBack,
                    "a rollout waits for its approval",
                    machine,
                    update);
        }
    }

    /// A baseline that is caught up belongs to a later month's rollout, and so does a month before the fleet's first.
    private boolean hasOwnRollout(Command command) {
        Update update = world.vendor.find(command.kb());
        boolean caughtUp = world.policy.missedBaseline() == MissedBaseline.CATCH_UP
                && world.vendor
                        .newest(later -> later.imported && later.isCumulative() && later.baseline.equals(update))
                        .isPresent();
        return !caughtUp && states.containsKey(update.rollout);
    }

    private void checkRingOrder(Machine machine, Update update) {
        if (world.everFinished.contains(update.rollout) || world.fixes.checkAhead(machine, update)) {
            return;
        }
        pilots.checkTried(machine, update);
        if (!pilots.isAhead(machine, update)) {
            rings.checkBatch(machine, update);
            rings.checkEarlierRings(machine, update);
            pilots.checkFirstRing(machine, update);
        }
    }

    /// @param work what the machine is about to do
    /// @param decided whether a round has run since the last event
    void checkSlot(Machine machine, Machine.Work work, Optional<WaitCode> refusal, boolean decided) {
        rings.observe();
        if (refusal.isEmpty()) {
            checkTime(machine, work.command());
            if (work.restart()) {
                checkPartners(machine);
            }
            if (work.command() != null) {
                world.others.checkOpen(machine, work.command());
            }
            if (work.action() == Command.Action.INSTALL
                    && (work.command() == null || !work.command().isForOthers())) {
                checkSpread(machine, work.update());
            }
            if (work.action() != Command.Action.UNINSTALL && work.command() == null) {
                world.expedites.checkSlot(machine, world.vendor.newestFor(machine));
            }
            if (work.action() == Command.Action.INSTALL && work.command() == null) {
                check(
                        !world.halted.contains(work.update().rollout),
                        "a halted rollout grants no slot",
                        machine,
                        work.update());
                checkWanted(machine, work.update());
                if (states.containsKey(work.update().rollout)) {
                    rings.checkOrder(machine, work.update());
                }
            }
        } else if (work.command() != null) {
            boolean doubtful = world.isMissing(machine)
                    || (work.restart() && world.needs(machine).anyMatch(world::isMissing))
                    || (work.restart() && world.farm.mayHaveWithdrawnRestart(machine));
            check(!decided || doubtful, "an open command gets its slot", machine, work.command(), refusal.get());
        } else if (work.action() == Command.Action.UNINSTALL && machine.seq == machine.seqInLastRound) {
            check(
                    !Set.of(
                                    WaitCode.NOT_OFFERED,
                                    WaitCode.BLOCKED,
                                    WaitCode.APPROVAL,
                                    WaitCode.SOAK,
                                    WaitCode.UNHEALTHY)
                            .contains(refusal.get()),
                    "a removal that an undo asks for gets its slot",
                    machine,
                    refusal.get());
        }
    }

    /// For an agent that has stated the next step of its command, which has not changed its machine yet.
    void checkStep(Machine machine, FleetUnderTest.StepVerdict result) {
        Command command = machine.work.command();
        boolean installsWindowsUpdate = command.action() == Command.Action.INSTALL && !command.isForOthers();
        new StopOracle(world).checkStep(machine, result, installsWindowsUpdate && hasOwnRollout(command));
        if (result == FleetUnderTest.StepVerdict.GRANTED && installsWindowsUpdate) {
            checkSpread(machine, machine.work.update());
        }
    }

    private void checkSpread(Machine machine, Update update) {
        check(!world.blocked.contains(update), "a blocked update does not spread", machine, update);
        world.monitoring.checkSpread(machine, update);
        world.retirements.checkSpread(machine, update);
        harm.checkSpread(machine, update, states.containsKey(update.rollout));
    }

    private static void checkWanted(Machine machine, Update update) {
        check(
                !machine.removedByHand.contains(update),
                "an update that was removed by hand stays removed",
                machine,
                update);
        check(
                !machine.skipped.contains(update.skippedAs),
                "a skipped machine does not get the update",
                machine,
                update);
    }

    private boolean isExternal() {
        return world.policy.installer() == Policy.Installer.EXTERNAL;
    }

    private void checkTime(Machine machine, Command command) {
        check(!world.isHeld(machine, command), "a held machine begins nothing", machine);
        MaintenanceWindow window = world.schedules.windowOf(machine);
        check(
                window == null
                        || window.at(world.now).start() <= world.now
                        || world.added.permit(machine, command)
                        || world.expedites.frees(command)
                        || world.requests.covers(command, RequestAction.values()),
                "work begins only in the window",
                machine);
    }

    private void checkPartners(Machine machine) {
        rings.checkRestart(machine);
        world.roles.checkRestart(machine);
        world.retirements.checkRestart(machine);
        for (Machine peer : world.unit(machine)) {
            Listed listed = peer.equals(machine) ? null : restarts.get(peer);
            check(
                    listed == null
                            || listed.seq() < peer.seq
                            // Whoever trusts a backup has checked that no machine is restarting.
                            || world.backups.hasWithdrawn(listed.command())
                            || listed.minute() + FENCE_MINUTES <= world.now,
                    "a cluster waits after a withdrawn restart",
                    machine,
                    peer);
        }
        for (Machine node : world.claimedNodes(machine)) {
            check(
                    !node.isRestarting() && !world.isMissing(node),
                    "a claimant restarts only while its cluster is up",
                    machine,
                    node);
        }
        check(!world.isNeededForQuorum(machine), "no restart loses quorum", machine);
        if (machine.hasLostCluster
                && machine.cluster == null
                && !world.partners(machine).isEmpty()) {
            world.coverage.judged(Coverage.Rule.CLAIM_AFTER_PRUNE);
        }
        world.farm.checkRestart(machine);
        for (Machine partner : world.exclusivePartners(machine)) {
            check(!partner.isRestarting(), "partners never restart together", machine, partner);
            check(
                    !world.heartbeats || partner.lastSeen > 0,
                    "no restart beside a machine that was never seen",
                    machine,
                    partner);
            check(!partner.outsideCluster, "no restart beside a node that has left its cluster", machine, partner);
            check(!world.isMissing(partner), "no restart beside a machine that is down", machine, partner);
        }
    }
}
