package io.hotfleet.rehearsal;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The headline of whole rehearsals, as the JSON report contains it.
class HeadlineTest {
    @Test
    void pastYearSaysSoAndNamesTheCurrentPrice() {
        assertThat(headline(Rehearsal.ofFiles(Rehearsal.ROOT.resolve("examples/contoso.yaml"))))
                .startsWith(
                        "Hotpatching saves 992 restarts in 2025 at a cost of USD 9,796.65.",
                        "This period is in the past. For current figures, rehearse the next twelve months (--next).",
                        "The price has changed: hotpatching has been free since 2026-05-19.",
                        "Half of the updates protect their server within 1.0 days of the release, and the last after 4.3 days. In the first month, the pace is set by a wait of 1 day for the soak of ring pilot and a wait of 3.1 days for the maintenance window of sql-ag-01-1 in ring broad.",
                        "124 of 134 servers can be hotpatched on 2025-01-01, and 10 more once the work list is done.");
    }

    @Test
    void unchangedPriceIsNotMentioned() {
        assertThat(headline(Rehearsal.of("{fleet: f, servers: [a]}").plan("it-administrator-2025-03")))
                .anyMatch(sentence -> sentence.contains("in the past"))
                .noneMatch(sentence -> sentence.contains("price has changed"));
    }

    @Test
    void forecastGivesTheMedianAndTheRange() {
        Rehearsal rehearsal = in2027("{fleet: f, defaults: {kb: KB5131077}, servers: ['s-[01-10]']}");
        JsonNode restarts = rehearsal.run().at("/strategies/HOTPATCH/forecast/restarts");
        int median = 120 - restarts.path("median").asInt();
        int low = 120 - restarts.path("p90").asInt();

        assertThat(low).isLessThan(80);
        assertThat(headline(rehearsal))
                .startsWith("Forecast: Hotpatching saves %d restarts (median; range %d to 80) in 2027 at no cost."
                        .formatted(median, low))
                .noneMatch(sentence -> sentence.contains("in the past") || sentence.contains("price has changed"));
    }

    @ParameterizedTest
    @CsvSource({"false, 1", "true, 12"})
    void updatesThatAServerOutOfSupportMissesAreNoSaving(boolean isLicensed, int restarts) {
        JsonNode report = in2027("""
                fleet: f
                servers: [{name: old, product: windows-server-2016, kb: up-to-date, extendedSecurityUpdates: %s}]
                """.formatted(isLicensed)).run();

        assertThat(Rehearsal.restarts(report, "CUMULATIVE")).isEqualTo(restarts);
        assertThat(Rehearsal.restarts(report, "HOTPATCH")).isEqualTo(restarts);
    }

    @Test
    void savingOfServersWithAnUnknownUpdateIsExplained() {
        assertThat(headline(in2027("{fleet: f, defaults: {kb: unknown}, servers: ['s-[01-10]']}")))
                .anyMatch(sentence -> sentence.startsWith("Forecast: Hotpatching saves"))
                .contains(
                        "None of the 10 servers is known to be ready for hotpatching on 2027-01-01.",
                        "Servers whose installed update is unknown get hotpatches after the next baseline.");
    }

    @Test
    void fleetThatIsNotEnrolledLeadsWithWhatEnrollingSaves() {
        List<String> headline = headline(in2027("""
                fleet: new
                defaults: {kb: KB5131080, arc: none, licence: disabled, optIn: false}
                servers: ["s-[001-130]"]
                """));

        assertThat(headline.getFirst())
                .startsWith("Forecast: Enrolling the fleet in hotpatching would save")
                .endsWith("to 1,040) in 2027 at no cost.");
        assertThat(headline)
                .anyMatch(sentence -> sentence.endsWith("Without it, hotpatching saves 0 restarts at no cost."));
    }

    @Test
    void enrolledPilotDoesNotHideWhatEnrollingTheRestSaves() {
        assertThat(headline(Rehearsal.of("{fleet: f, servers: [pilot, {name: 's-[1-9]', licence: disabled}]}"))
                        .getFirst())
                .startsWith("Enrolling the fleet in hotpatching would save 80 restarts in 2025 at a cost of USD");
    }

    @Test
    void mostlyEnrolledFleetLeadsWithItsOwnSaving() {
        assertThat(headline(Rehearsal.of("{fleet: f, servers: ['s-[1-9]', {name: late, optIn: false}]}")))
                .anyMatch(
                        sentence -> sentence.startsWith("With the work list done first, hotpatching saves 80 restarts"))
                .first()
                .asString()
                .startsWith("Hotpatching saves 72 restarts");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "vbs: unknown | It is unknown whether hotpatching would save restarts in 2025",
                "vbs: off | With the fleet as it is, hotpatching saves no restarts in 2025",
                "product: windows-server-2022 | With the fleet as it is, hotpatching saves no restarts in 2025"
            })
    void fleetWithoutEligibleServersIsNotPromisedASaving(String fact, String answer) {
        assertThat(headline(Rehearsal.of("{fleet: f, servers: [{name: a, %s}]}".formatted(fact)))
                        .getFirst())
                .startsWith(answer);
    }

    @Test
    void fleetThatOnlyWaitsForABaselineIsNotCalledUnenrolled() {
        assertThat(headline(in2027(
                        "{fleet: f, defaults: {kb: KB5131080}, servers: ['s-[1-9]', {name: late, optIn: false}]}")))
                .contains("Servers that are off the hotpatch track return to it with the next baseline.")
                .first()
                .asString()
                .startsWith("Forecast: Hotpatching saves");
    }

    @Test
    void bareNamesStateTheAssumedFacts() {
        assertThat(headline(Rehearsal.of("fleet: x\nservers: [a, b]\n")))
                .anyMatch(sentence ->
                        sentence.startsWith("For 2 of 2 servers, these facts are assumed") && sentence.contains("vbs"));
    }

    @Test
    void factThatIsStatedIsNotCalledAssumed() {
        assertThat(headline(Rehearsal.of("{fleet: x, clusters: [{name: c, nodes: 3, vbs: running}]}")))
                .filteredOn(sentence -> sentence.contains("assumed"))
                .singleElement()
                .asString()
                .contains("3 of 3 servers", "firmware")
                .doesNotContain("vbs");
    }

    private static Rehearsal in2027(String fleet) {
        return Rehearsal.of(fleet).from("2027-01").to(null);
    }

    private static List<String> headline(Rehearsal rehearsal) {
        return rehearsal
                .run()
                .path("headline")
                .valueStream()
                .map(sentence -> sentence.asText().replace('\u00a0', ' '))
                .toList();
    }
}
