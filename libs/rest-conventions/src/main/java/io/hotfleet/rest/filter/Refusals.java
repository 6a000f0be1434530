package io.hotfleet.rest.filter;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.hotfleet.rest.Problem;
import io.hotfleet.rest.ProblemException;
import io.hotfleet.rest.SecurityLog;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.http.HttpVersion;
import io.vertx.ext.web.RoutingContext;
import jakarta.inject.Singleton;

/// Answers requests that are not let in.
@Singleton
public class Refusals {
    private final ObjectMapper json;
    private final SecurityLog security;

    Refusals(ObjectMapper json, SecurityLog security) {
        this.security = security;
        this.json = json;
    }

    /// Nobody reads the body of a request that is refused: its connection ends with the answer. Whoever is told to
    /// come again keeps it, or the answer could be lost under a client that still writes; so does who speaks
    /// HTTP/2, whose other requests share it.
    public void answer(RoutingContext call, ProblemException refused) {
        security.answered(call, refused);
        HttpServerResponse response = call.response()
                .setStatusCode(refused.type().status())
                .putHeader(HttpHeaders.CONTENT_TYPE, Problem.MEDIA_TYPE);
        if (refused.retryAfter() != null) {
            response.putHeader("Retry-After", Long.toString(refused.retryAfter().toSeconds()));
        }
        HttpServerRequest request = call.request();
        boolean isStillComing = BodyCheck.hasBody(request) && !request.isEnded();
        if (isStillComing && refused.retryAfter() == null && request.version() != HttpVersion.HTTP_2) {
            response.putHeader(HttpHeaders.CONNECTION, HttpHeaders.CLOSE)
                    .end(text(refused.problem()))
                    .onComplete(_ -> request.connection().close());
            return;
        }
        if (!request.isEnded()) {
            request.resume();
        }
        response.end(text(refused.problem()));
    }

    /// The caller learns only that nothing is there, but the log shows a refusal.
    void conceal(RoutingContext call, ProblemException notFound) {
        security.refused(call, notFound.type().status(), String.valueOf(notFound.getMessage()));
        answer(call, notFound);
    }

    private String text(Problem problem) {
        try {
            return json.writeValueAsString(problem);
        } catch (JsonProcessingException impossible) {
            throw new IllegalStateException(impossible);
        }
    }
}
