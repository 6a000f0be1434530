package io.hotfleet.simulator.fleet.agent;

import io.hotfleet.node.memory.MemoryView;
import io.hotfleet.node.memory.MemoryView.Counters;
import io.hotfleet.node.protocol.UpdateReport;
import io.hotfleet.node.protocol.UpdateReport.Outcome;
import io.hotfleet.node.workflow.Node;
import io.hotfleet.node.workflow.NodeState;
import io.hotfleet.postgres.Statements;
import io.hotfleet.rehearsal.scenario.ScenarioScript;
import io.hotfleet.rest.client.CallRefused;
import io.hotfleet.simulator.client.AttachedFeed;
import io.hotfleet.simulator.client.Batches;
import io.hotfleet.simulator.client.LiveFeed;
import io.hotfleet.simulator.client.Patch;
import io.hotfleet.simulator.fleet.FleetService.Present;
import io.hotfleet.simulator.fleet.SimulatedFleet.Place;
import io.hotfleet.simulator.fleet.node.NodeCache;
import io.hotfleet.simulator.fleet.sharding.Shard;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.eclipse.microprofile.rest.client.inject.RestClient;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// What the nodes of an attached fleet send without a command: heartbeats, and a first report of their VBS, hooks and
/// memory. Every later report carries that state as well.
@NullMarked
@ApplicationScoped
class NodePresence {

    /// Each node is booted for its first report, so a large fleet reports over many steps.
    private static final int FIRST_REPORTS_MAX = 200;

    private static final int UNKNOWN_MACHINE = 422;
    private static final String REPORTED = "select node from live_link where fleet = $1 and told <> ''";

    /// The number is taken before the report is sent and marked afterwards, so a lost report is sent again.
    private static final String NUMBER = """
            insert into live_link (fleet, node, seq, told) select $1, unnest($2::text[]), 1, ''
            on conflict (fleet, node) do update set seq = live_link.seq + 1 where live_link.told = ''
            returning node, seq""";

    private static final String SENT =
            "update live_link set told = 'ONLINE' where fleet = $1 and node = any($2) and told = ''";
    private static final String AWAY = "select node from live_link where fleet = $1 and away";

    private final Statements sql;
    private final NodeCache nodes;
    private final LiveFeed feed;
    private final AttachedFeed attached;
    private final String version;

    NodePresence(
            Statements sql,
            NodeCache nodes,
            @RestClient LiveFeed feed,
            @RestClient AttachedFeed attached,
            @ConfigProperty(name = "quarkus.application.version") String version) {
        this.version = version;
        this.sql = sql;
        this.nodes = nodes;
        this.feed = feed;
        this.attached = attached;
    }

    void sendHeartbeats(Present present, Shard share) {
        List<Patch.MachineRef> beats =
                reachable(present, share).map(Patch.MachineRef::new).toList();
        for (List<Patch.MachineRef> batch : Batches.of(beats, Patch.BATCH_MAX)) {
            try {
                attached.heartbeats(present.fleet().id(), batch);
            } catch (CallRefused refused) {
                // A machine was deleted in patch-service; the other heartbeats of the batch were recorded.
                if (refused.status() != UNKNOWN_MACHINE) {
                    throw refused;
                }
            }
        }
    }

    /// @return whether any node had yet to send its first report
    boolean sendFirstReports(Present present, Shard share) {
        long fleet = present.fleet().number();
        Set<String> reported = names(REPORTED, fleet);
        String[] silent = reachable(present, share)
                .filter(node -> !reported.contains(node))
                .limit(FIRST_REPORTS_MAX)
                .toArray(String[]::new);
        if (silent.length == 0) {
            return false;
        }
        stateReconnectScripts(present, List.of(silent));
        List<UpdateReport> reports = new ArrayList<>();
        sql.query(NUMBER, fleet, silent)
                .forEach(row -> reports.add(nodes.now(
                        present,
                        place(present, row.getString(0)),
                        node -> online(row.getString(0), row.getInteger(1), present.now(), node))));
        feed.report(present.fleet().id(), reports);
        sql.query(SENT, fleet, silent);
        return true;
    }

    private void stateReconnectScripts(Present present, List<String> names) {
        Set<String> withScript =
                present.fleet().script().map(ScenarioScript::reconnectScripts).orElse(Set.of());
        AttachedFeed.Status status = new AttachedFeed.Status(version, "PATCH", true);
        names.stream()
                .filter(withScript::contains)
                .forEach(node -> attached.status(present.fleet().id(), node, status));
    }

    static UpdateReport online(String name, int seq, Instant at, Node node) {
        return state(Outcome.ONLINE, null, name, seq, at, node);
    }

    /// @param statement a text of the protocol, which the report sends with the update that is in effect
    static UpdateReport state(
            Outcome outcome, @Nullable String statement, String name, int seq, Instant at, Node node) {
        Counters memory = MemoryView.counters(node.memory());
        return new UpdateReport(
                name,
                seq,
                at,
                0,
                statement == null ? null : node.running().newest(),
                outcome,
                statement,
                0,
                0,
                node.state() instanceof NodeState.Restarting ? null : ReportDraft.vbs(node),
                memory.hooks(),
                memory.patchKib(),
                memory.retainedKib(),
                null,
                List.of());
    }

    /// The share's nodes that are neither down nor cut off, as far as that has been reported.
    Stream<String> reachable(Present present, Shard share) {
        long fleet = present.fleet().number();
        Set<String> away = names(AWAY, fleet);
        return present.fleet().names().filter(node -> share.has(fleet, node)).filter(node -> !away.contains(node));
    }

    private Set<String> names(String query, long fleet) {
        Set<String> names = new HashSet<>();
        sql.query(query, fleet).forEach(row -> names.add(row.getString(0)));
        return names;
    }

    private static Place place(Present present, String node) {
        return present.fleet().find(node).orElseThrow();
    }
}
