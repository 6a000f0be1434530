package io.hotfleet.benchmarks.live;

import io.hotfleet.stack.process.ProgressWait;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;

/// A node that reports one thing after the other, and repeats each until it is acknowledged: its ledger is the number
/// of the last report that was.
final class ReportingNode implements Runnable {
    private static final int OK = 200;
    private static final Duration ANSWER_MAX = Duration.ofSeconds(10);
    private static final Duration PAUSE = Duration.ofMillis(20);

    private final Supplier<HttpClient> http;
    private final URI reports;
    private final String token;
    private final String machine;
    private volatile boolean ended;
    private volatile int acknowledged;
    private volatile String fault;
    private volatile long longestNanos;

    ReportingNode(Supplier<HttpClient> http, URI reports, String token, String machine) {
        this.token = token;
        this.http = http;
        this.reports = reports;
        this.machine = machine;
    }

    @Override
    public void run() {
        long since = System.nanoTime();
        while (!ended && fault == null) {
            int next = acknowledged + 1;
            if (isTaken(next)) {
                long now = System.nanoTime();
                longestNanos = Math.max(longestNanos, now - since);
                since = now;
                acknowledged = next;
            } else {
                ProgressWait.pause(PAUSE);
            }
        }
    }

    private boolean isTaken(int seq) {
        HttpRequest request = HttpRequest.newBuilder(reports)
                .timeout(ANSWER_MAX)
                .header("Content-Type", "application/json")
                .header("Authorization", "Bearer " + token)
                .POST(BodyPublishers.ofString("[{\"machine\": \"%s\", \"seq\": %d, \"outcome\": \"%s\"}]"
                        .formatted(machine, seq, seq % 2 == 0 ? "ONLINE" : "PROGRESS")))
                .build();
        try {
            HttpResponse<String> answer = http.get().send(request, BodyHandlers.ofString());
            if (answer.statusCode() >= 400 && answer.statusCode() < 500) {
                fault = answer.body();
            }
            return answer.statusCode() == OK;
        } catch (IOException | RejectedExecutionException e) {
            // killed before it answered: the report may be stored or not, so it is sent again
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            ended = true;
            return false;
        }
    }

    /// From one acknowledgement to the next.
    Duration longestWait() {
        return Duration.ofNanos(longestNanos);
    }

    void end() {
        ended = true;
    }

    String machine() {
        return machine;
    }

    int acknowledged() {
        return acknowledged;
    }

    /// What was refused for good; null if nothing was.
    String fault() {
        return fault;
    }
}
