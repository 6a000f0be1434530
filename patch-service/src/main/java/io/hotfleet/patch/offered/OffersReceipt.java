package io.hotfleet.patch.offered;

import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/// What an agent needs to know of its offered updates before it begins a command.
record OffersReceipt(
        @Schema(
                description =
                        "Whether the agent should defer its open command, so that a new update can share its restart")
        boolean commandOutdated,

        @Schema(description = "The KBs that are excluded or blocked, which the agent must not install as prerequisites")
        List<String> withheld) {}
