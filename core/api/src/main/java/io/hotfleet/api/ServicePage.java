package io.hotfleet.api;

import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/// One page of a live fleet's services.
public record ServicePage(
        @Schema(required = true) List<ServiceView> items,
        @Nullable String next,

        @Schema(description = "How many services of all pages have the verdict ENDANGERED.")
        int endangered,

        @Schema(description = "The hosts that have a guest, and the other nodes of their clusters. Empty with brief.")
        List<String> hosts) {}
