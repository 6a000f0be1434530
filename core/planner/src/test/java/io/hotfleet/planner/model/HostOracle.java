package io.hotfleet.planner.model;

import static io.hotfleet.planner.model.Violation.check;

import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.model.HostWorld.Feature;
import io.hotfleet.planner.model.VirtualEstate.Job;
import io.hotfleet.planner.model.VirtualEstate.Server;
import io.hotfleet.planner.problem.Problem;
import io.hotfleet.planner.problem.ProblemKind;
import io.hotfleet.planner.rollout.Rollout;
import io.hotfleet.planner.rollout.RolloutState;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/// The manual's rules for hosts, checked against the true placement. It calls none of the engine's rules.
record HostOracle(HostWorld world, HostOperator operator, GuestStartOracle starts) {
    /// A failure is noticed only after the heartbeats have been missing for a while.
    private static final int UNNOTICED_MINUTES = World.HEARTBEAT_MINUTES;

    /// What a freeze, hold, pause or restore shows. Each also makes an agent return a command that it has begun.
    private static final Set<ProblemKind> WAITS = Set.of(
            ProblemKind.BLOCKED, ProblemKind.HELD, ProblemKind.RESTORED, ProblemKind.PAUSED, ProblemKind.DEFERRED);

    /// The machine goes down now, with Hotfleet's permission.
    void checkRestart(Server machine) {
        VirtualEstate estate = world.estate;
        List<Server> down = estate.downWith(machine);
        Predicate<Server> isKnownDown = server -> !server.up && server.failedAt + UNNOTICED_MINUTES < world.now;
        for (VirtualEstate.Redundancy service : estate.services) {
            boolean stops = service.servesWithout(server -> !server.up)
                    && !service.servesWithout(isKnownDown.or(down::contains));
            boolean isAccepted = estate.mayStop(service, machine) && estate.cannotSpare(service, machine);
            check(!stops || isAccepted, "no ordered restart stops a service", machine, service.name());
            boolean needsEveryNode = estate.withoutWitness.contains(service)
                    && service.members().stream().allMatch(node -> node.up);
            check(
                    !needsEveryNode || isAccepted || service.members().stream().noneMatch(down::contains),
                    "no node goes down while its witness has failed",
                    machine);
            checkLimits(service, machine, isKnownDown);
        }
        checkTurnAmongDomains(machine);
        for (Server guest : down.subList(1, down.size())) {
            check(
                    !guest.up
                            || estate.paused.stream()
                                    .noneMatch(peer -> peer.cluster.equals(guest.cluster) && !down.contains(peer)),
                    "no guest node goes down while a peer is paused",
                    machine,
                    guest);
            check(
                    !guest.up || guest.job == null || guest.mayBeInterrupted,
                    "a host waits for its guests",
                    machine,
                    guest);
            check(!guest.up || !guest.isHeld, "a hold on a running guest holds its host", machine, guest);
            check(
                    !guest.up || !operator.isFrozen(guest) || operator.permitsDuringFreeze(machine),
                    "a freeze on a running guest holds its host",
                    machine,
                    guest);
        }
        check(!machine.isHeld, "a hold stops a restart", machine);
        check(
                machine.cluster != null
                        || machine.job.command() == null
                        || world.isWindowOpen()
                        || operator.permitsOutsideWindow(machine),
                "a stand-alone server restarts only in its window",
                machine);
        check(
                !operator.isFrozen(machine) || operator.permitsDuringFreeze(machine),
                "a freeze stops a restart",
                machine);
        starts.restarting(machine);
        if (down.size() > 1) {
            noteRestartOfHost(machine);
        }
    }

    /// A host that carries more members than the group can spare restarts while all others are up.
    private void checkLimits(VirtualEstate.Redundancy group, Server machine, Predicate<Server> isKnownDown) {
        List<Server> down = world.estate.downWith(machine);
        boolean takesAny = group.members().stream().anyMatch(member -> member.up && down.contains(member));
        if (group.limits().equals(StatedLimits.NONE) || !takesAny) {
            return;
        }
        long carried = group.members().stream().filter(down::contains).count();
        List<Server> away = group.members().stream()
                .filter(isKnownDown.and(member -> !down.contains(member)))
                .toList();
        if (down.size() > 1) {
            world.coverage.judged(Coverage.Rule.HOST_OF_FARM);
        }
        check(
                away.isEmpty()
                        || carried + away.size()
                                <= group.limits().spare(group.members().size()),
                "no restart exceeds a group's limits",
                machine,
                away);
    }

    /// Without a group for each, the controllers of all domains take turns.
    private void checkTurnAmongDomains(Server machine) {
        VirtualEstate estate = world.estate;
        if (estate.downWith(machine).stream().skip(1).anyMatch(guest -> guest.domain != null)) {
            world.coverage.judged(Coverage.Rule.HOST_OF_DOMAINS);
        }
        check(
                machine.domain == null
                        || estate.hasGroupPerDomain
                        || estate.servers.stream().noneMatch(other -> other.domain != null && other.isRestarting()),
                "controllers that no group covers take turns, whatever their domains",
                machine);
    }

    private void noteRestartOfHost(Server host) {
        world.coverage.judged(
                switch (host.job.action()) {
                    case INSTALL ->
                        host.due.isCumulative() ? Coverage.Rule.HOST_IN_HOTPATCH_MONTH : Coverage.Rule.HOST_UPDATE;
                    case UNINSTALL -> Coverage.Rule.HOST_UNDO;
                    case FIX, RECONNECT -> Coverage.Rule.HOST_REQUEST;
                });
        if (world.estate.servers.stream().anyMatch(operator::isFrozen)) {
            world.coverage.judged(Coverage.Rule.HOST_IN_FREEZE);
        }
    }

    /// The machine has its slot, and begins its job now.
    void checkBegin(Server machine) {
        Job job = machine.job;
        check(!machine.isHeld && !operator.awaitsState(machine), "a held machine begins nothing", machine);
        check(!operator.pauses(machine), "nothing begins in a pause", machine);
        check(
                world.isWindowOpen() || operator.permitsOutsideWindow(machine),
                "work begins only in the window",
                machine);
        check(
                !operator.isFrozen(machine) || operator.permitsDuringFreeze(machine),
                "nothing begins in a freeze",
                machine);
        switch (job.action()) {
            case FIX ->
                check(operator.toRestart.contains(machine), "a plain restart was requested, and happens once", machine);
            case UNINSTALL -> check(machine.has.equals(world.undone), "only an undo removes an update", machine);
            case RECONNECT -> check(false, "nobody reconnects in a fleet without needs", machine);
            case INSTALL -> {
                check(!job.update().equals(world.undone), "an undone update does not spread", machine);
                // The removal of a baseline takes the hotpatches before it along.
                boolean isPutBack = world.undone != null && job.update().isHotpatch();
                check(
                        (job.update().equals(machine.due) || isPutBack) && machine.has.appears < job.update().appears,
                        "a command fits its machine",
                        machine);
                checkSpread(machine);
            }
        }
    }

    private void checkSpread(Server machine) {
        VirtualEstate estate = world.estate;
        for (Server host : estate.hosts) {
            check(
                    !starts.counts(host)
                            || !host.has.equals(machine.job.update())
                            || !world.ringOf(host).equals("pilot"),
                    "a pilot whose guests stay off holds its update",
                    machine,
                    host);
        }
        List<Server> own = estate.downWith(machine);
        for (Server harmed : estate.servers) {
            if (!harmed.isHarmed || !harmed.isPatched() || !harmed.has.equals(machine.job.update())) {
                continue;
            }
            List<Server> theirs = estate.downWith(harmed);
            boolean sharesService = estate.services.stream()
                    .anyMatch(service -> !Collections.disjoint(service.members(), own)
                            && !Collections.disjoint(service.members(), theirs));
            check(
                    !sharesService || own.contains(harmed) || theirs.contains(machine),
                    "harm to one side of a service holds the other",
                    machine,
                    harmed);
        }
    }

    /// For an agent that is about to start its installer.
    void checkStep(Server machine, FleetUnderTest.StepVerdict result) {
        Job job = machine.job;
        boolean isUndone =
                job.action() == Command.Action.INSTALL && job.update().equals(world.undone);
        boolean isStopped = operator.pauses(machine) || machine.isHeld || isUndone;
        if (result == FleetUnderTest.StepVerdict.GRANTED) {
            check(!isStopped, "no installer begins after a stop", machine);
        } else if (result == FleetUnderTest.StepVerdict.WITHDRAWN) {
            world.coverage.judged(Coverage.Rule.HOST_WITHDRAWAL);
            check(
                    isStopped || !isHealthyMonth() || world.has(Feature.RESTORE),
                    "only a stop withdraws a command",
                    machine);
        }
    }

    private boolean isHealthyMonth() {
        return !world.hasAny(Feature.FAULTS, Feature.MOVES, Feature.BROKEN_HOSTS)
                && world.undone == null
                && !world.stepsMayFail
                && world.estate.servers.stream().noneMatch(server -> server.mayBeInterrupted);
    }

    void checkProblems() {
        for (Server guest : world.estate.servers) {
            if (world.namedIn(ProblemKind.GUEST_OVERDUE).contains(guest.name)) {
                world.coverage.judged(Coverage.Rule.SLOW_GUEST);
                check(guest.isSlow || !isHealthyMonth(), "only a slow guest is overdue", guest);
                check(
                        !guest.mayBeInterrupted || world.hasAny(Feature.FAULTS, Feature.BROKEN_HOSTS),
                        "accepting a guest ends the wait",
                        guest);
            }
        }
        if (world.otherVms.copy != null && !world.otherVms.misleads() && isHealthyMonth()) {
            world.coverage.judged(Coverage.Rule.IGNORED_COPY);
            checkHeldHosts();
        }
        checkNoAlarm();
    }

    private void checkNoAlarm() {
        if (!isHealthyMonth()) {
            return;
        }
        world.coverage.judged(Coverage.Rule.NO_ALARM);
        boolean mayWaitForOperator = world.hasAny(Feature.FREEZES, Feature.RESTORE, Feature.PAUSES, Feature.GUEST_HOLD);
        for (Problem problem : world.problems()) {
            boolean isAboutSlowGuest = world.has(Feature.SLOW_GUESTS)
                    && (problem.kind() == ProblemKind.GUEST_OVERDUE
                            || problem.kind() == ProblemKind.STALLED
                            || problem.kind() == ProblemKind.WINDOW_MISSED
                            || problem.id().equals("NODE_REPORT"));
            // An operator can also replace the expedite under which a machine has begun outside its window.
            boolean isLateRestart = problem.kind() == ProblemKind.DEFERRED
                    && world.has(Feature.WINDOW)
                    && world.hasAny(Feature.SLOW_GUESTS, Feature.EXPEDITES);
            check(
                    problem.kind() == ProblemKind.HOST_HELD
                            || isLateRestart
                            || isAboutSlowGuest
                            || (mayWaitForOperator && WAITS.contains(problem.kind())),
                    "a healthy month raises no alarm",
                    problem);
        }
        for (Rollout rollout : world.rollouts()) {
            check(
                    rollout.state().name() != RolloutState.Name.STOPPED && !rollout.failedHealthCheck(),
                    "a host's restart is no evidence",
                    rollout);
        }
    }

    /// The machines that still have to get the month's update, lose the undone one, or restart as requested.
    List<Server> unfinished() {
        return world.estate.servers.stream()
                .filter(server -> {
                    boolean isPending = world.undone == null ? !server.isPatched() : server.has.equals(world.undone);
                    // Another installer's slot always permits a restart.
                    boolean needsOnlyHotpatch = isPending
                            && world.undone == null
                            && server.due.isHotpatch()
                            && !world.has(Feature.EXTERNAL_INSTALLER);
                    return needsOnlyHotpatch
                            || ((isPending || operator.toRestart.contains(server))
                                    && !world.estate.mustNotRestart(server));
                })
                .toList();
    }

    boolean awaitsRequestedRestart() {
        return !operator.toRestart.stream().allMatch(world.estate::mustNotRestart);
    }

    void checkEnd() {
        List<Problem> problems = world.problems();
        check(
                unfinished().isEmpty(),
                "all work is done, except on the hosts that must not restart",
                unfinished(),
                problems);
        checkHeldHosts();
    }

    private void checkHeldHosts() {
        Set<String> listed = world.namedIn(ProblemKind.HOST_HELD);
        for (Server host : world.estate.hosts) {
            check(
                    listed.contains(host.name) == world.estate.mustNotRestart(host),
                    "exactly the held hosts are a problem",
                    host);
        }
    }
}
