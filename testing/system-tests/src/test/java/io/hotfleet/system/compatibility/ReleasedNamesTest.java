package io.hotfleet.system.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.system.stack.Cli;
import java.io.IOException;
import java.util.Set;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// The promises that can be checked from the checkout alone.
@Tag("unit")
class ReleasedNamesTest {
    private static Migrations migrations;
    private static Set<String> names;

    @BeforeAll
    static void readCheckout() throws IOException {
        Checkout today = Checkout.of(Cli.ROOT);
        migrations = Migrations.of(today);
        names = PublicNames.of(today);
    }

    @ParameterizedTest
    @MethodSource("io.hotfleet.system.compatibility.Release#all")
    void releasedMigrationsAreUnchangedAndNewOnesAreNumberedAboveThem(Release release) throws IOException {
        Migrations released = Migrations.parse(release.lines("migrations.txt"));

        assertThat(released.checksums()).isNotEmpty();
        assertThat(migrations.conflictsWith(released)).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("io.hotfleet.system.compatibility.Release#all")
    void settingsProblemTypesKustomizePathsAndScriptParametersRemain(Release release) throws IOException {
        assertThat(release.lines("names.txt")).isNotEmpty();
        assertThat(release.unlisted(PublicNames.removed(release.lines("names.txt"), names)))
                .isEmpty();
    }
}
