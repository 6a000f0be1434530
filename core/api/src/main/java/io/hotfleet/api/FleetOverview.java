package io.hotfleet.api;

import io.hotfleet.domain.eligibility.Remedy;
import io.hotfleet.domain.eligibility.Step;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/// The counts of the machine list. Each equals the `total` of the list with the filter of the same name.
///
/// @param failed machines whose latest installation failed
/// @param remedies the work list, the remedy for the most machines first
/// @param unknownOffers up to 20 KBs that machines are offered and that the catalogue lacks
/// @param baselineDue those of the blocked machines that only wait for their baseline
/// @param failingMessageTargets e-mail and Teams targets whose latest attempt failed, or that have missed a message
public record FleetOverview(
        @Schema(ref = "FleetId") String fleet,
        Instant at,
        @Schema(implementation = FactsState.class) String factsState,
        long machines,
        StatusCounts status,
        TrackCounts track,
        ComplianceCounts compliance,
        ContactCounts contact,
        long failed,
        List<InstalledCount> installed,
        List<RemedyCount> remedies,
        long unhealthy,
        List<String> unknownOffers,
        long baselineDue,
        AgentCounts agents,
        long failingMessageTargets,
        SecurityCounts security,

        @Schema(description = "Whether the service imports Microsoft's releases on a schedule") @Nullable
        Boolean importsScheduled,

        @Schema(description = "Whether a machine has installed an update on Hotfleet's command") @Nullable
        Boolean anyPatched) {
    public FleetOverview {
        unknownOffers = unknownOffers == null ? List.of() : unknownOffers;
        agents = agents == null ? AgentCounts.of(Map.of()) : agents;
        security = security == null ? new SecurityCounts(0, 0, machines, 0, 0, List.of()) : security;
    }

    /// The machines that are shown to people as not eligible.
    public long otherwiseBlocked() {
        return status.blocked() - baselineDue;
    }

    /// Those of the blocked machines whose version of Windows cannot be hotpatched.
    public long cumulativeOnly() {
        return remedies.stream()
                .filter(count -> Remedy.UPGRADE_TO_SERVER_2025.name().equals(count.remedy()))
                .mapToLong(RemedyCount::machines)
                .sum();
    }

    public record StatusCounts(long eligible, long blocked, long unknown) {}

    public record TrackCounts(long on, long off, long unknown, long none) {}

    public record ComplianceCounts(long suffices, long missing, long unknown) {}

    public record ContactCounts(long online, long offline, long never) {}

    public record InstalledCount(String product, @Nullable String kb, long machines) {}

    /// @param command the main one of the steps
    /// @param steps empty if the machines need different ones; each machine's explanation has its own
    public record RemedyCount(
            @Schema(implementation = Remedy.class) String remedy,
            boolean restart,
            long machines,
            @Nullable String command,
            List<Step> steps) {
        public RemedyCount {
            steps = steps == null ? List.of() : steps;
        }
    }
}
