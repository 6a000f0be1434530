package io.hotfleet.system.windows;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hotfleet.domain.cluster.MachineGroup;
import io.hotfleet.inventory.Cluster;
import io.hotfleet.inventory.Fleet;
import io.hotfleet.inventory.Source;
import io.hotfleet.inventory.reader.FleetReader;
import io.hotfleet.system.stack.BesideSharedStack;
import io.hotfleet.system.stack.CommandBlock;
import io.hotfleet.system.stack.Json;
import io.hotfleet.system.windows.PowerShell.Result;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/// Runs `Collect-HotfleetInventory.ps1` on `FakeWorkstation.ps1`, and `hotfleet check` on the folder that it writes.
@BesideSharedStack
@Tag("slow")
class CollectorTest {
    @RegisterExtension
    static final PowerShell SHELL = new PowerShell();

    private static final String CREDENTIAL = "([pscredential]::new('admin', (ConvertTo-SecureString pw -AsPlainText)))";
    private static final String STATUS = " | ForEach-Object { $_.ComputerName + ' ' + $_.Status }; $LASTEXITCODE";

    @TempDir
    Path folder;

    @Test
    void everyServerAppearsInTheCheckAndALaterRunErasesNone() throws IOException {
        server("registry-01", windows -> windows.put("domain", "contoso.example")
                .put("arcError", "An update exists"));
        server("prn", windows -> windows.put("vbs", 0)
                .withObjectProperty("nodes")
                .put("prn", "Up")
                .put("denied", "Up"));
        Files.writeString(folder.resolve("list.txt"), "# servers\r\n PRN \r\n\r\ndenied\r\n", StandardCharsets.UTF_16);

        Result first =
                collect("'registry-01', [pscustomobject] @{ Name = 'prn' } | Collect -ListPath list.txt" + STATUS);

        assertThat(first.succeeded().lines())
                .containsExactly("registry-01 Collected", "prn Collected", "denied Failed", "2");
        assertThat(first.warnings()).contains("denied: Connecting", "Access is denied", "1 of 3 servers");
        assertThat(files()).contains("registry-prn.json", "sql.clusternode.json");
        assertThat(Files.readString(inventory().resolve("collected/registry-01.contoso.example.registry.json")))
                .doesNotContain("RunspaceId", "PSComputerName");
        List<String> machines = check("--strict");
        assertThat(machines).hasSize(3);
        assertThat(machines)
                .filteredOn(row -> row.startsWith("denied,"))
                .singleElement()
                .asString()
                .contains("UNKNOWN");
        assertThat(explain("registry-01"))
                .contains("KB5050009", "running", "connected", "uefi-secure-boot", "azcmagent.json");
        assertThat(explain("prn")).contains("deviceguard-prn.json");

        Files.delete(folder.resolve("network/prn/windows.json"));
        Files.writeString(inventory().resolve("collected/notes.md"), "kept");
        Result second = collect("Collect -ComputerName prn" + STATUS);

        assertThat(second.succeeded().lines()).containsExactly("prn Failed", "2");
        assertThat(files()).contains("not-collected.csv", "notes.md", "registry-01.contoso.example.registry.json");
        assertThat(check("--strict"))
                .hasSize(3)
                .anyMatch(row -> row.startsWith("prn,") && row.contains("windows-server-2025"))
                .anyMatch(row -> row.startsWith("denied,") && row.contains("UNKNOWN"));
    }

    @Test
    void aHyperVHostListsItsVirtualMachines() throws IOException {
        server("hv-1", windows -> windows.set("vms", Json.parse("""
                [{"name": "Controller", "guest": "dc-1", "biosGuid": "A1"},
                 {"name": "dc-2", "state": "Off", "replicationMode": "Replica"}]""")));
        server("dc-1", windows -> {});

        collect("Collect -ComputerName hv-1, dc-1").succeeded();

        assertThat(files()).filteredOn(name -> name.endsWith("hyperv.json")).containsExactly("hv-1.hyperv.json");
        assertThat(Json.parse(Files.readString(inventory().resolve("collected/hv-1.hyperv.json"))))
                .isEqualTo(Json.parse("""
                        {"Name": "Controller", "ComputerName": "HV-1", "State": "Running", "IsClustered": false,
                         "AutomaticStartAction": "StartIfRunning", "GuestName": "dc-1", "BIOSGUID": "A1"}"""));
    }

    @Test
    void oddNamesStayInsideTheFolderAndAreReported() throws IOException {
        server("liar", windows -> windows.put("name", "../../escaped"));
        server("node", windows -> windows.put("cluster", "../escaped")
                .withObjectProperty("nodes")
                .put("node", "Up"));

        Result result = collect("$null = Collect -ComputerName '../up', 'C:\\x', '=1+1', 'a\"b,c', liar, node;"
                + " $Workstation.Calls");

        assertThat(result.succeeded().lines()).containsExactly("liar ssl=False user=", "node ssl=False user=");
        assertThat(result.warnings())
                .contains(
                        "../up: This is not a host name",
                        "invalid name '../../escaped'",
                        "invalid cluster name",
                        "6 of 6");
        try (Stream<Path> all = Files.walk(folder)) {
            assertThat(all.map(Path::toString)).noneMatch(path -> path.contains("escaped"));
        }
        assertThat(Files.readString(inventory().resolve("collected/not-collected.csv")))
                .contains("\"'=1+1\"");
        assertThat(check())
                .anyMatch(row -> row.startsWith("liar,"))
                .anyMatch(row -> row.startsWith("node,"))
                .contains("../up,,,LEFT_OUT,,,,,");
    }

    @Test
    void machinesThatShareANameAreNotMixedUp() throws IOException {
        server("a", windows -> windows.put("name", "web").put("domain", "a.example"));
        server("b", windows -> windows.put("name", "web").put("domain", "b.example"));
        server(
                "clone",
                windows -> windows.put("name", "web").put("domain", "b.example").put("clone", "2"));

        Result result = collect("Collect -ComputerName a, b, clone -ThrottleLimit 1" + STATUS);

        assertThat(result.succeeded().lines()).containsExactly("a Collected", "b Collected", "clone Failed", "2");
        assertThat(check("--strict").stream().map(row -> row.substring(0, row.indexOf(','))))
                .containsExactlyInAnyOrder("web.a.example", "web.b.example", "clone");
    }

    @Test
    void aClusterWithOneNodeOrUnreadableNodesDoesNotSpoilTheFolder() throws IOException {
        server("single", windows -> windows.withObjectProperty("nodes").put("single", "Up"));
        server("down", windows -> windows.put("cluster", "other")
                .withObjectProperty("nodes")
                .put("down", "Down"));

        Result result = collect("Collect -ComputerName single, down" + STATUS);

        assertThat(result.succeeded().lines()).containsExactly("single Collected", "down Partial", "2");
        assertThat(result.warnings()).contains("stand-alone", "The cluster service is not running");
        assertThat(check("--strict")).hasSize(2);
    }

    @Test
    void aCollectedFolderAloneYieldsTheClusterAndTheGroups() throws IOException {
        ObjectNode node = (ObjectNode) Json.parse("""
                {"domain": "contoso.example", "nodes": {"n1": "Up", "n2": "Up", "n3": "Up"}, "s2d": true,
                 "dynamicQuorum": 0, "share": "\\\\\\\\DC1.Contoso.example\\\\witness$", "groups": {"Sales DB":
                   {"primary": "n1", "replicas": {"n1": {}, "n2": {"failover": "AUTOMATIC"}}}}}""");
        server("n1", windows -> windows.setAll(node));
        server("dc1", windows -> windows.put("domain", "contoso.example").put("domainRole", 5));
        server("dc2", windows -> windows.put("domain", "contoso.example").put("domainRole", 4));

        collect("Collect -ComputerName n1, dc1, dc2").succeeded();

        Fleet fleet = readInventory();
        assertThat(fleet.clusters())
                .extracting(Cluster::witnessHost, Cluster::storageSpacesDirect, Cluster::dynamicQuorum)
                .containsExactly(tuple("dc1", true, false));
        assertThat(fleet.groups())
                .extracting(MachineGroup::name, MachineGroup::machines)
                .containsExactly(
                        tuple("sql.Sales-DB", List.of("n1", "n2")),
                        tuple("domain-controllers.contoso.example", List.of("dc1", "dc2")));
        assertThat(hotfleet("check", inventory().toString(), "--strict", "--json=-"))
                .contains("NODES_NOT_DESCRIBED");
    }

    @Test
    void aShareThatCannotBeReadLeavesOnlyItsHostUnknown() throws IOException {
        server("n1", windows -> windows.put("share", "//fs/witness")
                .put("shareDenied", true)
                .withObjectProperty("nodes")
                .put("n1", "Up")
                .put("n2", "Up"));

        assertThat(collect("Collect -ComputerName n1").warnings()).contains("its host is unknown");

        assertThat(readInventory().conflicts())
                .anyMatch(line -> line.contains("the host of the file-share witness is unknown"));
    }

    @Test
    void signedScriptsCanBeSent() throws IOException {
        server("web", windows -> {});

        Result result = collect("""
                Copy-Item '%s' signed -Recurse
                Get-ChildItem signed/module/*.ps1 | Add-Content -Value '# SIG # Begin signature block', '# AAAA', '# SIG # End signature block'
                (./signed/Collect-HotfleetInventory.ps1 -ComputerName web).Status""".formatted(PowerShell.AGENT));

        assertThat(result.succeeded()).isEqualTo("Collected");
    }

    @Test
    void aServerThatHangsGivesUpItsPlaceAfterTheTimeout() throws IOException {
        Result result =
                collect("$null = Collect -ComputerName hung-1, 192.0.2.1 -TimeoutSeconds 1 -ThrottleLimit 1 -UseSSL"
                        + " -Credential " + CREDENTIAL
                        + "; $Workstation.Calls; $Workstation.JobsMax; @(Get-Job).Count");

        assertThat(result.succeeded().lines())
                .containsExactly("hung-1 ssl=True user=admin", "192.0.2.1 ssl=True user=admin", "1", "0");
        assertThat(result.warnings()).contains("hung-1: No result within 1 s");
        assertThat(hotfleet("check", inventory().toString())).contains("hung-1", "192.0.2.1");
    }

    @Test
    void anOrganisationalUnitIsReadPastTheFirstPage() throws IOException {
        Result result = collect("""
                $Workstation.Computers = @(1..1000 | ForEach-Object { @{ dnshostname = @("s$_.contoso.example"); name = @("S$_") } })
                $Workstation.Computers += @{ name = @('LAST') }
                Import-Module '%s/module/Hotfleet.psm1'
                $names = Get-HotfleetServerName @() 'OU=A/B,DC=contoso,DC=example' %s
                $names.Count; $names[0, -1]; $Workstation.Calls""".formatted(PowerShell.AGENT, CREDENTIAL));

        assertThat(result.succeeded().lines())
                .containsExactly(
                        "1001",
                        "s1.contoso.example",
                        "LAST",
                        "LDAP://contoso.example/OU=A\\/B,DC=contoso,DC=example admin pw");
    }

    @Test
    void aCompleteRunEndsWithZeroAndWarnsOfOtherExports() throws IOException {
        server("web", windows -> {});
        Files.writeString(Files.createDirectories(inventory()).resolve("dmz.secureboot.txt"), "True");

        Result result =
                collect("$Workstation.Computers = @{ name = @('web') }; Collect -SearchBase 'DC=example'" + STATUS);

        assertThat(result.succeeded().lines()).containsExactly("web Collected", "0");
        assertThat(result.warnings()).contains("dmz.secureboot.txt");
        assertThat(files()).doesNotContain("not-collected.csv");
        assertThat(check("--strict")).hasSize(2);
    }

    @Test
    void theGettingStartedPageCollectsAnOrganisationalUnit() throws IOException {
        server("web", windows -> {});
        String page = CommandBlock.COLLECT.script("$HOME\\inventory", "'" + inventory() + "'");

        Result result = collect("$Workstation.Computers = @{ name = @('web') }; Set-Location '%s'%n%s%s%s"
                .formatted(PowerShell.AGENT, AgentGuideTest.DOWNLOADED, page.strip(), STATUS));

        assertThat(result.succeeded().lines()).containsExactly("web Collected", "0");
        assertThat(check("--strict")).singleElement().asString().startsWith("web,");
    }

    @Test
    void withoutServersNothingIsWritten() throws IOException {
        assertThat(collect("Collect").error()).contains("No servers are specified");
        assertThat(collect("Collect -SearchBase Servers").error()).contains("must be a distinguished name");
        assertThat(collect("Collect -SearchBase 'OU=Empty,DC=example'").error())
                .contains("no enabled Windows computer");
        assertThat(collect("Collect -ListPath missing.txt").error()).contains("missing.txt");
        collect("Collect -ComputerName web -WhatIf").succeeded();

        assertThat(inventory()).doesNotExist();
    }

    private void server(String name, Consumer<ObjectNode> change) throws IOException {
        Server.create(SHELL, folder.resolve("network").resolve(name), name).change(change);
    }

    private Fleet readInventory() throws IOException {
        Path collected = inventory().resolve("collected");
        return FleetReader.read(
                files().stream().map(name -> Source.of(collected.resolve(name))).toList());
    }

    private Path inventory() {
        return folder.resolve("in [ventory]");
    }

    private Result collect(String script) throws IOException {
        return SHELL.run(folder, """
                . '%s/FakeWorkstation.ps1' '%s/network'; Set-Location '%<s'
                Set-Alias Collect '%s/Collect-HotfleetInventory.ps1'
                $global:PSDefaultParameterValues = @{ '*HotfleetInventory.ps1:Path' = "in [ventory]" }
                %s""".formatted(PowerShell.RESOURCES, folder, PowerShell.AGENT, script));
    }

    private List<String> files() throws IOException {
        try (Stream<Path> files = Files.list(inventory().resolve("collected"))) {
            return files.map(file -> file.getFileName().toString()).sorted().toList();
        }
    }

    /// One CSV row for each machine, starting with its name.
    private List<String> check(String... options) throws IOException {
        Stream<String> command = Stream.of("check", inventory().toString(), "--at=2025-01-20", "--csv=-");
        return hotfleet(Stream.concat(command, Stream.of(options)).toArray(String[]::new))
                .lines()
                .skip(1)
                .map(row -> row.substring(row.indexOf(',') + 1))
                .toList();
    }

    private String explain(String machine) throws IOException {
        return hotfleet("explain", machine, inventory().toString(), "--at=2025-01-20");
    }

    /// Runs the command from the test's class path, so that nothing has to be packaged.
    private String hotfleet(String... arguments) throws IOException {
        Stream<String> java = Stream.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "io.hotfleet.cli.command.Main");
        Path errors = folder.resolve("errors.log");
        ProcessBuilder builder =
                new ProcessBuilder(Stream.concat(java, Stream.of(arguments)).toList());
        builder.environment().put("CLASSPATH", System.getProperty("java.class.path"));
        builder.environment().put("HOTFLEET_HOME", folder.resolve("home").toString());
        Process process = builder.redirectError(errors.toFile()).start();
        String out = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.onExit().join().exitValue())
                .as("%s", Files.readString(errors))
                .isZero();
        return out;
    }
}
