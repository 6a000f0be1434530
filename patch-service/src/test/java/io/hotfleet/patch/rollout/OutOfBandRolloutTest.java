package io.hotfleet.patch.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.patch.testing.Api;
import io.quarkus.test.junit.QuarkusTest;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// An out-of-band hotpatch appears nine days after February's Patch Tuesday.
@QuarkusTest
class OutOfBandRolloutTest extends OwnCatalogueTest {
    private static final String KB = "KB9000210";
    private static final String FIX = FEBRUARY + "-" + KB;
    private static final Duration UNTIL_FIX = Duration.ofDays(9);
    private static final List<String> ALL = List.of("a", "b", "c", "d");

    @BeforeEach
    void importReleases() {
        releases.january().february().outOfBandHotpatch("2025-02-20", KB);
    }

    @Test
    void itNeedsItsOwnApproval() {
        upToDate("'policy': {'approvalRequired': true}");
        approve(FEBRUARY);
        settle(UNTIL_FIX);
        assertThat(status(FIX)).isEqualTo("HELD APPROVAL");
        assertThat(fleet.rollout(FIX).get("kb").asText()).isEqualTo(KB);

        approve(FIX);
        settle(Duration.ZERO);

        assertThat(fleet.open()).hasSize(4);
    }

    private void upToDate(String fields) {
        inFebruary(fields)
                .having(ImportedReleases.PRODUCT, "KB9000201")
                .machines(null, ALL)
                .entitled(ALL);
        settle(Duration.ZERO);
    }

    private void approve(String rollout) {
        Api.put(fleet.path("/approvals/" + rollout), Map.of("reference", "CHG1"))
                .ok();
    }
}
