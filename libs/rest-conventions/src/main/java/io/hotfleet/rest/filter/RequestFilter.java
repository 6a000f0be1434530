package io.hotfleet.rest.filter;

import io.hotfleet.rest.Problem;
import io.hotfleet.rest.ProblemException;
import io.hotfleet.rest.ProblemType;
import io.hotfleet.rest.PublicAddress;
import io.quarkus.runtime.configuration.MemorySize;
import io.quarkus.vertx.http.runtime.VertxHttpConfig;
import io.quarkus.vertx.http.runtime.filters.Filters;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.http.HttpVersion;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import org.eclipse.microprofile.config.inject.ConfigProperty;

/// Lets a request in, or answers it with a [Problem] at once.
@ApplicationScoped
class RequestFilter {
    private static final int BEFORE_ALL_OTHERS = 1_000;
    private static final String ENTERED = "hotfleet.entered";
    private static final int CALLERS_FAULT = 400;
    private static final int OURS = 500;

    /// Answers are what they say, are shown in no page of others, and tell no other site where one came from.
    private static final Map<CharSequence, CharSequence> HEADERS = Map.of(
                    "X-Content-Type-Options", "nosniff",
                    "X-Frame-Options", "DENY",
                    "Cross-Origin-Resource-Policy", "same-origin",
                    "Referrer-Policy", "no-referrer")
            .entrySet()
            .stream()
            .collect(Collectors.toMap(
                    header -> HttpHeaders.createOptimized(header.getKey()),
                    header -> HttpHeaders.createOptimized(header.getValue())));

    private static final int LOOK_AGAIN_MS = 100;

    private final List<Check> checks;
    private final long bytesMax;
    private final long bodyTimeMs;
    private final AccessCheck access;
    private final Refusals refusals;

    RequestFilter(
            FilterConfig config,
            VertxHttpConfig server,
            AccessCheck access,
            Refusals refusals,
            PublicAddress address,
            @ConfigProperty(name = "quarkus.application.version") String release) {
        this.bytesMax =
                server.limits().maxBodySize().map(MemorySize::asLongValue).orElse(Long.MAX_VALUE);
        List<String> configured = new ArrayList<>(config.names().orElse(List.of()));
        address.console().map(URI::getHost).ifPresent(configured::add);
        CalledNames names = new CalledNames(CalledNames.isLocal(server.host()), configured);
        this.checks = List.of(
                new MutualTls(config),
                new NameCheck(names),
                new PageCheck(),
                new AddressCheck(),
                new HeaderCheck(),
                new ReleaseCheck(release),
                new BodyCheck(bytesMax));
        this.bodyTimeMs = config.bodyTime().toMillis();
        this.access = access;
        this.refusals = refusals;
    }

    void register(@Observes Filters filters) {
        filters.register(this::enter, BEFORE_ALL_OTHERS);
    }

    /// What the router refuses by itself comes past no check, and would be answered without a problem.
    void register(@Observes Router router) {
        router.route().order(Integer.MIN_VALUE).failureHandler(this::refused);
    }

    private void refused(RoutingContext call) {
        boolean isByRouter = call.get(ENTERED) == null;
        if (isByRouter && call.statusCode() >= CALLERS_FAULT && call.statusCode() < OURS) {
            refusals.answer(
                    call, new ProblemException(ProblemType.INVALID, "The request must have a Host header and a path."));
        } else {
            call.next();
        }
    }

    private void enter(RoutingContext call) {
        call.put(ENTERED, true);
        HttpServerResponse response = call.response();
        HEADERS.forEach(response::putHeader);
        try {
            checks.forEach(check -> check.require(call.request()));
        } catch (ProblemException refused) {
            refusals.answer(call, refused);
            return;
        }
        // generated clients ask so where a problem is the only JSON that an operation has, as for a DELETE
        if (Problem.MEDIA_TYPE.equals(call.request().getHeader(HttpHeaders.ACCEPT))) {
            call.request().headers().remove(HttpHeaders.ACCEPT);
        }
        if (BodyCheck.hasBody(call.request())) {
            limitTime(call);
        }
        if (BodyCheck.isOpenEnded(call.request())) {
            limitSize(call);
        }
        access.admit(call);
    }

    /// Before it answers, the framework reads to the end of a body that was given up, however long that is.
    private void limitSize(RoutingContext call) {
        long timer = call.vertx().setPeriodic(LOOK_AGAIN_MS, _ -> {
            if (call.request().bytesRead() > bytesMax && !call.response().headWritten()) {
                refusals.answer(call, BodyCheck.tooLarge(bytesMax));
            }
        });
        cancelAtTheEnd(call, timer);
    }

    /// Where the framework refuses a body by itself, it puts an end handler of its own in the place of ours.
    private static void cancelAtTheEnd(RoutingContext call, long timer) {
        call.addEndHandler(_ -> call.vertx().cancelTimer(timer));
        call.addBodyEndHandler(_ -> call.vertx().cancelTimer(timer));
    }

    /// Who sends a body drop by drop keeps a thread from others. Time is earned by what has come, not by what is
    /// announced. None may follow one that did not tell its length: what a proxy takes for its end need not be
    /// what this server does.
    private void limitTime(RoutingContext call) {
        HttpServerRequest request = call.request();
        boolean isOpenEnded = request.headers().contains(HttpHeaders.TRANSFER_ENCODING);
        long start = System.nanoTime();
        AtomicBoolean endRequested = new AtomicBoolean();
        long timer = call.vertx().setPeriodic(bodyTimeMs, LOOK_AGAIN_MS, _ -> {
            long allowedMs = bodyTimeMs + request.bytesRead() / BodyCheck.SLOWEST_BYTES_A_MS;
            if (!request.isEnded() && TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start) >= allowedMs) {
                if (request.version() == HttpVersion.HTTP_2
                        && request.bytesRead() > 0
                        && !endRequested.getAndSet(true)) {
                    // The multipart parser stops at an empty last frame, and leaves the end of the stream unread.
                    request.fetch(1);
                } else {
                    request.connection().close();
                }
            }
        });
        cancelAtTheEnd(call, timer);
        if (!request.isEnded()) {
            // After a blocking read the request stays paused, and `isEnded` stays false while the body is processed.
            request.end().onSuccess(_ -> call.vertx().cancelTimer(timer));
        }
        if (isOpenEnded) {
            call.response().putHeader(HttpHeaders.CONNECTION, HttpHeaders.CLOSE);
            call.addEndHandler(_ -> request.connection().close());
        }
    }
}
