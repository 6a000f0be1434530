package io.hotfleet.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.Base64;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The client offers suites from Microsoft's "TLS Cipher Suites in Windows 10 v1607", which is also Windows Server
/// 2016.
@Tag("service")
class CipherSuitesTest {
    private static final String PASSWORD = "for-tests";

    @ParameterizedTest
    @CsvSource({"EC, ECDSA", "RSA, RSA"})
    void windowsServer2016ConnectsWithGcmButNotWithCbc(String algorithm, String signature, @TempDir Path folder)
            throws Exception {
        KeyStore keys = generate(algorithm, folder.resolve("keys.p12"));
        Buffer pem = Buffer.buffer(block(
                        "PRIVATE KEY",
                        keys.getKey("server", PASSWORD.toCharArray()).getEncoded())
                + block("CERTIFICATE", keys.getCertificate("server").getEncoded()));
        TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(keys);
        SSLContext client = SSLContext.getInstance("TLSv1.2");
        client.init(null, trust.getTrustManagers(), null);
        String prefix = "TLS_ECDHE_" + signature + "_WITH_AES_";
        Vertx vertx = Vertx.vertx();
        try {
            int port = vertx.createHttpServer(Gateway.options(new RenewableCertificate(vertx, pem)))
                    .requestHandler(request -> request.response().end())
                    .exceptionHandler(_ -> {})
                    .listen(0, "127.0.0.1")
                    .toCompletionStage()
                    .toCompletableFuture()
                    .join()
                    .actualPort();

            assertThatThrownBy(() -> negotiate(
                            client,
                            port,
                            prefix + "256_CBC_SHA384",
                            prefix + "128_CBC_SHA",
                            "TLS_DHE_RSA_WITH_AES_256_GCM_SHA384"))
                    .isInstanceOf(SSLHandshakeException.class);
            assertThat(negotiate(client, port, prefix + "256_GCM_SHA384")).startsWith(prefix);
            assertThat(negotiate(client, port, prefix + "128_GCM_SHA256")).startsWith(prefix);
        } finally {
            vertx.close();
        }
    }

    private static String negotiate(SSLContext client, int port, String... suites) throws IOException {
        try (SSLSocket socket = (SSLSocket) client.getSocketFactory().createSocket("127.0.0.1", port)) {
            socket.setEnabledCipherSuites(suites);
            socket.startHandshake();
            return socket.getSession().getCipherSuite();
        }
    }

    private static KeyStore generate(String algorithm, Path file) throws Exception {
        String keytool =
                Path.of(System.getProperty("java.home"), "bin", "keytool").toString();
        new ProcessBuilder(
                        keytool,
                        "-genkeypair",
                        "-alias",
                        "server",
                        "-keyalg",
                        algorithm,
                        "-dname",
                        "CN=server",
                        "-keystore",
                        file.toString(),
                        "-storepass",
                        PASSWORD)
                .start()
                .waitFor();
        return KeyStore.getInstance(file.toFile(), PASSWORD.toCharArray());
    }

    private static String block(String type, byte[] content) {
        return "-----BEGIN %1$s-----\n%2$s\n-----END %1$s-----\n"
                .formatted(type, Base64.getMimeEncoder().encodeToString(content));
    }
}
