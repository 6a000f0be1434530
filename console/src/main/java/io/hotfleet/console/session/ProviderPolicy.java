package io.hotfleet.console.session;

import io.hotfleet.console.page.Trouble;
import io.quarkus.logging.Log;
import io.quarkus.oidc.OIDCException;
import io.quarkus.security.AuthenticationCompletionException;
import io.quarkus.security.identity.SecurityIdentity;
import io.quarkus.vertx.http.runtime.security.HttpSecurityPolicy;
import io.smallrye.mutiny.Uni;
import io.vertx.core.http.Cookie;
import io.vertx.ext.web.RoutingContext;
import jakarta.inject.Singleton;
import jakarta.ws.rs.core.Response;
import org.jboss.resteasy.reactive.server.ServerExceptionMapper;
import org.jspecify.annotations.NullMarked;

/// Sends a browser to the identity provider only if it has no [Session]. A sign-in link therefore works while the
/// provider does not. Nothing is granted here, because the services check the session's token.
@Singleton
@NullMarked
class ProviderPolicy implements HttpSecurityPolicy {
    private static final int UNAUTHORIZED = 401;

    @Override
    public String name() {
        return "any-session";
    }

    @Override
    public Uni<CheckResult> checkPermission(
            RoutingContext call, Uni<SecurityIdentity> identity, AuthorizationRequestContext context) {
        if (Session.of(call).isEmpty()) {
            return identity.map(user -> new CheckResult(!user.isAnonymous()));
        }
        // An expired session would otherwise keep the browser from the provider for good.
        call.addHeadersEndHandler(_ -> {
            if (call.response().getStatusCode() == UNAUTHORIZED) {
                call.response()
                        .addCookie(Cookie.cookie(Session.NAME, "").setPath("/").setMaxAge(0));
            }
        });
        return CheckResult.permit();
    }

    /// Quarkus would respond with an empty page.
    @ServerExceptionMapper(
            value = {AuthenticationCompletionException.class, OIDCException.class},
            priority = 1)
    public Response failed(RuntimeException failure) {
        Log.warnf("A sign-in with the identity provider failed: %s", failure.toString());
        return Trouble.PROVIDER_FAILED.answer();
    }
}
