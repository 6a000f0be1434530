package io.hotfleet.cli.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Base64;
import org.junit.jupiter.api.Test;

class LauncherArgumentsTest {
    @Test
    void everyArgumentIsRestored() {
        assertThat(LauncherArguments.decode(packed("R&D Süd\0\0--dry-run\0\0")))
                .containsExactly("R&D Süd", "", "--dry-run", "");
        assertThat(LauncherArguments.decode(packed(""))).isEmpty();
    }

    @Test
    void damagedArgumentsAreNotRunInPart() {
        for (String damaged : new String[] {packed("hold\0--dry"), packed("hold\0") + "?"}) {
            assertThat(LauncherArguments.decode(damaged)).containsExactly(damaged);
        }
    }

    private static String packed(String text) {
        return "base64-arguments:" + Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
    }
}
