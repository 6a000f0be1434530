package io.hotfleet.simulator.fleet.agent;

import io.hotfleet.domain.catalog.OtherUpdate;
import io.hotfleet.node.workflow.NodeState;
import io.hotfleet.planner.simulation.Hosting;
import io.hotfleet.rest.FleetId;
import io.hotfleet.rest.Periodic;
import io.hotfleet.rest.client.CallRefused;
import io.hotfleet.simulator.client.AttachedFeed;
import io.hotfleet.simulator.fleet.AttachedFleets;
import io.hotfleet.simulator.fleet.AttachedFleets.Revision;
import io.hotfleet.simulator.fleet.FleetService.Present;
import io.hotfleet.simulator.fleet.ScenarioProgress;
import io.hotfleet.simulator.fleet.SimulatedFleet;
import io.hotfleet.simulator.fleet.sharding.FleetShares;
import io.hotfleet.simulator.fleet.sharding.FleetShares.Held;
import io.hotfleet.simulator.fleet.sharding.FleetShares.Progress;
import io.hotfleet.simulator.fleet.sharding.PresentShard;
import io.hotfleet.simulator.fleet.sharding.Shard;
import io.hotfleet.simulator.vendor.ServedVendorData;
import io.quarkus.logging.Log;
import io.quarkus.runtime.ShutdownEvent;
import io.quarkus.runtime.StartupEvent;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.eclipse.microprofile.rest.client.inject.RestClient;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Runs the attached fleets. Each step tells patch-service how far the slowest share has reported, follows the clock
/// that it returns, and gives the shares of this simulator their turn. Heartbeats run beside the steps.
///
/// Each step and each round of heartbeats begins with a call that shows whether the fleet is still simulated. If it was
/// deleted, or its name now belongs to real machines, the simulated nodes are removed and send nothing more.
///
/// An idle fleet rests: its steps become rare ([IdlePause]), and its nodes get no turn until patch-service has work, a
/// node has something to do, or the fleet has changed here. With several simulators no fleet rests, because each
/// step also shows the others that a share is not abandoned.
@NullMarked
@ApplicationScoped
class AttachedLoop {

    /// Short against the scheduler's round of half a second, which each step waits for.
    private static final Duration STEP_PAUSE = Duration.ofMillis(150);

    /// A scenario waits only for other simulators.
    private static final Duration SHARE_PAUSE = Duration.ofMillis(30);

    private static final Duration IDLE_PAUSE = IdlePause.SHORTEST;
    private static final Duration HEARTBEAT_PAUSE = Duration.ofSeconds(5);
    private static final Set<Integer> NOT_SIMULATED = Set.of(404, 409);

    /// The earliest time that patch-service accepts.
    private static final Instant NOTHING_REPORTED = Instant.parse("2000-01-01T00:00:00Z");

    private final AttachedFleets fleets;
    private final ShareTurns turns;
    private final NodePresence presence;
    private final ScenarioProgress scenarios;
    private final FleetShares shares;
    private final PresentShard shard;
    private final AttachedFeed feed;
    private final ServedVendorData vendor;
    private final Periodic discovery = new Periodic("attached-fleets", IDLE_PAUSE);
    private final Periodic imports = new Periodic("other-updates", IdlePause.LONGEST);
    private final Map<FleetId, Runner> runners = new ConcurrentHashMap<>();
    private Map<FleetId, Revision> revisions = Map.of();
    private List<OtherUpdate> otherUpdates = List.of();

    AttachedLoop(
            AttachedFleets fleets,
            ShareTurns turns,
            NodePresence presence,
            ScenarioProgress scenarios,
            FleetShares shares,
            PresentShard shard,
            ServedVendorData vendor,
            @RestClient AttachedFeed feed) {
        this.vendor = vendor;
        this.fleets = fleets;
        this.turns = turns;
        this.presence = presence;
        this.scenarios = scenarios;
        this.shares = shares;
        this.shard = shard;
        this.feed = feed;
    }

    void start(@Observes StartupEvent event) {
        discovery.start(this::discover);
        imports.start(this::followImports);
    }

    void stop(@Observes ShutdownEvent event) {
        discovery.stop();
        imports.stop();
        runners.values().forEach(Runner::stop);
    }

    private boolean discover() {
        Map<FleetId, Revision> found = fleets.revisions();
        runners.forEach((id, runner) -> {
            Revision revision = found.get(id);
            if (revision == null) {
                runner.stop();
                runners.remove(id);
            } else if (!revision.equals(revisions.get(id))) {
                runner.wake();
            }
        });
        found.keySet().forEach(id -> runners.computeIfAbsent(id, _ -> new Runner(id).start()));
        revisions = found;
        return false;
    }

    /// An imported update of .NET gives patch-service no work until a node has been offered it.
    private boolean followImports() {
        List<Runner> concerned =
                runners.values().stream().filter(runner -> runner.withOthers).toList();
        List<OtherUpdate> current = concerned.isEmpty() ? otherUpdates : vendor.otherUpdates();
        if (!current.equals(otherUpdates)) {
            otherUpdates = current;
            concerned.forEach(Runner::wake);
        }
        return false;
    }

    /// @param isComplete whether this simulator's nodes have reported everything up to the step's time
    private record Outcome(Duration pause, boolean isIdle, boolean isComplete) {
        static final Outcome IDLE = new Outcome(IDLE_PAUSE, true, true);
    }

    private final class Runner {
        private final FleetId id;
        private final Periodic steps;
        private final Periodic heartbeats;
        private final Semaphore wakeUps = new Semaphore(0);
        private final IdlePause idlePause = new IdlePause();
        private volatile boolean withOthers;
        private volatile List<Hosting> hosts = List.of();
        private volatile List<Held> held = List.of();
        private volatile @Nullable Present known;

        /// The fleet's revision before its last step, if that was complete and the fleet may rest.
        private Optional<Revision> settled = Optional.empty();

        private ShareTurns.Memory memory = new ShareTurns.Memory();

        Runner(FleetId id) {
            this.id = id;
            this.steps = new Periodic("simulation of " + id, Duration.ZERO);
            this.heartbeats = new Periodic("heartbeats of " + id, HEARTBEAT_PAUSE);
        }

        Runner start() {
            steps.start(() -> {
                // also the pause after a failure
                Duration pause = IDLE_PAUSE;
                try {
                    pause = step();
                } finally {
                    pause(pause);
                }
                return true;
            });
            heartbeats.start(this::sendHeartbeats);
            return this;
        }

        void stop() {
            steps.stop();
            heartbeats.stop();
            wake();
        }

        /// Ends the pause and the rest.
        void wake() {
            wakeUps.release();
        }

        private boolean sendHeartbeats() {
            Present present = known;
            try {
                if (present != null && present.fleet().script().isEmpty()) {
                    beat(present, held.stream().map(Held::share).toList());
                }
            } catch (CallRefused refused) {
                if (!NOT_SIMULATED.contains(refused.status())) {
                    throw refused;
                }
                // The next step removes the nodes.
                wake();
            }
            return false;
        }

        private void pause(Duration pause) {
            try {
                if (wakeUps.tryAcquire(pause.toNanos(), TimeUnit.NANOSECONDS)) {
                    wakeUps.drainPermits();
                    settled = Optional.empty();
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }

        private void beat(Present present, List<Shard> own) {
            AttachedFeed.Managed managed = feed.fleet(id);
            if (managed.simulated()) {
                List<Hosting> placed =
                        hosts(present.fleet(), managed.definition().policy());
                if (!withOthers || !placed.equals(hosts)) {
                    hosts = placed;
                    withOthers = true;
                    wake();
                }
                own.forEach(share -> presence.sendHeartbeats(present, share));
            }
        }

        private List<Hosting> hosts(SimulatedFleet fleet, AttachedFeed.ManagedPolicy policy) {
            return fleet.script().isPresent() || policy.placements() == null
                    ? fleet.hosts()
                    : feed.hosts(id).hosts();
        }

        /// Returns the pause before the next step.
        private Duration step() {
            Optional<Revision> revision = fleets.revision(id)
                    .filter(now -> !now.hasInputs() && shard.present().replicas() == 1);
            boolean isUnchanged = revision.isPresent() && revision.equals(settled);
            settled = Optional.empty();
            Present before = isUnchanged ? known : fleets.find(id).orElse(null);
            if (before == null) {
                return IDLE_PAUSE;
            }
            Outcome outcome = step(before, isUnchanged);
            settled = outcome.isComplete() ? revision : Optional.empty();
            if (!outcome.isIdle()) {
                idlePause.noteBusyStep();
            }
            return outcome.isIdle() && settled.isPresent() ? idlePause.afterIdleStep() : outcome.pause();
        }

        /// @param isUnchanged whether nothing has happened here since the nodes' last complete turn
        private Outcome step(Present before, boolean isUnchanged) {
            SimulatedFleet fleet = before.fleet();
            boolean stepped = fleet.script().isPresent();
            boolean ended = stepped && scenarios.hasEnded(before);
            Progress reported = ended ? Progress.NONE : shares.progress(fleet.number());
            AttachedFeed.Skipped skipped;
            try {
                // A node without a heartbeat blocks its peers, and the clock would skip their window.
                if (known == null || !fleet.equals(known.fleet())) {
                    beat(before, stepped ? List.of() : List.of(Shard.ALL));
                    known = before;
                    memory = new ShareTurns.Memory();
                }
                skipped = skip(reported);
            } catch (CallRefused refused) {
                if (!NOT_SIMULATED.contains(refused.status())) {
                    throw refused;
                }
                Log.infof("Removing the simulated nodes of fleet %s: %s", id, refused.detail());
                fleets.detach(fleet.number());
                return Outcome.IDLE;
            }
            if (skipped.ended()) {
                scenarios.end(before);
            }
            if (ended || skipped.ended()) {
                // Frees the copy of the logs.
                memory = new ShareTurns.Memory();
                return Outcome.IDLE;
            }
            fleets.follow(fleet.number(), skipped.at());
            Present present = new Present(fleet, skipped.at().getEpochSecond());
            if (isUnchanged && skipped.idle() && reported.covers(present.nowSeconds())) {
                return Outcome.IDLE;
            }
            // A clock that runs by itself, or stands, takes inputs at any moment.
            long until = stepped ? present.nowSeconds() : NodeState.NEVER;
            held = shares.take(fleet.number(), shard.present(), until);
            List<Held> due = held.stream()
                    .filter(share -> share.reportedSeconds() < until)
                    .toList();
            boolean complete = true;
            for (Held share : due) {
                Progress progress = turns.take(present, share, memory, withOthers, hosts);
                shares.finish(fleet.number(), share, progress);
                complete &= progress.reportedSeconds() == present.nowSeconds();
            }
            if (skipped.idle() && complete) {
                return Outcome.IDLE;
            }
            if (stepped) {
                return new Outcome(due.isEmpty() ? SHARE_PAUSE : Duration.ZERO, false, complete);
            }
            return new Outcome(STEP_PAUSE, false, complete);
        }

        private AttachedFeed.Skipped skip(Progress progress) {
            if (progress.reportedSeconds() == 0) {
                return feed.skip(id, null, new AttachedFeed.Reported(NOTHING_REPORTED));
            }
            return feed.skip(
                    id,
                    progress.nextSeconds() == NodeState.NEVER ? null : Instant.ofEpochSecond(progress.nextSeconds()),
                    new AttachedFeed.Reported(Instant.ofEpochSecond(progress.reportedSeconds())));
        }
    }
}
