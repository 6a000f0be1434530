package io.hotfleet.console.session;

import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.net.HostAndPort;
import io.vertx.ext.web.RoutingContext;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.jboss.resteasy.reactive.server.ServerRequestFilter;
import org.jspecify.annotations.NullMarked;

/// Browsers send a host's cookies to all of its ports. A browser that is about to sign in at a loopback address is
/// therefore sent to a random name below `.localhost`, which no other local server knows.
@ApplicationScoped // Filters are created before the settings are final, and the proxy defers that.
@NullMarked
class PrivateHost {
    private static final Set<String> SHARED_HOSTS = Set.of("127.0.0.1", "localhost");

    /// An identity provider returns only to the address that was registered with it.
    private final boolean hasProvider;

    PrivateHost(@ConfigProperty(name = "hotfleet.oidc.enabled") boolean hasProvider) {
        this.hasProvider = hasProvider;
    }

    @ServerRequestFilter(preMatching = true)
    public Optional<Response> redirect(RoutingContext call) {
        HttpServerRequest request = call.request();
        HostAndPort host = request.authority();
        if (host == null || !SHARED_HOSTS.contains(host.host()) || !"http".equals(request.scheme())) {
            return Optional.empty();
        }
        boolean signsIn = Session.of(call).isEmpty() || call.normalizedPath().startsWith("/sign-in/");
        if (hasProvider || !signsIn || !isOpenedByUser(request) || !resolvesLocalhostNames(request)) {
            return Optional.empty();
        }
        String name = "hotfleet-" + UUID.randomUUID().toString().substring(24) + ".localhost";
        String port = host.port() < 0 ? "" : ":" + host.port();
        return Optional.of(Response.status(Response.Status.SEE_OTHER)
                .header(HttpHeaders.LOCATION, "http://" + name + port + request.uri())
                .build());
    }

    /// The console's own forms may not lead to another host.
    private static boolean isOpenedByUser(HttpServerRequest request) {
        return request.method().equals(HttpMethod.GET)
                && "navigate".equals(request.getHeader("Sec-Fetch-Mode"))
                && !"same-origin".equals(request.getHeader("Sec-Fetch-Site"));
    }

    /// Safari leaves these names to the operating system, which may not know them. Edge also calls itself Chrome.
    private static boolean resolvesLocalhostNames(HttpServerRequest request) {
        String browser = String.valueOf(request.getHeader(HttpHeaders.USER_AGENT));
        return browser.contains("Chrome/") || browser.contains("Firefox/");
    }
}
