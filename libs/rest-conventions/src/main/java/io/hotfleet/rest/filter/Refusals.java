package io.hotfleet.rest.filter;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.hotfleet.rest.Problem;
import io.hotfleet.rest.ProblemException;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.web.RoutingContext;
import jakarta.inject.Singleton;

/// Answers requests that are not let in.
@Singleton
public class Refusals {
    private final ObjectMapper json;

    Refusals(ObjectMapper json) {
        this.json = json;
    }

    /// Nobody reads the body of a request that is refused: its connection ends with the answer. Whoever is told to
    /// come again keeps it, or the answer could be lost under a client that still writes.
    public void answer(RoutingContext call, ProblemException refused) {
        HttpServerResponse response = call.response()
                .setStatusCode(refused.type().status())
                .putHeader(HttpHeaders.CONTENT_TYPE, Problem.MEDIA_TYPE);
        if (refused.retryAfter() != null) {
            response.putHeader("Retry-After", Long.toString(refused.retryAfter().toSeconds()))
                    .end(text(refused.problem()));
            call.request().resume();
        } else if (BodyCheck.hasBody(call.request())) {
            response.putHeader(HttpHeaders.CONNECTION, HttpHeaders.CLOSE)
                    .end(text(refused.problem()))
                    .onComplete(_ -> call.request().connection().close());
        } else {
            response.end(text(refused.problem()));
        }
    }

    private String text(Problem problem) {
        try {
            return json.writeValueAsString(problem);
        } catch (JsonProcessingException impossible) {
            throw new IllegalStateException(impossible);
        }
    }
}
