package io.hotfleet.simulator.fleet.agent;

import io.hotfleet.rest.FleetId;
import io.hotfleet.rest.Periodic;
import io.hotfleet.rest.client.CallRefused;
import io.hotfleet.simulator.client.AttachedFeed;
import io.hotfleet.simulator.fleet.AttachedFleets;
import io.hotfleet.simulator.fleet.FleetService.Present;
import io.hotfleet.simulator.fleet.SimulatedFleet;
import io.hotfleet.simulator.fleet.sharding.PresentShard;
import io.hotfleet.simulator.fleet.sharding.Shard;
import io.quarkus.logging.Log;
import io.quarkus.runtime.ShutdownEvent;
import io.quarkus.runtime.StartupEvent;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.eclipse.microprofile.rest.client.inject.RestClient;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Runs the attached fleets: each step asks patch-service to skip the fleet's clock ahead, follows it, and exchanges
/// reports for commands. Heartbeats run beside the steps, so a long step makes no node look down.
///
/// Each step and each round of heartbeats begins with a call that shows whether the fleet is still simulated. If it was
/// deleted, or its name now belongs to real machines, the simulated nodes are removed and send nothing more.
@NullMarked
@ApplicationScoped
class AttachedLoop {

    /// Short against the scheduler's round of half a second, which each step waits for.
    private static final Duration STEP_PAUSE = Duration.ofMillis(150);

    private static final Duration IDLE_PAUSE = Duration.ofSeconds(1);
    private static final Duration HEARTBEAT_PAUSE = Duration.ofSeconds(5);
    private static final Set<Integer> NOT_SIMULATED = Set.of(404, 409);

    private final AttachedFleets fleets;
    private final UpdateAgent agent;
    private final NodePresence presence;
    private final NodeSignals signals;
    private final NodeOffers offers;
    private final PresentShard shard;
    private final AttachedFeed feed;
    private final Periodic discovery = new Periodic("attached-fleets", IDLE_PAUSE);
    private final Map<FleetId, Runner> runners = new ConcurrentHashMap<>();

    AttachedLoop(
            AttachedFleets fleets,
            UpdateAgent agent,
            NodePresence presence,
            NodeSignals signals,
            NodeOffers offers,
            PresentShard shard,
            @RestClient AttachedFeed feed) {
        this.fleets = fleets;
        this.agent = agent;
        this.presence = presence;
        this.signals = signals;
        this.offers = offers;
        this.shard = shard;
        this.feed = feed;
    }

    void start(@Observes StartupEvent event) {
        discovery.start(() -> {
            List<FleetId> ids = fleets.ids();
            runners.forEach((id, runner) -> {
                if (!ids.contains(id)) {
                    runner.stop();
                    runners.remove(id);
                }
            });
            ids.forEach(id -> runners.computeIfAbsent(id, _ -> new Runner(id).start()));
            return false;
        });
    }

    void stop(@Observes ShutdownEvent event) {
        discovery.stop();
        runners.values().forEach(Runner::stop);
    }

    private final class Runner {

        private final FleetId id;
        private final Periodic steps;
        private final Periodic heartbeats;

        /// The fleet's time up to which this simulator's nodes have reported, with the number of that fleet.
        private Instant reportedUntil = Instant.EPOCH;

        private final Map<String, NodeOffers.Sent> searches = new HashMap<>();

        /// The nodes are offered .NET only if the policy states `otherUpdates`, as in a rehearsal.
        private volatile boolean withOthers;

        private long number;
        private long stepsToSit;
        private @Nullable Introduced introduced;
        private @Nullable SimulatedFleet announced;

        /// The nodes that have all sent their first report.
        private record Introduced(SimulatedFleet definition, Shard share) {}

        Runner(FleetId id) {
            this.id = id;
            this.steps = new Periodic("simulation of " + id, STEP_PAUSE);
            this.heartbeats = new Periodic("heartbeats of " + id, HEARTBEAT_PAUSE);
        }

        Runner start() {
            steps.start(() -> {
                if (--stepsToSit < 0) {
                    // also the pause after a failure
                    stepsToSit = IDLE_PAUSE.dividedBy(STEP_PAUSE);
                    fleets.find(id).ifPresent(this::step);
                }
                return false;
            });
            heartbeats.start(() -> {
                fleets.find(id).ifPresent(this::beat);
                return false;
            });
            return this;
        }

        void stop() {
            steps.stop();
            heartbeats.stop();
        }

        private void beat(Present present) {
            AttachedFeed.Managed managed = feed.fleet(id);
            if (managed.simulated()) {
                withOthers = managed.definition().policy().otherUpdates() != null;
                presence.sendHeartbeats(present, shard.present());
            }
        }

        private void step(Present before) {
            SimulatedFleet fleet = before.fleet();
            if (number != fleet.number()) {
                number = fleet.number();
                reportedUntil = Instant.ofEpochSecond(fleet.fromSeconds()).minus(Duration.ofDays(1));
            }
            AttachedFeed.Skipped skipped;
            try {
                // A node without a heartbeat blocks its peers, and the clock would skip their window.
                if (!fleet.equals(announced)) {
                    beat(before);
                    announced = fleet;
                    searches.clear();
                }
                skipped = feed.skip(id, new AttachedFeed.Reported(reportedUntil));
            } catch (CallRefused refused) {
                if (!NOT_SIMULATED.contains(refused.status())) {
                    throw refused;
                }
                Log.infof("Removing the simulated nodes of fleet %s: %s", id, refused.detail());
                fleets.detach(fleet.number());
                return;
            }
            fleets.follow(id, skipped.at());
            Shard share = shard.present();
            Introduced now = new Introduced(fleet, share);
            if (!now.equals(introduced)
                    && presence.sendFirstReports(new Present(fleet, skipped.at().getEpochSecond()), share)) {
                stepsToSit = 0;
                return;
            }
            // Nodes that are new to this simulator send their past week too.
            signals.send(
                    new Present(fleet, skipped.at().getEpochSecond()),
                    share,
                    now.equals(introduced) ? reportedUntil : Instant.EPOCH);
            introduced = now;
            if (withOthers || !searches.isEmpty()) {
                offers.send(new Present(fleet, skipped.at().getEpochSecond()), share, searches);
            }
            agent.exchange(id, share);
            reportedUntil = skipped.at();
            stepsToSit = skipped.idle() ? stepsToSit : 0;
        }
    }
}
