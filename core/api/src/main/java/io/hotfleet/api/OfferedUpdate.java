package io.hotfleet.api;

import io.hotfleet.domain.fleet.SourceUpdate;
import io.hotfleet.domain.fleet.UpdateHandling;
import java.time.Instant;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/// An update that a machine's source offers, other than the releases of the catalogue.
///
/// @param since the fleet's time at which it was first reported
public record OfferedUpdate(
        @Nullable String kb,
        String title,

        @Schema(implementation = SourceUpdate.UpdateClassification.class)
        String classification,

        boolean mayRestart,
        @Schema(implementation = UpdateHandling.class) String handling,
        Instant since) {
    public String name() {
        return kb == null ? title : kb;
    }
}
