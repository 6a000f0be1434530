package io.hotfleet.scenarios.suite;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hotfleet.scenarios.kubernetes.ServiceApi;
import io.hotfleet.stack.Failure;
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

    /// Gives patch-service the machines' signed entitlements for 2025.
    public void entitle(List<? extends Map<String, ?>> machines) {
        define(Map.of("at", "2024-12-31T00:00:00Z", "until", "2026-03-02T00:00:00Z"), machines);
        JsonNode signed = licensing.post(fleet.path("/entitlements"), Map.of("page", Map.of("limit", 1_000)));
        fleet.patch()
                .put(
                        fleet.path("/entitlements"),
                        Map.of("jws", signed.path("jws").asText()));
    }
}
