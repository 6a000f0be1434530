package io.hotfleet.assessment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hotfleet.domain.catalog.Catalogue;
import io.hotfleet.domain.eligibility.Status;
import io.hotfleet.inventory.Fleet;
import io.hotfleet.inventory.Source;
import io.hotfleet.inventory.vendor.VendorFiles;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PatchLevelsTest {
    private static final Assessments SHIPPED = new Assessments(VendorFiles.shipped());
    private static final Instant NOVEMBER = Instant.parse("2026-11-20T00:00:00Z");

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            2026-11-09 | kb: up-to-date                       | KB5126646 | ELIGIBLE
            2026-11-11 | kb: Up to date                       | KB5131077 | ELIGIBLE
            2026-11-11 | kb: up-to-date, vbs: configured      | KB5131080 | BLOCKED
            2026-11-11 | kb: up-to-date, vbs: unknown         |           | UNKNOWN
            2026-11-11 | kb: one-month-behind                 | KB5126646 | ELIGIBLE
            2026-11-09 | kb: one-month-behind                 | KB5122871 | BLOCKED
            2025-11-01 | kb: up-to-date, build: "26100.2605"  | KB5048667 | BLOCKED
            2030-04-20 | kb: up-to-date                       |           | ELIGIBLE
            2030-05-20 | kb: one-month-behind                 |           | ELIGIBLE
            """)
    void aLevelStandsForTheReleaseOfTheDay(String day, String facts, String kb, Status status) {
        Instant at = Instant.parse(day + "T00:00:00Z");
        Catalogue catalogue = VendorFiles.shipped().catalogue();

        Fleet fleet = InstalledBuilds.recognised(SHIPPED.fleet(file(facts), true), catalogue, at);

        assertThat(fleet.machines().getFirst().facts().kb()).isEqualTo(kb);
        assertThat(Assessor.assess(fleet, catalogue, at).of(0).status()).isEqualTo(status);
    }

    @Test
    void oneMonthBehindAPlannedBaselineIsOffTheTrack() {
        assertThat(SHIPPED.check(file("kb: one-month-behind"), true, Instant.parse("2030-04-20T00:00:00Z"))
                        .eligibility()
                        .blocked())
                .isOne();
    }

    @Test
    void aLevelIsNoEvidenceOfCompliance() {
        assertThat(SHIPPED.compliance(file("kb: up-to-date"), true, NOVEMBER))
                .isEqualTo(SHIPPED.compliance(file("kb: unknown"), true, NOVEMBER));
    }

    @Test
    void anotherWordIsRefusedWithTheAcceptedOnes() {
        assertThatThrownBy(() -> SHIPPED.fleet(file("kb: latest"), true))
                .hasMessageContaining("up-to-date, one-month-behind");
    }

    private static List<Source> file(String facts) {
        byte[] yaml = "defaults: {hotpatching: enabled}\nservers: [{name: a, %s}]"
                .formatted(facts)
                .getBytes(StandardCharsets.UTF_8);
        return List.of(new Source("fleet.yaml", () -> new ByteArrayInputStream(yaml)));
    }
}
