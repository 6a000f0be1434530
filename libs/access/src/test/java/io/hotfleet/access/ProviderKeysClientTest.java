package io.hotfleet.access;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.hotfleet.proxy.ProxyDouble;
import io.hotfleet.proxy.ProxyRefused;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Map;
import org.jose4j.http.SimpleResponse;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProviderKeysClientTest {
    private static final String KEYS = "{\"keys\":[]}";
    private static final String BEHIND_PROXY = "http://id.example.test";

    private HttpServer provider;
    private ProxyDouble proxy;

    @BeforeEach
    void start() throws IOException {
        provider = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        serve("/keys", 200, "Cache-Control", "max-age=60", KEYS);
        serve("/moved", 302, "Location", "/keys", "moved");
        serve("/loop", 302, "Location", "/loop", "moved");
        serve("/scheme", 302, "Location", "https://127.0.0.1:" + port() + "/keys", "moved");
        serve("/broken", 500, "Location", "/keys", KEYS);
        serve("/large", 200, "Cache-Control", "no-store", " ".repeat(ProviderKeysClient.BYTES_MAX + 1));
        provider.start();
        proxy = new ProxyDouble(port());
    }

    @AfterEach
    void stop() {
        proxy.close();
        provider.stop(0);
    }

    @Test
    void keysAndRedirectsGoThroughTheProxy() throws IOException {
        SimpleResponse response = patientClient(proxy.environment()).get(BEHIND_PROXY + "/moved");

        assertThat(response.getBody()).isEqualTo(KEYS);
        assertThat(response.getHeaderValues("cache-control")).containsExactly("max-age=60");
        assertThat(proxy.requests()).containsExactly("GET " + BEHIND_PROXY + "/moved", "GET " + BEHIND_PROXY + "/keys");
    }

    @Test
    void wrongProxyPasswordIsReported() {
        ProviderKeysClient client = patientClient(proxy.environment("wrong"));

        assertThatThrownBy(() -> client.get(BEHIND_PROXY + "/keys")).isInstanceOf(ProxyRefused.class);
    }

    @Test
    void malformedProxyFailsTheFetchButNotTheStart() {
        ProviderKeysClient client = patientClient(Map.of("HTTP_PROXY", "socks5://" + proxy.address()));

        assertThatThrownBy(() -> client.get("http://127.0.0.1:" + port() + "/keys"))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("HTTP_PROXY");
    }

    @ParameterizedTest
    @CsvSource({"/loop, more than 3 redirects", "/scheme, another scheme", "/broken, HTTP 500", "/large, exceeds"})
    void unusableResponseIsAnIoFailure(String path, String reason) {
        assertThatThrownBy(() -> patientClient(Map.of()).get("http://127.0.0.1:" + port() + path))
                .isInstanceOf(IOException.class)
                .hasMessageContaining(reason);
    }

    /// None of these tests is about the time limit, which a busy host can exceed.
    private static ProviderKeysClient patientClient(Map<String, String> environment) {
        return new ProviderKeysClient(environment, Duration.ofMinutes(5));
    }

    private int port() {
        return provider.getAddress().getPort();
    }

    private void serve(String path, int status, String header, String value, String body) {
        provider.createContext(path, exchange -> {
            try (exchange) {
                exchange.getResponseHeaders().set(header, value);
                exchange.sendResponseHeaders(status, body.length());
                exchange.getResponseBody().write(body.getBytes(UTF_8));
            }
        });
    }
}
