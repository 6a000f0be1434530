package io.hotfleet.console.upload;

import io.hotfleet.console.page.Trouble;
import io.hotfleet.console.session.AsViewer;
import io.hotfleet.rest.SecurityLog;
import io.hotfleet.rest.client.CallRefused;
import io.hotfleet.rest.client.Repeated;
import io.hotfleet.rest.client.ServiceUnavailable;
import io.hotfleet.rest.filter.BodyCheck;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.RoutingContext;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import java.util.Locale;
import java.util.Optional;
import org.eclipse.microprofile.rest.client.annotation.RegisterClientHeaders;
import org.eclipse.microprofile.rest.client.inject.RegisterRestClient;
import org.eclipse.microprofile.rest.client.inject.RestClient;
import org.jboss.resteasy.reactive.server.ServerRequestFilter;

/// Refuses an upload before it is parsed, unless its sender is signed in. The parser does not limit the headers of a
/// part (CVE-2026-16308), and writes files to the disk. The console cannot verify a token, so it has patch-service do
/// that.
@ApplicationScoped // Filters are created before a REST client can be, and the proxy defers that.
class UploadGate {
    /// The sign-in form needs no token, and is much smaller.
    private static final long ANONYMOUS_BYTES_MAX = 65_536;

    private final Probe probe;
    private final SecurityLog security;

    /// A cheap request that every viewer may make.
    @RegisterRestClient(configKey = "patch-service")
    @RegisterClientHeaders(AsViewer.class)
    @Repeated(service = "patch-service")
    interface Probe {
        @GET
        @Path("fleets")
        String fleets(@QueryParam("limit") int limit);
    }

    UploadGate(@RestClient Probe probe, SecurityLog security) {
        this.probe = probe;
        this.security = security;
    }

    /// It runs on the resource's virtual thread, while the body waits unread.
    @ServerRequestFilter
    public Optional<Response> admit(RoutingContext call) {
        if (!isUpload(call.request())) {
            return Optional.empty();
        }
        try {
            probe.fleets(1);
            return Optional.empty();
        } catch (CallRefused e) {
            security.refused(call, e.status(), "patch-service did not accept the sender of the upload.");
            throw e;
        } catch (ServiceUnavailable e) {
            return Optional.of(Trouble.SERVICE_AWAY.answer());
        }
    }

    private static boolean isUpload(HttpServerRequest request) {
        String type = request.getHeader(HttpHeaders.CONTENT_TYPE);
        return (type != null && type.toLowerCase(Locale.ROOT).contains("multipart/"))
                || BodyCheck.isOpenEnded(request)
                || BodyCheck.announced(request) > ANONYMOUS_BYTES_MAX;
    }
}
