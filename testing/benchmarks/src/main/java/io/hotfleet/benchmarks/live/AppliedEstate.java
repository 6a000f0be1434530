package io.hotfleet.benchmarks.live;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hotfleet.benchmarks.GeneratedEstate;
import io.hotfleet.stack.Service;
import io.hotfleet.stack.client.ServiceClient;
import java.net.http.HttpRequest.BodyPublishers;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Gatherers;
import org.jspecify.annotations.NullMarked;

/// Makes an estate a live fleet, as `hotfleet apply` and `hotfleet resume` do. What is too much for
/// `apply` is registered in batches.
@NullMarked
final class AppliedEstate {
    private static final String BOUNDARY = "estate-boundary";

    /// About 11,000 machines. One request has no room for the largest estates.
    private static final int APPLIED_APPLICATIONS_MAX = 1_200;

    private static final int BATCH = 1_000;
    private static final JsonMapper JSON = JsonMapper.builder().build();

    private AppliedEstate() {}

    static void start(PatchProcess patch, String fleet, GeneratedEstate estate) {
        JsonNode rest = estate.hotpatching().removeBeyond(APPLIED_APPLICATIONS_MAX);
        String part = "--" + BOUNDARY + "\r\nContent-Disposition: form-data; name=";
        String form = part + "\"fleet\"\r\n\r\n" + fleet + "\r\n" + part + "\"files\"; filename=\"estate.json\"\r\n\r\n"
                + estate.json() + "\r\n--" + BOUNDARY + "--\r\n";
        ServiceClient simulator = patch.client(Service.SIMULATOR);
        ServiceClient.json(simulator.send(simulator
                .request("api/v1/apply")
                .header("Content-Type", "multipart/form-data; boundary=" + BOUNDARY)
                .POST(BodyPublishers.ofString(form))
                .build()));
        register(patch, "api/v1/fleets/" + fleet, rest);
        new LiveFleet(patch.client(), fleet, estate.machines().size(), "").post("resume", "{}");
    }

    /// In batches. The entries must have weekly windows and name their updates.
    static void register(PatchProcess patch, String path, JsonNode rest) {
        List<String> facts = new ArrayList<>();
        List<JsonNode> servers = new ArrayList<>();
        List<JsonNode> clusters = new ArrayList<>();
        List<JsonNode> nodes = new ArrayList<>();
        for (JsonNode server : rest.path("servers")) {
            servers.add(machine(server.get("name"), server).set("window", window(rest, server)));
            facts.add(facts(server.get("name"), NullNode.instance, server));
        }
        for (JsonNode cluster : rest.path("clusters")) {
            ObjectNode body = cluster.<ObjectNode>deepCopy().retain("witness", "witnessHost", "nodes");
            clusters.add(body.<ObjectNode>set("cluster", cluster.get("name")).set("window", window(rest, cluster)));
            for (JsonNode node : cluster.path("nodes")) {
                nodes.add(machine(node, cluster).set("cluster", cluster.get("name")));
                facts.add(facts(node, cluster.get("name"), cluster));
            }
        }
        put(patch.client(Service.LICENSING), path + "/machines", facts);
        put(patch.client(), path + "/machines", servers);
        put(patch.client(), path + "/clusters", clusters);
        put(patch.client(), path + "/machines", nodes);
    }

    private static ObjectNode machine(JsonNode name, JsonNode entry) {
        return entry.<ObjectNode>deepCopy().retain("product", "kb", "roles").set("machine", name);
    }

    /// With the values that a fleet file assumes.
    private static String facts(JsonNode name, JsonNode cluster, JsonNode entry) {
        String platform = entry.path("platform").asText("on-premises");
        String edition = platform.equals("azure") ? "datacenter-azure-edition" : "datacenter";
        return "{\"machine\": %s, \"cluster\": %s, \"facts\": %s}".formatted(name, cluster, """
            {"product": %s, "platform": "%s", "kb": %s, "roles": %s, "edition": "%s", "osBuild": "released",
             "installOption": "core", "image": "listed", "firmware": "uefi-secure-boot", "vbs": "running",
             "hotPatchTable": "on", "arc": "connected", "subscription": "active", "licence": "enabled", "optIn": true,
             "patchMode": "automatic-by-platform", "extension": "healthy", "updateSource": "windows-update"}""".formatted(
                        entry.get("product"), platform, entry.get("kb"), entry.get("roles"), edition));
    }

    private static JsonNode window(JsonNode rest, JsonNode entry) {
        String[] words =
                rest.get("schedules").get(entry.get("window").asText()).asText().split(" ", -1);
        return JSON.createObjectNode()
                .put("day", words[0])
                .put("start", words[1])
                .put("hours", Integer.parseInt(words[2].replace("h", "")))
                .set("zone", rest.get("zone"));
    }

    private static void put(ServiceClient service, String path, List<?> items) {
        items.stream()
                .gather(Gatherers.windowFixed(BATCH))
                .forEach(batch -> LiveFleet.put(service, path, batch.toString()));
    }
}
