package io.hotfleet.rest.filter;

import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quarkus.test.common.http.TestHTTPResource;
import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.QuarkusTestProfile;
import io.quarkus.test.junit.TestProfile;
import io.vertx.core.http.HttpServerOptions;
import jakarta.inject.Inject;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.NullSource;
import org.junit.jupiter.params.provider.ValueSource;

@QuarkusTest
@TestProfile(MutualTlsTest.Mutual.class)
class MutualTlsTest {
    public static final class Mutual implements QuarkusTestProfile {
        @Override
        public Map<String, String> getConfigOverrides() {
            Map<String, String> settings = new HashMap<>(HttpsTest.settings("mutual.pem"));
            settings.put("quarkus.tls.trust-store.pem.certs", Certificates.install("node", "trusted.pem"));
            settings.put("hotfleet.http.mutual-tls", "true");
            return settings;
        }
    }

    @TestHTTPResource(value = "samples", tls = true)
    URI samples;

    @Inject
    MutualTls mutual;

    @Test
    void aNodeWithItsCertificateIsAnswered() throws Exception {
        try (HttpClient node = Certificates.client("server", "node")) {
            assertThat(HttpsTest.status(node, samples)).isEqualTo(200);
        }
    }

    @ParameterizedTest
    @NullSource
    @ValueSource(strings = "stranger")
    void nobodyElseIs(String certificate) throws Exception {
        try (HttpClient other = Certificates.client("server", certificate)) {
            assertThatThrownBy(() -> HttpsTest.status(other, samples)).isInstanceOf(IOException.class);
        }
    }

    /// This application has no health checks: a probe that is let in finds nothing.
    @ParameterizedTest
    @CsvSource({"/samples, 403", "/q/health/../../samples, 403", "/q/health/live, 404"})
    void thePlainPortIsForProbesAlone(String path, int status) {
        given().get(path).then().statusCode(status);
    }

    @Test
    void withoutATrustStoreTheServerDoesNotStart() {
        assertThatThrownBy(() -> mutual.customizeHttpsServer(new HttpServerOptions()))
                .hasMessageContaining("quarkus.tls.trust-store");
    }
}
