package io.hotfleet.postgres.audit;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.UUID;

/// Who asks for what, and from where. Headers, query and body stay out of the trail: they may hold secrets.
///
/// @param id what the entries of one request share
public record AuditedRequest(UUID id, Instant began, String caller, String address, String operation) {
    /// Of one length, so that times compare as texts.
    static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSS'Z'", Locale.ROOT)
            .withZone(ZoneOffset.UTC);

    /// For an endpoint that finds out by itself who calls.
    public AuditedRequest by(String other) {
        return new AuditedRequest(id, began, other, address, operation);
    }

    ObjectNode event(Instant at, Stage stage, AuditTarget target) {
        return JsonNodeFactory.instance
                .objectNode()
                .put("at", TIME.format(at))
                .put("request", id.toString())
                .put("stage", stage.name())
                .put("caller", caller)
                .put("address", address)
                .put("operation", operation)
                .put("fleet", target.fleet())
                .put("kind", target.kind());
    }

    enum Stage {
        REQUESTED,
        DONE,
        FAILED
    }
}
