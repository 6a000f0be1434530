package io.hotfleet.console.rehearsal;

import io.hotfleet.report.rehearsal.Report;
import io.hotfleet.report.rehearsal.Saving;
import org.jspecify.annotations.NullMarked;

/// The first of the three answers: what hotpatching saves in the coming year.
///
/// @param restsOnAssumption whether the files themselves contain one, which the report cannot know
@NullMarked
public record YearSaving(Report report, Saving headline, boolean restsOnAssumption) {
    public YearSaving withAssumption() {
        return new YearSaving(report, headline, true);
    }

    /// Whether the saving rests on prerequisites that are unknown, or not met yet.
    public boolean upTo() {
        return headline.restarts() > 0
                && (restsOnAssumption
                        || headline.assumesWorkList()
                        || report.eligibility().assumed() != null);
    }

    /// The restarts without hotpatching.
    public long without() {
        return Saving.restartsWithout(report);
    }
}
