package io.hotfleet.rest.filter;

import io.hotfleet.rest.ProblemException;
import io.hotfleet.rest.ProblemType;
import io.vertx.core.http.HttpServerRequest;
import org.jspecify.annotations.NullMarked;

/// Lets a service of another release wait, so that an upgrade needs no order. Other callers name no release.
@NullMarked
public record ReleaseCheck(String own) implements Check {
    public static final String HEADER = "Hotfleet-Release";

    @Override
    public void require(HttpServerRequest request) {
        String callers = request.getHeader(HEADER);
        if (callers != null && !callers.equals(own)) {
            throw new ProblemException(
                    ProblemType.SERVICE_UNAVAILABLE,
                    "This service is Hotfleet %s, and the calling one is not. Upgrade them together.".formatted(own));
        }
    }
}
