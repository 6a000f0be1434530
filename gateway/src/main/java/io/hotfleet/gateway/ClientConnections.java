package io.hotfleet.gateway;

import io.vertx.core.http.HttpConnection;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.Set;

/// Limits the connections of clients. One without a request in progress counts as idle, also while it sends headers.
/// At the limit the longest idle one is closed, so that merely opening connections does not lock the agents out.
final class ClientConnections {
    static final Duration IDLE_MAX = Duration.ofSeconds(75);

    private final int max;
    private final Set<HttpConnection> busy = new HashSet<>();
    private final SequencedMap<HttpConnection, Long> idleSinceNanos = new LinkedHashMap<>();

    ClientConnections(int max) {
        this.max = max;
    }

    int max() {
        return max;
    }

    /// Whether clients should close their connections after a response, because 95% of the limit are open. Agents call
    /// in turns, so at the limit itself each one would evict the connection that is needed next.
    boolean isCrowded() {
        return busy.size() + idleSinceNanos.size() > max - max / 20;
    }

    void add(HttpConnection connection) {
        connection.exceptionHandler(_ -> connection.close()).closeHandler(_ -> {
            busy.remove(connection);
            idleSinceNanos.remove(connection);
        });
        idleSinceNanos.put(connection, System.nanoTime());
        if (busy.size() + idleSinceNanos.size() > max) {
            closeLongestIdle();
        }
    }

    void requestStarted(HttpConnection connection) {
        if (idleSinceNanos.remove(connection) != null) {
            busy.add(connection);
        }
    }

    void requestEnded(HttpConnection connection) {
        if (busy.remove(connection)) {
            idleSinceNanos.put(connection, System.nanoTime());
        }
    }

    void closeIdle(long nowNanos) {
        while (!idleSinceNanos.isEmpty()
                && nowNanos - idleSinceNanos.firstEntry().getValue() > IDLE_MAX.toNanos()) {
            closeLongestIdle();
        }
    }

    private void closeLongestIdle() {
        idleSinceNanos.pollFirstEntry().getKey().close();
    }
}
