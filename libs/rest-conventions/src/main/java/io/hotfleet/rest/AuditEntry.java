package io.hotfleet.rest;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import org.eclipse.microprofile.openapi.annotations.enums.SchemaType;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.NullMarked;

/// An entry of a service's audit trail.
///
/// @param event untyped, because the hash covers it exactly as some version wrote it
@NullMarked
public record AuditEntry(
        long number,
        String hash,

        @Schema(type = SchemaType.OBJECT, implementation = Object.class)
        JsonNode event) {
    public Instant at() {
        return Instant.parse(field("at"));
    }

    public String field(String name) {
        return event.path(name).asText("");
    }

    public String changes() {
        return event.path("changes").isEmpty() ? "" : event.path("changes").toPrettyString();
    }
}
