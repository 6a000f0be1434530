package io.hotfleet.planner.model;

import static io.hotfleet.planner.model.Violation.check;

import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.model.HostWorld.Feature;
import io.hotfleet.planner.model.VirtualEstate.Server;
import io.hotfleet.planner.restart.FleetHold;
import java.util.List;

/// A hold on one guest that lasts until the fleet has come to rest, in a fleet whose hosts have the first ring. The
/// hold delays the guest's host, and the next ring passes that host only if the hold lets rings continue.
final class GuestHold {
    /// Longer than any pause after a deferral.
    private static final int REST_STEPS = 20;

    private final HostWorld world;
    private final VirtualEstate estate;
    private final boolean letsRingsContinue;

    /// Null while there is no such hold.
    private Server guest;

    private int restingSteps;
    private int idleSteps;

    GuestHold(HostWorld world) {
        this.world = world;
        this.estate = world.estate;
        this.letsRingsContinue = !world.dice.oneIn(3);
    }

    void place() {
        guest = world.dice
                .find(estate.servers, one -> one.host != null && !one.migrates() && !estate.hosts.contains(one))
                .orElse(null);
        if (guest != null) {
            world.log(guest, "is on hold", letsRingsContinue ? "and lets rings continue" : "");
            guest.isHeld = true;
            world.fleet.hold(
                    new FleetHold(guest.name, null, null, null, "test", Minutes.instant(world.now), null, guest.name)
                            .lettingRingsContinue(letsRingsContinue));
        }
    }

    boolean covers(Server server) {
        return server.equals(guest);
    }

    /// Call it in each step after all other faults and restrictions have ended.
    void liftAtRest() {
        if (guest == null) {
            return;
        }
        restingSteps = world.isIdle() && world.isWindowOpen() ? restingSteps + 1 : 0;
        idleSteps = world.isIdle() ? idleSteps + 1 : 0;
        if (restingSteps == REST_STEPS) {
            judge();
        }
        // A request that the hold delays keeps the clock from skipping to the window.
        if (restingSteps == REST_STEPS || idleSteps == 2 * REST_STEPS) {
            world.log("lift the hold on", guest);
            guest.isHeld = false;
            world.fleet.lift(guest.name);
            guest = null;
        }
    }

    private void judge() {
        List<Server> waiting = estate.hosts.stream()
                .filter(host -> !host.isPatched() && !estate.mustNotRestart(host))
                .toList();
        boolean delaysAll =
                waiting.stream().allMatch(host -> estate.downWith(host).contains(guest));
        if (waiting.isEmpty() || !delaysAll || world.hasAny(Feature.UNDO, Feature.FAULTS, Feature.BROKEN_HOSTS)) {
            return;
        }
        List<Server> later = estate.servers.stream()
                .filter(server -> !estate.hosts.contains(server) && !server.equals(guest))
                .toList();
        if (letsRingsContinue && estate.hosts.stream().anyMatch(Server::isPatched) && !later.isEmpty()) {
            world.coverage.judged(Coverage.Rule.HOLD_ON_GUEST);
            check(
                    later.stream().anyMatch(Server::isPatched),
                    "rings pass a host that only its guest's hold delays",
                    waiting);
        } else if (!letsRingsContinue
                && !world.hasAny(Feature.MOVES, Feature.REQUESTS, Feature.FREEZES, Feature.COPY)) {
            check(
                    later.stream().noneMatch(Server::isPatched),
                    "a guest's hold without the option keeps the next ring closed",
                    waiting);
        }
    }
}
