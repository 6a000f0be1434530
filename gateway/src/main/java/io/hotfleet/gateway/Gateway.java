package io.hotfleet.gateway;

import io.vertx.core.AbstractVerticle;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.file.FileSystemOptions;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.net.KeyCertOptions;
import io.vertx.core.net.SocketAddress;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;

/// The gateway's process. It has one event loop, on which all of its state is used.
final class Gateway extends AbstractVerticle {
    private static final System.Logger LOG = System.getLogger("gateway");
    private static final long TICK_MS = 1_000;

    // Above the services' limits, so that they can respond with a problem.
    private static final int URL_BYTES_MAX = 16_384;
    private static final int HEADER_BYTES_MAX = 65_536;

    /// Closes a connection on which nothing moves in the middle of a request, as the services do.
    private static final int STALLED_SECONDS_MAX = 1_800;

    private static final int CONNECTIONS_MAX = 10_000;

    /// Only those with forward secrecy and authenticated encryption (RFC 9325, section 4.2). Windows Server 2016 has
    /// the four with AES-GCM for TLS 1.2.
    private static final List<String> CIPHER_SUITES = List.of(
            "TLS_AES_256_GCM_SHA384",
            "TLS_AES_128_GCM_SHA256",
            "TLS_CHACHA20_POLY1305_SHA256",
            "TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384",
            "TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256",
            "TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384",
            "TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256",
            "TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305_SHA256",
            "TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305_SHA256");

    private final SocketAddress address;
    private final Path certificateFile;
    private final Routes routes;

    private Gateway(SocketAddress address, Path certificateFile, Routes routes) {
        this.address = address;
        this.certificateFile = certificateFile;
        this.routes = routes;
    }

    /// @param arguments the address and the port to listen on, a PEM file with the key and the chain, and the [Routes]
    public static void main(String[] arguments) {
        Gateway gateway = new Gateway(
                SocketAddress.inetSocketAddress(Integer.parseInt(arguments[1]), arguments[0]),
                Path.of(arguments[2]),
                Routes.parse(List.of(arguments).subList(3, arguments.length)));
        Vertx.vertx(new VertxOptions()
                        .setFileSystemOptions(new FileSystemOptions().setClassPathResolvingEnabled(false)))
                .deployVerticle(gateway)
                .onFailure(cause -> {
                    LOG.log(Level.ERROR, "Cannot start", new IllegalStateException(cause));
                    System.exit(1);
                });
    }

    @Override
    public void start(Promise<Void> started) throws IOException {
        RenewableCertificate certificate =
                new RenewableCertificate(vertx, Buffer.buffer(Files.readAllBytes(certificateFile)));
        ClientConnections connections = new ClientConnections(CONNECTIONS_MAX);
        HttpServer server = vertx.createHttpServer(options(certificate))
                .connectionHandler(connections::add)
                .requestHandler(new Forwarder(vertx, routes, connections))
                .exceptionHandler(cause -> LOG.log(Level.DEBUG, "A TLS handshake failed", cause));
        vertx.setPeriodic(TICK_MS, _ -> {
            connections.closeIdle(System.nanoTime());
            reload(certificate);
        });
        server.listen(address)
                .onSuccess(_ -> LOG.log(Level.INFO, "Listening on {0}", address))
                .<Void>mapEmpty()
                .onComplete(started);
    }

    /// The supervisor validates a certificate before it replaces the file. Open connections are not affected.
    private void reload(RenewableCertificate certificate) {
        vertx.fileSystem().readFile(certificateFile.toString()).onSuccess(pem -> {
            if (certificate.replaceWith(pem)) {
                LOG.log(Level.INFO, "Serving a new certificate");
            }
        });
    }

    static HttpServerOptions options(RenewableCertificate certificate) {
        HttpServerOptions options = new HttpServerOptions();
        CIPHER_SUITES.forEach(options::addEnabledCipherSuite);
        return options.setSsl(true)
                .setKeyCertOptions(KeyCertOptions.wrap(certificate.factory()))
                .setEnabledSecureTransportProtocols(Set.of("TLSv1.2", "TLSv1.3"))
                .setHttp2ClearTextEnabled(false)
                .setPerFrameWebSocketCompressionSupported(false)
                .setPerMessageWebSocketCompressionSupported(false)
                .setMaxInitialLineLength(URL_BYTES_MAX)
                .setMaxHeaderSize(HEADER_BYTES_MAX)
                .setIdleTimeout(STALLED_SECONDS_MAX);
    }
}
