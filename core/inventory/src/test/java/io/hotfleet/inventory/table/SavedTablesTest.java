package io.hotfleet.inventory.table;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.argumentSet;

import io.hotfleet.domain.InvalidInput;
import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.diagnostic.DiagnosticCode;
import io.hotfleet.domain.eligibility.Fact;
import io.hotfleet.domain.eligibility.Facts;
import io.hotfleet.inventory.Fleet;
import io.hotfleet.inventory.FleetInvalid;
import io.hotfleet.inventory.LeftOut;
import io.hotfleet.inventory.Machine;
import io.hotfleet.inventory.Source;
import io.hotfleet.inventory.Sources;
import io.hotfleet.inventory.Workbooks;
import io.hotfleet.inventory.reader.FleetReader;
import java.nio.charset.Charset;
import java.time.LocalDate;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// A table gives the result of its clean form however it was saved, or a message that names the cause.
class SavedTablesTest {
    private static final String ROWS = "app-1;standard;8;running\napp-2;datacenter;16;off\n";
    private static final String CLEAN = "name;edition;cores;vbs\n" + ROWS;

    private static Fleet read(String table, String... columns) {
        return FleetReader.read(
                List.of(new Source("t.csv", Sources.text("t.csv", table).opener(), List.of(columns))));
    }

    private static Facts first(String table) {
        return read(table).machines().getFirst().facts();
    }

    private static List<String> names(Fleet fleet) {
        return fleet.machines().stream().map(Machine::name).toList();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "v01-total-row.csv | table of 2 machines, skipped: total in line 4",
                "v02-excel-dropped-zero.csv | table of 2 machines",
                "v02b-excel-de-thousands.csv | table of 2 machines",
                "v03-owner-column.csv | table of 2 machines, columns not read: Owner",
                "v04-computer-name.csv | table of 2 machines",
                "v05-title-rows.csv | table of 2 machines, skipped: title in line 1",
                "v06-cp1252.csv | table of 2 machines, read as windows-1252, so accents may be wrong",
                "v08-servers.xlsx | table of 2 machines",
                "v09-product-words.csv | table of 2 machines"
            })
    void caseHasTheFactsOfTheReference(String file, String summary) {
        Fleet fleet = Sources.cases(file);

        assertThat(fleet.machines().getFirst().facts())
                .isEqualTo(
                        Sources.cases("v00-reference.csv").machines().getFirst().facts());
        assertThat(names(fleet)).containsExactly(file.startsWith("v06") ? "MÜNCHEN-01" : "web-01", "web-02");
        assertThat(fleet.inputs()).containsExactly(file + ": " + summary);
    }

    static Stream<Arguments> otherForms() {
        return Stream.of(
                argumentSet("pipes", CLEAN.replace(';', '|')),
                argumentSet(
                        "Markdown",
                        "| name | edition | cores | vbs |\n|---|---|--:|---|\n"
                                + ROWS.replace(";", " | ").replaceAll("(?m)^(.+)$", "| $1 |")),
                argumentSet("declared separator", "sep=;\r\n" + CLEAN),
                argumentSet("padded with NUL", CLEAN.replace("app-1", "app-1\0")),
                argumentSet("carriage returns", CLEAN.replace('\n', '\r')),
                argumentSet("title with commas", "Servers, Hamburg, as of 1 December, 2026\n\n" + CLEAN),
                argumentSet("title that is a heading", "Server;;;\n" + CLEAN),
                argumentSet("form above", "Name:;Jo Example;;\nServer:;vc-01;;\n;;;\n" + CLEAN),
                argumentSet("empty first column", CLEAN.replaceAll("(?m)^(?=.)", ";")),
                argumentSet("total", CLEAN + "Grand Total;;24;\n"),
                argumentSet("subtotal", CLEAN.replace("app-2", "Hamburg Ergebnis;;8;\napp-2")),
                argumentSet("total without label", CLEAN + ";;24;\n"),
                argumentSet("total in another column", CLEAN + ";Summe:;24;\n"),
                argumentSet("total in another language", CLEAN + "Totaal;;24;\n"),
                argumentSet("count and footnote", CLEAN + "2 Server;;;\n\nStand: 01.12.2026;;;\n"),
                argumentSet("two files joined", CLEAN.replace("app-2", "name;edition;cores;vbs\napp-2")),
                argumentSet(
                        "German",
                        "Rechnername;Edition;Kerne;VBS-Status\napp-1;Std;8,0;Wird ausgeführt\napp-2;Datacenter;16;Aus\n"),
                argumentSet(
                        "account names", CLEAN.replace("app-1", "BIRKE\\app-1").replace("app-2", "app-2$")),
                argumentSet(
                        "guarded cells", CLEAN.replace("app-1", "=\"app-1\"").replace(";16", ";'16")),
                argumentSet(
                        "columns of exports",
                        "ID;Type;name;edition;cores;vbs;NodeName;AgentVersion\n"
                                + ROWS.replaceAll("(?m)^(.+)$", "7;Server;$1;n1;1.2")),
                argumentSet("Format-Table", """

                        Name  Edition    Cores VBS
                        ----  -------    ----- ---
                        app-1 standard       8 running
                        app-2 datacenter    16 off
                        """));
    }

    @ParameterizedTest
    @MethodSource("otherForms")
    void formEqualsTheCleanTable(String table) {
        Fleet fleet = FleetReader.read(List.of(Sources.text("t.txt", table)), true, Sources.IMAGES);

        assertThat(fleet.machines()).isEqualTo(read(CLEAN).machines());
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16", "UTF-16LE", "x-UTF-16LE-BOM", "X-UTF-32LE-BOM", "windows-1252"})
    void umlautsSurviveTheEncoding(String encoding) {
        byte[] table = "name;Gerät\nKÖLN-01;x\nzürich-02;y\nGießen-03;z\n".getBytes(Charset.forName(encoding));

        assertThat(names(FleetReader.read(List.of(Sources.bytes("t.csv", table)))))
                .containsExactly("KÖLN-01", "zürich-02", "Gießen-03");
    }

    @Test
    void machineMayBeCalledTotal() {
        assertThat(names(read(CLEAN + "total;standard;24;off\n"))).containsExactly("app-1", "app-2", "total");
    }

    @Test
    void placeholderLeavesOnlyThatFactUnknown() {
        Fleet fleet = Sources.cases("v11-one-na-cell.csv");

        assertThat(fleet.machines())
                .extracting(machine -> machine.facts().cores())
                .containsExactly(8, null);
        assertThat(fleet.machines().getLast().facts().vbs()).isEqualTo("running");
    }

    @ParameterizedTest
    @ValueSource(strings = {"n/a", "N.A.", "-", "?", "k. A.", "#NV", "#N/A", "unbekannt", "runing", "enabled", "ja"})
    void defaultsDoNotFillACellThatIsUnknownOrUnreadable(String cell) {
        Fleet fleet = FleetReader.read(List.of(
                Sources.text("f.yaml", "defaults: {vbs: running}\nservers: [a, b]"),
                Sources.text("t.csv", "name;vbs\na;" + cell + "\nb;\n")));

        assertThat(fleet.machines())
                .extracting(machine -> machine.facts().vbs())
                .containsExactly(null, "running");
    }

    @Test
    void unreadableCellsAreReportedOnceForEachColumn() {
        Fleet fleet = read("name;vbs;cores\na;runing;8\nb;off;4\nc;kaputt;2\n");

        assertThat(fleet.machines())
                .extracting(machine -> machine.facts().cores())
                .containsExactly(8, 4, 2);
        assertThat(fleet.conflicts())
                .contains(
                        "t.csv:2: vbs is unknown for a, c, because vbs \"runing\" is not accepted: off, configured, running, unknown; did you mean"
                                + " running?");
    }

    @ParameterizedTest
    @ValueSource(strings = {"name;cluster\na;nein\nb;ja", "name;vbs\na;off\nb;off;shifted"})
    void rowIsRejectedIfItsMachineWouldBeMisjudged(String table) {
        assertThat(names(read(table))).containsExactly("a");
        assertThat(read(table).leftOut()).extracting(LeftOut::machine).containsExactly("b");
    }

    @Test
    void lostNodeTakesOnlyItsLonePartnerAlong() {
        Fleet fleet = read("name;cluster\nsql 1;sql\nsql-2;SQL\nfs-1;fs\nfs-2;fs\nweb-1;\n");

        assertThat(names(fleet)).containsExactly("fs-1", "fs-2", "web-1");
        assertThat(fleet.leftOut())
                .map(one -> one.machine() + " " + one.why())
                .contains("sql-2 t.csv:3: cluster SQL has no other node, because line 2 is not used");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Computer Name;Hot Fix Id;Installed On",
                "cs_name;hot_fix_id;installed_on",
                "CSName;HotFixID;Installed On"
            })
    void headingsOfAnExportMayBeWords(String header) {
        assertThat(first(header + "\na;KB5131077;14.11.2026").installed())
                .isEqualTo(first("CSName;HotFixID;InstalledOn\na;KB5131077;14.11.2026")
                        .installed());
    }

    @Test
    void rejectedRowKeepsPassingDefaultsFromItsMachine() {
        Fleet fleet = FleetReader.read(List.of(
                Sources.text("f.yaml", "servers: [b, c]"), Sources.text("t.csv", "name;vbs\na;off\nb;off;shifted")));

        assertThat(fleet.machines())
                .extracting(machine -> machine.facts().vbs())
                .containsExactly(null, "running", "off");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "b;many | t.csv:3: cores \"many\" is not accepted",
                "b c;8 | t.csv:3: name \"b c\" is not accepted",
                ";8 cores | t.csv:3: name is missing",
                "A;8 | t.csv:3: machine \"A\" appears twice, first in line 2"
            })
    void strictStopsAtTheFirstBadRow(String row, String message) {
        List<Source> table = List.of(Sources.text("t.csv", "name;cores\na;8\n" + row));

        assertThat(names(FleetReader.read(table))).startsWith("a");
        assertThatThrownBy(() -> FleetReader.read(table, true, Sources.IMAGES)).hasMessageStartingWith(message);
    }

    @Test
    void repeatedMachineKeepsOnlyWhatBothRowsAgreeOn() {
        Facts facts = first("name;vbs;cores;build\na;off;8;26100.33730\nA.birke.example;running;8;26100.33822\n");

        assertThat(facts.cores()).isEqualTo(8);
        assertThat(facts.vbs()).isNull();
        assertThat(facts.build()).isNull();
    }

    @Test
    void olderServerKeepsItsProduct() {
        Fleet fleet = Sources.cases("v13-older-server-row.csv");

        assertThat(names(fleet)).containsExactlyInAnyOrder("web-01", "alt-01");
        assertThat(fleet.machines())
                .extracting(machine -> machine.facts().product())
                .contains("windows-server-2019");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Win2012R2",
                "Microsoft Windows Server 2008 Datacenter",
                "Windows 10 Pro",
                "Windows 11 23H2",
                "Ubuntu 24.04",
                "Azure Stack HCI",
                "Windows Server, version 23H2",
                "2012"
            })
    void otherProductAffectsItsRowOnly(String product) {
        Fleet fleet = FleetReader.read(
                List.of(Sources.text("t.csv", "Server;Betriebssystem;Build\na;WS2025;\nb;" + product + ";6.3.9600\n")),
                true,
                Sources.IMAGES);

        assertThat(names(fleet)).containsExactly("a");
        assertThat(fleet.conflicts()).anyMatch(line -> line.startsWith("Excluded because") && line.endsWith(": b"));
    }

    @ParameterizedTest
    @CsvSource({
        "Operating System, Microsoft Windows Server 2025 Standard, EDITION, standard",
        "OS, Windows Server 2022 Datacenter: Azure Edition, PRODUCT, windows-server-2022-azure-edition",
        "OS version, Windows Server 2022 Standard, PRODUCT, windows-server-2022",
        "Produkt, Win 11 Enterprise 25H2, PRODUCT, windows-11-24h2",
        "OS Build, 26100.33730, BUILD, 26100.33730",
        "OS version, 10.0 (26100), BUILD, 26100",
        "KB-Nummer, 5.131.077, KB, KB5131077",
        "Plattform, VMware, PLATFORM, on-premises",
        "Azure Arc, Verbunden, ARC, connected",
        "License, Nein, LICENCE, disabled",
        "Opt-in, Ja, OPT_IN, true",
        "Rolle, Domänencontroller, ROLES, domain-controller",
        "BIOS mode;Secure Boot, UEFI;yes, FIRMWARE, uefi-secure-boot",
        "Firmware;Sicherer Start, UEFI;Aus, FIRMWARE, uefi",
        "Firmware;Secure Boot, UEFI;, FIRMWARE, ",
        "OS;Edition, Windows Server 2025 Standard;Datacenter, EDITION, ",
        "Build;UBR, 26100;33730, BUILD, 26100.33730"
    })
    void usualHeadingsAndValuesAreUnderstood(String headings, String cells, Fact fact, String value) {
        Facts facts = first("Hostname;" + headings + "\na;" + cells + "\n");

        assertThat(fact == Fact.BUILD ? facts.build() : facts.orNull(fact)).isEqualTo(value);
    }

    @Test
    void windowMayBeGermanAndHaveAnEnd() {
        assertThat(read("name;Wartungsfenster\na;Sa 22:00-04:00 Europe/Berlin")
                        .machines()
                        .getFirst()
                        .window()
                        .text())
                .isEqualTo("saturday 22:00-04:00 Europe/Berlin");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "26100.3373 | 26100.33730 | BUILD_RESTORED",
                "26100,3365 | 26100.33650 | BUILD_RESTORED",
                "26,100.3373 | 26100.33730 | BUILD_RESTORED",
                "2,610,033,730 | 26100.33730 | BUILD_RESTORED",
                "261.006.899 | 26100.6899 | BUILD_RESTORED",
                "26100.6899 | 26100.6899 |",
                "10.0.26100.3373 | 26100.3373 |",
                "26100.3999 | 26100 | BUILD_TRUNCATED",
                "26100.34 | 26100 | BUILD_TRUNCATED",
                "2,61E+09 | | CELLS_REJECTED"
            })
    void buildIsRestoredOnlyIfOneReleaseFits(String cell, String build, DiagnosticCode code) {
        Fleet fleet = read("name;product;edition;build\na;windows-server-2025;standard;" + cell);

        assertThat(fleet.machines().getFirst().facts().build()).isEqualTo(build);
        assertThat(fleet.diagnostics())
                .extracting(Diagnostic::code)
                .isEqualTo(Stream.ofNullable(code).toList());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "46340",
                "46340,9668",
                "14.11.26",
                "11/14/26 23:12",
                "14-Nov-26",
                "Samstag, 14. November 2026",
                "Nov 14, 2026"
            })
    void datesOfSpreadsheetsAreRead(String date) {
        Facts facts = first("CSName;HotFixID;InstalledOn\na;KB5131077;" + date);

        assertThat(facts.installed().updates().getFirst().on()).isEqualTo(LocalDate.of(2026, 11, 14));
    }

    @Test
    void listOfNamesHasNoFacts() {
        Fleet fleet = Sources.cases("v12-servers.txt");

        assertThat(names(fleet)).containsExactly("web-01", "web-02", "web-03");
        assertThat(fleet.machines()).allMatch(machine -> Fact.WRITTEN.stream()
                .allMatch(fact -> fact == Fact.PRODUCT
                        || fact == Fact.ROLES
                        || machine.facts().orNull(fact) == null));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "# wave 1\n  a-1  \n\nserver\nb-2\n",
                "\nName  \n----  \na-1\nserver\nb-2\n",
                "Servers of the first wave\na-1\nserver\nb-2"
            })
    void listMayHaveCommentsAndAHeading(String list) {
        assertThat(names(FleetReader.read(List.of(Sources.text("wave.txt", list)))))
                .containsExactly("a-1", "server", "b-2");
    }

    @Test
    void unknownHeadingOfAListIsPointedOut() {
        assertThat(read("Asset\na-1\nb-2").diagnostics())
                .anyMatch(one -> one.code() == DiagnosticCode.HEADING_UNRECOGNISED && one.concerns("Asset"));
        assertThat(names(read("Asset\na-1\nb-2", "name=Asset"))).containsExactly("a-1", "b-2");
    }

    @Test
    void rowThatMayBeASubheadingIsPointedOut() {
        assertThat(read(CLEAN.replace("app-2", "Bremen;;;\napp-2")).diagnostics())
                .anyMatch(one -> one.code() == DiagnosticCode.HEADING_UNRECOGNISED && one.concerns("Bremen"));
    }

    @Test
    void versionColumnCompletesTheProduct() {
        assertThat(names(read("name;OS;OS version\na;Windows 11;25H2\nb;Windows 11;23H2")))
                .containsExactly("a");
    }

    @Test
    void userMapsOtherHeadings() {
        String table =
                "Name;Server ID;edition;CPU;vbs;Cluster\n" + ROWS.replaceAll("(?m)^(.+)$", "Jo Example;$1;Prod 1");

        assertThat(read(table, "name=server id", "cores=CPU", "cluster=").machines())
                .isEqualTo(read(CLEAN).machines());
    }

    @Test
    void wrongMappingIsAnError() {
        assertThatThrownBy(() -> read(CLEAN, "cores=CPU"))
                .hasMessage("--column cores=\"CPU\": no table has a column with this heading");
        assertThatThrownBy(() -> read(CLEAN, "coers=CPU"))
                .isInstanceOf(InvalidInput.class)
                .hasMessageEndingWith("did you mean cores?");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "Server ID;vbs\\na;off | t.csv:1: has no column with machine names, only \"Server ID\", \"vbs\"",
                "web-01;Server;8\\nweb-02;Client;4 | t.csv:1: has no column with machine names",
                "Name   : a\\nEnabled : True | t.csv:1: is not recognised",
                "name;vbs;VBS\\na;off;running | t.csv:1: column \"VBS\" appears twice",
                "name;vbs\\na;off\\nname;chpe\\nb;off | t.csv:3: is the header of a second table"
            })
    void tableWithoutOneReadingIsRefused(String table, String message) {
        assertThatThrownBy(() -> read(table.replace("\\n", "\n")))
                .isInstanceOf(FleetInvalid.class)
                .hasMessageStartingWith(message);
    }

    @Test
    void misspeltHeadingGetsASuggestion() {
        assertThat(read("name;vbss\na;off").inputs().getFirst()).endsWith("columns not read: vbss (did you mean vbs?)");
    }

    @Test
    void everyVisibleSheetWithFactsIsRead() {
        Source workbook = new Workbooks()
                .sheet("Contacts", "Name;Phone\nMeier;123")
                .sheet("Hamburg", "Servers\n\nname;build;optIn\napp-1;26100.33730;true")
                .sheet("Bremen", "Server;Kerne\napp-2;16\nSumme;16")
                .sheet(".Old", "name;cores\napp-0;4")
                .source("s.xlsx");

        Fleet fleet = FleetReader.read(List.of(workbook));

        assertThat(names(fleet)).containsExactly("app-1", "app-2");
        assertThat(fleet.machines().getFirst().facts().build()).isEqualTo("26100.33730");
        assertThat(fleet.machines().getFirst().facts().optIn()).isTrue();
        assertThat(fleet.inputs())
                .containsExactly(
                        "s.xlsx[Hamburg]: table of 1 machine, skipped: title in line 1, sheets not read: Contacts, .Old",
                        "s.xlsx[Bremen]: table of 1 machine, skipped: total in line 3");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void workbookHasDatesAndResultsOfFormulas(int style) {
        String text = "<c t=\"inlineStr\"><is><t>%s</t></is></c>";
        String rows = "<row>" + (text + text + text).formatted("CSName", "HotFixID", "InstalledOn") + "</row><row>"
                + "<c t=\"str\"><f>LOWER(\"A\")</f><v>a</v></c>" + text.formatted("KB5131077")
                + "<c s=\"" + style + "\"><v>46340.5</v></c></row>";

        Machine machine = FleetReader.read(
                        List.of(new Workbooks().rawSheet("s", rows).source("h.xlsx")))
                .machines()
                .getFirst();

        assertThat(machine.name()).isEqualTo("a");
        assertThat(machine.facts().installed().updates().getFirst().on()).isEqualTo(LocalDate.of(2026, 11, 14));
    }

    @Test
    void fleetFileMayHaveBeenPasted() {
        assertThat(Sources.cases("v16-nbsp-after-key.yaml").name()).isEqualTo("birke");
        assertThat(Sources.read("servers:\n\u00a0\u00a0-\u00a0name:\u00a0a\n    build: “26100.33730”\n")
                        .machines())
                .isEqualTo(Sources.read("servers: [{name: a, build: \"26100.33730\"}]")
                        .machines());
    }

    @Test
    void fleetFileAcceptsTheSpellingsOfTables() {
        Fleet spelled = Sources.read("""
                Servers:
                  - {Hostname: a, OS: Windows Server 2025 Standard, license: no, opt-in: ja, VBS: n/a, Kerne: "8",
                     window: {day: Sa, start: "22:00", hours: 6}}""");

        assertThat(spelled.machines()).isEqualTo(Sources.read("""
                servers:
                  - {name: a, edition: standard, licence: disabled, optIn: true, vbs: unknown, cores: 8,
                     window: {day: saturday, start: "22:00", hours: 6}}""").machines());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "lisence: enabled | did you mean licence?",
                "edition: standart | did you mean standard?",
                "licence: enabled, license: no | license repeats licence",
                "vbs: enabled | because VBS can be enabled without running"
            })
    void errorRejectsTheWholeFleetFile(String facts, String message) {
        assertThatThrownBy(() -> Sources.read("servers: [a, {name: b, " + facts + "}]"))
                .isInstanceOf(FleetInvalid.class)
                .hasMessageEndingWith(message);
    }
}
