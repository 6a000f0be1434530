package io.hotfleet.rest.filter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quarkus.test.common.http.TestHTTPResource;
import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.QuarkusTestProfile;
import io.quarkus.test.junit.TestProfile;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.Map;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

/// HTTPS with the settings of docs/tls.md.
@QuarkusTest
@TestProfile(HttpsTest.Encrypted.class)
class HttpsTest {
    private static final Duration LONGEST = Duration.ofMinutes(1);

    public static final class Encrypted implements QuarkusTestProfile {
        @Override
        public Map<String, String> getConfigOverrides() {
            return settings("renewed.pem");
        }
    }

    @TestHTTPResource(value = "samples", tls = true)
    URI samples;

    static Map<String, String> settings(String file) {
        String pem = Certificates.install("server", file);
        return Map.of(
                "quarkus.tls.key-store.pem.0.cert",
                pem,
                "quarkus.tls.key-store.pem.0.key",
                pem,
                "quarkus.tls.reload-period",
                "1s",
                "quarkus.http.test-ssl-port",
                "0");
    }

    static int status(HttpClient client, URI address) throws IOException, InterruptedException {
        return client.send(HttpRequest.newBuilder(address).timeout(LONGEST).build(), BodyHandlers.discarding())
                .statusCode();
    }

    @Test
    void aNewCertificateIsServedWithoutARestartAndOpenConnectionsGoOn() throws Exception {
        try (HttpClient before = Certificates.client("server", null);
                HttpClient after = Certificates.client("successor", null)) {
            assertThat(status(before, samples)).isEqualTo(200);
            assertThatThrownBy(() -> status(after, samples)).isInstanceOf(IOException.class);

            Certificates.install("successor", "renewed.pem");

            Awaitility.await().atMost(LONGEST).ignoreExceptions().until(() -> status(after, samples) == 200);
            assertThat(status(before, samples)).isEqualTo(200);
        }
    }
}
