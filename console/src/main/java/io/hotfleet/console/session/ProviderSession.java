package io.hotfleet.console.session;

import io.quarkus.oidc.AccessTokenCredential;
import io.quarkus.vertx.http.runtime.security.QuarkusHttpUser;
import io.vertx.ext.web.RoutingContext;
import jakarta.inject.Singleton;
import jakarta.ws.rs.container.ContainerRequestContext;
import java.util.Optional;
import org.jboss.resteasy.reactive.server.ServerRequestFilter;

/// Where Quarkus has signed somebody in at an identity provider, their access token takes the place of a [Session].
@Singleton
class ProviderSession {
    @ServerRequestFilter(preMatching = true)
    public void adopt(ContainerRequestContext request, RoutingContext routing) {
        token(routing).ifPresent(token -> Session.actWith(token, request));
    }

    static Optional<String> token(RoutingContext routing) {
        return routing.user() instanceof QuarkusHttpUser user
                ? Optional.ofNullable(user.getSecurityIdentity().getCredential(AccessTokenCredential.class))
                        .map(AccessTokenCredential::getToken)
                : Optional.empty();
    }
}
