package io.hotfleet.rehearsal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.argumentSet;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.assessment.AskedInstant;
import io.hotfleet.assessment.Assessments;
import io.hotfleet.inventory.Source;
import io.hotfleet.inventory.Sources;
import io.hotfleet.inventory.vendor.VendorFiles;
import io.hotfleet.report.JsonReport;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.LocalDate;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// What takes a machine off its track, what brings it back, and what happens where nobody knows.
class TrackTest {
    private static final String WINDOW = "defaults: {window: {day: wednesday, start: \"20:00\", hours: 8}}\n";

    static Stream<Arguments> lost() {
        return Stream.of(
                argumentSet(
                        "of two releases of one build the one installed last has its effect",
                        WINDOW + """
                        servers: [{name: both, kb: KB5066835}, {name: one, kb: KB5066835}, {name: kept, kb: KB5066835}]
                        events:
                          - {at: 2025-10-24, machine: both, install: KB5070893}
                          - {at: 2025-10-25, machine: both, install: KB5070881}
                          - {at: 2025-10-25, machine: one, install: KB5070881}
                          - {at: 2025-10-25, machine: kept, install: KB5070893}
                        """,
                        "2025-10",
                        "2025-12",
                        Map.of("both", 3, "one", 3, "kept", 0)),
                argumentSet(
                        "an out-of-band update after a hotpatch of its month",
                        WINDOW + """
                        servers: [{name: both, kb: KB5065474}, {name: none, kb: KB5065474}]
                        events: [{at: 2025-09-24, machine: both, install: KB5068221}]
                        """,
                        "2025-09",
                        "2025-11",
                        Map.of("both", 2, "none", 1)));
    }

    static Stream<Arguments> missed() {
        return Stream.of(
                argumentSet(
                        "a client that missed a baseline catches up with one restart",
                        WINDOW + """
                        servers:
                          - {name: away, product: windows-11-24h2, edition: enterprise, kb: KB5065474}
                          - {name: here, product: windows-11-24h2, edition: enterprise, kb: KB5065474}
                        events: [{from: 2025-10-01, to: 2025-11-18, machine: away, offline: true}]
                        """,
                        "2025-10",
                        "2026-02",
                        Map.of("away", 2, "here", 2)),
                argumentSet(
                        "a server that missed a baseline takes cumulative updates until the next",
                        WINDOW + """
                        servers: [{name: away, kb: KB5065474}, {name: here, kb: KB5065474}]
                        events: [{from: 2025-10-01, to: 2025-11-18, machine: away, offline: true}]
                        """,
                        "2025-10",
                        "2026-02",
                        Map.of("away", 3, "here", 2)),
                argumentSet("either way by policy", WINDOW + """
                        servers: [{name: away, kb: KB5065474}]
                        policy: {missedBaseline: catch-up}
                        events: [{from: 2025-10-01, to: 2025-11-18, machine: away, offline: true}]
                        """, "2025-10", "2026-02", Map.of("away", 2)),
                argumentSet("a client by policy", WINDOW + """
                        servers: [{name: away, product: windows-11-24h2, edition: enterprise, kb: KB5089466}]
                        policy: {missedBaseline: cumulative}
                        events: [{from: 2026-06-01, to: 2026-08-18, machine: away, offline: true}]
                        """, "2026-06", "2026-08", Map.of("away", 1)));
    }

    static Stream<Arguments> unknown() {
        return Stream.of(
                argumentSet(
                        "an unplanned baseline comes before the planned one",
                        WINDOW + """
                        servers: [{name: lt, product: windows-11-24h2, edition: enterprise, kb: KB5083769}]
                        """,
                        "2026-04",
                        "2026-09",
                        Map.of("lt", 3)),
                argumentSet(
                        "nobody knows, until the next baseline",
                        WINDOW + """
                        servers: [{name: unknown, kb: KB5099999}, {name: known, kb: KB5066835}]
                        """,
                        "2025-11",
                        "2026-02",
                        Map.of("unknown", 3, "known", 1)),
                argumentSet(
                        "what is newer than the catalogue misses what is planned",
                        WINDOW + """
                        servers: [{name: told, kb: KB5122871}, {name: guessed}]
                        """,
                        "2026-11",
                        "2027-02",
                        Map.of("told", 3, "guessed", 1)));
    }

    @ParameterizedTest
    @MethodSource({"lost", "missed", "unknown"})
    void restarts(String fleet, String from, String to, Map<String, Integer> expected) {
        JsonNode report = Rehearsal.of("fleet: tracks\n" + fleet)
                .from(from)
                .to(to)
                .detailed()
                .run();

        assertThat(expected)
                .allSatisfy((machine, restarts) -> assertThat(Rehearsal.restarts(report, machine, "HOTPATCH"))
                        .as(machine)
                        .isEqualTo(restarts));
    }

    /// Baselines of 2026 as they appeared, and the one that is planned beyond the catalogue's end.
    private static final List<LocalDate> BASELINES = Stream.of(
                    "2025-10-14",
                    "2026-01-13",
                    "2026-04-14",
                    "2026-06-09",
                    "2026-07-14",
                    "2026-09-08",
                    "2026-10-13",
                    "2027-01-12")
            .map(LocalDate::parse)
            .toList();
    /// What machines have, with the day of the baseline that it stands on.
    private static final Map<String, LocalDate> STANDS = Map.of(
            "KB5066835",
            LocalDate.of(2025, 10, 14),
            "KB5072014",
            LocalDate.of(2025, 10, 14),
            "KB5073379",
            LocalDate.of(2026, 1, 13),
            "KB5087423",
            LocalDate.of(2026, 4, 14),
            "KB5094125",
            LocalDate.of(2026, 6, 9),
            "KB5120228",
            LocalDate.of(2026, 7, 14),
            "KB5122871",
            LocalDate.of(2026, 9, 8),
            "KB5126646",
            LocalDate.of(2026, 10, 13));

    /// Hotpatches among these, which tell nothing of the months before their own.
    private static final Map<String, LocalDate> LATER =
            Map.of("KB5087423", LocalDate.of(2026, 5, 1), "KB5120228", LocalDate.of(2026, 8, 1));

    @Test
    void onNoDayOfAYearCanAMachineHotpatchThatMissedAKnownOrAPlannedBaseline() {
        List<String> servers = STANDS.keySet().stream()
                .map(kb -> "{name: %1$s, kb: %1$s}".formatted(kb))
                .toList();
        List<Source> files =
                List.of(Sources.text("year.yaml", "defaults: {hotpatching: enabled}\nservers: " + servers));
        Assessments assessments = new Assessments(VendorFiles.shipped());

        LocalDate.of(2026, 1, 1).datesUntil(LocalDate.of(2027, 2, 1)).forEach(day -> {
            byte[] check = JsonReport.render(
                    assessments.check(files, false, AskedInstant.of(day.toString(), Clock.systemUTC())));
            judge(day, Rehearsal.parse(new String(check, StandardCharsets.UTF_8)));
        });
    }

    private static void judge(LocalDate day, JsonNode check) {
        LocalDate newest = BASELINES.stream()
                .filter(baseline -> baseline.isBefore(day))
                .max(LocalDate::compareTo)
                .orElseThrow();

        assertThat(check.path("machines")).hasSize(STANDS.size()).allSatisfy(machine -> {
            LocalDate base = STANDS.get(machine.path("name").asText().toUpperCase(Locale.ROOT));
            if (day.isBefore(LATER.getOrDefault(machine.path("name").asText(), base.withDayOfMonth(1)))) {
                assertThat(machine.path("status").asText())
                        .as("%s on %s", machine, day)
                        .isEqualTo("UNKNOWN");
            } else if (base.isBefore(day)) {
                assertThat(machine.path("status").asText())
                        .as("%s on %s", machine, day)
                        .isEqualTo(base.isBefore(newest) ? "BLOCKED" : "ELIGIBLE");
            }
        });
    }

    @Test
    void anInstallThatCannotTakePlaceIsRefusedInWords() {
        JsonNode report = Rehearsal.of("fleet: tracks\n" + WINDOW + """
                servers: [{name: late, kb: KB5066835}]
                events:
                  - {at: 2025-11-20, machine: late, install: KB5065426}
                  - {at: 2025-11-21, machine: late, install: KB5070881}
                  - {at: 2025-11-22, machine: late, install: KB5070893}
                """)
                .from("2025-11")
                .to("2025-12")
                .detailed()
                .run();

        assertThat(Rehearsal.restarts(report, "late", "HOTPATCH")).isEqualTo(3);
        assertThat(report.path("warnings"))
                .extracting(JsonNode::asText)
                .contains(
                        "HOTPATCH: late does not install KB5065426: The machine has the newer KB5068966.",
                        "HOTPATCH: late does not install KB5070893: It needs the baseline KB5066835; the machine is off"
                                + " the track.");
    }

    @Test
    void aCatchUpIsABaselineAndAHotpatch() {
        JsonNode report = Rehearsal.of("fleet: tracks\n" + WINDOW + """
                servers: [{name: away, product: windows-11-24h2, edition: enterprise, kb: KB5065474}]
                events: [{from: 2025-10-01, to: 2025-11-18, machine: away, offline: true}]
                """)
                .from("2025-10")
                .to("2026-01")
                .run();

        assertThat(report.at("/strategies/HOTPATCH/months"))
                .extracting(month -> "%s hotpatched %d restarted %d"
                        .formatted(
                                month.path("month").asText(),
                                month.path("hotpatched").asInt(),
                                month.path("restarted").asInt()))
                .containsSubsequence(
                        "2025-10 hotpatched 0 restarted 1",
                        "2025-11 hotpatched 1 restarted 0",
                        "2025-12 hotpatched 1 restarted 0",
                        "2026-01 hotpatched 0 restarted 1");
    }
}
