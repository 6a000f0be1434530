package io.hotfleet.rehearsal.stress;

import io.hotfleet.domain.message.CommonText;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.StressText;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/// A time in which the state of a subject stays the same.
///
/// @param from a minute, like `to`
/// @param phases of the machines that are busy; empty for the quiet moment
/// @param isOnset whether it is only the minute in which a witness or a guest goes down. A failure in that minute is
///     simultaneous, so dynamic quorum cannot adapt
/// @param isArranged whether the bed's night lacks it, so that a run has to add its restarts; see [Overlaps]
record Moment(long from, long to, SortedMap<String, Phase> phases, boolean isOnset, boolean isArranged) {
    private static final int NAMES_MAX = 8;

    enum Phase {
        RESTARTS(StressText.STRESS_RESTARTS),
        IS_DOWN(StressText.STRESS_IS_DOWN),
        RESYNCHRONISES(StressText.STRESS_RESYNCHRONISES),
        /// A host installs, and its guests are on other nodes.
        IS_DRAINED(StressText.STRESS_IS_DRAINED),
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
        Message text = activities(naming);
        if (isArranged && phases.size() > 1) {
            return StressText.STRESS_MAY_OVERLAP.of(text);
        }
        return isOnset ? StressText.STRESS_FIRST_MINUTE.of(text) : text;
    }

    /// Work that takes nothing down is named only if there is no other.
    Message activities(UnaryOperator<String> naming) {
        List<Message> all = new ArrayList<>();
        List<String> guests = new ArrayList<>();
        (reducesMargin() ? absences() : phases)
                .entrySet().stream().sorted(Map.Entry.comparingByValue()).forEach(phase -> {
                    if (phase.getValue() == Phase.IS_DOWN) {
                        guests.add(naming.apply(phase.getKey()));
                    } else {
                        all.add(phase.getValue().text.of(naming.apply(phase.getKey())));
                    }
                });
        if (!guests.isEmpty()) {
            all.add((guests.size() == 1 ? Phase.IS_DOWN.text : StressText.STRESS_ARE_DOWN)
                    .of(String.join(", ", guests)));
        }
        Message named = Message.joined(CommonText.AND.of(), all.subList(0, Math.min(all.size(), NAMES_MAX)));
        return StressText.STRESS_WHILE.of(
                all.size() > NAMES_MAX
                        ? CommonText.SPACED.of(named, CommonText.AND_MORE.of(all.size() - NAMES_MAX))
                        : named);
    }

    /// The phases that reduce the margin.
    SortedMap<String, Phase> absences() {
        SortedMap<String, Phase> absences = new TreeMap<>(phases);
        absences.values().removeIf(phase -> !phase.reducesMargin());
        return absences;
    }

    Moment renamed(UnaryOperator<String> naming) {
        SortedMap<String, Phase> renamed = new TreeMap<>();
        phases.forEach((machine, phase) -> renamed.put(naming.apply(machine), phase));
        return new Moment(from, to, renamed, isOnset, isArranged);
    }

    /// The machines that a run has to restart at `from`.
    Set<String> arranged() {
        return isArranged ? phases.keySet() : Set.of();
    }
}
