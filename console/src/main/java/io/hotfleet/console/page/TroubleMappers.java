package io.hotfleet.console.page;

import io.hotfleet.rest.FailureTranslator;
import io.hotfleet.rest.ProblemException;
import io.hotfleet.rest.client.CallRefused;
import io.hotfleet.rest.client.ServiceUnavailable;
import io.quarkus.arc.All;
import io.quarkus.logging.Log;
import jakarta.inject.Singleton;
import jakarta.ws.rs.WebApplicationException;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Optional;
import org.jboss.resteasy.reactive.server.ServerExceptionMapper;

/// Turns what services and the framework throw into pages. They come before the mappers that answer programs.
@Singleton
class TroubleMappers {
    private static final int BEFORE_OTHERS = 1;

    private final List<FailureTranslator> translators;

    TroubleMappers(@All List<FailureTranslator> translators) {
        this.translators = translators;
    }

    @ServerExceptionMapper(priority = BEFORE_OTHERS)
    public Response refused(CallRefused e) {
        return of(e.status()).answer(Rejection.of(e));
    }

    @ServerExceptionMapper(priority = BEFORE_OTHERS)
    public Response away(ServiceUnavailable e, ContainerRequestContext request) {
        return (mayHaveWritten(request) ? Trouble.OUTCOME_UNKNOWN : Trouble.SERVICE_AWAY).answer(Rejection.of(e));
    }

    @ServerExceptionMapper(priority = BEFORE_OTHERS)
    public Response problem(ProblemException e) {
        return of(e.type().status()).answer(Rejection.of(e));
    }

    @ServerExceptionMapper(priority = BEFORE_OTHERS)
    public Response web(WebApplicationException e) {
        if (e.getResponse().getStatus() < Response.Status.BAD_REQUEST.getStatusCode()) {
            return e.getResponse();
        }
        return e.getCause() instanceof ProblemException parameter
                ? problem(parameter)
                : of(e.getResponse().getStatus()).answer();
    }

    @ServerExceptionMapper(priority = BEFORE_OTHERS)
    public Response any(Throwable e) {
        Optional<ProblemException> known = translators.stream()
                .flatMap(translator -> translator.translate(e).stream())
                .findFirst();
        if (known.isPresent()) {
            return problem(known.get());
        }
        Log.error("Rendering a console page failed", e);
        return Trouble.FAILED.answer();
    }

    private static boolean mayHaveWritten(ContainerRequestContext request) {
        return request.getMethod().equals("POST")
                && !request.getUriInfo()
                        .getPath()
                        .matches(".*/preview|/setup/(columns|questions)|/start(/download/.*|/stress)?|/sign-in.*");
    }

    private static Trouble of(int status) {
        return switch (status) {
            case 401 -> Trouble.SIGNED_OUT;
            case 403 -> Trouble.FORBIDDEN;
            case 404, 405, 410 -> Trouble.NOT_FOUND;
            case 409 -> Trouble.CONFLICT;
            case 412 -> Trouble.EDITED_MEANWHILE;
            case 503 -> Trouble.SERVICE_AWAY;
            default ->
                status < Response.Status.INTERNAL_SERVER_ERROR.getStatusCode()
                        ? Trouble.NOT_UNDERSTOOD
                        : Trouble.FAILED;
        };
    }
}
