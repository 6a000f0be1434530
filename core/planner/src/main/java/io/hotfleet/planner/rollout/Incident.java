package io.hotfleet.planner.rollout;

import io.hotfleet.planner.intake.AppliedReport;
import io.hotfleet.planner.machine.Mark;
import io.hotfleet.planner.machine.NodeReport;
import io.hotfleet.planner.machine.NodeReport.Outcome;
import io.hotfleet.planner.machine.OtherResult;
import io.hotfleet.planner.machine.ReportMeaning.ReportCode;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Something that went wrong on a machine. It stays in the history when the machine recovers.
///
/// @param detail as the machine reported it
@NullMarked
public record Incident(
        int machine,
        int seq,
        long at,
        Kind kind,
        String kb,
        @Nullable String detail) {
    public enum Kind {
        /// An attempt to install the update failed.
        FAILED,
        /// The machine restarted without a command after it had installed the update.
        RESTARTED,
        /// The update was removed without a command or an undo.
        ROLLED_BACK,
        /// The update was removed because its rollout was undone.
        UNINSTALLED
    }

    /// Empty unless the report shows a removal, a crash, or an other update that failed beside a
    /// successful one. That incident is written with the report.
    public static Optional<Incident> of(AppliedReport applied) {
        NodeReport report = applied.report();
        for (OtherResult other : applied.otherResults()) {
            if (other.outcome() == OtherResult.OtherOutcome.FAILED && report.outcome() != Outcome.FAILED) {
                return Optional.of(new Incident(
                        report.machine(), report.seq(), report.at(), Kind.FAILED, other.kb(), other.state()));
            }
        }
        return of(report, applied.isRollback() ? Kind.ROLLED_BACK : Kind.UNINSTALLED, applied.removed())
                .or(() -> crash(applied));
    }

    private static Optional<Incident> crash(AppliedReport applied) {
        NodeReport report = applied.report();
        for (Mark mark : applied.after().marks().entries()) {
            if (mark instanceof Mark.Event crash
                    && crash.kind().isCrash()
                    && !applied.before().marks().entries().contains(mark)) {
                String detail =
                        switch (crash.kind()) {
                            case STOP_ERROR -> "stop error";
                            case POWER_LOSS -> "power loss";
                            default -> report.state();
                        };
                return Optional.ofNullable(crash.kb())
                        .map(kb ->
                                new Incident(report.machine(), report.seq(), report.at(), Kind.RESTARTED, kb, detail));
            }
        }
        return Optional.empty();
    }

    /// Empty unless the report shows a failed attempt.
    public static Optional<Incident> of(NodeReport report) {
        boolean rolledBack = report.is(ReportCode.ROLLED_BACK);
        if (report.outcome() == Outcome.FAILED || (report.outcome() == Outcome.PROGRESS && rolledBack)) {
            return of(report, Kind.FAILED, report.kb());
        }
        return Optional.empty();
    }

    private static Optional<Incident> of(NodeReport report, Kind kind, @Nullable String kb) {
        return Optional.ofNullable(kb)
                .map(known -> new Incident(report.machine(), report.seq(), report.at(), kind, known, report.state()));
    }
}
