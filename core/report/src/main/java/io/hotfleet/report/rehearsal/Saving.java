package io.hotfleet.report.rehearsal;

import io.hotfleet.domain.eligibility.Remedy;
import io.hotfleet.report.rehearsal.Report.Forecast;
import io.hotfleet.report.rehearsal.Report.Strategy;
import io.hotfleet.report.rehearsal.Report.WorkItem;
import io.hotfleet.report.wording.Words;
import java.util.EnumSet;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/// What one strategy of a rehearsal saves compared with cumulative updates. For a forecast, the figures are medians.
///
/// @param strategy HOTPATCH or HOTPATCH_AFTER_FIXES
/// @param restartsLow nine of ten samples save at least this many; equal to `restarts` without a forecast
/// @param restartsHigh saved if there is no unplanned baseline; equal to `restarts` without a forecast
@NullMarked
public record Saving(
        String strategy,
        boolean forecast,
        long restarts,
        long restartsLow,
        long restartsHigh,
        long nodeDowntimeMinutes) {
    private static final Set<Remedy> ENROLMENT = EnumSet.of(
            Remedy.CONNECT_ARC,
            Remedy.ATTACH_SUBSCRIPTION,
            Remedy.ENABLE_LICENCE,
            Remedy.OPT_IN,
            Remedy.SET_PATCH_MODE,
            Remedy.ALLOW_HOTPATCH_POLICY);

    /// The saving that the headline leads with. That of the fleet as it is would mislead if most of the benefit only
    /// waits for enrolment, so the headline then assumes that the work list is done.
    public static Saving headline(Report report) {
        Saving asIs = of(report, Words.HOTPATCH);
        Saving enrolled = of(report, Words.AFTER_FIXES);
        boolean mostlyNotEnrolled = notEnrolled(report) > report.eligibility().afterFixes() / 2;
        return mostlyNotEnrolled && enrolled.restartsHigh > Math.max(0, asIs.restartsHigh) ? enrolled : asIs;
    }

    static Saving of(Report report, String name) {
        Strategy strategy = report.strategy(name);
        Strategy cumulative = report.strategy(Words.CUMULATIVE);
        long planned = (long) cumulative.restarts() - strategy.restarts();
        Forecast own = strategy.forecast();
        Forecast other = cumulative.forecast();
        long minutes = expectedDowntime(cumulative) - expectedDowntime(strategy);
        if (own == null || other == null) {
            return new Saving(name, false, planned, planned, planned, minutes);
        }
        long median = expectedRestarts(cumulative) - expectedRestarts(strategy);
        long low = other.restarts().p90().subtract(own.restarts().p90()).longValue();
        return new Saving(name, true, median, Math.min(low, median), Math.max(planned, median), minutes);
    }

    /// The restarts with cumulative updates only.
    public static long restartsWithout(Report report) {
        return expectedRestarts(report.strategy(Words.CUMULATIVE));
    }

    public boolean assumesWorkList() {
        return strategy.equals(Words.AFTER_FIXES);
    }

    static long expectedRestarts(Strategy strategy) {
        return strategy.forecast() == null
                ? strategy.restarts()
                : strategy.forecast().restarts().median().longValue();
    }

    static long expectedDowntime(Strategy strategy) {
        return strategy.forecast() == null
                ? strategy.nodeDowntimeMinutes()
                : strategy.forecast().nodeDowntimeMinutes().median().longValue();
    }

    /// A lower bound, because a machine can need several of these remedies.
    private static int notEnrolled(Report report) {
        return report.workList().stream()
                .filter(item ->
                        Remedy.named(item.remedy()).filter(ENROLMENT::contains).isPresent())
                .mapToInt(WorkItem::machines)
                .max()
                .orElse(0);
    }
}
