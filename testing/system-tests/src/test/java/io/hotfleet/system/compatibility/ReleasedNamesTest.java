package io.hotfleet.system.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.system.stack.Cli;
import java.io.IOException;
import java.util.Set;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The promises that can be checked from the checkout alone.
@Tag("unit")
class ReleasedNamesTest {
    private static Release release;
    private static Migrations migrations;
    private static Set<String> names;

    @BeforeAll
    static void readCheckout() throws IOException {
        release = Release.newest();
        Checkout today = Checkout.of(Cli.ROOT);
        migrations = Migrations.of(today);
        names = PublicNames.of(today);
    }

    @Test
    void releasedMigrationsAreUnchangedAndNewOnesAreNumberedAboveThem() throws IOException {
        Migrations released = Migrations.parse(release.lines("migrations.txt"));

        assertThat(released.checksums()).isNotEmpty();
        assertThat(migrations.conflictsWith(released)).isEmpty();
    }

    @Test
    void settingsProblemTypesKustomizePathsAndScriptParametersRemain() throws IOException {
        assertThat(release.lines("names.txt")).isNotEmpty();
        assertThat(Breaks.ofCheckout().withoutStep(PublicNames.removed(release.lines("names.txt"), names)))
                .isEmpty();
    }
}
