package io.hotfleet.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Real sockets on both sides, without TLS, which the system tests cover.
@Tag("service")
@Tag("essential")
class ForwarderTest {
    private static final int CONNECTIONS_MAX = 3;

    private final Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1));
    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final ClientConnections connections = new ClientConnections(CONNECTIONS_MAX);
    private volatile Handler<HttpServerRequest> service =
            request -> request.response().end("patch " + request.uri());
    private HttpServer patch;
    private int port;

    @BeforeEach
    void start() {
        patch = listen(vertx.createHttpServer().requestHandler(request -> service.handle(request)));
        HttpServer console = listen(vertx.createHttpServer()
                .requestHandler(request -> request.response().end("console")));
        Routes routes = Routes.parse(List.of("" + console.actualPort(), "/patch=" + patch.actualPort()));
        port = listen(vertx.createHttpServer(new HttpServerOptions().setHttp2ClearTextEnabled(false))
                        .connectionHandler(connections::add)
                        .requestHandler(new Forwarder(vertx, routes, connections)))
                .actualPort();
    }

    @AfterEach
    void stop() {
        http.shutdownNow();
        await(vertx.close());
    }

    @Test
    void nearTheLimitClientsAreAskedToCloseTheirConnection() {
        ClientConnections twenty = new ClientConnections(20);
        Routes routes = Routes.parse(List.of("" + patch.actualPort()));
        port = listen(vertx.createHttpServer(new HttpServerOptions().setHttp2ClearTextEnabled(false))
                        .connectionHandler(twenty::add)
                        .requestHandler(new Forwarder(vertx, routes, twenty)))
                .actualPort();

        var agents = Stream.generate(() -> vertx.createHttpClient()).limit(20).toList();
        List<String> wishes = agents.stream()
                .map(agent -> await(agent.request(HttpMethod.GET, port, "127.0.0.1", "/")
                        .compose(HttpClientRequest::send)
                        .map(response -> String.valueOf(response.getHeader("Connection")))))
                .toList();
        agents.forEach(agent -> await(agent.close()));

        assertThat(wishes).containsOnlyOnce("close").endsWith("close");
    }

    @Test
    void prefixMatchesWholeSegmentsAndThePathIsUnchanged() throws Exception {
        assertThat(send(request("/patch/a%2Fb?c=%20")).body()).isEqualTo("patch /patch/a%2Fb?c=%20");
        assertThat(send(request("/patches")).body()).isEqualTo("console");
    }

    @Test
    void clientCannotChooseTheAddressThatTheServiceSees() throws Exception {
        service = request -> request.response().end(request.headers().toString().toLowerCase(Locale.ROOT));

        String seen = send(request("/patch")
                        .headers(
                                "X-Forwarded-For",
                                "claimed",
                                "Forwarded",
                                "for=claimed",
                                "X-Forwarded-Host",
                                "claimed"))
                .body();

        assertThat(seen)
                .contains("x-forwarded-for=127.0.0.1", "x-forwarded-port=" + port, "host=localhost:" + port)
                .doesNotContain("claimed");
    }

    @Test
    void bodiesArriveWithAndWithoutALengthAndAfterContinue() throws Exception {
        service = request -> request.body().onSuccess(body -> request.response().end("" + body.length()));
        byte[] body = new byte[3_000_000];

        assertThat(send(request("/patch").expectContinue(true).POST(BodyPublishers.ofByteArray(body)))
                        .body())
                .isEqualTo("3000000");
        assertThat(send(request("/patch").POST(BodyPublishers.ofInputStream(() -> new ByteArrayInputStream(body))))
                        .body())
                .isEqualTo("3000000");
    }

    @Test
    void responsesWithoutABodyLeaveTheConnectionUsable() throws Exception {
        service = request -> request.response()
                .setStatusCode(Integer.parseInt(request.query()))
                .end();

        for (int status : List.of(204, 304, 200)) {
            for (String method : List.of("HEAD", "GET")) {
                assertThat(send(request("/patch?" + status).method(method, BodyPublishers.noBody()))
                                .statusCode())
                        .isEqualTo(status);
            }
        }
    }

    @Test
    void refusalOfAnUnreadBodyReachesTheClient() throws Exception {
        service = request -> request.pause()
                .response()
                .setStatusCode(401)
                .putHeader("Connection", "close")
                .end("no")
                .onComplete(_ -> request.connection().close());

        for (int bytes : List.of(10, 100_000, 8_000_000, 10)) {
            assertThat(send(request("/patch").POST(BodyPublishers.ofByteArray(new byte[bytes])))
                            .body())
                    .isEqualTo("no");
        }
    }

    @Test
    void browsersAreToldToUseHttpsOnlyWhereTheNameIsOurs() throws Exception {
        String header = "Strict-Transport-Security: max-age=31536000";

        assertThat(head("patch.contoso.example")).contains("HTTP/1.1 200 OK", header);
        assertThat(head("patch.contoso.example:8443")).doesNotContain(header);
        assertThat(head("localhost")).doesNotContain(header);
        await(patch.close());
        assertThat(head("patch.contoso.example:443")).contains("HTTP/1.1 502 Bad Gateway", header);
    }

    @Test
    void stoppedServiceGivesAProblem() throws Exception {
        await(patch.close());

        HttpResponse<String> response = send(request("/patch").POST(BodyPublishers.ofString("[]")));

        assertThat(response.statusCode()).isEqualTo(502);
        assertThat(response.body()).contains("hotfleet status");
        assertThat(send(request("/")).body()).isEqualTo("console");
    }

    @Test
    void streamThatBreaksOffIsNotCompleteForTheClient() throws Exception {
        CompletableFuture<HttpConnection> upstream = stream();
        InputStream events = http.send(request("/patch").build(), BodyHandlers.ofInputStream())
                .body();
        assertThat(events.read()).isEqualTo('x');

        upstream.join().close();

        assertThatThrownBy(events::readAllBytes).isInstanceOf(IOException.class);
    }

    @Test
    void clientThatLeavesEndsItsStreamInTheService() throws Exception {
        CompletableFuture<HttpConnection> upstream = stream();
        CompletableFuture<Void> closed = new CompletableFuture<>();
        InputStream events = http.send(request("/patch").build(), BodyHandlers.ofInputStream())
                .body();
        upstream.join().closeHandler(closed::complete);

        events.close();

        assertThat(closed).succeedsWithin(Duration.ofMinutes(1));
    }

    @Test
    void idleConnectionsGiveWayAndTimeOutButAWaitingRequestStays() throws Exception {
        CompletableFuture<HttpServerRequest> waiting = new CompletableFuture<>();
        service = waiting::complete;
        CompletableFuture<HttpResponse<String>> poll =
                http.sendAsync(request("/patch").build(), BodyHandlers.ofString());
        waiting.join();

        try (Socket first = new Socket(InetAddress.getLoopbackAddress(), port);
                Socket second = new Socket(InetAddress.getLoopbackAddress(), port)) {
            assertThat(send(request("/")).body()).isEqualTo("console");
            assertThat(first.getInputStream().read()).isEqualTo(-1);
            vertx.runOnContext(_ -> connections.closeIdle(System.nanoTime() + ClientConnections.IDLE_MAX.toNanos()));
            assertThat(second.getInputStream().read()).isEqualTo(-1);
        }

        waiting.join().response().end("command");
        assertThat(poll.join().body()).isEqualTo("command");
    }

    private CompletableFuture<HttpConnection> stream() {
        CompletableFuture<HttpConnection> connection = new CompletableFuture<>();
        service = request -> {
            connection.complete(request.connection());
            request.response().setChunked(true).write("x");
        };
        return connection;
    }

    /// The JDK's client does not let a request choose its host.
    private List<String> head(String host) throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.getOutputStream()
                    .write(("GET /patch HTTP/1.1\r\nHost: " + host + "\r\n\r\n").getBytes(StandardCharsets.US_ASCII));
            return new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.US_ASCII))
                    .lines()
                    .takeWhile(line -> !line.isEmpty())
                    .toList();
        }
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(URI.create("http://localhost:" + port + path))
                .timeout(Duration.ofMinutes(1));
    }

    private HttpResponse<String> send(HttpRequest.Builder request) throws Exception {
        return http.send(request.build(), BodyHandlers.ofString());
    }

    private static HttpServer listen(HttpServer server) {
        return await(server.listen(0, "127.0.0.1"));
    }

    private static <T> T await(Future<T> future) {
        return future.toCompletionStage().toCompletableFuture().join();
    }
}
