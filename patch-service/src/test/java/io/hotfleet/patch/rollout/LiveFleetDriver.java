package io.hotfleet.patch.rollout;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.IntNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hotfleet.patch.fleet.HeartbeatWriter;
import io.hotfleet.patch.fleet.LiveFleets;
import io.hotfleet.patch.testing.Api;
import io.hotfleet.patch.testing.Seeds;
import io.hotfleet.rest.FleetId;
import io.quarkus.arc.Arc;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/// A live fleet of one product whose nodes do at once what they are told.
public final class LiveFleetDriver {
    private static final String PRODUCT = "windows-server-2025";

    private final String id;
    private final Map<String, Integer> seqs = new HashMap<>();
    private final boolean heartbeats;
    private long cursor;
    private boolean canUninstall;
    private String product = PRODUCT;
    private String installed = "KB5048667";

    /// @param body what the fleet is told; see [#plain] for the settings that its policy omits
    public LiveFleetDriver(String body) {
        this(plain((ObjectNode) Api.tree(body)));
    }

    /// Creates a fleet with exactly this definition, which is not paused.
    LiveFleetDriver(ObjectNode definition) {
        this.id = "live-" + UUID.randomUUID();
        Api.put(path(""), definition).ok();
        JsonNode created = Api.get(path(""));
        this.heartbeats = created.findPath("heartbeatSeconds").asInt() > 0;
        if (created.hasNonNull("paused")) {
            Api.post(path("/resume"), "").ok();
        }
    }

    /// Adds one ring without soaks and other updates where the policy is silent, so that a test meets only the rules
    /// that it states. RealFleetTest and the planner's tests cover the defaults.
    private static ObjectNode plain(ObjectNode definition) {
        ObjectNode policy = definition.withObjectProperty("policy");
        Api.tree("""
                {"rings": [{"name": "all", "sharePercent": 100}], "clusterSoakMinutes": 0, "whenLate": "wait",
                 "healthFindings": "warn", "otherUpdates": "report"}""").forEachEntry(policy::putIfAbsent);
        policy.get("rings").forEach(ring -> ((ObjectNode) ring).putIfAbsent("soakMinutes", IntNode.valueOf(0)));
        return definition;
    }

    public String id() {
        return id;
    }

    public String path(String below) {
        return "fleets/" + id + below;
    }

    /// Moves the fleet's clock ahead while no real time passes.
    public void skip(Duration time) {
        Arc.container().instance(LiveFleets.class).get().run(new FleetId(id), in -> in.sql()
                .write("update live_fleet set fleet_ms = fleet_ms + $2 where fleet = $1", in.fleet(), time.toMillis()));
    }

    /// The product and the update of the machines that are registered from now on.
    public LiveFleetDriver having(String product, String kb) {
        this.product = product;
        this.installed = kb;
        return this;
    }

    /// Whether its agents state from now on that they know the command UNINSTALL.
    public LiveFleetDriver canUninstall(boolean stated) {
        canUninstall = stated;
        return this;
    }

    private JsonNode feed(long after) {
        String path = path("/changes?after=" + after);
        return canUninstall ? Api.asAgent("GET", path, null).ok() : Api.get(path);
    }

    private void send(List<Map<String, Object>> reports) {
        (canUninstall ? Api.asAgent("POST", path("/reports"), reports) : Api.post(path("/reports"), reports)).ok();
    }

    public LiveFleetDriver cluster(String name, int nodes, String window) {
        List<String> names = new ArrayList<>();
        for (int i = 1; i <= nodes; i++) {
            names.add(name + "-" + i);
        }
        Api.put(path("/clusters"), """
                [{"cluster": "%s", "witness": "none", "window": %s, "nodes": %s}]""".formatted(name, window, Api.text(names))).ok();
        return machines(name, names);
    }

    /// In a fleet with heartbeats, the machines send their first one at once.
    public LiveFleetDriver machines(String cluster, List<String> names) {
        List<Map<String, Object>> bodies = new ArrayList<>();
        for (String name : names) {
            Map<String, Object> body = new HashMap<>(Map.of("machine", name, "product", product, "kb", installed));
            body.put("cluster", cluster);
            bodies.add(body);
        }
        Api.put(path("/machines?anyTime=true"), bodies).ok();
        if (heartbeats) {
            beat(names.toArray(String[]::new));
            Arc.container().instance(HeartbeatWriter.class).get().write();
        }
        return this;
    }

    /// All gates pass.
    public LiveFleetDriver entitled(List<String> names) {
        return entitled(names, "2020-01-01T00:00:00Z", "2030-01-01T00:00:00Z", Map.of());
    }

    /// @param verdict the fields in which each entry differs from one that passes all gates
    public LiveFleetDriver entitled(List<String> names, String from, String until, Map<String, Object> verdict) {
        List<Map<String, Object>> items = new ArrayList<>();
        for (String name : names) {
            Map<String, Object> item =
                    new HashMap<>(Map.of("machine", name, "hotpatch", true, "gates", List.of(), "from", from));
            item.putAll(verdict);
            items.add(item);
        }
        String claims =
                Api.text(Map.of("iss", "hotfleet-licensing", "fleet", id, "validUntil", until, "entitlements", items));
        Seeds.entitle(id, claims);
        return this;
    }

    /// All open commands, each as `machine KB`, followed by ` restart` if it needs one.
    public List<String> open() {
        return feed(0).get("items")
                .valueStream()
                .map(command -> "%s %s%s"
                        .formatted(
                                command.get("machine").asText(),
                                (command.get("action").asText().equals("UNINSTALL") ? "uninstall " : "")
                                        + command.get("kb").asText(),
                                command.get("restart").asBoolean() ? " restart" : ""))
                .toList();
    }

    /// Sends one report with the machine's next number.
    public void report(String machine, Map<String, Object> fields) {
        Map<String, Object> report = new HashMap<>(fields);
        report.put("machine", machine);
        report.put("seq", seqs.merge(machine, 1, Integer::sum));
        send(List.of(report));
    }

    public JsonNode rollout(String rollout) {
        return Api.get(path("/rollouts/" + rollout));
    }

    /// @param action pause, resume, abort or undo
    public void steer(String rollout, String action) {
        Api.post(path("/rollouts/" + rollout + "/" + action), "").ok();
    }

    public void beat(String... machines) {
        List<Map<String, String>> beats = new ArrayList<>();
        for (String machine : machines) {
            beats.add(Map.of("machine", machine));
        }
        Api.post(path("/heartbeats"), beats).ok();
    }

    /// Commands since the last call.
    public List<JsonNode> commands() {
        List<JsonNode> commands = new ArrayList<>();
        feed(cursor).get("items").forEach(commands::add);
        if (!commands.isEmpty()) {
            cursor = commands.getLast().get("id").asLong();
        }
        return commands;
    }

    /// The next machine of this name counts its reports anew.
    public int leave(String machine) {
        seqs.remove(machine);
        return Api.call("DELETE", path("/machines/" + machine), null).status();
    }

    public void done(JsonNode command) {
        boolean restart = command.get("restart").asBoolean();
        report(command, restart ? "RESTARTED" : "INSTALLED", restart ? 8 : 0);
    }

    public void failed(JsonNode command) {
        report(command, "FAILED", 0);
    }

    /// It gives its command back.
    public void deferred(JsonNode command, String why) {
        report(command, "DEFERRED", 0, why);
    }

    public void gone(String machine) {
        Map<String, Object> report =
                Map.of("machine", machine, "seq", seqs.merge(machine, 1, Integer::sum), "outcome", "OFFLINE");
        send(List.of(report));
    }

    /// Reports of its progress that answer no command.
    public void says(String machine, int reports) {
        List<Map<String, Object>> all = new ArrayList<>();
        for (int i = 0; i < reports; i++) {
            all.add(Map.of("machine", machine, "seq", seqs.merge(machine, 1, Integer::sum), "outcome", "PROGRESS"));
        }
        send(all);
    }

    private void report(JsonNode command, String outcome, int downSeconds) {
        report(command, outcome, downSeconds, null);
    }

    private void report(JsonNode command, String outcome, int downSeconds, String state) {
        String machine = command.get("machine").asText();
        Map<String, Object> report = new HashMap<>();
        report.put("machine", machine);
        report.put("seq", seqs.merge(machine, 1, Integer::sum));
        report.put("command", command.get("id").asLong());
        report.put("kb", command.get("kb").asText());
        report.put("outcome", outcome);
        report.put("downSeconds", downSeconds);
        report.put("state", state);
        send(List.of(report));
    }

    public JsonNode rollouts() {
        return Api.get(path("/rollouts")).get("items");
    }

    public JsonNode machines() {
        return Api.get(path("/machines")).get("items");
    }

    public void remove() {
        Api.call("DELETE", path(""), null);
    }

    public Api.Answer slot(String machine) {
        return Api.put(path("/slots/" + machine), Map.of("holder", "cau", "seconds", 600));
    }

    public void delete(String below) {
        Api.call("DELETE", path(below), null).ok();
    }
}
