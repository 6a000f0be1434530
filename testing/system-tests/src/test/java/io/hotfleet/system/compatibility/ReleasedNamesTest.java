package io.hotfleet.system.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.system.stack.Cli;
import java.io.IOException;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// The promises that can be checked from the checkout alone.
@Tag("unit")
class ReleasedNamesTest {
    private static Checkout today;

    @BeforeAll
    static void readCheckout() throws IOException {
        today = Checkout.of(Cli.ROOT);
    }

    @ParameterizedTest
    @MethodSource("io.hotfleet.system.compatibility.Release#all")
    void releasedMigrationsAreUnchangedAndNewOnesAreNumberedAboveThem(Release release) throws IOException {
        Migrations released = Migrations.parse(release.lines("migrations.txt"));

        assertThat(released.checksums()).isNotEmpty();
        assertThat(Migrations.of(today).conflictsWith(released)).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("io.hotfleet.system.compatibility.Release#all")
    void settingsProblemTypesKustomizePathsAndScriptParametersRemain(Release release) throws IOException {
        assertThat(release.lines("names.txt")).isNotEmpty();
        assertThat(release.unlisted(PublicNames.removed(release.lines("names.txt"), PublicNames.of(today))))
                .isEmpty();
    }
}
