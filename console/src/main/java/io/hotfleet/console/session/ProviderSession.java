package io.hotfleet.console.session;

import io.quarkus.oidc.AccessTokenCredential;
import io.quarkus.vertx.http.runtime.security.QuarkusHttpUser;
import io.vertx.ext.web.RoutingContext;
import jakarta.inject.Singleton;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.core.HttpHeaders;
import org.jboss.resteasy.reactive.server.ServerRequestFilter;

/// Where Quarkus has signed somebody in at an identity provider, their access token takes the place of a [Session].
@Singleton
class ProviderSession {
    @ServerRequestFilter(preMatching = true)
    public void adopt(ContainerRequestContext request, RoutingContext routing) {
        if (routing.user() instanceof QuarkusHttpUser user) {
            AccessTokenCredential access = user.getSecurityIdentity().getCredential(AccessTokenCredential.class);
            if (access != null) {
                request.getHeaders().remove(HttpHeaders.COOKIE);
                request.getHeaders().putSingle(HttpHeaders.AUTHORIZATION, "Bearer " + access.getToken());
            }
        }
    }
}
