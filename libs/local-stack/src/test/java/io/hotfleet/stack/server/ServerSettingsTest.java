package io.hotfleet.stack.server;

import static io.hotfleet.stack.server.ServerSetting.IMPORT_EVERY;
import static io.hotfleet.stack.server.ServerSetting.TLS_CERT;
import static io.hotfleet.stack.server.ServerSetting.TLS_KEY;
import static io.hotfleet.stack.server.ServerSetting.URL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hotfleet.stack.Failure;
import io.hotfleet.stack.Home;
import io.hotfleet.stack.process.PortPlan;
import java.net.URI;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ServerSettingsTest {
    private final ServerSettings saved = ServerSettings.NONE.with(
            Map.of(URL, "https://localhost", TLS_CERT, "/a.crt", TLS_KEY, "/a.key", IMPORT_EVERY, "6h"));

    @TempDir
    Path folder;

    @Test
    void savedSettingsAreReadBackAndReachTheServices() {
        Home home = new Home(folder, folder);

        saved.save(home);

        assertThat(ServerSettings.read(home)).isEqualTo(saved);
        assertThat(ServerEnvironment.of(home, saved).variables())
                .containsEntry("HOTFLEET_RELEASES_IMPORT_EVERY", "PT6H");
    }

    @Test
    void optionChangesOnlyItselfAndWhatDependsOnIt() {
        assertThat(saved.with(Map.of(URL, "https://localhost:8443")).values()).containsKeys(TLS_CERT, TLS_KEY);
        assertThat(saved.with(Map.of(TLS_CERT, "/a.crt"))).isEqualTo(saved);
        assertThat(saved.with(Map.of(TLS_CERT, "/b.pfx")).values()).doesNotContainKey(TLS_KEY);
        assertThat(saved.with(Map.of(URL, "off"))).hasToString("--import-every 6h");
    }

    @ParameterizedTest
    @CsvSource({
        "https://LocalHost:8443/, https://localhost:8443, 127.0.0.1, 8443",
        "https://localhost.:443, https://localhost, 127.0.0.1, 443",
        "https://[::1]:1443, https://[::1]:1443, ::1, 1443",
        "https://localhost.example, https://localhost.example, 0.0.0.0, 443"
    })
    void addressDecidesWhereTheGatewayWouldListen(String given, URI normal, String address, int port) {
        URI url = ServerSettings.NONE.with(Map.of(URL, given)).url().orElseThrow();
        GatewayLaunch launch = new GatewayLaunch(new Home(folder, folder), url, new PortPlan(0, Map.of()));

        assertThat(url).isEqualTo(normal);
        assertThat(launch.listenAddress()).isEqualTo(address);
        assertThat(launch.port()).isEqualTo(port);
    }

    @ParameterizedTest
    @CsvSource({
        "URL, http://localhost, an https address",
        "URL, https://localhost/hotfleet, without a path",
        "URL, https://me@localhost, an https address",
        "URL, https://localhost:70000, 1 to 65535",
        "TLS_CERT, a.crt, --tls-cert requires --url",
        "BACKUP_KEEP, 0, from 1 to 999",
        "BACKUP_EVERY, daily, 6h or 1d",
        "IMPORT_EVERY, 14m, at least 15 minutes"
    })
    void invalidOptionIsRefused(ServerSetting setting, String value, String message) {
        assertThatThrownBy(() -> ServerSettings.NONE.with(Map.of(setting, value)))
                .isInstanceOf(Failure.class)
                .hasMessageContaining(message);
    }
}
