package io.hotfleet.rest.filter;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.hotfleet.rest.FleetCall;
import io.hotfleet.rest.FleetId;
import io.hotfleet.rest.ProblemMappers;
import io.hotfleet.rest.StrictJson;
import io.quarkus.vertx.http.runtime.filters.Filters;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClosedException;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.web.RoutingContext;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import jakarta.ws.rs.core.MediaType;
import java.net.SocketException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;

/// Answers the usual form of a call that comes ten thousand times a second, without Quarkus REST, whose way to a
/// resource method costs more than such a method does. It lies behind all checks and limits. Any other form (NDJSON, a
/// large body, further parameters) goes on to the resource method, which also describes the call and names the same
/// types.
@Singleton
public class FastPath {
    private static final int AFTER_ALL_OTHERS = 5;
    private static final String FLEETS = "/api/v1/fleets/";
    private static final int BODY_BYTES_MAX = 4_096;
    private static final CharSequence JSON = HttpHeaders.createOptimized("application/json;charset=UTF-8");

    /// Where Micrometer looks for the tag `uri`.
    private static final String TEMPLATE = "UrlPathTemplate";

    private final Map<String, Route> routes = new ConcurrentHashMap<>();
    private final ObjectMapper json;
    private final ProblemMappers problems;
    private final Refusals refusals;

    private record Route(String template, Predicate<HttpServerRequest> takes, Function<FleetCall, Future<?>> answer) {}

    FastPath(ObjectMapper json, ProblemMappers problems, Refusals refusals) {
        this.json = json;
        this.problems = problems;
        this.refusals = refusals;
    }

    /// @param name the step of the path behind a fleet's
    /// @param parameters all that the endpoint reads of the query
    /// @param endpoint must not block
    public void get(String name, Set<String> parameters, Function<FleetCall, CompletionStage<?>> endpoint) {
        add(name, request -> request.method().equals(HttpMethod.GET) && hasOnly(request, parameters), call -> {
            call.http().request().resume();
            return onThisThread(endpoint.apply(call));
        });
    }

    /// @param endpoint checks the items itself, and must not block
    public <T> void post(String name, Class<T> item, BiFunction<FleetCall, List<T>, CompletionStage<?>> endpoint) {
        Function<byte[], List<T>> reader = StrictJson.arraysOf(item);
        add(name, FastPath::isSmallPost, call -> {
            Future<Buffer> body = call.http().request().body();
            call.http().request().resume();
            return body.compose(bytes -> onThisThread(endpoint.apply(call, reader.apply(bytes.getBytes()))));
        });
    }

    void register(@Observes Filters filters) {
        filters.register(this::route, AFTER_ALL_OTHERS);
    }

    private void add(String name, Predicate<HttpServerRequest> takes, Function<FleetCall, Future<?>> answer) {
        routes.put(name, new Route(FLEETS + "{fleet}/" + name, takes, answer));
    }

    private void route(RoutingContext http) {
        String path = http.normalizedPath();
        int slash = path.startsWith(FLEETS) && path.indexOf('%') < 0 ? path.indexOf('/', FLEETS.length()) : -1;
        Route route = slash < 0 ? null : routes.get(path.substring(slash + 1));
        if (route == null || !acceptsJson(http.request()) || !route.takes.test(http.request())) {
            http.next();
            return;
        }
        Vertx.currentContext().putLocal(TEMPLATE, route.template);
        try {
            route.answer
                    .apply(new FleetCall(new FleetId(path.substring(FLEETS.length(), slash)), http))
                    .map(this::encoded)
                    .onComplete(answer -> send(http.response(), answer), failure -> fail(http, failure));
        } catch (RuntimeException e) {
            fail(http, e);
        }
    }

    /// Whoever completes the answer has many more to complete.
    private static Future<?> onThisThread(CompletionStage<?> answer) {
        return Future.fromCompletionStage(answer, Vertx.currentContext());
    }

    private Buffer encoded(Object answer) {
        try {
            return Buffer.buffer(json.writeValueAsBytes(answer));
        } catch (JsonProcessingException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    private static void send(HttpServerResponse response, Buffer answer) {
        if (!response.closed()) {
            response.putHeader(HttpHeaders.CONTENT_TYPE, JSON).end(answer);
        }
    }

    private void fail(RoutingContext http, Throwable failure) {
        boolean hasHungUp = http.response().closed()
                || failure instanceof HttpClosedException
                || failure instanceof SocketException && !http.request().isEnded();
        if (!hasHungUp) {
            refusals.answer(
                    http, problems.translated(failure instanceof CompletionException ? failure.getCause() : failure));
        }
    }

    private static boolean acceptsJson(HttpServerRequest request) {
        String accept = request.getHeader(HttpHeaders.ACCEPT);
        return accept == null || accept.equals("*/*") || accept.equals(MediaType.APPLICATION_JSON);
    }

    private static boolean isSmallPost(HttpServerRequest request) {
        long bytes = BodyCheck.announced(request);
        return request.method().equals(HttpMethod.POST)
                && bytes > 0
                && bytes <= BODY_BYTES_MAX
                && !BodyCheck.isOpenEnded(request)
                && request.query() == null
                && !request.headers().contains(HttpHeaders.EXPECT)
                && MediaType.APPLICATION_JSON.equals(request.getHeader(HttpHeaders.CONTENT_TYPE));
    }

    private static boolean hasOnly(HttpServerRequest request, Set<String> parameters) {
        if (request.query() != null && request.query().indexOf('%') >= 0) {
            return false;
        }
        for (Map.Entry<String, String> told : request.params()) {
            if (!parameters.contains(told.getKey()) || told.getValue().isEmpty()) {
                return false;
            }
        }
        return true;
    }
}
