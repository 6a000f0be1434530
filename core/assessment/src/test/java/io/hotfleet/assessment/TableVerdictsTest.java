package io.hotfleet.assessment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.hotfleet.inventory.Source;
import io.hotfleet.inventory.Sources;
import io.hotfleet.inventory.Workbooks;
import io.hotfleet.inventory.vendor.VendorFiles;
import io.hotfleet.report.check.CheckReport.MachineLine;
import io.hotfleet.report.check.CheckSections;
import io.hotfleet.report.check.ComplianceReport;
import io.hotfleet.report.check.ComplianceReport.State;
import io.hotfleet.report.rehearsal.ActualsReport.MachineMonth;
import io.hotfleet.report.rehearsal.ActualsReport.MonthOutcome;
import java.nio.charset.Charset;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// How a table was saved never changes a verdict.
@Tag("seeds")
class TableVerdictsTest {
    private static final int SEEDS = Boolean.getBoolean("thorough") ? 100 : 10;
    private static final Assessments RULES = new Assessments(VendorFiles.shipped());
    private static final Instant AT = Instant.parse("2026-11-30T00:00:00Z");

    /// Each column's heading, its passing value, and other values.
    private static final List<List<String>> COLUMNS = List.of(
            List.of("product", "windows-server-2025", "windows-server-2019", ""),
            List.of("edition", "standard", "datacenter", "essentials", ""),
            List.of("platform", "on-premises", "azure", ""),
            List.of("cores", "8", "n/a", "many"),
            List.of("firmware", "uefi-secure-boot", "uefi", "bios", ""),
            List.of("vbs", "running", "configured", "off", ""),
            List.of("hotPatchTable", "on", "off", ""),
            List.of("arc", "connected", "disconnected", "none"),
            List.of("subscription", "active", "none"),
            List.of("licence", "enabled", "disabled", ""),
            List.of("optIn", "true", "false", "unknown"),
            List.of("updateSource", "windows-update", "wsus"),
            List.of("build", "26100.33730", "26100.33822", "26100.33650", "26100", ""));
    /// With the headings by which exports are recognised, and synonyms of columns that the table already has.
    private static final List<String> IGNORED = List.of(
            "Owner",
            "ID",
            "Type",
            "Status",
            "Host",
            "Server",
            "NodeName",
            "AgentVersion",
            "DNSHostName",
            "Properties",
            "Last check-in",
            "HotFixID",
            "EditionID",
            "Title",
            "Result",
            "OS",
            "License",
            "OS version",
            "Größe",
            "");
    private static final List<String> TEXTS = List.of(
            "", "7", "off", "Summe", "name", "Server", "a, b", "x|y|z", "say \"no\"", "Müller", "n/a", "10.0.0.1");
    private static final List<String> TITLES = List.of(
            "Server",
            "Serverliste Dezember 2026",
            "Name:;Jo Example",
            "Stand: 1.12.2026, 10:00, Büro",
            "Total;12",
            "",
            "# exported",
            "Cluster;Hamburg",
            "Inventar2026");
    private static final List<String> ENCODINGS =
            List.of("UTF-8", "UTF-16", "x-UTF-16LE-BOM", "UTF-16LE", "windows-1252");

    private static List<MachineLine> check(Source source) {
        return RULES.check(List.of(source), false, AT).machines();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "v00-reference.csv",
                "v01-total-row.csv",
                "v03-owner-column.csv",
                "v04-computer-name.csv",
                "v05-title-rows.csv",
                "v06-cp1252.csv",
                "v08-servers.xlsx",
                "v09-product-words.csv",
                "v11-one-na-cell.csv"
            })
    void caseHasTwoEligibleServers(String file) {
        assertThat(RULES.check(List.of(Sources.aCase(file)), true, AT).machines())
                .extracting(MachineLine::status)
                .containsExactly("ELIGIBLE", "ELIGIBLE");
    }

    @ParameterizedTest
    @ValueSource(strings = {"v02-excel-dropped-zero.csv", "v02b-excel-de-thousands.csv"})
    void restoredBuildDecidesCompliance(String file) {
        ComplianceReport report = RULES.compliance(List.of(Sources.aCase(file)), true, AT);

        assertThat(report.machines())
                .extracting(ComplianceReport.Line::build, ComplianceReport.Line::state)
                .containsExactly(tuple("26100.33730", State.SUFFICES), tuple("26100.33650", State.MISSING));
        assertThat(report.warnings()).anyMatch(line -> line.endsWith("is read as 26100.33730: web-01"));
    }

    @Test
    void headlineCountsEveryExcludedServer() {
        Source table = Sources.text("t.csv", "name;os\na;Windows Server 2025\nb;Windows Server 2008\nc;Ubuntu 24.04");

        assertThat(CheckSections.headline(RULES.check(List.of(table), false, AT)))
                .anyMatch(sentence -> sentence.startsWith("Excluded from these counts: 2."));
    }

    @Test
    void buildThatFitsNoReleaseIsNotMissingUpdates() {
        Source table = Sources.text("t.csv", "name;product;build\na;windows-server-2025;26100.3399");

        assertThat(RULES.compliance(List.of(table), true, AT).machines())
                .extracting(ComplianceReport.Line::state)
                .containsExactly(State.UNKNOWN);
    }

    @Test
    void updateHistoryIsComparedWithThePrediction() {
        Source workbook = new Workbooks().sheet("History", """
                Updates im November

                Rechner;Vorgang;Ergebnis;Datum;Titel
                web-1;Installation;Erfolgreich;46340.9667;Sicherheitsupdate (KB5131077)
                web-2;Installation;Fehlgeschlagen;46340.9667;Sicherheitsupdate (KB5131077)
                web-3;Installation;Erfolgreich;46340.9667;Sicherheitsupdate (KB5131080)""").source("history.xlsx");

        for (Source history : List.of(Sources.aCase("d14-wuhistory-de.csv"), workbook)) {
            assertThat(RULES.actuals(Sources.aCase("d14-predicted.json"), List.of(history))
                            .machineMonths())
                    .extracting(MachineMonth::outcome)
                    .containsExactly(MonthOutcome.AS_PREDICTED, MonthOutcome.FAILED, MonthOutcome.OFF_TRACK);
        }
    }

    @Test
    void columnThatIsGuessedToNameAClusterLeavesNoServerWithoutItsPartners() {
        Source table = Sources.text("t.csv", """
                name;product;Verbund
                web-1;windows-server-2025;
                web-2;windows-server-2025;cl01
                web-3;windows-server-2025;cl01
                """);

        assertThat(check(table)).allMatch(MachineLine::related);
    }

    static LongStream seeds() {
        return LongStream.range(0, Boolean.getBoolean("hotfleet.all-seeds") ? 2_000 : SEEDS);
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void ignoredColumnsTitlesAndEncodingsChangeNoVerdict(long seed) {
        Random random = new Random(seed);
        List<List<String>> table = table(random);
        List<MachineLine> narrow = check(Sources.text("t.csv", csv(table, ";", "\n")));

        addIgnoredColumns(table, random);
        List<MachineLine> clean = check(Sources.text("t.csv", csv(table, ";", "\n")));
        // Servers with similar names and the same cell may be guessed to be partners. No server may lose its own.
        assertThat(clean)
                .usingRecursiveFieldByFieldElementComparatorIgnoringFields("related")
                .isEqualTo(narrow);
        assertThat(clean)
                .containsAll(narrow.stream().filter(MachineLine::related).toList());

        for (int titles = random.nextInt(4); titles > 0; titles--) {
            table.addFirst(List.of(pick(TITLES, random).split(";", -1)));
        }
        assertThat(check(Sources.text("t.csv", csv(table, ";", "\n")))).isEqualTo(clean);

        String saved = csv(table, pick(List.of(",", ";", "\t", "|"), random), pick(List.of("\n", "\r\n"), random));
        assertThat(check(Sources.bytes("t.csv", saved.getBytes(Charset.forName(pick(ENCODINGS, random))))))
                .isEqualTo(clean);

        String cells = table.stream().map(row -> String.join(";", row)).collect(Collectors.joining("\n"));
        assertThat(check(new Workbooks().sheet("Servers", cells).source("t.xlsx")))
                .isEqualTo(clean);
    }

    /// The header, one machine that passes, and others with a few deviations.
    private static List<List<String>> table(Random random) {
        List<List<String>> table = new ArrayList<>();
        for (int row = 0, rows = 3 + random.nextInt(8); row < rows; row++) {
            List<String> cells = new ArrayList<>();
            cells.add(row == 0 ? "name" : pick(List.of("web-", "KÖLN-", "zürich-"), random) + row);
            for (List<String> column : COLUMNS) {
                boolean deviates = row > 1 && random.nextInt(8) == 0;
                cells.add(column.get(deviates ? 1 + random.nextInt(column.size() - 1) : Math.min(row, 1)));
            }
            table.add(cells);
        }
        return table;
    }

    private static void addIgnoredColumns(List<List<String>> table, Random random) {
        List<String> headings = new ArrayList<>(IGNORED);
        Collections.shuffle(headings, random);
        for (String heading : headings.subList(0, 1 + random.nextInt(4))) {
            int at = random.nextInt(table.getFirst().size() + 1);
            IntStream.range(0, table.size())
                    .forEach(row -> table.get(row).add(at, row == 0 ? heading : pick(TEXTS, random)));
        }
    }

    private static String csv(List<List<String>> table, String separator, String lineEnd) {
        return table.stream()
                .map(row -> row.stream()
                        .map(cell -> cell.contains(separator) || cell.contains("\"")
                                ? "\"" + cell.replace("\"", "\"\"") + "\""
                                : cell)
                        .collect(Collectors.joining(separator)))
                .collect(Collectors.joining(lineEnd, "", lineEnd));
    }

    private static String pick(List<String> choices, Random random) {
        return choices.get(random.nextInt(choices.size()));
    }
}
