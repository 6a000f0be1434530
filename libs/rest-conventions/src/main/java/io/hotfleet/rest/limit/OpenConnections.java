package io.hotfleet.rest.limit;

import com.sun.management.UnixOperatingSystemMXBean;
import io.netty.channel.Channel;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.concurrent.atomic.AtomicLong;

/// The connections of a service. When they are as many as may be, an idle one gives way to a new one: whoever only
/// opens connections keeps out neither callers nor probes.
final class OpenConnections {
    /// Of all heads of requests that are not complete yet.
    static final long HEAD_BYTES_MAX = 4 << 20;

    /// Kept for jars, uploads, the database and other services.
    private static final int OTHER_FILES = 600;

    private final SequencedSet<WatchedConnection> open = new LinkedHashSet<>();
    private final AtomicLong headBytes = new AtomicLong();
    private final LimitsConfig limits;
    private final long connectionsMax;

    OpenConnections(LimitsConfig limits) {
        long files = ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix
                ? unix.getMaxFileDescriptorCount()
                : 0;
        this.limits = limits;
        this.connectionsMax =
                files > OTHER_FILES ? Math.min(limits.connectionsMax(), files - OTHER_FILES) : limits.connectionsMax();
    }

    void accept(Channel channel) {
        channel.pipeline().addFirst(new WatchedConnection(channel, this));
    }

    void add(WatchedConnection connection) {
        displacedBy(connection).ifPresent(WatchedConnection::close);
    }

    synchronized void remove(WatchedConnection connection) {
        open.remove(connection);
    }

    /// Beyond the limit, those are closed whose heads are at least as long as the average.
    void countHeads(int moreBytes) {
        if (headBytes.addAndGet(moreBytes) > HEAD_BYTES_MAX && moreBytes > 0) {
            List<WatchedConnection> begun =
                    all().stream().filter(each -> each.headBytes() > 0).toList();
            double average = begun.stream()
                    .mapToInt(WatchedConnection::headBytes)
                    .average()
                    .orElse(0);
            begun.stream().filter(each -> each.headBytes() >= average).forEach(WatchedConnection::close);
        }
    }

    void closeOverdue(long nowNanos) {
        all().stream().filter(each -> each.isOverdue(nowNanos, limits)).forEach(WatchedConnection::close);
    }

    private synchronized List<WatchedConnection> all() {
        return new ArrayList<>(open);
    }

    /// Busy ones go to the end of the line. The new one is idle, so the search ends with it at the latest.
    private synchronized Optional<WatchedConnection> displacedBy(WatchedConnection connection) {
        open.addLast(connection);
        if (open.size() <= connectionsMax) {
            return Optional.empty();
        }
        while (!open.getFirst().isIdle()) {
            open.addLast(open.removeFirst());
        }
        return Optional.of(open.removeFirst());
    }
}
