package io.hotfleet.planner.intake;

import io.hotfleet.planner.cluster.OutageLog;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.machine.NodeReport;
import io.hotfleet.planner.machine.NodeReport.Outcome;
import io.hotfleet.planner.machine.ReportMeaning;
import io.hotfleet.planner.machine.ReportMeaning.ReportCode;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// A report that arrives after a later one of its machine says nothing about the machine's present state, so no
/// decision may rest on it. Its outage has happened nevertheless, and belongs in the figures.
@NullMarked
public final class OvertakenReports {
    private OvertakenReports() {}

    /// The report's outage alone, as progress that leaves the node as it is. The caller ignores it if the report has
    /// arrived before.
    ///
    /// @param received the fleet's minute in which the report arrived
    public static Optional<AppliedReport> outage(NodeReport report, Node node, long received) {
        long age = Math.max(0, received - report.at());
        boolean isOvertaken = report.seq() < node.seq() && age <= OutageLog.KEPT_MINUTES;
        if (!isOvertaken || !(report.concernsAvailability() || report.concernsWitness())) {
            return Optional.empty();
        }
        ReportCode code =
                switch (report.outcome()) {
                    case OFFLINE -> ReportCode.OVERTAKEN_OFFLINE;
                    case ONLINE -> ReportCode.OVERTAKEN_ONLINE;
                    case PROGRESS, DEFERRED, RECONNECTED, NOT_RECONNECTED ->
                        report.meaning().code();
                    case INSTALLED, RESTARTED, FAILED -> ReportCode.WAS_DOWN;
                };
        int downSeconds = report.outcome() == Outcome.OFFLINE
                ? Math.toIntExact(Duration.ofMinutes(age).toSeconds())
                : report.downSeconds();
        NodeReport outage = new NodeReport(
                report.machine(),
                report.seq(),
                report.at(),
                0,
                null,
                Outcome.PROGRESS,
                null,
                0,
                0,
                downSeconds,
                null,
                report.cause(),
                null,
                List.of(),
                new ReportMeaning(code, null));
        return Optional.of(new AppliedReport(outage, null, node, node));
    }
}
