package io.hotfleet.inventory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.diagnostic.DiagnosticCode;
import io.hotfleet.inventory.merge.OmittedFacts;
import io.hotfleet.inventory.reader.FleetReader;
import io.hotfleet.inventory.vendor.VendorFiles;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class DiagnosticsTest {

    private static final String FLEET = """
            servers: [a, pc]
            clusters: [{name: c, nodes: [n1, n2]}]
            """;

    static Stream<Arguments> causes() {
        return Stream.of(
                cause(DiagnosticCode.FILE_SKIPPED, "a.deviceguard.json", "{", "a"),
                cause(DiagnosticCode.DEFAULTS_NOT_APPLIED, "a.deviceguard.json", "{", "a"),
                cause(DiagnosticCode.ROWS_REJECTED, "t.csv", "name\na\n10.0.0.1", "10.0.0.1"),
                cause(DiagnosticCode.EXPORT_EMPTY, "x.json", "[]"),
                cause(DiagnosticCode.BUILD_READ_AS_WRITTEN, "t.csv", "build;name\n14393.447;a", "a"),
                cause(DiagnosticCode.BUILD_TRUNCATED, "t.csv", "build;name\n26100.123;a", "a"),
                cause(
                        DiagnosticCode.BUILD_OF_OTHER_PRODUCT,
                        "t.csv",
                        "name;product;build\na;windows-11-24h2;20348",
                        "a"),
                cause(
                        DiagnosticCode.AZURE_LOCAL_HOST,
                        "x.json",
                        "{'CsName': 'h', 'WindowsEditionId': 'ServerAzureStackHCICor'}",
                        "h"),
                cause(
                        DiagnosticCode.STATUS_UNRECOGNISED,
                        "a.azcmagent.json",
                        "{'agentVersion': '1', 'status': 'Odd'}",
                        "a"),
                cause(
                        DiagnosticCode.MACHINE_ROW_MISSING,
                        "x.json",
                        "[{'id': '/x/Microsoft.HybridCompute/machines/z/licenseProfiles/default'}]",
                        "z"),
                cause(
                        DiagnosticCode.FACT_CONFLICT,
                        "x.json",
                        "[{'ComputerName': 'a', 'HotPatchTableSize': 4096}, {'ComputerName': 'a', 'HotPatchTableSize': 0}]",
                        "a"),
                cause(
                        DiagnosticCode.BUILD_OUTDATED,
                        "x.json",
                        "[%s, %s]".formatted(client(26100), client(26200)),
                        "pc"),
                cause(
                        DiagnosticCode.UPGRADE_BEFORE_RELEASE,
                        "e.yaml",
                        "events: [{at: 2025-01-01, machine: pc, upgrade: 25H2}]",
                        "pc"),
                cause(
                        DiagnosticCode.FACT_OVERRIDDEN,
                        "e.yaml",
                        "clusters: [{name: d, nodes: [n1, n2]}, {name: c, nodes: [x, y]}]",
                        "n1"),
                cause(
                        DiagnosticCode.SOFT_RESTART_DURATION_MISSING,
                        "e.yaml",
                        "clusters: [{name: c, restart: soft}]",
                        "n1",
                        "n2"),
                cause(
                        DiagnosticCode.WITNESS_MISSING,
                        "x.json",
                        "{'Cluster': 'c', 'QuorumResource': null, 'QuorumType': 'NodeAndDiskMajority'}"),
                cause(
                        DiagnosticCode.WITNESS_OFFLINE,
                        "x.json",
                        "{'Cluster': 'c', 'QuorumResource': {'Name': 'w', 'State': 'Failed'}}"),
                cause(DiagnosticCode.WITNESS_TYPE_ASSUMED, "x.json", "{'Cluster': 'c', 'QuorumResource': 'Zeuge'}"),
                cause(DiagnosticCode.NODE_WITHOUT_VOTE, "x.json", withoutVote("n1"), "n1"),
                cause(
                        DiagnosticCode.CLUSTER_WITH_ONE_NODE,
                        "x.json",
                        "{'Cluster': 'solo', 'Name': 's1', 'State': 0, 'NodeWeight': 1}",
                        "s1"),
                cause(DiagnosticCode.CLUSTER_WITHOUT_NODES, "x.json", "{'Cluster': 'none', 'QuorumResource': 'Disk'}"),
                cause(DiagnosticCode.CLUSTER_WITH_ONE_VOTE, "x.json", withoutVote("n1"), "n2"),
                cause(
                        DiagnosticCode.CLUSTER_WITHOUT_VOTES,
                        "x.json",
                        withoutVote("n1") + withoutVote("n2"),
                        "n1",
                        "n2"),
                cause(DiagnosticCode.DATE_ORDER_MIXED, "x.json", hotFix("13/01/2025") + hotFix("01/13/2025")),
                cause(DiagnosticCode.DATE_UNREADABLE, "x.json", hotFix("yesterday")));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("causes")
    void eachCauseHasItsCodeAndItsMachines(DiagnosticCode code, Source source, List<String> machines) {
        Fleet fleet = FleetReader.read(List.of(Sources.text("fleet.yaml", FLEET), source));

        assertThat(fleet.diagnostics())
                .extracting(Diagnostic::code, Diagnostic::machines)
                .contains(tuple(code, machines));
    }

    @Test
    void overriddenFactNamesBothValuesAndSources() {
        Fleet fleet = FleetReader.read(List.of(
                Sources.text("old.yaml", "servers: [{name: web-10, vbs: running}, web-1]"),
                Sources.text("new.yaml", "servers: [{name: web-10, vbs: off}]")));

        assertThat(fleet.diagnostics()).singleElement().satisfies(diagnostic -> {
            assertThat(diagnostic.arguments())
                    .isEqualTo(Map.of(
                            "fact",
                            "vbs",
                            "value",
                            "off",
                            "source",
                            "new.yaml",
                            "otherValue",
                            "running",
                            "otherSource",
                            "old.yaml"));
            assertThat(diagnostic.concerns("web-1")).isFalse();
        });
    }

    @Test
    void explainedMachineKeepsItsDiagnosticsBeyondTheLimit() {
        String rows = IntStream.rangeClosed(1, 1_200)
                .mapToObj(number -> "m" + number + ";windows-server-2025;26100.784\n")
                .collect(Collectors.joining());
        List<Source> table = List.of(Sources.text("t.csv", "name;product;build\n" + rows));

        List<Diagnostic> diagnostics = FleetReader.evidence(
                        table, false, VendorFiles.shipped(), List.of("m1100"), OmittedFacts.UNKNOWN)
                .fleet()
                .diagnostics();

        assertThat(diagnostics)
                .filteredOn(diagnostic -> diagnostic.concerns("m1100"))
                .extracting(Diagnostic::location)
                .containsExactly(new Diagnostic.FileLocation("t.csv", 1_101));
        assertThat(diagnostics.getLast()).isEqualTo(Diagnostic.of(DiagnosticCode.DIAGNOSTICS_OMITTED, 199));
    }

    private static Arguments cause(DiagnosticCode code, String file, String content, String... machines) {
        return Arguments.of(code, Sources.text(file, content.replace('\'', '"')), List.of(machines));
    }

    private static String client(int build) {
        return "{'ComputerName': 'pc', 'EditionID': 'Enterprise', 'CurrentBuild': '%d'}".formatted(build);
    }

    private static String withoutVote(String node) {
        return "{'Cluster': 'c', 'NodeName': '%s', 'State': 'Up', 'NodeWeight': 0}".formatted(node);
    }

    private static String hotFix(String date) {
        return "{'CSName': 'a', 'HotFixID': 'KB5048794', 'InstalledOn': '%s'}".formatted(date);
    }
}
