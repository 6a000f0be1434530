package io.hotfleet.rest;

import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.NullMarked;

/// Counts the failed attempts of this process's background tasks. The log names only the first of a series.
@NullMarked
public final class TaskFailures {
    private static final LongAdder COUNT = new LongAdder();

    private TaskFailures() {}

    public static void add() {
        COUNT.increment();
    }

    public static long total() {
        return COUNT.sum();
    }
}
