package io.hotfleet.console.session;

import io.hotfleet.console.page.Trouble;
import io.hotfleet.rest.SecurityLog;
import io.hotfleet.rest.filter.BodyCheck;
import io.quarkus.logging.Log;
import io.quarkus.rest.client.reactive.ClientQueryParam;
import io.smallrye.mutiny.Uni;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.RoutingContext;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Priorities;
import jakarta.ws.rs.WebApplicationException;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import org.eclipse.microprofile.rest.client.annotation.RegisterProvider;
import org.eclipse.microprofile.rest.client.ext.ResponseExceptionMapper;
import org.eclipse.microprofile.rest.client.inject.RegisterRestClient;
import org.eclipse.microprofile.rest.client.inject.RestClient;
import org.jboss.resteasy.reactive.server.ServerRequestFilter;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Refuses an upload before it is parsed, unless its sender is signed in. The parser does not limit the headers of a
/// part (CVE-2026-16308), and writes files to the disk.
///
/// The console cannot verify a token, so it sends a request with it while the body waits unread. Either service that
/// takes uploads may judge it, so that rehearsals do not depend on patch-service.
@ApplicationScoped // Filters are created before a REST client can be, and the proxy defers that.
@NullMarked
class UploadGate {
    /// [SessionTokens] and [ProviderSession] have then put their tokens in the place of the session.
    private static final int AFTER_THE_SESSIONS = Priorities.USER + 1;

    /// The sign-in forms need no token, and are much smaller.
    private static final long ANONYMOUS_BYTES_MAX = 65_536;

    /// For each service. After the default `hotfleet.http.body-time`, the waiting body's connection would be closed.
    private static final Duration PROBE_TIME_MAX = Duration.ofSeconds(4);

    private final Probe patch;
    private final Probe simulator;
    private final SecurityLog security;

    /// A request that every viewer may make.
    interface Probe {
        @GET
        @Path("fleets")
        @ClientQueryParam(name = "limit", value = "1")
        Uni<Void> fleets(@HeaderParam(HttpHeaders.AUTHORIZATION) @Nullable String authorization);
    }

    @RegisterRestClient(configKey = "patch-service")
    @RegisterProvider(StatusOnly.class)
    interface PatchProbe extends Probe {}

    @RegisterRestClient(configKey = "node-simulator")
    @RegisterProvider(StatusOnly.class)
    interface SimulatorProbe extends Probe {}

    /// Comes before the mapper of the calls that are retried, whose exceptions do not show their status.
    public static final class StatusOnly implements ResponseExceptionMapper<WebApplicationException> {
        @Override
        public WebApplicationException toThrowable(Response response) {
            return new WebApplicationException(response.getStatus());
        }

        @Override
        public int getPriority() {
            return 1;
        }
    }

    UploadGate(@RestClient PatchProbe patch, @RestClient SimulatorProbe simulator, SecurityLog security) {
        this.patch = patch;
        this.simulator = simulator;
        this.security = security;
    }

    /// @return a page if the request cannot go on; otherwise null
    @ServerRequestFilter(preMatching = true, priority = AFTER_THE_SESSIONS)
    public Uni<Response> admit(ContainerRequestContext request, RoutingContext call) {
        if (!isUpload(call.request())) {
            return Uni.createFrom().nullItem();
        }
        String authorization = Session.token(request.getHeaders())
                .map(token -> "Bearer " + token)
                .orElse(null);
        return probe(patch, authorization)
                .onFailure(failure -> refusal(failure).isEmpty())
                .recoverWithUni(() -> probe(simulator, authorization))
                .onFailure()
                .recoverWithItem(failure -> refuse(call, failure));
    }

    private static boolean isUpload(HttpServerRequest request) {
        return request.headers().getAll(HttpHeaders.CONTENT_TYPE).stream()
                        .anyMatch(type -> type.toLowerCase(Locale.ROOT).contains("multipart/"))
                || BodyCheck.isOpenEnded(request)
                || BodyCheck.announced(request) > ANONYMOUS_BYTES_MAX;
    }

    private static Uni<Response> probe(Probe service, @Nullable String authorization) {
        return service.fleets(authorization)
                .ifNoItem()
                .after(PROBE_TIME_MAX)
                .fail()
                .replaceWith(Uni.createFrom().nullItem());
    }

    private Response refuse(RoutingContext call, Throwable failure) {
        Optional<Trouble> refusal = refusal(failure);
        if (refusal.isEmpty()) {
            Log.debug("No service could check the sender of an upload", failure);
            return Trouble.SERVICE_AWAY.answer();
        }
        Response page = refusal.get().answer();
        security.refused(call, page.getStatus(), "The services did not accept the sender of the upload.");
        return page;
    }

    /// @return nothing if the service did not judge the token
    private static Optional<Trouble> refusal(Throwable failure) {
        return switch (failure instanceof WebApplicationException e
                ? e.getResponse().getStatus()
                : 0) {
            case 401 -> Optional.of(Trouble.SIGNED_OUT);
            case 403 -> Optional.of(Trouble.FORBIDDEN);
            default -> Optional.empty();
        };
    }
}
