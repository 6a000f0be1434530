package io.hotfleet.rest.filter;

import io.hotfleet.rest.ProblemException;
import io.hotfleet.rest.ProblemType;
import io.vertx.core.http.HttpServerRequest;
import java.util.Map;

/// Refuses headers before the server does, which would answer without a problem.
final class HeaderCheck implements Check {
    /// A session at an identity provider has two tokens in its cookies, and each may list 200 groups.
    static final int CHARACTERS_MAX = 60_000;

    @Override
    public void require(HttpServerRequest request) {
        int characters = 0;
        for (Map.Entry<String, String> header : request.headers()) {
            characters += header.getKey().length() + header.getValue().length();
        }
        if (characters > CHARACTERS_MAX) {
            throw new ProblemException(
                    ProblemType.HEADERS_TOO_LARGE,
                    "The headers have %,d characters; at most %,d are accepted.".formatted(characters, CHARACTERS_MAX));
        }
    }
}
