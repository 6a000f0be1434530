package io.hotfleet.console.session;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SignInLinksTest {
    private static final Instant NOW = Instant.parse("2026-01-13T18:00:00Z");

    @Test
    void aLinkWorksOnceWithinFifteenMinutes(@TempDir Path folder) throws IOException {
        SignInLinks links = new SignInLinks(() -> Optional.of(folder), Clock.fixed(NOW, ZoneOffset.UTC));
        for (int minutes : new int[] {14, 15}) {
            Path file = Files.writeString(folder.resolve(Sha256.of("code" + minutes)), "token");
            Files.setLastModifiedTime(file, FileTime.from(NOW.minus(Duration.ofMinutes(minutes))));
        }

        assertThat(links.redeem("code14")).contains("token");
        assertThat(links.redeem("code14")).isEmpty();
        assertThat(links.redeem("code15")).isEmpty();
        assertThat(folder).isEmptyDirectory();
    }
}
