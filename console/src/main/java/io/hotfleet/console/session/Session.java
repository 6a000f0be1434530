package io.hotfleet.console.session;

import io.vertx.core.http.Cookie;
import io.vertx.ext.web.RoutingContext;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MultivaluedMap;
import jakarta.ws.rs.core.NewCookie;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The cookie holds the secret of a session in licensing-service. It holds the person's token only if that service was
/// unavailable at the sign-in. No script reads it, and it ends with the browser. Another site can have it sent only
/// with a link, so that a link in a message opens its page; no GET changes anything.
final class Session {
    static final String NAME = "hotfleet-session";
    private static final String COOKIE = NAME + "=";
    private static final String SCHEME = "Bearer ";

    /// Quarkus splits a large session into several cookies.
    private static final Pattern PROVIDER_COOKIE = Pattern.compile("q_session\\w*");

    private Session() {}

    /// @param isSecure whether the browser may send it over TLS alone
    static NewCookie begin(String token, boolean isSecure) {
        return cookie(NAME, token, NewCookie.DEFAULT_MAX_AGE, isSecure);
    }

    static NewCookie end(boolean isSecure) {
        return cookie(NAME, "", 0, isSecure);
    }

    /// Removes the cookies of a session with an identity provider.
    static NewCookie[] endAtProvider(RoutingContext call, boolean isSecure) {
        return call.request().cookies().stream()
                .map(Cookie::getName)
                .filter(PROVIDER_COOKIE.asMatchPredicate())
                .map(name -> cookie(name, "", 0, isSecure))
                .toArray(NewCookie[]::new);
    }

    /// The token that a request brings: of the session, or, from a program, as the services take it.
    static Optional<String> token(MultivaluedMap<String, String> headers) {
        return Stream.concat(
                        headers.getOrDefault(HttpHeaders.COOKIE, List.of()).stream()
                                .flatMap(cookies -> Arrays.stream(cookies.split(";")))
                                .map(String::strip)
                                .filter(cookie -> cookie.startsWith(COOKIE))
                                .map(cookie -> cookie.substring(COOKIE.length())),
                        headers.getOrDefault(HttpHeaders.AUTHORIZATION, List.of()).stream()
                                .filter(header -> header.startsWith(SCHEME))
                                .map(header -> header.substring(SCHEME.length())))
                .filter(token -> !token.isEmpty())
                .findFirst();
    }

    /// The cookie's value as the browser sent it.
    static Optional<String> of(RoutingContext call) {
        return Optional.ofNullable(call.request().getCookie(NAME))
                .map(Cookie::getValue)
                .filter(value -> !value.isEmpty());
    }

    /// Makes the rest of the request see only this token.
    static void actWith(String token, ContainerRequestContext request) {
        request.getHeaders().remove(HttpHeaders.COOKIE);
        request.getHeaders().putSingle(HttpHeaders.AUTHORIZATION, SCHEME + token);
    }

    private static NewCookie cookie(String name, String value, int maxAgeSeconds, boolean isSecure) {
        return new NewCookie.Builder(name)
                .value(value)
                .path("/")
                .maxAge(maxAgeSeconds)
                .httpOnly(true)
                .secure(isSecure)
                .sameSite(NewCookie.SameSite.LAX)
                .build();
    }
}
