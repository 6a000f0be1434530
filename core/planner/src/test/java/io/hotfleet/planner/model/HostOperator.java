package io.hotfleet.planner.model;

import io.hotfleet.domain.fleet.Freeze;
import io.hotfleet.domain.fleet.PolicySetting;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.action.MachineRequests;
import io.hotfleet.planner.action.Steering;
import io.hotfleet.planner.action.Urgency;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.RequestAction;
import io.hotfleet.planner.model.HostWorld.Feature;
import io.hotfleet.planner.model.VirtualEstate.Job;
import io.hotfleet.planner.model.VirtualEstate.Server;
import io.hotfleet.planner.problem.ProblemKind;
import io.hotfleet.planner.restart.FleetHold;
import io.hotfleet.planner.rollout.ActionRefused;
import io.hotfleet.planner.rollout.MachineRequest;
import io.hotfleet.planner.rollout.Remark;
import io.hotfleet.planner.rollout.Rollout;
import io.hotfleet.planner.rollout.RolloutId;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The operator of a [HostHistory], and the account of what they have forbidden, requested and permitted.
final class HostOperator {
    private static final Remark REMARK = new Remark("operator", null);
    private static final int CONSENT_MINUTES = 3 * World.DAY;

    private final HostWorld world;
    private final Dice dice;
    private final GuestHold guestHold;
    private final GuestStartOracle starts;
    private final List<Consent> consents = new ArrayList<>();
    /// The machines whose restart is requested, and has not happened.
    final Set<Server> toRestart = new HashSet<>();
    /// The machines that have not stated their update since a restore.
    final Set<Server> missing = new HashSet<>();
    /// Null while there is none.
    private Freeze freeze;

    private boolean isPaused;
    private Pause pause = Pause.NONE;
    private int decisions;

    private enum Pause {
        NONE,
        FLEET,
        ROLLOUT
    }

    /// A permission to work outside the window.
    ///
    /// @param passed the freeze that the work passes too; or null
    private record Consent(List<Server> servers, Predicate<Job> covers, Freeze passed) {}

    HostOperator(HostWorld world, GuestHold guestHold, GuestStartOracle starts) {
        this.guestHold = guestHold;
        this.starts = starts;
        this.world = world;
        this.dice = world.dice;
    }

    void happen() {
        if (world.has(Feature.FAULTS) && dice.oneIn(15)) {
            toggleHold(dice.pick(world.estate.servers));
        }
        if (world.has(Feature.FREEZES) && dice.oneIn(freeze == null ? 6 : 15)) {
            toggleFreeze();
        }
        if (world.has(Feature.RESTORE) && pause == Pause.NONE && dice.oneIn(isPaused ? 2 : 20)) {
            toggleRestore();
        }
        if (world.has(Feature.PAUSES) && !isPaused && dice.oneIn(pause == Pause.NONE ? 6 : 3)) {
            togglePause();
        }
        if (dice.oneIn(6)) {
            dismissCopy();
        }
        try {
            if (world.has(Feature.EXPEDITES) && dice.oneIn(8)) {
                expedite();
            }
            if (world.has(Feature.REQUESTS) && dice.oneIn(8)) {
                request();
            }
        } catch (ActionRefused refused) {
            world.log("an action is refused:", refused.why());
        }
    }

    void liftRestrictions() {
        world.estate.servers.stream().filter(server -> server.isHeld).forEach(this::toggleHold);
        if (freeze != null) {
            toggleFreeze();
        }
        if (isPaused) {
            toggleRestore();
        }
        if (pause != Pause.NONE) {
            togglePause();
        }
        dismissCopy();
    }

    /// Sometimes accepts a guest that keeps its host waiting, or a host whose guests stay off.
    void answerProblems() {
        for (Server server : world.estate.servers) {
            if (world.has(Feature.SLOW_GUESTS)
                    && world.namedIn(ProblemKind.GUEST_OVERDUE).contains(server.name)
                    && dice.oneIn(4)) {
                server.mayBeInterrupted |= accept(server);
            } else if (starts.counts(server) && dice.oneIn(8) && accept(server)) {
                starts.accepted(server);
            }
        }
    }

    private boolean accept(Server server) {
        world.log("accept", server);
        return world.fleet.steer(world.rollout(), FleetUnderTest.Action.ACCEPT, List.of(server.name));
    }

    /// Whether a pause keeps the machine's job from changing it.
    boolean pauses(Server server) {
        return pause == Pause.FLEET
                || (pause == Pause.ROLLOUT && world.undone == null && server.job.action() == Command.Action.INSTALL);
    }

    private void togglePause() {
        if (pause == Pause.NONE) {
            boolean isOfRollout =
                    dice.oneIn(2) && world.fleet.steer(world.rollout(), FleetUnderTest.Action.PAUSE, List.of());
            pause = isOfRollout ? Pause.ROLLOUT : Pause.FLEET;
            if (!isOfRollout) {
                world.fleet.setPaused(true);
            }
        } else {
            if (pause == Pause.FLEET) {
                world.fleet.setPaused(false);
            } else if (world.undone == null) {
                world.fleet.steer(world.rollout(), FleetUnderTest.Action.RESUME, List.of());
            }
            pause = Pause.NONE;
        }
        world.log("pause", pause);
    }

    /// Only the report of the copy's host, and only while that lists it as running.
    private void dismissCopy() {
        OtherVms.Vm copy = world.otherVms.copy;
        if (world.otherVms.misleads() && copy.running && copy.host.lastList.contains(copy.reported())) {
            world.log("dismiss", copy.original, "on", copy.host);
            copy.isDismissed = true;
            world.fleet.dismissGuest(copy.original.number, copy.host.number);
        }
    }

    /// A real failure soon after an update counts against it, until an operator knows better.
    void acceptFailures() {
        if (world.estate.hosts.stream().anyMatch(host -> host.startsGuestsAt + 20 > world.now)) {
            // A resume would accept the broken host too.
            return;
        }
        world.estate.servers.forEach(server -> server.isHarmed = false);
        for (Rollout rollout : world.rollouts()) {
            String id = rollout.key().id().value();
            world.estate.servers.stream()
                    .filter(server -> server.failedAt > 0 && server.up)
                    .forEach(server -> {
                        world.fleet.steer(id, FleetUnderTest.Action.ACCEPT, List.of(server.name));
                        server.mayBeInterrupted |= server.job != null;
                    });
            if (world.undone == null) {
                world.fleet.steer(id, FleetUnderTest.Action.RESUME, List.of());
            }
        }
    }

    void undo() {
        world.undone = world.vendor.newest();
        world.log("undo", world.undone);
        steer(steering -> steering.undo(world.undone.kb));
    }

    boolean isFrozen(Server server) {
        if (freeze == null) {
            return false;
        }
        return !today().isAfter(freeze.to())
                && (freeze.ring() == null || freeze.ring().equals(world.ringOf(server)));
    }

    /// Whether a restore keeps the machine from beginning anything.
    boolean awaitsState(Server server) {
        return isPaused || missing.contains(server);
    }

    boolean permitsOutsideWindow(Server server) {
        return consentsTo(server).findAny().isPresent();
    }

    boolean permitsDuringFreeze(Server server) {
        return consentsTo(server).anyMatch(consent -> freeze.equals(consent.passed()));
    }

    private Stream<Consent> consentsTo(Server server) {
        return consents.stream()
                .filter(consent ->
                        consent.servers().contains(server) && consent.covers().test(server.job));
    }

    private void toggleHold(Server server) {
        if (guestHold.covers(server)) {
            return;
        }
        server.isHeld = !server.isHeld;
        world.log(server, "on hold:", server.isHeld);
        if (server.isHeld) {
            world.fleet.hold(new FleetHold(
                    server.name, null, null, null, "test", Minutes.instant(world.now), null, server.name));
        } else {
            world.fleet.lift(server.name);
        }
    }

    private void toggleFreeze() {
        String ring = dice.oneIn(4) ? null : dice.pick(world.policy.rings()).name();
        freeze = freeze == null ? new Freeze("freeze-" + ++decisions, today(), today().plusDays(1), ring, null) : null;
        world.log("freeze", freeze == null ? "nothing" : Objects.toString(ring, "the fleet"));
        world.setPolicy(world.policy.with(
                PolicySetting.FREEZES, Stream.ofNullable(freeze).toList()));
    }

    /// The fleet's present state is the backup.
    private void toggleRestore() {
        isPaused = !isPaused;
        world.log(isPaused ? "the database is restored" : "resume the restored fleet");
        if (isPaused) {
            world.fleet.restore();
            world.fleet.restartService();
            missing.addAll(world.estate.servers);
            toRestart.clear();
        } else {
            world.fleet.setPaused(false);
        }
    }

    private void expedite() {
        int restartMinutes = dice.oneIn(4) ? 0 : CONSENT_MINUTES;
        Urgency urgency = new Urgency(0, restartMinutes, freeze != null && !dice.oneIn(3));
        steer(steering -> steering.expedite(urgency));
        world.log("expedite", urgency.options());
        long until = world.now + restartMinutes;
        consents.add(new Consent(
                world.estate.servers,
                job -> job.action() == Command.Action.INSTALL && (!job.restart() || job.begun() < until),
                urgency.passFreeze() ? freeze : null));
    }

    private void request() {
        boolean isRestart = dice.oneIn(2);
        Server one = dice.pick(dice.oneIn(2) ? world.estate.hosts : world.estate.servers);
        MachineRequest.Scope scope = new MachineRequest.Scope(
                isRestart ? RequestAction.RESTART : RequestAction.UPDATE,
                List.of(dice.oneIn(5) ? "*" : one.name),
                null,
                freeze != null && !dice.oneIn(3));
        String id = "r" + ++decisions;
        MachineRequest preview =
                world.fleet.with(in -> new MachineRequests(in).preview(id, scope, CONSENT_MINUTES, REMARK));
        world.fleet.with(
                in -> new MachineRequests(in).submit(id, scope, CONSENT_MINUTES, preview.fingerprint(), REMARK));
        List<Server> confirmed = world.estate.servers.stream()
                .filter(server -> preview.parts().stream()
                        .anyMatch(part -> part.machine().equals(server.name)
                                && !part.steps().isEmpty()))
                .toList();
        world.log("request", scope.action(), confirmed, scope.passFreeze() ? "in the freeze" : "");
        if (isRestart) {
            toRestart.addAll(confirmed);
        }
        Command.Action action = isRestart ? Command.Action.FIX : Command.Action.INSTALL;
        long until = world.now + CONSENT_MINUTES;
        consents.add(new Consent(
                confirmed, job -> job.action() == action && job.begun() < until, scope.passFreeze() ? freeze : null));
    }

    private void steer(Function<Steering, Rollout> action) {
        world.fleet.with(in -> action.apply(Steering.of(in, new RolloutId(world.rollout()), REMARK)));
    }

    private LocalDate today() {
        return LocalDate.ofInstant(Minutes.instant(world.now), ZoneOffset.UTC);
    }
}
