package io.hotfleet.rehearsal.stress;

import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.StressText;
import java.util.Map;
import java.util.SortedMap;
import java.util.function.UnaryOperator;

/// A time in which the state of a subject stays the same.
///
/// @param from a minute, like `to`
/// @param phases of the machines that are busy; empty for the quiet moment
/// @param isOnset whether it is only the minute in which a witness or a guest goes down. A failure in that minute is
///     simultaneous, so dynamic quorum cannot adapt
record Moment(long from, long to, SortedMap<String, Phase> phases, boolean isOnset) {
    private static final int NAMES_MAX = 3;

    enum Phase {
        RESTARTS(StressText.STRESS_RESTARTS),
        IS_DOWN(StressText.STRESS_IS_DOWN),
        RESYNCHRONISES(StressText.STRESS_RESYNCHRONISES),
        INSTALLS(StressText.STRESS_INSTALLS),
        DRAINS(StressText.STRESS_DRAINS);

        private final StressText text;

        Phase(StressText text) {
            this.text = text;
        }

        boolean reducesMargin() {
            return this != INSTALLS && this != DRAINS;
        }
    }

    boolean reducesMargin() {
        return phases.values().stream().anyMatch(Phase::reducesMargin);
    }

    boolean isQuiet() {
        return phases.isEmpty();
    }

    /// When a failure is tried: a minute into it, as with `whenRestarting`.
    long minute() {
        return Math.min(from + 1, to - 1);
    }

    Message words(UnaryOperator<String> naming) {
        if (isQuiet()) {
            return StressText.STRESS_QUIET.of();
        }
        Message text = StressText.STRESS_WHILE.of(Message.joined(
                ", ",
                phases.entrySet().stream()
                        .sorted(Map.Entry.comparingByValue())
                        .limit(NAMES_MAX)
                        .map(phase -> phase.getValue().text.of(naming.apply(phase.getKey())))
                        .toList()));
        return isOnset ? StressText.STRESS_FIRST_MINUTE.of(text) : text;
    }
}
