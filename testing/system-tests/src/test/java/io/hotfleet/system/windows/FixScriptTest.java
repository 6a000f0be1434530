package io.hotfleet.system.windows;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.assessment.Assessments;
import io.hotfleet.domain.eligibility.Eligibility;
import io.hotfleet.domain.eligibility.Fact;
import io.hotfleet.domain.eligibility.Facts;
import io.hotfleet.domain.eligibility.Remedy;
import io.hotfleet.domain.eligibility.Route;
import io.hotfleet.domain.eligibility.Step;
import io.hotfleet.domain.eligibility.Target;
import io.hotfleet.inventory.Source;
import io.hotfleet.inventory.vendor.VendorFiles;
import io.hotfleet.report.Document;
import io.hotfleet.report.Format;
import io.hotfleet.report.check.CheckReport;
import io.hotfleet.report.wording.Language;
import io.hotfleet.system.stack.BesideSharedStack;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/// Runs the script of `check --script` in a real PowerShell, against the machines of `FakeFleet.ps1`.
@BesideSharedStack
class FixScriptTest {
    @RegisterExtension
    static final PowerShell POWER_SHELL = new PowerShell();

    private static final String SET_VBS = " EnableVirtualizationBasedSecurity=1";
    private static final String ARC_ID =
            "/subscriptions/s-1/resourceGroups/rg(prod)/providers/Microsoft.HybridCompute/machines/";

    @TempDir
    Path folder;

    @Test
    void whatIfChangesNothing() throws IOException {
        write("servers: [{name: a, vbs: off}]");

        assertThat(run("Add-FakeMachine a; Invoke-Fix @{ WhatIf = $true; Restart = $true }; $Fleet.a.Registry.Count"))
                .containsExactly("a ENABLE_VBS WhatIf", "a RESTART WhatIf", "exit 0", "1");
    }

    @Test
    void aMachineIsChangedOnceAndRestartedOnceAndOnlyIfAsked() throws IOException {
        write("servers: [{name: a, vbs: off, hotPatchTable: off}]");

        assertThat(run("""
                        Add-FakeMachine a; Invoke-Fix; Invoke-Fix; Invoke-Fix @{ Restart = $true }
                        Invoke-Fix @{ Restart = $true }; $Fleet.a.Registry.Values.PagingFiles"""))
                .containsExactly(
                        "a ENABLE_VBS Changed",
                        "a SET_TABLE_SIZE Changed",
                        "a RESTART Manual",
                        "set A" + SET_VBS,
                        "set A HotPatchTableSize=4096",
                        "exit 0",
                        "a ENABLE_VBS Unchanged",
                        "a SET_TABLE_SIZE Unchanged",
                        "a RESTART Manual",
                        "exit 0",
                        "a ENABLE_VBS Unchanged",
                        "a SET_TABLE_SIZE Unchanged",
                        "a RESTART Changed",
                        "restart A",
                        "exit 0",
                        "a ENABLE_VBS Unchanged",
                        "a SET_TABLE_SIZE Unchanged",
                        "exit 0",
                        "kept");
    }

    @Test
    void aMachineOnWhichVbsCannotStartIsNotRestartedAgain() throws IOException {
        write("servers: [{name: a, vbs: off}]");

        assertThat(run("Add-FakeMachine a @{ NoNesting = $true }; $null = Invoke-Fix @{ Restart = $true };"
                        + " Invoke-Fix @{ Restart = $true }"))
                .containsExactly("a ENABLE_VBS Manual", "exit 0");
    }

    @Test
    void aClusterNodeIsNeverRestartedWhoeverKnowsThatItIsOne() throws IOException {
        write("""
                defaults: {vbs: off}
                clusters: [{name: sql, nodes: [listed, partner], witness: cloud}]
                servers: [running, stopped, denied, feature-only]""");

        List<String> lines = run("""
                Add-FakeMachine listed; Add-FakeMachine partner; Add-FakeMachine running @{ ClusSvc = 'Auto' }
                Add-FakeMachine stopped @{ ClusSvc = 'Disabled'; Registry = @{
                    'HKLM:\\SYSTEM\\CurrentControlSet\\Services\\ClusSvc\\Parameters' = @{ ClusterName = 'c' } } }
                Add-FakeMachine denied @{ ClusSvc = 'denied' }; Add-FakeMachine feature-only @{ ClusSvc = 'Disabled' }
                Invoke-Fix @{ Restart = $true }""");

        assertThat(lines).filteredOn(line -> line.startsWith("restart")).containsExactly("restart FEATURE-ONLY");
        assertThat(lines)
                .contains("listed RESTART Manual", "running RESTART Manual", "stopped RESTART Manual")
                .contains("denied ENABLE_VBS Failed", "exit 1");
    }

    @Test
    void witnessHostsAndMembersOfGroupsAreLeftToTheAdministrator() throws IOException {
        write("""
                defaults: {vbs: off}
                clusters: [{name: sql, nodes: [a, b], witness: file-share, witnessHost: FILES.contoso.example}]
                servers: [files, dc-1, dc-2, web]
                neverTogether: [{name: dcs, machines: [dc-1, DC-2]}]""");

        List<String> lines = run("""
                'a', 'b', 'files', 'dc-1', 'dc-2', 'web' | ForEach-Object { Add-FakeMachine $_ }
                Invoke-Fix @{ Restart = $true }""");

        assertThat(lines).filteredOn(line -> line.startsWith("restart")).containsExactly("restart WEB");
        assertThat(lines).contains("files RESTART Manual", "dc-1 RESTART Manual", "dc-2 RESTART Manual");
    }

    @Test
    void nothingIsChangedWithoutProofOrWithoutBenefit() throws IOException {
        write("""
                servers:
                  - {name: unsure, vbs: unknown}
                  - {name: no-firmware, vbs: off, firmware: unknown}
                  - {name: old, product: windows-server-2022, vbs: off}
                  - {name: older-than-listed, vbs: off}
                  - {name: fixed-since, vbs: off}
                  - {name: alias, vbs: off}
                  - {name: wsus, updateSource: wsus}""");

        List<String> lines = run("""
                'unsure', 'no-firmware', 'old', 'wsus' | ForEach-Object { Add-FakeMachine $_ }
                Add-FakeMachine older-than-listed @{ Build = '17763'; Name = 'OLDER-THAN-LIST' }
                Add-FakeMachine fixed-since @{ Vbs = 2 }; Add-FakeMachine alias @{ Name = 'OTHER' }
                Invoke-Fix @{ Restart = $true }""");

        assertThat(lines)
                .noneMatch(line -> line.startsWith("set ") || line.startsWith("restart "))
                .contains(
                        "unsure FIND_OUT_VBS Manual",
                        "no-firmware FIND_OUT_FIRMWARE Manual",
                        "old UPGRADE_TO_SERVER_2025 Manual",
                        "old ENABLE_VBS Skipped",
                        "older-than-listed ENABLE_VBS Skipped",
                        "fixed-since ENABLE_VBS Unchanged",
                        "alias ENABLE_VBS Failed",
                        "wsus CHANGE_UPDATE_SOURCE Skipped");
    }

    @Test
    void theUpdateSourceIsChangedOnRequestWithoutARestart() throws IOException {
        write("servers: [{name: a, updateSource: wsus}]");

        assertThat(run("Add-FakeMachine a; Invoke-Fix @{ ChangeUpdateSource = $true; Restart = $true }"))
                .containsExactly(
                        "a CHANGE_UPDATE_SOURCE Changed",
                        "set A SetPolicyDrivenUpdateSourceForQualityUpdates=0",
                        "set A UseUpdateClassPolicySource=1",
                        "exit 0");
    }

    @Test
    void theLocalMachineRestartsLastAndNoneAfterOneStaysDown() throws IOException {
        write("defaults: {vbs: off}\nservers: [admin-pc.corp.example, a, offline, b]");
        String fleet = "'admin-pc', 'b' | ForEach-Object { Add-FakeMachine $_ }; ";
        String restart = "; Invoke-Fix @{ Restart = $true }";

        assertThat(run(fleet + "Add-FakeMachine a" + restart))
                .contains("offline ENABLE_VBS Failed", "exit 1")
                .filteredOn(line -> line.startsWith("restart"))
                .containsExactly("restart A", "restart B", "restart ADMIN-PC");
        assertThat(run(fleet + "Add-FakeMachine a @{ StaysDown = $true }" + restart))
                .contains("a RESTART Failed", "b RESTART Skipped")
                .filteredOn(line -> line.startsWith("restart"))
                .containsExactly("restart A");
    }

    @Test
    void filtersSelectMachinesAndRemediesAndRejectTypingErrors() throws IOException {
        write("defaults: {vbs: off, hotPatchTable: off}\nservers: [a, b]");

        assertThat(run("Add-FakeMachine b; Invoke-Fix @{ ComputerName = 'B'; Remedy = 'ENABLE_VBS' }"))
                .containsExactly("b ENABLE_VBS Changed", "b RESTART Manual", "set B" + SET_VBS, "exit 0");
        assertThat(run("try { Invoke-Fix @{ ComputerName = 'c' } } catch { \"$_\" }"))
                .containsExactly("The work list has nothing for: c");
    }

    @Test
    void licenceAndOptInAreSetInAzureOnce() throws IOException {
        String row = """
                {"id": "%1$s%2$s", "name": "%2$s", "type": "microsoft.hybridcompute/machines", "kind": "",
                 "properties": {"status": "Connected"}}""";
        Source graph =
                source("graph.json", "[" + row.formatted(ARC_ID, "new") + "," + row.formatted(ARC_ID, "esu") + "]");
        write(check(graph, fleet("""
                servers:
                  - {name: new, edition: datacenter, platform: on-premises, licence: disabled, optIn: false}
                  - {name: esu, edition: datacenter, platform: on-premises, licence: disabled, optIn: true}""")), Language.EN);

        assertThat(run("""
                $Azure['%1$snew'] = $Azure['%1$sesu'] = '{"location": "northeurope"}'
                $Azure['%1$sesu/licenseProfiles/default'] = '{"properties": {"esuProfile": {}}}'
                $only = @{ Remedy = 'ENABLE_LICENCE', 'OPT_IN' }
                Invoke-Fix ($only + @{ WhatIf = $true }); Invoke-Fix $only; Invoke-Fix $only""".formatted(ARC_ID)))
                .containsExactly(
                        "new ENABLE_LICENCE WhatIf",
                        "new OPT_IN WhatIf",
                        "esu ENABLE_LICENCE WhatIf",
                        "exit 0",
                        "new ENABLE_LICENCE Changed",
                        "new OPT_IN Changed",
                        "esu ENABLE_LICENCE Changed",
                        "PUT new/licenseProfiles/default",
                        "PATCH new",
                        "PATCH esu/licenseProfiles/default",
                        "exit 0",
                        "new ENABLE_LICENCE Unchanged",
                        "new OPT_IN Unchanged",
                        "esu ENABLE_LICENCE Unchanged",
                        "exit 0");
    }

    @Test
    void namesStayTextWhateverTheyContain() throws IOException {
        String name = "a’; $Log.Add('ran') #‘ “$($Log.Add('ran'))” „Ñ`n\n'@\n$Log.Add('ran')\u2028'@";
        CheckReport plain = check(fleet("servers: [{name: a, vbs: off}]"));
        CheckReport.MachineLine machine = new CheckReport.MachineLine(
                name,
                name,
                "windows-server-2025",
                "BLOCKED",
                List.of(),
                List.of(),
                null,
                Eligibility.decide(Facts.passing().with(Fact.ARC, "none")).gates(),
                Target.of(name, name),
                false,
                null,
                null);
        write(
                new CheckReport(
                        name,
                        plain.at(),
                        1,
                        0,
                        Map.of(),
                        plain.eligibility(),
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(machine),
                        List.of()),
                Language.DE);

        List<String> lines = run("""
                $result = & $Script
                [Convert]::ToBase64String([Text.Encoding]::UTF8.GetBytes($result.Machine)); $Log.Count
                $result.Detail.StartsWith('Installieren Sie')""");

        assertThat(lines).containsExactly(Base64.getEncoder().encodeToString(name.getBytes(UTF_8)), "0", "True");
        assertThat(Files.readString(folder.resolve("fix.ps1"))).isASCII();
    }

    @Test
    void anEmptyWorkListDoesNothing() throws IOException {
        write("servers: [a]");

        assertThat(run("Invoke-Fix @{ Restart = $true }")).containsExactly("exit 0");
    }

    @Test
    void theScriptAndEveryCommandHaveTheSyntaxOfWindowsPowerShell() throws IOException {
        write("servers: [a]");
        List<String> commands = Stream.of(Remedy.values())
                .flatMap(remedy -> Stream.of(Route.values()).map(remedy::steps))
                .flatMap(steps -> Target.of("web-1", ARC_ID + "web-1").fill(steps).stream())
                .map(Step::command)
                .filter(Objects::nonNull)
                .map(command -> command.replaceAll("<(TENANT|LOCATION|USER|SKU|POLICY)>", "x"))
                .distinct()
                .toList();
        Files.write(folder.resolve("commands.ps1"), commands);

        assertThat(run("""
                        foreach ($file in $Script, $Script.Replace('fix.ps1', 'commands.ps1')) {
                            $tokens = $errors = $null
                            $null = [Management.Automation.Language.Parser]::ParseFile($file, [ref] $tokens, [ref] $errors)
                            $errors.Message
                            ($tokens | Where-Object Kind -match '^(Question|AndAnd|OrOr|Clean)').Text
                        }
                        'parsed'""")).containsExactly("parsed");
    }

    private void write(String fleet) throws IOException {
        write(check(fleet(fleet)), Language.EN);
    }

    private void write(CheckReport report, Language language) throws IOException {
        Files.write(folder.resolve("fix.ps1"), Document.of(report, language).render(Format.SCRIPT));
    }

    private List<String> run(String script) throws IOException {
        String start = ". '%s/FakeFleet.ps1'; $global:Script = '%s'\n"
                .formatted(PowerShell.RESOURCES, folder.resolve("fix.ps1"));
        return POWER_SHELL
                .run(folder, start + script)
                .succeeded()
                .lines()
                .filter(line -> !line.isEmpty())
                .toList();
    }

    private static CheckReport check(Source... files) {
        return new Assessments(VendorFiles.shipped())
                .check(List.of(files), true, Instant.parse("2025-10-20T00:00:00Z"));
    }

    /// Every prerequisite that the body does not state is met.
    private static Source fleet(String body) {
        String withDefaults = body.contains("defaults: {") ? body : "defaults: {}\n" + body;
        return source(
                "fleet.yaml", "fleet: f\n" + withDefaults.replace("defaults: {", "defaults: {hotpatching: enabled, "));
    }

    private static Source source(String name, String text) {
        return new Source(name, () -> new ByteArrayInputStream(text.getBytes(UTF_8)));
    }
}
