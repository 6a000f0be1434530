package io.hotfleet.console.session;

import io.hotfleet.access.ConsoleSession;
import io.hotfleet.console.page.Trouble;
import io.hotfleet.rest.client.CallRefused;
import io.smallrye.mutiny.Uni;
import io.vertx.ext.web.RoutingContext;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import java.time.Clock;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.eclipse.microprofile.rest.client.inject.RestClient;
import org.jboss.resteasy.reactive.server.ServerRequestFilter;
import org.jspecify.annotations.NullMarked;

/// Exchanges the secret in the cookie for a token, which then takes the place of the [Session]. Any replica can serve
/// the cookie, and all of them refuse it soon after the session has ended.
@ApplicationScoped
@NullMarked
class SessionTokens {
    private static final int CACHED_MAX = 1_000;
    private static final int UNAUTHORIZED = 401;

    private final SignIns licensing;
    private final Clock clock;
    private final Map<String, Cached> bySecret = new ConcurrentHashMap<>();

    private record Cached(String token, Instant renewAt) {}

    SessionTokens(@RestClient SignIns licensing, Clock clock) {
        this.licensing = licensing;
        this.clock = clock;
    }

    static Optional<String> secret(RoutingContext call) {
        return Session.of(call).filter(value -> value.startsWith(ConsoleSession.PREFIX));
    }

    void forget(String secret) {
        bySecret.remove(secret);
    }

    /// @return a page if the request cannot go on; otherwise null
    @ServerRequestFilter(preMatching = true)
    public Uni<Response> adopt(ContainerRequestContext request, RoutingContext call) {
        String secret = secret(call).orElse(null);
        if (secret == null || call.normalizedPath().matches("/(assets/|sign-in).*")) {
            return Uni.createFrom().nullItem();
        }
        Cached cached = bySecret.get(secret);
        if (cached != null && clock.instant().isBefore(cached.renewAt())) {
            Session.actWith(cached.token(), request);
            return Uni.createFrom().nullItem();
        }
        return licensing.token("Bearer " + secret).onItemOrFailure().transform((renewed, failure) -> {
            if (failure instanceof CallRefused refused && refused.status() == UNAUTHORIZED) {
                forget(secret);
                request.getHeaders().remove(HttpHeaders.COOKIE);
            } else if (failure == null) {
                use(secret, renewed.accessToken(), request);
            } else if (cached != null) {
                // While licensing-service is unavailable, the other services accept the last token until it expires.
                use(secret, cached.token(), request);
            } else {
                return Trouble.DIRECTORY_AWAY.answer();
            }
            return null;
        });
    }

    private void use(String secret, String token, ContainerRequestContext request) {
        if (bySecret.size() >= CACHED_MAX) {
            bySecret.clear();
        }
        bySecret.put(secret, new Cached(token, clock.instant().plus(ConsoleSession.RECHECK_AFTER)));
        Session.actWith(token, request);
    }
}
