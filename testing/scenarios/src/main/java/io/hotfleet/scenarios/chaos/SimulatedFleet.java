package io.hotfleet.scenarios.chaos;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hotfleet.scenarios.suite.Licences;
import io.hotfleet.scenarios.suite.LiveFleet;
import io.hotfleet.scenarios.suite.Suite;
import io.hotfleet.stack.Service;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;

/// Eighty simulated nodes in twenty clusters, a live fleet of both patch-service and node-simulator.
final class SimulatedFleet {
    static final int CLUSTERS = 20;
    static final int NODES_A_CLUSTER = 4;
    static final int NODES = CLUSTERS * NODES_A_CLUSTER;
    static final String HOTPATCH_MONTH = "2025-02";
    private static final String ID = "chaos-simulated";

    private final Suite suite;
    private final LiveFleet fleet;
    private final String from;
    private final String kb;
    private final int eligible;
    private long beginNanos;
    private int factor;

    /// @param kb what the nodes run at first
    /// @param eligible how many nodes may take hotpatches
    private SimulatedFleet(Suite suite, String from, String kb, int eligible) {
        this.suite = suite;
        this.from = from;
        this.kb = kb;
        this.eligible = eligible;
        this.fleet = new LiveFleet(suite.api(Service.PATCH), ID);
    }

    static SimulatedFleet ofBaselineMonth(Suite suite) {
        return new SimulatedFleet(suite, BaselineMonth.BEGIN, BaselineMonth.KB_BEFORE, 0);
    }

    /// Half of the clusters take February's hotpatch. The others have no licence, and restart.
    static SimulatedFleet ofHotpatchMonth(Suite suite) {
        return new SimulatedFleet(suite, HOTPATCH_MONTH + "-11T17:50:00Z", "KB5050009", NODES / 2);
    }

    /// What a month leaves on a node, without the times.
    ///
    /// @param restarts by the node's own timeline
    /// @param known what patch-service has stored
    record NodeState(long restarts, JsonNode vbs, JsonNode disk, JsonNode hooks, JsonNode memory, JsonNode known) {}

    /// What became of them.
    ///
    /// @param restarts by patch-service's count
    /// @param once nodes whose own history tells of one update with one restart
    /// @param nodesDownMax at once in a cluster
    record Ending(int nodes, int restarts, int once, int nodesDownMax, int quorumLosses) {}

    LiveFleet fleet() {
        return fleet;
    }

    void define() {
        fleet.define(Map.of(
                "strategy",
                eligible > 0 ? "HOTPATCH" : "CUMULATIVE",
                "clock",
                Map.of("at", from, "factor", 0),
                "policy",
                BaselineMonth.POLICY));
        suite.api(Service.SIMULATOR).delete("/api/v1/fleets/" + ID);
        List<Map<String, ?>> clusters = new ArrayList<>();
        List<Map<String, ?>> machines = new ArrayList<>();
        List<Map<String, ?>> licensed = new ArrayList<>();
        for (int i = 0; i < CLUSTERS; i++) {
            String cluster = "cluster-%02d".formatted(i + 1);
            int first = i * NODES_A_CLUSTER + 1;
            List<String> nodes = IntStream.range(first, first + NODES_A_CLUSTER)
                    .mapToObj(SimulatedFleet::name)
                    .toList();
            clusters.add(Map.of("cluster", cluster, "witness", "cloud", "nodes", nodes));
            boolean isEligible = first <= eligible;
            JsonNode facts = Licences.facts().put("kb", kb).put("licence", isEligible ? "enabled" : "disabled");
            for (String node : nodes) {
                machines.add(BaselineMonth.machine(node, cluster, kb, isEligible));
                licensed.add(Map.of("machine", node, "cluster", cluster, "facts", facts));
            }
        }
        fleet.enter(clusters, machines);
        if (eligible > 0) {
            new Licences(suite.api(Service.LICENSING), fleet).entitle(licensed);
        }
    }

    /// Both clocks begin to run, one after the other: what lies between them is a fleet's minute or two.
    ///
    /// @param factor fleet seconds in a second
    void begin(int factor) {
        this.beginNanos = System.nanoTime();
        this.factor = factor;
        suite.api(Service.SIMULATOR)
                .put(
                        "/api/v1/fleets/" + ID,
                        Map.of(
                                "seed",
                                7,
                                "from",
                                from,
                                "clock",
                                Map.of("mode", "live", "factor", factor),
                                "patchFleet",
                                ID,
                                "nodes",
                                List.of(Map.of(
                                        "names",
                                        "sim-[001-%03d]".formatted(NODES),
                                        "product",
                                        BaselineMonth.PRODUCT,
                                        "kb",
                                        kb,
                                        "shape",
                                        "core"))));
        fleet.pace(factor);
    }

    /// Whether patch-service has stored an update that a node reported after that moment of [System#nanoTime].
    boolean hasReportedAfter(long nanos) {
        // Neither clock can have been later, because both started after `beginNanos`.
        Instant latest = Instant.parse(from).plusNanos((nanos - beginNanos) * factor);
        return IntStream.rangeClosed(1, NODES)
                .mapToObj(number -> suite.api(Service.PATCH).get(fleet.path("/machines/" + name(number) + "/updates")))
                .flatMap(page -> page.path("items").valueStream())
                .anyMatch(update -> Instant.parse(update.path("at").asText()).isAfter(latest));
    }

    Ending ending() {
        JsonNode summary = fleet.summary();
        int once = 0;
        for (int i = 1; i <= NODES; i++) {
            JsonNode updates = read(name(i), "/updates").path("items");
            once += updates.size() == 1 && updates.get(0).path("restart").asBoolean() ? 1 : 0;
        }
        return new Ending(
                NODES,
                summary.path("restarts").asInt(),
                once,
                summary.path("maxNodesDownPerCluster").asInt(),
                summary.path("quorumLosses").asInt());
    }

    /// By the nodes' names.
    Map<String, NodeState> states() {
        Map<String, NodeState> states = new TreeMap<>();
        for (JsonNode machine : fleet.machines()) {
            String name = machine.path("machine").asText();
            JsonNode node = read(name, "");
            JsonNode hooks = read(name, "/hooks?limit=1000").path("items");
            hooks.forEach(hook -> ((ObjectNode) hook).remove("since"));
            long restarts = read(name, "/timeline?limit=1000")
                    .path("items")
                    .valueStream()
                    .filter(event -> event.path("text").asText().equals("restarting"))
                    .count();
            // Old code is freed over time, so the amount that is retained depends on the moment.
            JsonNode memory = ((ObjectNode) node.path("memory")).retain("hooks", "patchKiB");
            JsonNode known =
                    ((ObjectNode) machine).retain("kb", "track", "restarts", "hotpatches", "vbs", "hooks", "patchKiB");
            states.put(name, new NodeState(restarts, node.path("vbs"), node.path("disk"), hooks, memory, known));
        }
        return states;
    }

    private JsonNode read(String node, String part) {
        return suite.api(Service.SIMULATOR).get(fleet.path("/nodes/" + node + part));
    }

    private static String name(int number) {
        return "sim-%03d".formatted(number);
    }
}
