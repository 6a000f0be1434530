package io.hotfleet.patch.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.patch.testing.Api;
import io.quarkus.test.junit.QuarkusTest;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/// A fleet notices changes of the catalogue. Rounds follow without delay, so that the sweep cannot be the cause.
@QuarkusTest
class CatalogueChangeTest extends OwnCatalogueTest {
    @Test
    void anUpToDateFleetGetsAMonthThatIsImportedLater() {
        releases.january();
        inFebruary("'strategy': 'CUMULATIVE'").machines(null, List.of("a"));
        settle(MINUTES);

        releases.february();
        settle(Duration.ZERO);

        assertThat(fleet.open()).containsExactly("a KB9000202 restart");
    }

    @Test
    void anUpToDateFleetGetsAnOutOfBandHotpatchThatIsImportedLater() {
        releases.january();
        inFebruary("").machines(null, List.of("a")).entitled(List.of("a"));
        settle(MINUTES);

        releases.outOfBandHotpatch("2025-01-20", "KB9000110");
        settle(Duration.ZERO);

        assertThat(fleet.open()).containsExactly("a KB9000110");
    }

    @Test
    void aReleaseThatIsImportedAheadOfItsDateIsInstalledOnThatDate() {
        releases.january();
        inFebruary("").machines(null, List.of("a")).entitled(List.of("a"));
        settle(MINUTES);
        releases.month("2025-02-13", "KB9000201", "KB9000202");
        settle(Duration.ZERO);
        assertThat(fleet.open()).isEmpty();

        settle(Duration.ofDays(2));

        assertThat(fleet.open()).containsExactly("a KB9000201");
    }

    @Test
    void anImportBetweenOlderReleasesDoesNotSkipThePilotRing() {
        releases.january().month("2025-03-11", "KB9000301", "KB9000302");
        inFebruary("'policy': {'rings': [{'sharePercent': 25, 'soakMinutes': 60}, {'sharePercent': 100}]}")
                .machines(null, List.of("a", "b", "c", "d"))
                .entitled(List.of("a", "b", "c", "d"));
        settle(Duration.ofHours(2));
        releases.outOfBandHotpatch("2025-01-20", "KB9000110");
        settle(MINUTES);

        assertThat(fleet.open()).hasSize(1);
    }

    @Test
    void aRolloutWhoseReleasesAreDeletedIsHeldUntilTheyReturn() {
        releases.january().february();
        inFebruary("'policy': {'approvalRequired': true}")
                .machines(null, List.of("a"))
                .entitled(List.of("a"));
        settle(MINUTES);
        releases.remove("KB9000202");
        releases.remove("KB9000201");
        Api.put(fleet.path("/policy"), "{\"approvalRequired\": false}").ok();
        settle(Duration.ZERO);
        assertThat(status(FEBRUARY)).isEqualTo("HELD RELEASE_REMOVED");

        releases.february();
        settle(Duration.ZERO);

        assertThat(fleet.open()).containsExactly("a KB9000201");
        assertThat(status(FEBRUARY)).isEqualTo("RUNNING NODE_REPORT");
    }
}
