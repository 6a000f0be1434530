package io.hotfleet.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class IncompleteExportsTest {
    private static final String DAY = "--at=2026-12-26";

    @TempDir
    Path folder;

    @Test
    void failingGateDoesNotProveThatAMachineOfATableIsOffTrack() throws IOException {
        String table = file("servers.csv", "name,os,vbs\nweb-1,WS2025,off\n");

        assertThat(text("check", table, DAY, "--csv=-")).contains("FIND_OUT_KB").doesNotContain("WAIT_FOR_BASELINE");
        assertThat(text("explain", "web-1", table, DAY))
                .contains("It is unknown whether the machine is on the hotpatch track.")
                .doesNotContain("KB5134635");
    }

    @Test
    void fleetFileKeepsItsDefaultKb() throws IOException {
        String fleet = file("fleet.yaml", "defaults: {hotpatching: enabled}\nservers: [{name: a, vbs: off}, b]");

        assertThat(text("check", fleet, DAY, "--csv=-")).contains("WAIT_FOR_BASELINE");
        assertThat(text("explain", "b", fleet, DAY))
                .contains("it passes all gates. Its installed update is not specified");
    }

    @ParameterizedTest
    @ValueSource(strings = {"check", "compliance", "rehearse"})
    void exportedClusterWithoutAUsableNodeOnlyCausesAWarning(String command) throws IOException {
        file("servers.csv", "name,os\nweb-1,WS2025\nn1,Windows Server 2012\nn2,Windows Server 2012\n");
        file(
                "OLD.clusternode.json",
                "[{\"Name\": \"n1\", \"State\": 0, \"NodeWeight\": 1}, {\"Name\": \"n2\", \"State\": 0, \"NodeWeight\": 1}]");
        file("LONE.clusterquorum.json", "{\"QuorumResource\": \"Cloud Witness\", \"QuorumType\": \"Majority\"}");

        assertThat(text(command, folder.toString(), "--json=-"))
                .contains("OLD: the cluster is ignored", "LONE: the cluster is ignored");
        assertThat(InProcess.run(command, folder.toString(), "--strict").err())
                .singleElement()
                .asString()
                .contains("has 0 nodes");
    }

    @Test
    void buildOfServer2022NeverPassesForServer2025() throws IOException {
        String devices = file("cm.csv", """
                Name,ClientVersion,DeviceOS,DeviceOSBuild
                app-1,5.00.9146.1009,Microsoft Windows NT Server 10.0,10.0.20348.4294
                """);
        String fleet = file("fleet.yaml", "defaults: {product: windows-server-2025}\nservers: [app-1, app-2]");

        assertThat(text("check", devices, DAY, "--csv=-"))
                .contains("app-1,,windows-server-2022,", "FIND_OUT_EDITION")
                .doesNotContain("UPGRADE");
        assertThat(text("check", fleet, devices, DAY, "--csv=-")).contains("app-1,,,LEFT_OUT");
    }

    @Test
    void windows10IsExcludedUnderItsOwnName() throws IOException {
        file("servers.csv", "name,os\nweb-1,WS2025\n");
        file("pc.json", """
                {"CsName": "pc", "WindowsProductName": "Windows 10 Enterprise", "OsVersion": "10.0.19045"}""");

        assertThat(text("check", folder.toString(), DAY)).contains("does not support Windows 10 22H2 build 19045");
    }

    @Test
    void uninstalledUpdateIsNotSaidToWaitForARestart() throws IOException {
        String history = file("history.csv", """
                ComputerName,OperationName,Result,Date,Title
                web-1,Installation,Succeeded,2026-12-09,2026-12 Cumulative Update for Windows (KB5134635)
                web-1,Uninstallation,Succeeded,2026-12-10,2026-12 Cumulative Update for Windows (KB5134635)
                """);

        assertThat(text("compliance", history, DAY, "--json=-")).contains("or was also uninstalled");
    }

    @Test
    void actualsNamesItsInputsInWords() throws IOException {
        String report = folder.resolve("report.json").toString();
        String fleet = file("fleet.yaml", "servers: [stranger]");
        String history = InProcess.example("actuals/history.csv");

        text("rehearse", fleet, "--from=2025-11", "--to=2025-11", "--json", report, "--detail");
        InProcess.Result result = InProcess.run("actuals", report, history);

        assertThat(result.exitCode()).isEqualTo(2);
        assertThat(result.err()).singleElement().asString().startsWith("hotfleet: the history files contain no update");
    }

    private String file(String name, String content) throws IOException {
        return Files.writeString(folder.resolve(name), content).toString();
    }

    private static String text(String... arguments) {
        InProcess.Result result = InProcess.run(arguments);
        assertThat(result.exitCode()).as("said: %s", result.err()).isZero();
        return result.out().replaceAll("\\s+", " ");
    }
}
