package io.hotfleet.cli.connection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.hotfleet.access.SigningKey;
import io.hotfleet.stack.Home;
import io.hotfleet.stack.Service;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConnectionTest {
    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource({
        "https://{service}.example, Bearer secret",
        "https://{service}.example/, Bearer secret",
        "http://{service}.example,",
        "https://{service}.example:8443,",
        "https://{service}.example.invalid,",
        "https://{service}.example/other,"
    })
    void savedTokenGoesOnlyToTheSavedAddress(String server, String authorization) {
        Home home = new Home(folder, folder);
        login("https://{service}.example").with(Optional.of("secret")).save(home);

        try (Connection connection = Connection.withSavedToken(login(server), Login.saved(home))) {
            assertThat(request(connection).headers().firstValue("Authorization"))
                    .isEqualTo(Optional.ofNullable(authorization));
        }
    }

    @Test
    void damagedLoginIsReportedWithoutItsContent() throws IOException {
        Home home = new Home(folder, folder);
        Files.writeString(Login.file(home), "{\"token\": secret");

        assertThatThrownBy(() -> Login.saved(home))
                .hasMessageContaining("hotfleet logout")
                .hasMessageNotContaining("secret");
    }

    /// The script prints what `kubectl get secret -o json` and `kubectl port-forward` are documented to print.
    @Test
    void kubectlSuppliesTheAddressAndTheToken() throws IOException {
        String key = Base64.getEncoder()
                .encodeToString(SigningKey.generate().secret().getBytes(StandardCharsets.UTF_8));
        Path script = Files.writeString(folder.resolve("kubectl"), """
                case "$*" in
                  'get secret hotfleet-access -o json') echo '{"data": {"signing-key.json": "%s"}}' ;;
                  'port-forward service/patch-service :80') echo 'Forwarding from 127.0.0.1:43210 -> 8082'; cat ;;
                esac
                """.formatted(key));

        try (Connection connection = Connection.to(Login.through("sh " + script), Optional.empty())) {
            HttpRequest request = request(connection);

            assertThat(request.uri()).hasToString("http://127.0.0.1:43210/api/v1/fleets");
            assertThat(request.headers().firstValue("Authorization").orElseThrow())
                    .startsWith("Bearer ey");
            assertThatThrownBy(() -> connection.client(Service.LICENSING).request("api/v1/fleets"))
                    .hasMessageEndingWith("service/licensing-service :80' exited without forwarding a port");
        }
    }

    @ParameterizedTest
    @CsvSource({"404, true", "500, false"})
    void aServerErrorIsNoWrongAddress(int status, boolean wrong) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            exchange.sendResponseHeaders(status, -1);
            exchange.close();
        });
        server.start();
        try {
            assertThatThrownBy(() ->
                            login("http://127.0.0.1:" + server.getAddress().getPort()))
                    .matches(failure -> failure.getMessage().contains("is not patch-service") == wrong);
        } finally {
            server.stop(0);
        }
    }

    private static Login login(String server) {
        return Login.at(Addresses.of(List.of(server)));
    }

    private static HttpRequest request(Connection connection) {
        return connection.client(Service.PATCH).request("api/v1/fleets").build();
    }
}
