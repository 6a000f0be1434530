package io.hotfleet.simulator.fleet.agent;

import io.hotfleet.health.Hours;
import io.hotfleet.node.signal.SimulatedSignals;
import io.hotfleet.node.workflow.Node;
import io.hotfleet.postgres.Statements;
import io.hotfleet.rest.client.CallRefused;
import io.hotfleet.simulator.client.AttachedFeed;
import io.hotfleet.simulator.client.Batches;
import io.hotfleet.simulator.fleet.FleetService.Present;
import io.hotfleet.simulator.fleet.SimulatedFleet;
import io.hotfleet.simulator.fleet.node.NodeCache;
import io.hotfleet.simulator.fleet.sharding.Shard;
import io.quarkus.logging.Log;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.eclipse.microprofile.rest.client.inject.RestClient;
import org.jspecify.annotations.NullMarked;

/// Sends the hourly signals of an attached fleet's nodes to patch-service, as agents do.
@NullMarked
@ApplicationScoped
class NodeSignals {
    /// A simulated day passes in a second, and has 24 observations for each node. So a larger fleet sends signals only
    /// if it has a fault that shows in them.
    private static final int ALWAYS_NODES_MAX = 200;

    private static final int BATCH_MAX = 1_000;
    private static final int UNKNOWN_MACHINE = 422;

    private static final String WITH_CRASHES = """
            select distinct node from live_input where fleet = $1 and at_seconds >= $2 and input like '%process-exits%'""";

    private final Statements sql;
    private final NodeCache nodes;
    private final NodePresence presence;
    private final AttachedFeed feed;

    NodeSignals(Statements sql, NodeCache nodes, NodePresence presence, @RestClient AttachedFeed feed) {
        this.sql = sql;
        this.nodes = nodes;
        this.presence = presence;
        this.feed = feed;
    }

    /// Sends the hours that have ended since a time, but at most a week. Sending an hour again changes nothing.
    void send(Present present, Shard share, Instant since) {
        SimulatedFleet fleet = present.fleet();
        int end = Hours.of(Instant.ofEpochSecond(present.nowSeconds()));
        int from = Math.max(Hours.of(since), end - Hours.WEEK);
        boolean faulty = fleet.faults().stream().anyMatch(fault -> !fault.kind().stopsWindows());
        if (from >= end) {
            return;
        }
        Set<String> crashed = new HashSet<>();
        sql.query(WITH_CRASHES, fleet.number(), Hours.start(from).getEpochSecond())
                .forEach(row -> crashed.add(row.getString(0)));
        boolean all = faulty || fleet.size() <= ALWAYS_NODES_MAX;
        if (!all && crashed.isEmpty()) {
            return;
        }
        List<String> senders = presence.reachable(present, share)
                .filter(name -> all || crashed.contains(name))
                .toList();
        for (List<String> batch : Batches.of(senders, BATCH_MAX / (end - from))) {
            post(
                    fleet,
                    batch.stream()
                            .map(name -> faulty || crashed.contains(name)
                                    ? nodes.now(
                                            present,
                                            fleet.find(name).orElseThrow(),
                                            node -> signals(fleet, name, from, end, node))
                                    : healthy(fleet, name, from, end))
                            .toList());
        }
    }

    private static List<AttachedFeed.Signal> healthy(SimulatedFleet fleet, String name, int from, int end) {
        return IntStream.range(from, end)
                .mapToObj(hour ->
                        AttachedFeed.Signal.of(name, SimulatedSignals.observe(fleet.seed(), name, hour, List.of())))
                .toList();
    }

    private static List<AttachedFeed.Signal> signals(SimulatedFleet fleet, String name, int from, int end, Node node) {
        return IntStream.range(from, end)
                .mapToObj(
                        hour -> AttachedFeed.Signal.of(name, SimulatedSignals.observe(fleet.seed(), name, hour, node)))
                .toList();
    }

    /// A machine that was deleted in patch-service must not cost the others their signals.
    private void post(SimulatedFleet fleet, List<List<AttachedFeed.Signal>> byNode) {
        try {
            feed.signals(fleet.id(), byNode.stream().flatMap(List::stream).toList());
        } catch (CallRefused refused) {
            if (refused.status() == UNKNOWN_MACHINE && byNode.size() > 1) {
                Batches.of(byNode, (byNode.size() + 1) / 2).forEach(half -> post(fleet, half));
            } else if (refused.status() == UNKNOWN_MACHINE) {
                Log.debugf("Signals of fleet %s were dropped: %s", fleet.id(), refused.detail());
            } else {
                throw refused;
            }
        }
    }
}
