package io.hotfleet.simulator.client;

import io.hotfleet.report.Report.Quantiles;
import io.hotfleet.report.Report.Spread;
import java.math.BigDecimal;
import java.time.YearMonth;
import java.util.List;

/// What patch-service counted over a whole fleet.
///
/// @param catalogue SHA-256 of the releases used
public record Summary(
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
        List<ClusterFigures> clusters,
        List<MissedBaseline> missedBaselines,
        List<Warning> warnings) {
    /// Machines that took cumulative updates because they had missed a baseline.
    ///
    /// @param kb the baseline that was missed
    /// @param next month of the next one
    /// @param restarts by cumulative updates before the next one
    /// @param names the first ones; `machines` counts all
    public record MissedBaseline(
            String product,
            String kb,
            YearMonth month,
            YearMonth next,
            int restarts,
            int machines,
            List<String> names) {}

    public record Month(
            String month,
            String product,
            List<String> releases,
            String kind,
            boolean planned,
            int hotpatched,
            int restarted,
            int failed,
            int pending,
            int offTrack,
            long nodeDowntimeMinutes,
            BigDecimal hoursTo95Percent,
            Quantiles exposureDays) {}

    public record ClusterFigures(
            String name,
            int nodes,
            int restarts,
            int roleMoves,
            long serviceDowntimeMinutes,
            int windowOverruns,
            int quorumLosses) {}

    public record Warning(String code, String text) {}
}
