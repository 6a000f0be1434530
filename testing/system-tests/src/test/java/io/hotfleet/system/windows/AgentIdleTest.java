package io.hotfleet.system.windows;

import static io.hotfleet.system.windows.WindowsFleet.BASELINE;
import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.system.stack.BesideSharedStack;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;

/// What an agent without work costs the services.
@ExtendWith(AgentStack.class)
@BesideSharedStack
@Tag("slow")
class AgentIdleTest {
    @RegisterExtension
    static final PowerShell SHELL = new PowerShell();

    @RegisterExtension
    final WindowsFleet fleet = new WindowsFleet(SHELL);

    @Test
    void idleRunsSendOneHeartbeatEachOverOneConnection() throws IOException {
        Server server = fleet.enter(BASELINE, "{}", "web-1");
        server.install("").succeeded();
        fleet.awaitCommand("web-1");
        server.run().succeeded();
        server.boot();
        server.run().succeeded();
        assertThat(fleet.standing("web-1")).containsExactly(BASELINE, 1, 0);
        // Its poll finds that the command has been answered.
        server.run().succeeded();
        fleet.network().forgetRequests();
        int connections = fleet.network().connections();

        server.script("""
                Import-Module '%s/module/Hotfleet.psm1' -Force
                foreach ($minute in 1..3) { Invoke-HotfleetRun }""".formatted(server.installed())).succeeded();

        assertThat(fleet.network().requests("HTTP")).hasSize(3).allMatch(request -> request.contains("/heartbeats "));
        assertThat(fleet.network().connections()).isEqualTo(connections + 1);
    }
}
