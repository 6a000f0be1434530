package io.hotfleet.system.windows;

import static io.hotfleet.system.windows.WindowsFleet.BASELINE;
import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.system.stack.BesideSharedStack;
import io.hotfleet.system.stack.Cli;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The released agents with today's services. `StoredDataTest` upgrades them during the restart.
@ExtendWith(AgentStack.class)
@BesideSharedStack
class AgentUpgradeTest {
    private static final String V0_2 = "cdbf530a";
    private static final String V0_3 = "eb68b087";
    private static final String V0_4 = "93de7b31";
    private static final String V0_5 = "d54bdcc9";
    private static final String V0_8 = "63cfcc4f";

    @RegisterExtension
    static final PowerShell SHELL = new PowerShell();

    @RegisterExtension
    final WindowsFleet fleet = new WindowsFleet(SHELL);

    @ParameterizedTest
    @ValueSource(strings = {V0_2, V0_3, V0_4, V0_5, V0_8})
    void aReleasedAgentPatchesItsNode(String release) throws IOException {
        assertFinishes(node(release));
    }

    @ParameterizedTest
    @CsvSource({V0_2 + ", drain", V0_2 + ", restart", V0_3 + ", install", V0_3 + ", restart", V0_4 + ", install"})
    void anUpgradeContinuesTheCommand(String release, String lastCall) throws IOException {
        Server server = node(release);
        server.set("after", lastCall, "throw 'interrupted'");
        assertThat(server.run().error()).contains("interrupted");

        upgrade(server).succeeded();

        assertFinishes(server);
    }

    @Test
    void anUpgradeDoesNotAdoptAnEarlierClone() throws IOException {
        Server server = node(V0_3);
        server.given("$Fake.name = 'copy'");

        assertThat(upgrade(server).error()).contains("409");
    }

    private Server node(String release) throws IOException {
        Server server = fleet.enter(BASELINE, "{}", "sql-1", "sql-2");
        server.script("""
                [IO.Compression.ZipFile]::ExtractToDirectory('%s/testing/releases/%s/agent/scripts.zip', '%s/released')
                & '%3$s/released/Install-HotfleetAgent.ps1' '%3$s/onboarding.ps1' %s""".formatted(Cli.ROOT, release, server.folder(), server.patchUrl()))
                .succeeded();
        fleet.awaitCommand("sql-1");
        return server;
    }

    private static PowerShell.Result upgrade(Server server) throws IOException {
        return server.script("& '%s/Install-HotfleetAgent.ps1'".formatted(PowerShell.AGENT));
    }

    private void assertFinishes(Server server) throws IOException {
        server.run().succeeded();
        server.boot();
        server.run().succeeded();

        assertThat(server.calls()).isEqualTo("drain install restart resume");
        assertThat(fleet.standing("sql-1")).containsExactly(BASELINE, 1, 0);
        assertThat(fleet.slots()).isEmpty();
    }
}
