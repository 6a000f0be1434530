package io.hotfleet.console.policy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hotfleet.domain.fleet.Policy;
import org.jspecify.annotations.NullMarked;

/// The body that replaces a fleet's policy. The service keeps a field that a request omits, so a removed value is sent
/// as null.
@NullMarked
final class PolicyRequest {
    private PolicyRequest() {}

    /// @param read as the service sent it. The settings that this version lacks are sent back
    static ObjectNode of(ObjectMapper json, ObjectNode read, Policy edited) {
        ObjectNode known = json.valueToTree(json.convertValue(read, Policy.class));
        ObjectNode body = json.valueToTree(edited);
        nullRemoved(known, body);
        for (JsonNode before : known.path("rings")) {
            body.path("rings").forEach(ring -> nullRemoved(before, (ObjectNode) ring));
        }
        return read.deepCopy().setAll(body);
    }

    private static void nullRemoved(JsonNode before, ObjectNode after) {
        before.fieldNames().forEachRemaining(field -> after.putIfAbsent(field, after.nullNode()));
    }
}
