package io.hotfleet.rest;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/// Limits the log entries of one kind in each period. One source gets only a share, so that it cannot hide the others.
@NullMarked
final class LogBudget {
    static final int ENTRIES_MAX = 100;
    static final int SOURCE_ENTRIES_MAX = 20;

    private final String kind;
    private final Consumer<String> log;
    private final Map<String, Integer> sources = new HashMap<>();
    private int written;
    private long omitted;

    /// @param kind in the plural
    LogBudget(String kind, Consumer<String> log) {
        this.kind = kind;
        this.log = log;
    }

    void write(String source, Supplier<String> entry) {
        if (admits(source)) {
            log.accept(entry.get());
        }
    }

    synchronized void endPeriod() {
        if (omitted > 0) {
            log.accept("Omitted %d further %s of the last minute from the log".formatted(omitted, kind));
        }
        sources.clear();
        written = 0;
        omitted = 0;
    }

    private synchronized boolean admits(String source) {
        if (written >= ENTRIES_MAX || sources.getOrDefault(source, 0) >= SOURCE_ENTRIES_MAX) {
            omitted++;
            return false;
        }
        sources.merge(source, 1, Integer::sum);
        written++;
        return true;
    }
}
