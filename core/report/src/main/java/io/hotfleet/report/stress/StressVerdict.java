package io.hotfleet.report.stress;

import io.hotfleet.domain.message.StressText;

/// A subject's result in a word or two, the worst first.
enum StressVerdict {
    STOPPED(StressText.STRESS_IS_STOPPED, "fails"),
    OUTAGE(StressText.STRESS_IS_OUTAGE, "fails"),
    SINGLE_POINT(StressText.STRESS_IS_SINGLE_POINT, "fails"),
    AT_RISK(StressText.STRESS_IS_AT_RISK, "at-risk"),
    NOT_TESTED(StressText.STRESS_IS_NOT_TESTED, "at-risk"),
    PAIR(StressText.STRESS_IS_PAIR, "pair"),
    SURVIVES(StressText.STRESS_IS_SAFE, "survives");

    private final StressText text;
    private final String style;

    StressVerdict(StressText text, String style) {
        this.text = text;
        this.style = style;
    }

    static StressVerdict of(StressReport.Subject subject) {
        if (subject.notTested() != null && subject.notTested().is(StressText.STRESS_ALREADY_STOPPED)) {
            return STOPPED;
        }
        if (subject.stoppedByPatching()) {
            return OUTAGE;
        }
        if (subject.failsWithoutPatching()) {
            return SINGLE_POINT;
        }
        if (subject.survives() == null) {
            return NOT_TESTED;
        }
        if (subject.pair()) {
            return PAIR;
        }
        return subject.survives() ? SURVIVES : AT_RISK;
    }

    String label() {
        return StressSections.text(text.of());
    }

    String style() {
        return style;
    }
}
