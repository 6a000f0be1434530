package io.hotfleet.system.windows;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.system.stack.BesideSharedStack;
import io.hotfleet.system.stack.Cli;
import io.hotfleet.system.stack.Json;
import io.hotfleet.system.windows.PowerShell.Result;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/// The export and the onboarding script in a remote session, where Windows Update is denied.
@BesideSharedStack
class RemoteSessionTest {
    @RegisterExtension
    static final PowerShell SHELL = new PowerShell();

    @TempDir
    Path folder;

    private Server server;

    @BeforeEach
    void createServer() throws IOException {
        server = Server.create(SHELL, folder, "web");
        server.change(windows -> windows.put("remote", true));
        Files.writeString(
                folder.resolve("onboarding.ps1"),
                Files.readString(Cli.ROOT.resolve("licensing-service/src/main/resources/onboarding.ps1"))
                        .replace("{{url}}", "http://127.0.0.1:1")
                        .replace("{{facts}}", Files.readString(PowerShell.AGENT.resolve("module/Facts.ps1"))));
    }

    @Test
    void theExportWritesEverythingButTheHistory() throws IOException {
        Result result = export("-HistoryPath '%s'".formatted(folder));

        assertThat(result.error()).contains("history.json", "Access is denied");
        assertThat(result.warnings()).contains("only the updates of Get-HotFix");
        assertThat(folder.resolve("web.hotfix.json")).content().contains("KB5050009");
        assertThat(folder.resolve("web.registry.json")).content().contains("\"ComputerName\": \"web\"");
        assertThat(folder.resolve("web.history.json")).doesNotExist();
    }

    @Test
    void aLocalExportAddsTheHistory() throws IOException {
        server.change(windows -> windows.put("remote", false));
        server.script("Install-Fake KB5052105").succeeded();

        export("-HistoryPath '%s'".formatted(folder)).succeeded();

        assertThat(folder.resolve("web.hotfix.json")).content().contains("KB5050009", "KB5052105");
        assertThat(folder.resolve("web.history.json")).content().contains("KB5052105");
    }

    @Test
    void aPendingRestartIsReadFromTheRegistry() throws IOException {
        export("").succeeded();
        server.change(windows -> windows.withArrayProperty("staged").add("KB5051987"));

        assertThat(export("").warnings()).contains("A restart is pending");
        assertThat(folder.resolve("web.hotfix.json")).doesNotExist();
    }

    @Test
    void onboardingSurvivesTheArcAgentsStandardError() throws IOException {
        server.change(windows -> windows.put("arcError", "An update exists"));
        assertThat(onboardingFact("", "arc")).isEqualTo("connected");

        server.change(windows -> windows.put("arcBroken", true));
        assertThat(onboardingFact("", "arc")).isEqualTo("unknown");
    }

    @Test
    void onboardingAsksNoClientForServerRoles() throws IOException {
        server.change(windows -> windows.withObjectProperty("registry")
                .withObjectProperty("HKLM:\\SOFTWARE\\Microsoft\\Windows NT\\CurrentVersion")
                .put("InstallationType", "Client")
                .put("EditionID", "Enterprise"));
        String rsat = "function Get-WindowsFeature { throw 'The target cannot be a Windows client.' };";

        assertThat(onboardingFact(rsat, "product")).isEqualTo("windows-11-24h2");
    }

    @Test
    void onboardingReportsTheRolesOfADomainController() throws IOException {
        server.change(windows -> windows.put("domainRole", 4).put("isReadOnlyController", true));

        assertThat(onboardingFacts("").path("roles"))
                .extracting(JsonNode::asText)
                .containsExactly("domain-controller", "read-only-controller");
    }

    @Test
    @Tag("essential")
    void theScriptsHaveTheSyntaxOfWindowsPowerShell() throws IOException {
        assertThat(server.script("'%s', '%s' | ForEach-Object { & '%s/Find-Incompatibility.ps1' $_ }"
                                .formatted(PowerShell.AGENT, folder, PowerShell.RESOURCES))
                        .succeeded())
                .isEmpty();
    }

    private Result export(String options) throws IOException {
        return server.script(
                "& '%s/Export-HotfleetInventory.ps1' '%s' %s".formatted(PowerShell.AGENT, folder, options));
    }

    private String onboardingFact(String before, String fact) throws IOException {
        return onboardingFacts(before).path(fact).asText();
    }

    private JsonNode onboardingFacts(String before) throws IOException {
        String report = server.script("%s (& '%s/onboarding.ps1' -ForAgent).Report".formatted(before, folder))
                .succeeded();
        return Json.parse(report).path("facts");
    }
}
