package io.hotfleet.inventory.table;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.hotfleet.domain.diagnostic.DiagnosticCode;
import io.hotfleet.domain.eligibility.Fact;
import io.hotfleet.domain.eligibility.Installed.Update;
import io.hotfleet.domain.fleet.TableFindings;
import io.hotfleet.inventory.Fleet;
import io.hotfleet.inventory.Machine;
import io.hotfleet.inventory.Source;
import io.hotfleet.inventory.Sources;
import io.hotfleet.inventory.Workbooks;
import io.hotfleet.inventory.reader.FleetReader;
import java.time.LocalDate;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The machine lists of management tools, with the headings and values that these tools write.
class ToolExportsTest {
    private static Fleet read(String name, String content) {
        Fleet fleet = FleetReader.read(List.of(Sources.text(name, content)));
        assertThat(fleet.diagnostics()).noneMatch(one -> one.code() == DiagnosticCode.COLUMN_QUESTION);
        return fleet;
    }

    @Test
    void answersApplyToTheColumnsThatPeopleFillIn() {
        Source export = Sources.text("vInfo.csv", """
        VM,Powerstate,Cluster,HA Restart Priority,OS according to the VMware Tools,Annotation,Lifecycle
        a1,poweredOn,Cluster 01,1,Microsoft Windows Server 2019 (64-bit),Partner of a2,Live
        a2,poweredOn,Cluster 01,2,Microsoft Windows Server 2019 (64-bit),,Live
        a3,poweredOn,Cluster 01,2,Microsoft Windows Server 2019 (64-bit),,Retired
        """);
        List<String> proposed =
                TableFindings.of(
                                FleetReader.read(List.of(export)).statedPolicy().tables())
                        .questions()
                        .stream()
                        .flatMap(question -> question.proposed().stream())
                        .toList();
        Fleet answered = FleetReader.read(List.of(export.with(proposed)));

        assertThat(proposed).containsExactly("leaveOut=cell=Lifecycle: Retired");
        assertThat(lines(answered)).containsExactly("a1", "a2");
        assertThat(answered.related()).containsExactlyInAnyOrder("a1", "a2");
    }

    /// One line for each machine: its name, then the facts, with `?` for an unknown one.
    private static List<String> lines(Fleet fleet, Fact... facts) {
        return fleet.machines().stream()
                .map(machine -> Stream.concat(
                                Stream.of(machine.name()),
                                Stream.of(facts)
                                        .map(fact -> fact == Fact.BUILD
                                                ? machine.facts().build()
                                                : machine.facts().orNull(fact))
                                        .map(value -> Objects.toString(value, "?")))
                        .collect(Collectors.joining(" ")))
                .toList();
    }

    private static List<String> concerned(Fleet fleet, DiagnosticCode code) {
        return fleet.diagnostics().stream()
                .filter(diagnostic -> diagnostic.code() == code)
                .flatMap(diagnostic -> diagnostic.machines().stream())
                .toList();
    }

    @Test
    void activeDirectoryNamesProductAndEdition() {
        Fleet fleet = Sources.cases("d13-adcomputer.csv");

        assertThat(lines(fleet, Fact.PRODUCT, Fact.EDITION, Fact.BUILD))
                .containsExactlyInAnyOrder(
                        "APP-01 windows-server-2025 standard 26100",
                        "APP-02 windows-server-2022 datacenter 20348",
                        "ALT-01 windows-server-2019 standard 17763");
    }

    @Test
    void accountsThatAreNotMachinesAreSkipped() {
        Fleet fleet = read("ad.json", """
                [{"Name": "NB-01", "DNSHostName": null, "Enabled": true, "ObjectClass": "computer",
                  "OperatingSystem": "Windows 11 Enterprise", "OperatingSystemVersion": "10.0 (26200)"},
                 {"Name": "OLD", "DNSHostName": "old.birke.example", "Enabled": false},
                 {"Name": "SQL-CL", "SamAccountName": "SQL-CL$", "Description": "Failover cluster virtual network name account"},
                 {"Name": "FS-12", "SamAccountName": "FS-12$", "OperatingSystem": "Windows Server 2012 R2 Standard",
                  "OperatingSystemVersion": "6.3 (9600)"},
                 {"Name": "LX-01", "SamAccountName": "LX-01$", "OperatingSystem": "pc-linux-gnu"}]""");

        assertThat(lines(fleet, Fact.PRODUCT, Fact.EDITION)).containsExactly("NB-01 windows-11-24h2 enterprise");
        assertThat(concerned(fleet, DiagnosticCode.PRODUCT_UNSUPPORTED)).containsExactly("FS-12");
        assertThat(concerned(fleet, DiagnosticCode.NOT_WINDOWS)).containsExactly("LX-01");
        assertThat(fleet.inputs().getFirst()).contains("1 cluster name account, 1 disabled account");
    }

    @Test
    void rvToolsProvesTheFirmwareButNeitherCoresNorClusters() {
        Source workbook = new Workbooks()
                .sheet("vInfo", """
                        VM;Powerstate;Template;DNS Name;CPUs;Firmware;EFI Secure boot;Cluster;Host;OS according to the configuration file;OS according to the VMware Tools
                        Web 1 (prod);poweredOn;False;web-01.birke.example;4;efi;True;Prod;esx-1;Microsoft Windows Server 2022 (64-bit);Microsoft Windows Server 2025 (64-bit)
                        web-02;poweredOn;False;;4;efi;False;Prod;esx-1;;Microsoft Windows Server 2016 or later (64-bit)
                        web-03;poweredOn;False;;4;bios;False;Prod;esx-1;;Microsoft Windows Server 2022 (64-bit)
                        web-04;poweredOff;False;;4;efi;;Prod;esx-1;Microsoft Windows Server 2012 (64-bit);
                        old-01;poweredOn;False;;2;bios;False;Prod;esx-2;;Microsoft Windows Server 2012 (64-bit)
                        VMware vCenter Server;poweredOn;False;;4;bios;False;Prod;esx-2;;VMware Photon OS (64-bit)
                        tpl-2025;poweredOff;True;;4;efi;True;Prod;esx-2;Microsoft Windows Server 2025 (64-bit);""")
                .sheet("vHost", "Host;Cluster;# Cores\nesx-1;Prod;32")
                .source("RVTools_export_all.xlsx");

        Fleet fleet = FleetReader.read(List.of(workbook), true, Sources.IMAGES);

        assertThat(lines(fleet, Fact.FIRMWARE, Fact.CORES))
                .containsExactly("web-01 uefi-secure-boot ?", "web-02 uefi ?", "web-03 bios ?", "web-04 ? ?");
        assertThat(fleet.clusters()).isEmpty();
        assertThat(fleet.machines())
                .allMatch(machine -> machine.facts().product().equals("windows-server-2025"));
        assertThat(concerned(fleet, DiagnosticCode.PRODUCT_ONLY_SUGGESTED))
                .containsExactlyInAnyOrder("web-02", "web-03", "web-04");
        assertThat(concerned(fleet, DiagnosticCode.PRODUCT_UNSUPPORTED)).containsExactly("old-01");
    }

    @Test
    void configurationManagerProvesTheBuildButNotTheEdition() {
        Fleet fleet = read("cm.csv", """
                Name,ClientVersion,ClientEdition,DeviceOS,DeviceOSBuild
                APP-01,5.00.9146.1009,0,Microsoft Windows NT Advanced Server 10.0,10.0.26100.33730
                NB-01,5.00.9146.1009,0,Microsoft Windows NT Workstation 10.0,10.0.26100.6899
                OLD-01,5.00.9146.1009,0,Microsoft Windows NT Server 10.0,10.0.17763.9487
                x64 Unknown Computer (x64 Unknown Computer),,,,
                """);

        assertThat(lines(fleet, Fact.PRODUCT, Fact.EDITION, Fact.BUILD))
                .containsExactly(
                        "APP-01 windows-server-2025 ? 26100.33730",
                        "NB-01 windows-11-24h2 ? 26100.6899",
                        "OLD-01 windows-server-2019 ? 17763.9487");
        assertThat(concerned(fleet, DiagnosticCode.ROWS_REJECTED)).isEmpty();
    }

    @Test
    void wsusProvesNeitherTheBuildNorTheUpdateSource() {
        Fleet fleet = read("wsus.csv", """
                FullDomainName,IPAddress,OSDescription,ClientVersion,LastReportedStatusTime
                app-01.birke.example,10.0.0.1,Windows Server 2025 Datacenter,10.0.26100.1150,14.11.2026 10:00:00
                nb-01.birke.example,10.0.0.2,Windows 10 Pro,1451.2510.27012.0,14.11.2026 10:00:00
                old-01.birke.example,10.0.0.3,Windows Server 2019 Standard,10.0.17763.3532,14.11.2026 10:00:00
                old-02.birke.example,10.0.0.4,Windows Server 2016 Standard,10.0.17763.3532,14.11.2026 10:00:00
                """);

        assertThat(lines(fleet, Fact.EDITION, Fact.BUILD, Fact.UPDATE_SOURCE))
                .containsExactly("app-01 datacenter ? ?", "nb-01 ? ? ?", "old-01 standard ? ?", "old-02 ? ? ?");
        assertThat(concerned(fleet, DiagnosticCode.PRODUCT_ONLY_SUGGESTED))
                .containsExactlyInAnyOrder("nb-01.birke.example", "old-02.birke.example");
    }

    @Test
    void intuneListsClients() {
        Fleet fleet = read("DevicesWithInventory.csv", """
                Device ID,Device name,Last check-in,OS version,Managed by,OS,SkuFamily,ProcessorArchitecture
                1,NB-01,2026-11-24 21:17:13.4425533,10.0.26100.6899,Intune,Windows,Enterprise,ARM64
                2,NB-02,2026-11-24 21:17:13.4425533,10.0.26200.6899,Intune,Windows,Pro,X64
                3,NB-03,2026-11-24 21:17:13.4425533,10.0.26100.6899,Intune,Windows,,Unknown
                4,NB-04,2026-11-24 21:17:13.4425533,10.0.19045.6456,Intune,Windows,Enterprise,X64
                5,Jo's iPhone,2026-11-24 21:17:13.4425533,26.1,Intune,iOS/iPadOS,,
                """);

        assertThat(lines(fleet, Fact.PRODUCT, Fact.EDITION, Fact.ARCHITECTURE))
                .containsExactly(
                        "NB-01 windows-11-24h2 enterprise arm64",
                        "NB-02 windows-11-24h2 pro x64",
                        "NB-03 windows-11-24h2 ? ?");
        assertThat(fleet.conflicts()).anyMatch(line -> line.contains("Windows 10") && line.endsWith("NB-04"));
        assertThat(concerned(fleet, DiagnosticCode.ROWS_REJECTED)).isEmpty();
    }

    @Test
    void updateManagersQueryHasWholeResources() {
        assertThat(lines(Sources.cases("d15-update-manager-machines.json"), Fact.BUILD, Fact.LICENCE))
                .containsExactly("APP-01 26100.33730 enabled", "APP-02 26100.33822 disabled");
    }

    @Test
    void updateManagersStatusProvesOnlyAnEnrolment() {
        Fleet fleet = read("machines.csv", """
                Name,Operating system,Resource type,Subscription,Patch orchestration,Status,Hotpatch status
                APP-01,Windows,Arc-enabled server,Production,N/A,Connected,Enabled
                APP-02,Windows,Arc-enabled server,Production,N/A,Disconnected,Not enrolled
                LX-01,Linux,Azure virtual machine,Production,Image Default,VM running,N/A
                """);

        assertThat(lines(fleet, Fact.ARC, Fact.LICENCE, Fact.OPT_IN))
                .containsExactly("APP-01 connected enabled true", "APP-02 disconnected ? ?");
    }

    @Test
    void updateHistoryListsWhatIsInstalled() {
        Fleet fleet = read("history.csv", """
                ComputerName,OperationName,Result,Date,Title
                a,Installation,Succeeded,11/14/2026 11:12:07 PM,2026-11 Security Update (Hotpatch capable) (KB5131077)
                a,Installation,Succeeded,11/14/2026 11:00:00 PM,Security Intelligence Update for Microsoft Defender Antivirus - KB2267602
                b,Installation,Failed,11/14/2026 11:12:07 PM,2026-11 Security Update (Hotpatch capable) (KB5131077)
                c,Uninstallation,Succeeded,11/15/2026 9:00:00 AM,2026-11 Security Update (KB5131080)
                c,Installation,Succeeded,11/14/2026 11:12:07 PM,2026-11 Security Update (KB5131080)
                """);

        assertThat(fleet.machines())
                .extracting(
                        Machine::name, machine -> machine.facts().installed().updates())
                .containsExactly(
                        tuple("a", List.of(new Update("KB5131077", true, LocalDate.of(2026, 11, 14)))),
                        tuple("b", List.of()),
                        tuple("c", List.of(new Update("KB5131080", false, null))));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Computer Name;HotFixID\na;KB5131077\nb;KB5131077",
                "Report\nRechner;HotFixID\na;KB5131077\nb;KB5131077\nSumme;2",
                "CSName;HotFixID\n;KB5131080\na;KB5131077\nb;KB5131077",
                "[{\"Name\": \"a\", \"UBR\": 1}, {\"server_name\": \"b\", \"UBR\": 1}, {\"UBR\": 1}]",
                "[{\"resourceName\": \"a\", \"status\": \"Connected\"}, {\"resourceName\": \"b\", \"status\": \"Connected\"}]",
                "[{\"resourceName\": \"a\", \"osSku\": \"Windows Server 2025\"}, {\"resourceName\": \"b\", \"osSku\": null}]"
            })
    void fileNameIsNoMachineIfRowsHaveNames(String content) {
        for (String file : List.of("export.txt", "all.hotfix.txt", "all.azcmagent.txt", "all.registry.txt")) {
            assertThat(lines(read(file, content))).as(file).containsExactly("a", "b");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"Asset;HotFixID\na;KB5131077", "{\"Asset\": \"a\", \"HotFixID\": \"KB5131077\"}"})
    void nameOfAnExportCanBeMapped(String content) {
        Source export = new Source("all.txt", Sources.text("", content).opener(), List.of("name=Asset"));

        assertThat(lines(FleetReader.read(List.of(export)))).containsExactly("a");
    }
}
