package io.hotfleet.rest.limit;

import io.github.bucket4j.TimeMeter;
import io.hotfleet.rest.CurrentCaller;
import io.hotfleet.rest.ProblemException;
import io.hotfleet.rest.StrictJson;
import io.hotfleet.rest.filter.BodyCheck;
import io.hotfleet.rest.filter.Refusals;
import io.quarkus.vertx.http.runtime.filters.Filters;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.RoutingContext;
import jakarta.annotation.PreDestroy;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/// Applies the limits to requests. It sees each one twice: before all checks, for its connection is in use from then
/// on, and after them, when its caller is known.
@Singleton
class LimitFilter {
    private static final int BEFORE_THE_CHECKS = 1_001;
    private static final int AFTER_THE_CHECKS = 999;
    private static final long SWEEP_MS = 1_000;
    private static final String VISIT = "hotfleet.visit";
    private static final String HEALTH = "/q/health";
    private static final String FORM = "multipart/form-data";

    /// Smaller bodies are bounded by the number of requests, and find room while large ones take all of theirs.
    private static final long COUNTED_BYTES_MIN = 4_096;

    /// The files of a form go to the disk.
    private static final long FORM_BYTES = 1 << 20;

    private final Quotas quotas;
    private final OpenConnections connections;
    private final Predicate<String> isLongPoll;
    private final Predicate<String> isReport;
    private final Refusals refusals;
    private final Vertx vertx;
    private long sweeps;

    LimitFilter(LimitsConfig limits, Refusals refusals, Vertx vertx) {
        this.quotas = new Quotas(limits, TimeMeter.SYSTEM_NANOTIME);
        this.connections = new OpenConnections(limits);
        this.isLongPoll = matching(limits.longPolls());
        this.isReport = matching(limits.reports());
        this.refusals = refusals;
        this.vertx = vertx;
    }

    void register(@Observes Filters filters) {
        filters.register(LimitFilter::begin, BEFORE_THE_CHECKS);
        filters.register(this::admit, AFTER_THE_CHECKS);
        WatchedTransport.watch(vertx, connections::accept);
        sweeps = vertx.setPeriodic(SWEEP_MS, _ -> {
            quotas.forgetUnused();
            connections.closeOverdue(System.nanoTime());
        });
    }

    @PreDestroy
    void stop() {
        vertx.cancelTimer(sweeps);
    }

    private static void begin(RoutingContext call) {
        HttpServerRequest request = call.request();
        Visit visit = new Visit(WatchedConnection.of(request));
        call.put(VISIT, visit);
        call.addEndHandler(_ -> visit.end());
        // where the framework refuses a body by itself, it puts an end handler of its own in the place of ours
        call.addBodyEndHandler(_ -> {
            if (!request.isEnded() && BodyCheck.hasBody(request)) {
                visit.connection.ifPresent(open -> open.discardWhile(() -> !request.isEnded()));
            }
            visit.end();
        });
        call.next();
    }

    private void admit(RoutingContext call) {
        try {
            if (!call.normalizedPath().startsWith(HEALTH)) {
                charge(call);
            }
        } catch (ProblemException refused) {
            refusals.answer(call, refused);
            return;
        }
        call.next();
    }

    private void charge(RoutingContext call) {
        HttpMethod method = call.request().method();
        boolean polls = method.equals(HttpMethod.GET) && isLongPoll.test(call.normalizedPath());
        boolean reports = method.equals(HttpMethod.POST) && isReport.test(call.normalizedPath());
        Quota own = quotas.count(CurrentCaller.of(call).orElse(null), polls || reports);
        if (!polls) {
            call.<Visit>get(VISIT).keep(quotas.hold(own, countedBytes(call.request())));
        }
    }

    private static Predicate<String> matching(Optional<List<String>> paths) {
        return paths.map(all -> Pattern.compile(String.join("|", all)).asMatchPredicate())
                .orElse(_ -> false);
    }

    private static long countedBytes(HttpServerRequest request) {
        long bytes = BodyCheck.isOpenEnded(request) ? StrictJson.BYTES_MAX : BodyCheck.announced(request);
        if (bytes < COUNTED_BYTES_MIN) {
            return 0;
        }
        return request.getHeader(HttpHeaders.CONTENT_TYPE).startsWith(FORM) ? Math.min(bytes, FORM_BYTES) : bytes;
    }

    /// What a request holds until it has ended, which may be before it is admitted: its client can hang up.
    private static final class Visit {
        private final Optional<WatchedConnection> connection;
        private Runnable release = () -> {};
        private boolean hasEnded;

        Visit(Optional<WatchedConnection> connection) {
            this.connection = connection;
            connection.ifPresent(WatchedConnection::begin);
        }

        synchronized void keep(Runnable room) {
            release = room;
            if (hasEnded) {
                release.run();
            }
        }

        synchronized void end() {
            if (!hasEnded) {
                hasEnded = true;
                release.run();
                connection.ifPresent(WatchedConnection::end);
            }
        }
    }
}
