package io.hotfleet.inventory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hotfleet.domain.eligibility.Facts;
import io.hotfleet.inventory.reader.FleetReader;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// What a machine is: builds, architectures, servers and clients.
class VersionCasesTest {
    private static Facts only(Fleet fleet) {
        assertThat(fleet.machines()).hasSize(1);
        return fleet.machines().getFirst().facts();
    }

    private static Fleet read(String name, String content) {
        return FleetReader.read(List.of(Sources.text(name, content.replace('\'', '"'))));
    }

    @ParameterizedTest
    @ValueSource(strings = {"c13-26h1.graph.json", "c13-26h1.registry.json", "c13-26h1.computerinfo.json"})
    void aBuildThatDoesNotHotpatchIsLeftOutByName(String name) {
        Fleet fleet = Sources.cases(name);

        assertThat(fleet.machines())
                .extracting(machine -> machine.facts().product())
                .hasSizeBetween(1, 2)
                .containsOnly("windows-11-24h2");
        assertThat(fleet.machines()).extracting(Machine::name).doesNotContain("PIX-LT01");
        assertThat(fleet.conflicts())
                .anyMatch(line -> line.startsWith(
                        "Excluded because Hotfleet does not support Windows 11 26H1 build 28000: PIX-LT01"));
    }

    @Test
    void soItIsInTablesAndFleetFiles() {
        Fleet table = read("x.csv", "name;product;build\na;windows-11-24h2;28000.1575\nb;windows-11-24h2;26300.8142\n");
        assertThat(table.machines()).extracting(Machine::name).containsExactly("b");
        assertThat(table.conflicts())
                .contains(
                        "Excluded because build 28000.1575 (Windows 11 26H1) does not belong to windows-11-24h2, the product that the files state or imply: a");

        assertThatThrownBy(() -> Sources.read(
                        "defaults: {product: windows-11-24h2}\nservers: [{name: a, build: \"28000.1575\"}]"))
                .hasMessageContaining("no machine can be assessed")
                .hasMessageContaining("build 28000.1575 (Windows 11 26H1)");
    }

    @Test
    void theSmallestBuildOfClientsHangsOnTheArchitecture() {
        String row =
                "{'CsDNSHostName': '%s', 'WindowsEditionId': 'Enterprise', 'OsVersion': '10.0.26100.%s', 'OsArchitecture': '%s',"
                        + " 'BiosFirmwareType': 2}";
        Fleet fleet = read(
                "x.json",
                "["
                        + String.join(
                                ",",
                                row.formatted("old", "2032", "64-bit"),
                                row.formatted("x64", "2033", "64-bit"),
                                row.formatted("arm", "4928", "ARM 64-bit Processor"),
                                row.formatted("either", "4928", ""),
                                row.formatted("later", "4929", ""))
                        + "]");

        assertThat(fleet.machines())
                .extracting(machine -> machine.name() + " " + machine.facts().osBuild())
                .containsExactly("old too-old", "x64 released", "arm too-old", "either null", "later released");
    }

    @Test
    void multiSessionIsAClient() {
        Facts facts = only(Sources.cases("c14-avd.registry.json"));

        assertThat(facts.product()).isEqualTo("windows-11-24h2");
        assertThat(facts.edition()).isEqualTo("enterprise");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'CsName': 'A', 'OsName': 'Microsoft Windows 11 Enterprise multi-session', 'OsBuildNumber': '26200',"
                        + " 'OsOperatingSystemSKU': 175, 'BiosFirmwareType': 2}",
                "{'ComputerName': 'A', 'EditionID': 'ServerRdsh', 'CurrentBuild': '26200'}",
                "{'ComputerName': 'A', 'InstallationType': 'Client', 'CurrentBuild': '26200'}"
            })
    void soItIsByOtherFields(String json) {
        assertThat(only(read("x.json", json)).product()).isEqualTo("windows-11-24h2");
    }

    /// Azure tells the image of every machine, and the rest only of those that run.
    @ParameterizedTest
    @CsvSource(
            nullValues = "-",
            value = {
                "office-365, win11-24h2-avd-m365, windows-11-24h2 enterprise",
                "windows-11, win11-25h2-pro, windows-11-24h2 pro",
                "sql2022-ws2025, standard-gen2, windows-server-2025 null",
                "WindowsServer, 2025-datacenter-g2, windows-server-2025 datacenter",
                "windows-10, win10-22h2-ent, -",
                "windows-11, win11-23h2-ent, -",
                "WindowsServer, 2019-datacenter-gensecond, windows-server-2019 datacenter",
                "sql2019-ws2019, enterprise, windows-server-2019 null",
                "WindowsServer, 2012-r2-datacenter, -"
            })
    void anImageTellsWhichWindowsItIs(String offer, String sku, String found) {
        Fleet fleet = read("vm.json", """
                [{'id': '/x/Microsoft.Compute/virtualMachines/V', 'name': 'V', 'type': 'Microsoft.Compute/virtualMachines',
                  'properties': {'storageProfile': {'imageReference': {'publisher': 'p', 'offer': '%s', 'sku': '%s'}}}},
                 {'id': '/x/Microsoft.HybridCompute/machines/A', 'name': 'A', 'properties': {'osSku':
                  'Windows Server 2025 Standard'}}]""".formatted(offer, sku));

        List<String> machines = fleet.machines().stream()
                .filter(machine -> machine.name().equals("V"))
                .map(machine ->
                        machine.facts().product() + " " + machine.facts().edition())
                .toList();
        assertThat(machines).isEqualTo(found == null ? List.of() : List.of(found));
        assertThat(fleet.conflicts()).noneMatch(line -> line.contains("is assumed"));
        assertThat(found != null || fleet.conflicts().toString().matches(".*Hotfleet does not support [^:]*: V.*"))
                .isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        "windows-server-2022, datacenter-azure-edition, windows-server-2022-azure-edition",
        "windows-server-2022, datacenter, windows-server-2022",
        "windows-server-2025, datacenter-azure-edition, windows-server-2025"
    })
    void theAzureEditionOf2022IsAProductOfItsOwn(String named, String edition, String product) {
        Fleet table = read("t.csv", "name;product;edition\na;%s;%s\n".formatted(named, edition));
        Fleet described = read("f.yaml", "servers: [{name: a, product: %s, edition: %s}]".formatted(named, edition));

        assertThat(only(table).product()).isEqualTo(product);
        assertThat(only(described).product()).isEqualTo(product);
    }

    @ParameterizedTest
    @CsvSource({
        "enterprise, 26200.7092, windows-11-24h2",
        "pro, '', windows-11-24h2",
        "'', 26300.8142, windows-11-24h2",
        "datacenter-azure-edition, 20348.4297, windows-server-2022-azure-edition",
        "standard, 20348.4297, windows-server-2022",
        "standard, 26100.6899, windows-server-2025",
        "'', 26100.6899, windows-server-2025",
        "datacenter, 27000.1, windows-server-2025"
    })
    void editionAndBuildTellTheProductWhereNobodyNamesIt(String edition, String build, String product) {
        Fleet table = read("t.csv", "name;edition;build\na;%s;%s\n".formatted(edition, build));

        assertThat(only(table).product()).isEqualTo(product);
        assertThat(only(table).isProductOpen())
                .isEqualTo(build.isEmpty() || edition.isEmpty() && build.startsWith("26100"));
    }

    @Test
    void soTheyDoInAFleetFile() {
        Fleet fleet = read("f.yaml", "fleet: f\nservers: [{name: lt-1, edition: enterprise}]\n");

        assertThat(only(fleet).product()).isEqualTo("windows-11-24h2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"Windows Server 2012 R2 Datacenter", "Windows 10 Pro"})
    void aNameWithoutABuildSaysEnough(String name) {
        assertThatThrownBy(() -> read("g.json", """
                        [{'id': '/x/Microsoft.HybridCompute/machines/A', 'name': 'A', 'properties': {'osSku': '%s'}}]""".formatted(name)))
                .hasMessageContaining("Excluded because Hotfleet does not support " + name + ": A");
    }

    @Test
    void aClientByOneFieldAndAServerByAnotherIsLeftOutInWords() {
        assertThatThrownBy(() -> read(
                        "x.json",
                        "{'ComputerName': 'A', 'EditionID': 'ServerDatacenter', 'InstallationType': 'Client', 'CurrentBuild':"
                                + " '26100'}"))
                .hasMessageContaining("some fields describe a client and others a server"
                        + " (InstallationType Client, EditionID ServerDatacenter): A");
    }
}
