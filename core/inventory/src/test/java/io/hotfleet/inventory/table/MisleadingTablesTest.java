package io.hotfleet.inventory.table;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.diagnostic.DiagnosticCode;
import io.hotfleet.domain.eligibility.Fact;
import io.hotfleet.domain.eligibility.Facts;
import io.hotfleet.inventory.Fleet;
import io.hotfleet.inventory.Machine;
import io.hotfleet.inventory.Source;
import io.hotfleet.inventory.Sources;
import io.hotfleet.inventory.Workbooks;
import io.hotfleet.inventory.reader.FleetReader;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Tables whose headings or rows look like those of a list of machines, but mean something else.
class MisleadingTablesTest {
    private static final String KB = "KB5134635";

    private static Fleet read(String file, String table, String... columns) {
        return FleetReader.read(
                List.of(new Source(file, Sources.text(file, table).opener(), List.of(columns))));
    }

    private static List<String> names(Fleet fleet) {
        return fleet.machines().stream().map(Machine::name).toList();
    }

    private static List<String> kbs(Fleet fleet) {
        return fleet.machines().stream().map(machine -> machine.facts().kb()).toList();
    }

    @ParameterizedTest
    @CsvSource({
        "t.csv, Status, Needed",
        "t.csv, Status, -D-----",
        "t.csv, Installationsstatus, Fehlgeschlagen",
        "t.csv, UpdateInstallationState, InstalledPendingReboot",
        "t.csv, Compliance, Non-compliant",
        "t.csv, IsInstalled, False",
        "t.csv, Missing, yes",
        "t.csv, Reboot pending, True",
        "t.csv, Title, 2026-12 Cumulative Update",
        "t.csv, Severity, Critical",
        "missing-updates.csv, Owner, Jo"
    })
    void updateThatMayNotBeInstalledIsUnknown(String file, String heading, String value) {
        Fleet fleet = read(file, "Computer,KB,%s\napp-1,%s,%s\n".formatted(heading, KB, value));

        assertThat(kbs(fleet)).containsExactly(Facts.UNKNOWN_KB);
        assertThat(fleet.diagnostics()).map(Diagnostic::code).contains(DiagnosticCode.CELLS_REJECTED);
    }

    @ParameterizedTest
    @CsvSource({
        "KB, Status, Installed",
        "KB, Status, Produktiv",
        "KB, Status, ''",
        "KB, Installed, 12/13/2026",
        "KB, Reboot pending, no",
        "Installed KB, Status, Leased"
    })
    void installedUpdateCounts(String kbHeading, String heading, String value) {
        assertThat(kbs(read("t.csv", "Computer,%s,%s\napp-1,%s,%s\n".formatted(kbHeading, heading, KB, value))))
                .containsExactly(KB);
    }

    @Test
    void eachRowHasItsOwnStatus() {
        String table = "Computer,KB,Severity,Status\na1,K,High,Installed\na2,K,High,Failed\na3,K,High,Installed\n";

        assertThat(kbs(read("t.csv", table.replace(",K,", "," + KB + ",")))).containsExactly(KB, Facts.UNKNOWN_KB, KB);
    }

    @ParameterizedTest
    @ValueSource(strings = {"Stand;01.12.2026", "Exported on;2026-12-01 08:00", "(2 rows;affected)"})
    void footerIsNoMachine(String footer) {
        Fleet fleet = read("t.csv", "Name;OS\napp-1;WS2025\n" + footer + "\n");

        assertThat(names(fleet)).containsExactly("app-1");
        assertThat(fleet.inputs().getFirst()).contains("skipped").doesNotContain("rejected");
    }

    @Test
    void lengthsOfStringsAreNoMachines() {
        assertThatThrownBy(() -> read("t.csv", "#TYPE System.String\n\"Length\"\n\"5\"\n\"6\"\n"))
                .hasMessageContaining("use Set-Content");
    }

    @Test
    void directoryAccountsOfEntraAndOfStorageAreNoServers() {
        assertThat(names(read("t.csv", """
                        Name,SamAccountName,OperatingSystem
                        APP-1,APP-1$,Windows Server 2025 Standard
                        AZUREADSSOACC,AZUREADSSOACC$,
                        NAS,NAS$,NetApp Release 9.12
                        """))).containsExactly("APP-1");
    }

    @Test
    void sheetOfContactsIsNotRead() {
        Source workbook = new Workbooks()
                .rawSheet("Server", row("Name", "OS") + row("app-1", "WS2025"))
                .rawSheet("Web", row("Name", "Rolle", "E-Mail") + row("web-1", "rds", "ops@birke.example"))
                .rawSheet("Kontakte", row("Name", "Rolle", "Telefon") + row("Meier", "Admin", "123"))
                .source("t.xlsx");

        assertThat(names(FleetReader.read(List.of(workbook)))).containsExactly("app-1", "web-1");
    }

    private static String row(String... cells) {
        return "<row>"
                + String.join(
                        "",
                        Stream.of(cells)
                                .map("<c t=\"str\"><v>%s</v></c>"::formatted)
                                .toList())
                + "</row>";
    }

    @ParameterizedTest
    @CsvSource({
        "Cluster / HA Pair, SQL farm, , true",
        "Availability group, AG1, , true",
        "Clustered, Yes, , true",
        "Clustered, N, , false",
        "HA partner, -, , false",
        "ESX cluster, Prod, , false",
        "Shared, x, , false",
        "HA group, sql, cluster=HA group, false",
        "HA group, sql, ignore=HA group, false",
        "HA group, sql, cluster=, false"
    })
    void unreadColumnOfClustersKeepsItsServersApart(String heading, String value, String choice, boolean warns) {
        String table = "Name,OS,%s\na1,WS2025,%2$s\na2,WS2025,%2$s\nb1,WS2025,\n".formatted(heading, value);

        assertThat(read("t.csv", table, Stream.ofNullable(choice).toArray(String[]::new))
                        .diagnostics())
                .filteredOn(warning -> warning.code() == DiagnosticCode.COLUMN_KEEPS_APART)
                .allMatch(warning -> warning.text().contains("(a1 + a2)"))
                .hasSize(warns ? 1 : 0);
    }

    @Test
    void secureBootAloneDecidesTheFirmware() {
        assertThat(read("t.csv", "Name,OS,Secure Boot?\na1,WS2025,Y\na2,WS2025,N\na3,WS2025,?\n")
                        .machines())
                .map(machine -> machine.facts().firmware())
                .containsExactly("uefi-secure-boot", "uefi", null);
    }

    @Test
    void prerequisitesThatOnlyTheAnswerAboutHotpatchingSuppliesCountAsAssumed() {
        Source table = Sources.text("t.csv", "Name,OS,VBS\na1,WS2025,running\na2,WS2025,\nold,WS2019,\n");

        assertThat(FleetReader.read(List.of(Sources.text("f.yaml", "defaults: {hotpatching: enabled}"), table))
                        .provenance()
                        .assumed())
                .containsEntry(Fact.VBS, 1)
                .containsEntry(Fact.LICENCE, 2)
                .doesNotContainKey(Fact.PRODUCT);
        assertThat(FleetReader.read(List.of(table)).provenance().assumed()).containsOnlyKeys(Fact.KB);
    }

    @Test
    void buildWithoutRevisionKeepsTheAnswerThatHotpatchingIsEnabled() {
        Source table = Sources.text("t.csv", "Name,OS,Build\na1,WS2025,26100\na2,WS2025,26100.1301\n");

        assertThat(FleetReader.read(List.of(Sources.text("f.yaml", "defaults: {hotpatching: enabled}"), table))
                        .machines())
                .map(machine -> machine.facts().value(Fact.OS_BUILD))
                .containsExactly("released", "preview");
        assertThat(FleetReader.read(List.of(table))
                        .machines()
                        .getFirst()
                        .facts()
                        .isUnknown(Fact.OS_BUILD))
                .isTrue();
    }

    @Test
    void hostDoesNotReplaceItsGuests() {
        String table = "ComputerName,VMName\nHV01,app-1\nHV01,app-2\n";

        assertThatThrownBy(() -> read("t.csv", table)).hasMessageContaining("--column name=\"VMName\"");
        assertThat(names(read("t.csv", table, "name=VMName"))).containsExactly("app-1", "app-2");
        assertThat(names(read("t.csv", "ComputerName,VMName\napp-1,vm-1\napp-2,vm-2\n")))
                .containsExactly("app-1", "app-2");
    }

    @Test
    void listOfGuestsProvesNeitherFailoverClusterNorServer2022() {
        Fleet fleet = read("t.csv", """
                Name,Guest OS,Host,Cluster
                app-1,Microsoft Windows Server 2022 (64-bit),esx1,Prod
                app-2,Microsoft Windows Server 2025 (64-bit),esx1,Prod
                """);

        assertThat(fleet.machines()).map(Machine::cluster).containsOnlyNulls();
        assertThat(fleet.machines()).map(machine -> machine.facts().product()).containsOnly("windows-server-2025");
        assertThat(fleet.diagnostics()).map(Diagnostic::code).contains(DiagnosticCode.PRODUCT_ONLY_SUGGESTED);
    }

    @ParameterizedTest
    @CsvSource({"10.0.0.5, an IP address does not identify", "a-very-long-..., Format-Table cuts off"})
    void rejectedNameHasItsCause(String name, String cause) {
        assertThat(read("t.csv", "Name,OS\napp-1,WS2025\n" + name + ",WS2025\n")
                        .inputs()
                        .getFirst())
                .contains(cause);
    }
}
