package io.hotfleet.planner.model;

import static io.hotfleet.planner.model.Violation.check;

import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.model.HostWorld.Feature;
import io.hotfleet.planner.model.VirtualEstate.Server;
import io.hotfleet.planner.problem.ProblemKind;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;

/// Virtual machines that stay off after a host's update are a malfunction of that host, and those that are off for
/// other reasons are not.
final class GuestStartOracle {
    private static final int START_MINUTES = 30;

    /// Rounds, heartbeats and lists come once in a step, so a verdict can be two steps early or late.
    private static final int SLACK_MINUTES = 2 * HostHistory.STEP_MINUTES;

    private final HostWorld world;
    private final Map<Server, Restart> restarts = new LinkedHashMap<>();
    private boolean isBeyondPilots;

    /// A host's last restart with an update.
    private static final class Restart {
        /// For each virtual machine that ran before and should start again, whether it is off now.
        final List<BooleanSupplier> areOff = new ArrayList<>();

        /// Whether at least half were off around the time of the verdict.
        boolean mayCount;

        /// Whether nothing but the update has kept them off, all the time.
        boolean isCertain;

        /// Whether a guest had failed so shortly before the host's slot that it still counted as running.
        boolean hadUnnoticedFailure;

        long returnedAt = Minutes.NEVER;
        long lastOff;

        boolean areHalfOff() {
            return !areOff.isEmpty()
                    && 2 * areOff.stream().filter(BooleanSupplier::getAsBoolean).count() >= areOff.size();
        }
    }

    GuestStartOracle(HostWorld world) {
        this.world = world;
    }

    /// Call it just before the host goes down.
    void restarting(Server host) {
        if (host.job.action() == Command.Action.FIX) {
            return;
        }
        Restart restart = new Restart();
        world.estate.guestsOf(host).stream()
                .filter(guest -> (guest.up || isStarting(guest)) && !guest.migrates())
                .forEach(guest -> restart.areOff.add(() -> !guest.up));
        world.otherVms.on(host).stream()
                .filter(vm -> (vm.running || (vm.returns && host.startsGuestsAt > world.now)) && !vm.staysOff)
                .forEach(vm -> restart.areOff.add(() -> !vm.running));
        restart.hadUnnoticedFailure = !world.has(Feature.NO_HEARTBEATS)
                && world.estate.guestsOf(host).stream()
                        .anyMatch(guest -> !guest.up && guest.failedAt + World.HEARTBEAT_MINUTES >= host.job.begun());
        Restart earlier = restarts.put(host, restart);
        restart.mayCount = earlier != null && earlier.mayCount;
        restart.isCertain = host.job.action() == Command.Action.INSTALL
                && world.estate.guestsOf(host).stream().noneMatch(GuestStartOracle::isStarting)
                && !world.hasAny(Feature.FAULTS, Feature.MOVES, Feature.RESTORE, Feature.UNDO, Feature.COPY);
    }

    /// Whether only its host's previous restart keeps it off.
    private static boolean isStarting(Server guest) {
        return !guest.up
                && (guest.upAt == guest.host.bootedAt + guest.startDelay || guest.upAt == guest.host.startsGuestsAt);
    }

    void accepted(Server host) {
        restarts.remove(host);
    }

    /// Whether the host's update has to be held for it.
    boolean counts(Server host) {
        Restart restart = restarts.get(host);
        return restart != null
                && restart.isCertain
                && host.up
                && host.job == null
                && world.now >= host.bootedAt + START_MINUTES + SLACK_MINUTES;
    }

    void afterRound() {
        restarts.forEach(this::observe);
        checkNextRing();
        boolean isDue = world.estate.hosts.stream().anyMatch(this::counts);
        if (!isDue && !world.looksAtProblems()) {
            return;
        }
        Set<String> shown = world.namedIn(ProblemKind.MALFUNCTION);
        for (Server host : world.estate.hosts) {
            Restart restart = restarts.get(host);
            if (counts(host)) {
                world.coverage.judged(Coverage.Rule.GUESTS_STAY_OFF);
                check(shown.contains(host.name), "guests that stay off count against their host's update", host);
            } else if (restart == null || !restart.mayCount) {
                if (world.otherVms.on(host).stream().anyMatch(vm -> !vm.running) && restart != null && host.up) {
                    world.coverage.judged(Coverage.Rule.GUESTS_OFF_FOR_OTHER_REASONS);
                }
                check(!shown.contains(host.name), "guests that are off for other reasons are no malfunction", host);
            } else if (!world.hasAny(Feature.MOVES, Feature.UNDO) && world.now > restart.lastOff + SLACK_MINUTES) {
                check(!shown.contains(host.name), "the malfunction ends when the guests run", host);
            }
        }
    }

    /// The pilots' soak is shorter than the time that their guests have to start.
    private void checkNextRing() {
        if (isBeyondPilots || world.policy.lastPilotRing() < 0) {
            return;
        }
        isBeyondPilots = world.rollouts().stream().anyMatch(one -> one.rings().open() > 1);
        restarts.forEach((host, restart) -> {
            if (restart.isCertain
                    && host.up
                    && host.job == null
                    && world.ringOf(host).equals("pilot")) {
                world.coverage.judged(Coverage.Rule.RING_AWAITS_GUESTS);
                check(!isBeyondPilots, "the next ring waits for the verdict on a pilot's guests", host);
            }
        });
    }

    /// Without heartbeats, only the host's next list shows that a guest runs again.
    private boolean hasOutdatedList(Server host) {
        return world.has(Feature.NO_HEARTBEATS)
                && host.lastList != null
                && world.estate.guestsOf(host).stream()
                        .anyMatch(guest -> guest.up
                                && host.lastList.stream()
                                        .anyMatch(
                                                vm -> !vm.running() && vm.name().equalsIgnoreCase(guest.name)));
    }

    private void observe(Server host, Restart restart) {
        boolean isOff = restart.areHalfOff();
        boolean isFailedGuestOff = restart.hadUnnoticedFailure
                && world.estate.guestsOf(host).stream().anyMatch(guest -> !guest.up);
        restart.returnedAt = Math.min(restart.returnedAt, host.up ? world.now : Minutes.NEVER);
        restart.lastOff = isOff || isFailedGuestOff || hasOutdatedList(host) ? world.now : restart.lastOff;
        restart.isCertain &= isOff && (!host.up || host.startsGuestsAt > world.now);
        // A guest that moves away leaves the total, so fewer than half of the former guests can be enough.
        boolean isAnyOff = restart.areOff.stream().anyMatch(BooleanSupplier::getAsBoolean);
        restart.mayCount |= (isOff
                        || isFailedGuestOff
                        || (isAnyOff && world.hasAny(Feature.MOVES, Feature.DECLARED_PLACEMENTS, Feature.COPY)))
                && world.now >= restart.returnedAt + START_MINUTES - SLACK_MINUTES;
    }
}
