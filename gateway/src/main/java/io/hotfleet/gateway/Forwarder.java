package io.hotfleet.gateway;

import io.vertx.core.Handler;
import io.vertx.core.MultiMap;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.net.HostAndPort;
import io.vertx.httpproxy.ProxyRequest;
import io.vertx.httpproxy.ProxyResponse;
import java.util.Map;

/// Passes a request to its service with the path and host unchanged, and streams the response back.
final class Forwarder implements Handler<HttpServerRequest> {
    private static final String FORWARDED = "x-forwarded-";
    private static final String UNAVAILABLE = """
            {"type":"about:blank","title":"Bad Gateway","status":502,\
            "detail":"The service is not responding, and may be restarting. On the server, run hotfleet status."}""";
    private static final String INVALID = """
            {"type":"about:blank","title":"Bad Request","status":400,\
            "detail":"The request must have a Host header and a path."}""";

    private static final String HTTPS_FOR_A_YEAR = "max-age=31536000";

    /// Shorter than the services' idle time, so that a connection is not reused while a service closes it.
    private static final int KEEP_ALIVE_SECONDS = 50;

    /// The console stores an identity provider's tokens in cookies.
    private static final int RESPONSE_HEADER_BYTES_MAX = 65_536;

    private final HttpClient client;
    private final Routes routes;
    private final ClientConnections connections;

    Forwarder(Vertx vertx, Routes routes, ClientConnections connections) {
        // Each long poll occupies a connection, so a smaller pool would make other requests wait for it.
        this.client = vertx.httpClientBuilder()
                .with(new HttpClientOptions()
                        .setKeepAliveTimeout(KEEP_ALIVE_SECONDS)
                        .setMaxHeaderSize(RESPONSE_HEADER_BYTES_MAX))
                .with(new PoolOptions().setHttp1MaxSize(connections.max()))
                .withConnectHandler(EarlyResponses::allowOn)
                .build();
        this.routes = routes;
        this.connections = connections;
    }

    @Override
    public void handle(HttpServerRequest request) {
        HostAndPort host = request.authority();
        String path = request.path();
        if (host == null || path == null || !request.uri().startsWith("/")) {
            refuse(request, 400, INVALID);
            return;
        }
        request.response().headersEndHandler(_ -> {
            if (ownsName(host)) {
                request.response().putHeader("Strict-Transport-Security", HTTPS_FOR_A_YEAR);
            }
            if (connections.isCrowded()) {
                request.response().putHeader(HttpHeaders.CONNECTION, HttpHeaders.CLOSE);
            }
        });
        connections.requestStarted(request.connection());
        request.response().bodyEndHandler(_ -> connections.requestEnded(request.connection()));
        ProxyRequest proxied = ProxyRequest.reverseProxy(request).setAuthority(host);
        identifyCaller(request, host, proxied.headers());
        client.request(new RequestOptions().setServer(routes.target(path)))
                .compose(outgoing -> {
                    request.response().closeHandler(_ -> outgoing.reset());
                    outgoing.exceptionHandler(_ -> {});
                    if (request.headers().contains(HttpHeaders.EXPECT, HttpHeaders.CONTINUE, true)) {
                        proxied.headers().remove(HttpHeaders.EXPECT);
                        request.response().writeContinue();
                    }
                    return proxied.send(outgoing);
                })
                .compose(ProxyResponse::send)
                .onComplete(_ -> discardBody(request), _ -> refuse(request, 502, UNAVAILABLE));
    }

    /// HSTS applies to all ports of a name. On another port than 443, or on `localhost`, it would make browsers refuse
    /// plain HTTP to the other programs there.
    private static boolean ownsName(HostAndPort host) {
        return (host.port() < 0 || host.port() == 443) && !host.host().equalsIgnoreCase("localhost");
    }

    /// The services record these headers in their audit trail, so nothing of the client's own claim may remain.
    private static void identifyCaller(HttpServerRequest request, HostAndPort host, MultiMap headers) {
        for (Map.Entry<String, String> header : request.headers()) {
            if (header.getKey().regionMatches(true, 0, FORWARDED, 0, FORWARDED.length())) {
                headers.remove(header.getKey());
            }
        }
        String caller = request.remoteAddress().hostAddress();
        headers.remove("forwarded")
                .remove(HttpHeaders.CONNECTION)
                .remove(HttpHeaders.UPGRADE)
                .add(FORWARDED + "for", caller.contains(":") ? "[" + caller + "]" : caller)
                .add(FORWARDED + "proto", "https")
                .add(FORWARDED + "port", host.port() < 0 ? "443" : String.valueOf(host.port()));
    }

    /// A response that has begun is cut off, so that the client cannot take it for complete.
    private static void refuse(HttpServerRequest request, int status, String problem) {
        HttpServerResponse response = request.response();
        if (response.headWritten() || response.closed()) {
            request.connection().close();
            return;
        }
        response.headers().clear().add(HttpHeaders.CONTENT_TYPE, "application/problem+json");
        response.setStatusCode(status).end(problem);
        discardBody(request);
    }

    /// Many clients read the response only after they have sent the whole body. The idle time limits that.
    private static void discardBody(HttpServerRequest request) {
        if (!request.isEnded()) {
            request.handler(_ -> {}).resume();
        }
    }
}
