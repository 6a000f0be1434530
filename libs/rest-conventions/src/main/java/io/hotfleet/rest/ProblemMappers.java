package io.hotfleet.rest;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.exc.MismatchedInputException;
import io.hotfleet.domain.InvalidInput;
import io.quarkus.arc.All;
import io.quarkus.logging.Log;
import io.quarkus.vertx.http.runtime.CurrentVertxRequest;
import io.vertx.core.VertxException;
import io.vertx.ext.web.RoutingContext;
import jakarta.inject.Singleton;
import jakarta.validation.ConstraintViolationException;
import jakarta.ws.rs.WebApplicationException;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jboss.resteasy.reactive.server.ServerExceptionMapper;

/// Turns every exception into a [Problem]: the only place that does.
@Singleton
public class ProblemMappers {
    private static final int UNAUTHORIZED = 401;
    private static final Map<Integer, ProblemType> TYPES = Map.of(
            400, ProblemType.INVALID,
            404, ProblemType.NOT_FOUND,
            405, ProblemType.METHOD_NOT_ALLOWED,
            406, ProblemType.NOT_ACCEPTABLE,
            413, ProblemType.TOO_LARGE,
            415, ProblemType.UNSUPPORTED_MEDIA_TYPE);

    /// As proxies call it in their logs; nobody else sees it.
    private static final int CLIENT_CLOSED = 499;

    private final List<FailureTranslator> translators;
    private final CurrentVertxRequest request;
    private final AllowedMethods methods;
    private final SecurityLog security;

    ProblemMappers(
            @All List<FailureTranslator> translators,
            CurrentVertxRequest request,
            AllowedMethods methods,
            SecurityLog security) {
        this.security = security;
        this.translators = List.copyOf(translators);
        this.request = request;
        this.methods = methods;
    }

    @ServerExceptionMapper
    public Response problem(ProblemException e) {
        RoutingContext call = request.getCurrent();
        if (call != null) {
            security.answered(call, e);
        }
        Response.ResponseBuilder answer = answer(e.problem());
        if (e.retryAfter() != null) {
            answer.header(HttpHeaders.RETRY_AFTER, e.retryAfter().toSeconds());
        }
        return answer.build();
    }

    @ServerExceptionMapper
    public Response web(WebApplicationException e) {
        Response given = e.getResponse();
        if (e.getCause() instanceof JsonProcessingException json) {
            return json(json);
        }
        if (e.getCause() instanceof ProblemException parameter) {
            return problem(parameter);
        }
        if (given.hasEntity() || given.getStatus() < 400) {
            return given;
        }
        ProblemType type = TYPES.get(given.getStatus());
        Response.ResponseBuilder answer = answer(
                type == null
                        ? Problem.blank(given.getStatus(), given.getStatusInfo().getReasonPhrase())
                        : Problem.of(type, detail(type)));
        if (type == ProblemType.METHOD_NOT_ALLOWED) {
            answer.header(HttpHeaders.ALLOW, methods.at(request.getCurrent().normalizedPath()));
        }
        return answer.build();
    }

    @ServerExceptionMapper
    public Response json(JsonProcessingException e) {
        return problem(JsonFaults.of(e));
    }

    /// The framework has a mapper for just this class, which would come before the one for all bad JSON.
    @ServerExceptionMapper(priority = 1)
    public Response mismatch(MismatchedInputException e) {
        return json(e);
    }

    @ServerExceptionMapper
    public Response violated(ConstraintViolationException e) {
        return problem(ProblemException.invalid(Violations.faults(e)));
    }

    @ServerExceptionMapper
    public Response any(Throwable e) {
        if (hasHungUp(e)) {
            Log.debug("A client closed its connection", e);
            return Response.status(CLIENT_CLOSED).build();
        }
        return problem(translated(e));
    }

    public ProblemException translated(Throwable e) {
        if (e instanceof ProblemException known) {
            return known;
        }
        if (e instanceof InvalidInput rejected) {
            return ProblemException.of(rejected);
        }
        return translators.stream()
                .map(translator -> translator.translate(e))
                .flatMap(Optional::stream)
                .findFirst()
                .orElseGet(() -> internal(e));
    }

    /// Whatever the failure to read from or write to a client looks like: nobody waits for the answer.
    private boolean hasHungUp(Throwable e) {
        RoutingContext call = request.getCurrent();
        boolean isOfConnections = e instanceof IOException || e instanceof VertxException;
        return isOfConnections && call != null && call.response().closed();
    }

    /// A person must look into the log; the caller learns nothing of our inside.
    private static ProblemException internal(Throwable e) {
        Log.error("A request failed with an internal error", e);
        return new ProblemException(
                ProblemType.INTERNAL, "The service failed unexpectedly. See its log for the cause.");
    }

    private static Response.ResponseBuilder answer(Problem problem) {
        Response.ResponseBuilder answer =
                Response.status(problem.status()).type(Problem.MEDIA_TYPE).entity(problem);
        return problem.status() == UNAUTHORIZED ? answer.header(HttpHeaders.WWW_AUTHENTICATE, "Bearer") : answer;
    }

    private static String detail(ProblemType type) {
        return switch (type.status()) {
            case 404 -> "No resource exists at this path, or a value in the path or query cannot be parsed.";
            case 405 -> "The resource does not support this HTTP method.";
            case 406 -> "The resource is not available in any media type that the Accept header lists.";
            case 413 -> "The body exceeds the size limit of this service.";
            case 415 -> "The operation does not support this Content-Type.";
            default -> "The request cannot be read.";
        };
    }
}
