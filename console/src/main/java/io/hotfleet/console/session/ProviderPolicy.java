package io.hotfleet.console.session;

import io.hotfleet.console.page.Trouble;
import io.quarkus.logging.Log;
import io.quarkus.security.AuthenticationCompletionException;
import io.quarkus.security.AuthenticationException;
import io.quarkus.security.AuthenticationFailedException;
import io.quarkus.security.UnauthorizedException;
import io.quarkus.security.identity.SecurityIdentity;
import io.quarkus.vertx.http.runtime.security.HttpSecurityPolicy;
import io.smallrye.mutiny.Uni;
import io.vertx.core.http.Cookie;
import io.vertx.core.http.HttpMethod;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import jakarta.ws.rs.core.Response;
import java.util.Objects;
import org.jboss.resteasy.reactive.server.ServerExceptionMapper;
import org.jspecify.annotations.NullMarked;

/// Sends a browser to the identity provider only if it has no [Session]. A sign-in link therefore works while the
/// provider does not. Nothing is granted here, because the services check the session's token.
@Singleton
@NullMarked
class ProviderPolicy implements HttpSecurityPolicy {
    private static final int UNAUTHORIZED = 401;

    /// Marks a request from its hand-over to Quarkus' sign-in until it has an identity.
    private static final String SIGNING_IN = "hotfleet.signing-in";

    /// A submitted form has no session. A redirect would lose it, and the pages' scripts and forms cannot follow one to
    /// another site.
    static final class SignedOut extends UnauthorizedException {
        private static final long serialVersionUID = 1L;
    }

    @Override
    public String name() {
        return "any-session";
    }

    @Override
    public Uni<CheckResult> checkPermission(
            RoutingContext call, Uni<SecurityIdentity> identity, AuthorizationRequestContext context) {
        if (Session.of(call).isEmpty()) {
            call.put(SIGNING_IN, true);
            return identity.map(user -> check(call, user));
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

    private static CheckResult check(RoutingContext call, SecurityIdentity user) {
        if (!user.isAnonymous()) {
            call.remove(SIGNING_IN);
            return CheckResult.PERMIT;
        }
        if (isForm(call)) {
            throw new SignedOut();
        }
        return CheckResult.DENY;
    }

    private static boolean isForm(RoutingContext call) {
        return call.request().method().equals(HttpMethod.POST);
    }

    void register(@Observes Router router) {
        router.route().order(Integer.MIN_VALUE).failureHandler(ProviderPolicy::translate);
    }

    /// Quarkus passes only its security exceptions to the mappers. Whatever else goes wrong on the way to the provider,
    /// such as a refused connection or an invalid discovery document, would be a bare status 500.
    private static void translate(RoutingContext call) {
        Throwable failure = call.failure();
        if (call.remove(SIGNING_IN) == null || failure == null) {
            call.next();
        } else if (failure instanceof AuthenticationFailedException && isForm(call)) {
            call.fail(new SignedOut());
        } else if (failure instanceof AuthenticationException || failure instanceof SignedOut) {
            call.next();
        } else {
            call.fail(new AuthenticationCompletionException(failure));
        }
    }

    @ServerExceptionMapper(value = SignedOut.class, priority = 1)
    public Response signedOut() {
        return Trouble.SIGNED_OUT.answer();
    }

    /// Quarkus would respond with an empty page.
    @ServerExceptionMapper(priority = 1)
    public Response failed(AuthenticationCompletionException failure) {
        Throwable cause = Objects.requireNonNullElse(failure.getCause(), failure);
        Log.warnf("A sign-in with the identity provider failed: %s", cause.toString());
        return Trouble.PROVIDER_FAILED.answer();
    }
}
