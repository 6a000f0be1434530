package io.hotfleet.stack.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.stack.Service;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ServiceSettingsTest {
    @Test
    void onlyPatchServiceReadsTheMailersSettings(@TempDir Path folder) {
        ServiceSettings settings = new ServiceSettings(folder.resolve("a,b/settings.properties"));

        settings.write(Map.of("quarkus.mailer.host", "mail.example", "quarkus.log.level", "INFO"));

        assertThat(names(settings, Service.PATCH)).containsExactly("quarkus.log.level", "quarkus.mailer.host");
        assertThat(names(settings, Service.CONSOLE)).containsExactly("quarkus.log.level");
    }

    @Test
    void patchServiceDoesNotReadLicensingSettingsThatItWouldRefuse(@TempDir Path folder) {
        ServiceSettings settings = new ServiceSettings(folder.resolve("settings.properties"));

        settings.write(Map.of("hotfleet.licensing.token.live-validity", "P2D", "hotfleet.licensing.keys-pause", "2s"));

        assertThat(names(settings, Service.PATCH)).containsExactly("hotfleet.licensing.keys-pause");
        assertThat(names(settings, Service.LICENSING)).contains("hotfleet.licensing.token.live-validity");
    }

    private static List<String> names(ServiceSettings settings, Service service) {
        return Stream.of(settings.locations(service).split(","))
                .map(location -> new PropertiesFile(Path.of(URI.create(location))))
                .flatMap(file -> file.read().orElseThrow().keySet().stream())
                .toList();
    }
}
