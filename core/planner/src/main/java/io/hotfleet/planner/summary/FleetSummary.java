package io.hotfleet.planner.summary;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.hotfleet.domain.catalog.Release.Kind;
import io.hotfleet.domain.cluster.ClusterLoss;
import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.planner.policy.Strategy;
import java.math.BigDecimal;
import java.time.YearMonth;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/// A fleet's figures, as they are told.
///
/// @param catalogue SHA-256 of the releases that the fleet's products see
/// @param unknownTracks machines of which nobody knows whether they are on track, as they stand
/// @param exposureDays null without any installation
/// @param groups those of two or more machines, all of which are registered
@JsonInclude(JsonInclude.Include.ALWAYS)
public record FleetSummary(
        @Schema(ref = "FleetId") String fleet,
        Strategy strategy,
        String catalogue,
        int restarts,
        int fixRestarts,
        Spread restartsPerServer,
        long nodeDowntimeMinutes,
        long serviceDowntimeMinutes,
        int roleMoves,
        BigDecimal roleInterruptionMinutes,
        int quorumLosses,
        int maxNodesDownPerCluster,
        Quantiles exposureDays,
        List<Month> months,
        List<Cluster> clusters,
        int unknownTracks,
        List<MissedBaselines.Line> missedBaselines,
        List<Warning> warnings,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Group> groups) {
    public FleetSummary {
        groups = groups == null ? List.of() : groups;
    }

    public FleetSummary withMonths(List<Month> rows) {
        return new FleetSummary(
                fleet,
                strategy,
                catalogue,
                restarts,
                fixRestarts,
                restartsPerServer,
                nodeDowntimeMinutes,
                serviceDowntimeMinutes,
                roleMoves,
                roleInterruptionMinutes,
                quorumLosses,
                maxNodesDownPerCluster,
                exposureDays,
                rows,
                clusters,
                unknownTracks,
                missedBaselines,
                warnings,
                groups);
    }

    /// The median is nearest-rank.
    public record Spread(int min, int median, int max) {}

    public record Quantiles(BigDecimal median, BigDecimal p90, BigDecimal max) {}

    /// One offer of one product in one month; an out-of-band release has a row of its own.
    ///
    /// @param offTrack machines that would not get a hotpatch at the month's end; the same on all rows of a month
    /// @param hoursTo95Percent null if 95 % of the machines it was offered to never had it
    public record Month(
            YearMonth month,
            String product,
            List<String> releases,
            Kind kind,
            boolean planned,
            int hotpatched,
            int restarted,
            int failed,
            int pending,
            int offTrack,
            long nodeDowntimeMinutes,
            BigDecimal hoursTo95Percent,
            Quantiles exposureDays) {

        public Month plusRestarts(int count, long downtimeMinutes) {
            return new Month(
                    month,
                    product,
                    releases,
                    kind,
                    planned,
                    hotpatched,
                    restarted + count,
                    failed,
                    pending,
                    offTrack,
                    nodeDowntimeMinutes + downtimeMinutes,
                    hoursTo95Percent,
                    exposureDays);
        }
    }

    /// @param poolQuorumLosses absent unless it uses Storage Spaces Direct
    /// @param firstLoss of its quorum or its pool; absent if it had none, or if only an earlier version counted it
    public record Cluster(
            String name,
            int nodes,
            int restarts,
            int roleMoves,
            long nodeDowntimeMinutes,
            long serviceDowntimeMinutes,
            int windowOverruns,
            int quorumLosses,
            @JsonInclude(JsonInclude.Include.NON_NULL) Integer poolQuorumLosses,
            @JsonInclude(JsonInclude.Include.NON_NULL) ClusterLoss firstLoss) {}

    /// @param outages how often it had fewer machines up than it needs, and `downtimeMinutes` for how long in total
    @Schema(name = "GroupFigures")
    public record Group(String name, String kind, int machines, int outages, long downtimeMinutes) {}

    /// @param diagnostic the same as data; absent for a live fleet, whose summary must not grow with its machines
    public record Warning(
            String code,
            String text,
            @JsonInclude(JsonInclude.Include.NON_NULL) Diagnostic diagnostic) {}
}
