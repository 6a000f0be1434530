package io.hotfleet.console.administration;

import io.hotfleet.rest.AuditEntry;
import io.hotfleet.rest.Page;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.LongFunction;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Reads one service's audit trail backwards. The service lists it only forwards, so this reads ranges of numbers, each
/// below the one before. They grow while a filter leaves them empty.
@NullMarked
final class NewestFirst {
    private static final int FIRST_RANGE = 100;
    private static final int GROWTH = 4;

    private final LongFunction<Page<AuditEntry>> pages;
    private final Deque<AuditEntry> read = new ArrayDeque<>();
    private long unread;
    private long range = FIRST_RANGE;

    /// @param newest the highest number to return
    /// @param pages returns the matching entries after a number
    NewestFirst(long newest, LongFunction<Page<AuditEntry>> pages) {
        this.unread = newest;
        this.pages = pages;
    }

    /// Null at the beginning of the trail.
    @Nullable
    AuditEntry peek() {
        while (read.isEmpty() && unread > 0) {
            long after = Math.max(0, unread - range);
            readRange(after);
            unread = after;
            range = read.isEmpty() ? range * GROWTH : FIRST_RANGE;
        }
        return read.peekLast();
    }

    AuditEntry take() {
        return read.removeLast();
    }

    /// The `newest` with which another instance continues.
    long position() {
        return read.isEmpty() ? unread : read.getLast().number();
    }

    private void readRange(long after) {
        long reached = after;
        while (reached < unread) {
            Page<AuditEntry> page = pages.apply(reached);
            page.items().stream().filter(entry -> entry.number() <= unread).forEach(read::add);
            reached = page.next() == null || page.items().isEmpty()
                    ? unread
                    : page.items().getLast().number();
        }
    }
}
