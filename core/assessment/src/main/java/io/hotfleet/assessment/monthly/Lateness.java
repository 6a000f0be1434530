package io.hotfleet.assessment.monthly;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Collects the deadlines that one machine missed during a month.
final class Lateness {
    private final Map<String, Instant> missed = new TreeMap<>();
    private boolean doubtful;

    record Owed(String kb, Instant due) {}

    /// The machine lacked an update `certainly` until one time, and `possibly` until another.
    void lacked(Owed update, Instant certainly, Instant possibly) {
        if (certainly.isAfter(update.due())) {
            missed.put(update.kb(), update.due());
        }
        doubtIf(possibly.isAfter(update.due()));
    }

    void doubtIf(boolean unknown) {
        doubtful |= unknown;
    }

    /// Null if unknown.
    @Nullable
    Boolean late() {
        return (missed.isEmpty() && doubtful) ? null : !missed.isEmpty();
    }

    Optional<Instant> firstMissed() {
        return missed.values().stream().min(Comparator.naturalOrder());
    }

    List<String> overdue() {
        return List.copyOf(missed.keySet());
    }
}
