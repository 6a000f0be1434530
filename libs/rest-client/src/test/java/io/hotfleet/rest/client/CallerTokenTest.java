package io.hotfleet.rest.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.smallrye.config.SmallRyeConfigBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CallerTokenTest {
    @Test
    void aTokenThatTakesTheFilesPlaceIsShownASecondLater(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("token"), "first\n");
        CallerToken caller = CallerToken.of(new SmallRyeConfigBuilder()
                .addDiscoveredConverters()
                .withDefaultValue("hotfleet.call.token-file", file.toString())
                .build());
        assertThat(caller.token(0)).isEqualTo("first");

        Files.writeString(file, "second\n");

        assertThat(caller.token(Duration.ofSeconds(1).toNanos())).isEqualTo("second");
    }
}
