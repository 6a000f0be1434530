package io.hotfleet.assessment;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.domain.catalog.Catalogue;
import io.hotfleet.domain.catalog.Release;
import io.hotfleet.inventory.Fleet;
import io.hotfleet.inventory.Source;
import io.hotfleet.inventory.reader.FleetReader;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class InstalledBuildsTest {
    private static final Instant AT = Instant.parse("2025-11-15T00:00:00Z");
    private static final Catalogue CATALOGUE = Catalogue.of(List.of(
            row("windows-server-2025", "BASELINE", "KB5066835", 26100, 6899),
            row("windows-server-2025", "OUT_OF_BAND", "KB5070881", 26100, 6905),
            row("windows-server-2025", "OUT_OF_BAND", "KB5070893", 26100, 6905),
            row("windows-11-24h2", "BASELINE", "KB5066835", 26100, 6899),
            row("windows-server-2022-azure-edition", "HOTPATCH", "KB5065306", 20348, 4106)));

    @ParameterizedTest(name = "{0} {1}: {2}")
    @CsvSource({
        "serverdatacenter, 10.0.26100.6899, KB5066835",
        "serverdatacenter, 10.0.26100, unknown",
        "serverdatacenter, 10.0.26100.6905, unknown",
        "serverdatacenter, 10.0.26100.6906, unknown",
        "enterprise, 10.0.26200.6899, KB5066835",
        "serverturbine, 10.0.20348.4106, KB5065306",
        "serverstandard, 10.0.20348.4106, unknown"
    })
    void aBuildThatStandsForOneReleaseTellsTheKb(String edition, String version, String kb) {
        Fleet fleet = recognised(edition, version);

        assertThat(fleet.machines().getFirst().facts().kb()).isEqualTo(kb);
        assertThat(fleet.machines().getFirst().facts().installed()).isNull();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"6905 | may be KB5070881 or KB5070893", "6906 | is not in the catalogue"})
    void whatABuildDoesNotTellIsSaid(String revision, String told) {
        Fleet fleet = recognised("serverdatacenter", "10.0.26100." + revision);

        assertThat(fleet.conflicts())
                .containsExactly(
                        "windows-server-2025: build 26100." + revision + " " + told + ", so the KB is unknown: A");
    }

    @Test
    void aFleetThatTellsNoBuildIsLeftAlone() {
        Fleet fleet = FleetReader.read(List.of(source("fleet.yaml", "fleet: f\nservers: [a]\n")));

        assertThat(InstalledBuilds.recognised(fleet, CATALOGUE, AT)).isSameAs(fleet);
    }

    @ParameterizedTest(name = "{0} asked about in {1}: {2}")
    @CsvSource({"KB5066835, 2025-09-30, ", "KB5066835, 2025-10-01, KB5066835", "KB5070881, 2025-01-01, "})
    void whatAppearedLaterTellsNothingOfTheMonthThatIsAskedAbout(String installed, LocalDate asked, String kb) {
        Fleet fleet = FleetReader.read(
                List.of(source("fleet.yaml", "fleet: f\nservers: [{name: a, kb: " + installed + "}]\n")));

        Instant at = asked.atStartOfDay(ZoneOffset.UTC).toInstant();
        Fleet then = InstalledBuilds.atStart(fleet, CATALOGUE, at);
        Fleet checked = InstalledBuilds.recognised(fleet, CATALOGUE, at);

        assertThat(then.machines().getFirst().facts().kb()).isEqualTo(kb);
        assertThat(checked.machines().getFirst().facts().kb()).isEqualTo(kb == null ? "unknown" : kb);
        assertThat(then.conflicts()).hasSize(kb == null ? 1 : 0).allMatch(line -> line.contains("appeared in 2025-10"));
    }

    private static Fleet recognised(String edition, String version) {
        Source graph = source("graph.json", """
                [{"id": "/a", "name": "A", "type": "microsoft.hybridcompute/machines", "properties": {"status": "Connected",
                  "osEdition": "%s", "osVersion": "%s"}}]""".formatted(edition, version));
        return InstalledBuilds.recognised(FleetReader.read(List.of(graph)), CATALOGUE, AT);
    }

    private static Source source(String name, String text) {
        return new Source(name, () -> new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)));
    }

    private static Release row(String product, String kind, String kb, int build, int revision) {
        return new Release(
                product,
                YearMonth.of(2025, 10),
                LocalDate.of(2025, 10, 14),
                Release.Kind.valueOf(kind),
                kb,
                build,
                revision,
                true,
                Release.Restart.ALWAYS,
                Release.TrackEffect.SETS,
                kb,
                "primary",
                "test",
                null,
                null);
    }
}
