package io.hotfleet.scenarios.suite;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hotfleet.scenarios.kubernetes.ServiceApi;
import io.hotfleet.stack.Failure;
import io.hotfleet.stack.process.Activity;
import io.hotfleet.stack.process.ProgressWait;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/// The machines of a [LiveFleet] in licensing-service.
@NullMarked
public record Licences(ServiceApi licensing, LiveFleet fleet) {

    /// The facts of a machine that passes every gate.
    public static ObjectNode facts() {
        try (InputStream facts = Licences.class.getResourceAsStream("facts.json")) {
            return JsonMapper.builder().build().readValue(facts, ObjectNode.class);
        } catch (IOException e) {
            throw Failure.of("the facts of a node cannot be read", e);
        }
    }

    /// Replaces a fleet of the same name.
    public void define(Map<String, ?> body, List<? extends Map<String, ?>> machines) {
        licensing.delete(fleet.path(""));
        licensing.put(fleet.path(""), body);
        licensing.put(fleet.path("/machines"), machines);
    }

    /// Waits until patch-service has the machines' entitlements. A day of this clock covers 2025, and so do they.
    public void entitle(List<? extends Map<String, ?>> machines) {
        define(Map.of("clock", Map.of("at", "2024-12-01T00:00:00Z", "factor", 500)), machines);
        new ProgressWait("the entitlements", Activity.UNSEEN).until(() -> {
            JsonNode renewal = fleet.patch().get(fleet.path("/entitlements/renewal"));
            return renewal.path("missing").asInt() + renewal.path("expired").asInt() == 0;
        });
    }
}
