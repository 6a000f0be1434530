package io.hotfleet.patch.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.patch.testing.Api;
import io.quarkus.test.junit.QuarkusTest;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// What is not known never causes a restart.
@QuarkusTest
class UnknownFactsTest extends OwnCatalogueTest {
    private static final List<String> A = List.of("a");
    private static final String SINCE = "2025-02-01T00:00:00Z";
    private static final String LATER = "2025-12-01T00:00:00Z";

    @BeforeEach
    void importReleases() {
        releases.january().february();
    }

    @Test
    void aMachineThatIsRegisteredBeforeItsEntitlementWaitsForIt() {
        inFebruary("").machines(null, A);
        settle(MINUTES);
        assertThat(fleet.open()).isEmpty();
        assertThat(status(FEBRUARY)).isEqualTo("HELD ENTITLEMENT_MISSING");

        fleet.entitled(A);
        settle(Duration.ZERO);

        assertThat(fleet.open()).containsExactly("a KB9000201");
    }

    @Test
    void anExpiredEntitlementHoldsTheMachine() {
        inFebruary("").machines(null, A).entitled(A, SINCE, "2025-02-12T00:00:00Z", Map.of());
        settle(MINUTES);

        assertThat(fleet.open()).isEmpty();
        assertThat(status(FEBRUARY)).isEqualTo("HELD ENTITLEMENT_EXPIRED");
    }

    @Test
    void anEntitlementThatBeginsLaterEndsTheWaitThen() {
        inFebruary("").machines(null, A).entitled(A, "2025-02-12T13:00:00Z", LATER, Map.of());
        settle(MINUTES);
        assertThat(fleet.open()).isEmpty();

        settle(Duration.ofHours(1));

        assertThat(fleet.open()).containsExactly("a KB9000201");
    }

    @Test
    void unknownGatesHoldTheMachine() {
        inFebruary("")
                .machines(null, A)
                .entitled(A, SINCE, LATER, Map.of("hotpatch", false, "gates", List.of("ARC"), "unknown", true));
        settle(MINUTES);

        assertThat(fleet.open()).isEmpty();
        assertThat(status(FEBRUARY)).isEqualTo("HELD ELIGIBILITY_UNKNOWN");
    }

    @Test
    void aMachineThatIsNotEligibleGetsTheCumulativeUpdate() {
        inFebruary("").machines(null, A).entitled(A, SINCE, LATER, NOT_ELIGIBLE);
        settle(MINUTES);

        assertThat(fleet.open()).containsExactly("a KB9000202 restart");
    }

    @Test
    void aCumulativeUpdateThatIsImportedBeforeItsHotpatchRestartsOnlyMachinesThatAreNotEligible() {
        releases.only("2025-03-11", "CUMULATIVE", "KB9000302");
        inFebruary("").having(ImportedReleases.PRODUCT, "KB9000201").machines(null, List.of("a", "b", "unentitled"));
        fleet.entitled(A).entitled(List.of("b"), SINCE, LATER, NOT_ELIGIBLE);
        settle(Duration.ofDays(28));
        assertThat(fleet.open()).containsExactly("b KB9000302 restart");
        fleet.commands().forEach(fleet::done);
        settle(MINUTES);
        assertThat(status("2025-03-test-server")).isEqualTo("HELD HOTPATCH_MISSING");

        releases.only("2025-03-11", "HOTPATCH", "KB9000301");
        settle(Duration.ZERO);

        assertThat(fleet.open()).containsExactly("a KB9000301");
    }

    @Test
    void aBaselineNeedsNoEntitlement() {
        releases.baseline("2025-03-11", "KB9000300");
        inFebruary("").machines(null, A);
        settle(MINUTES);

        settle(Duration.ofDays(28));

        assertThat(fleet.open()).containsExactly("a KB9000300 restart");
    }

    @Test
    void aMachineThatIsOffTheTrackNeedsNoEntitlement() {
        releases.month("2025-03-11", "KB9000301", "KB9000302");
        inFebruary("").having(ImportedReleases.PRODUCT, "KB9000202").machines(null, A);

        settle(Duration.ofDays(28));

        assertThat(fleet.open()).containsExactly("a KB9000302 restart");
    }

    @Test
    void anUnknownUpdateHoldsWhatTheMachineMayHaveAlreadyButNotLaterReleases() {
        releases.month("2025-03-11", "KB9000301", "KB9000302");
        inFebruary("'strategy': 'CUMULATIVE'")
                .having(ImportedReleases.PRODUCT, "unknown")
                .machines(null, A);
        settle(MINUTES);
        assertThat(fleet.open()).isEmpty();
        assertThat(status(FEBRUARY)).isEqualTo("HELD INSTALLED_UNKNOWN");

        settle(Duration.ofDays(28));

        assertThat(fleet.open()).containsExactly("a KB9000302 restart");
    }

    @Test
    void anUnknownTrackHoldsTheMachineUntilItReportsItsBaseline() {
        releases.month("2025-03-11", "KB9000301", "KB9000302");
        inFebruary("")
                .having(ImportedReleases.PRODUCT, "unknown")
                .machines(null, A)
                .entitled(A);
        settle(Duration.ofDays(28));
        assertThat(fleet.open()).isEmpty();
        assertThat(status("2025-03-test-server")).isEqualTo("HELD TRACK_UNKNOWN");

        fleet.report("a", Map.of("outcome", "INSTALLED", "kb", ImportedReleases.BASELINE));
        settle(MINUTES);

        assertThat(fleet.open()).containsExactly("a KB9000301");
    }

    @Test
    void anotherInstallerGetsNoSlotUntilTheEntitlementArrives() {
        inFebruary("'policy': {'installer': 'external'}").machines(null, A);
        Api.Answer refused = fleet.slot("a");
        assertThat(refused.status()).isEqualTo(409);
        assertThat(refused.body().get("detail").asText()).contains("a has no entitlement");

        fleet.entitled(A).slot("a").ok();
    }
}
