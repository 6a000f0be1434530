package io.hotfleet.system.windows;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.system.stack.BesideSharedStack;
import io.hotfleet.system.stack.OwnStack;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;

/// An operator cancels a requested update on the real services while an agent runs its pre-script.
@ExtendWith(AgentStack.class)
@BesideSharedStack
class CancelledUpdateTest {
    @RegisterExtension
    static final PowerShell SHELL = new PowerShell();

    @RegisterExtension
    final WindowsFleet fleet = new WindowsFleet(SHELL);

    @Test
    void nothingIsInstalledAndThePostScriptRuns() throws Exception {
        fleet.enterServers("web-1");
        Server server = fleet.server("web-1");
        Path folder = server.folder().toAbsolutePath();
        Path draining = folder.resolve("draining");
        Path restored = folder.resolve("restored");
        Path pre = Files.writeString(
                folder.resolve("drain.ps1"),
                "Set-Content '%1$s' 1; while (Test-Path '%1$s') { Start-Sleep 1 }".formatted(draining));
        Path post = Files.writeString(folder.resolve("restore.ps1"), "Set-Content '%s' 1".formatted(restored));
        server.install("-PreScript '%s' -PostScript '%s'".formatted(pre, post)).succeeded();
        server.run().succeeded();
        fleet.patch("PUT", "/requests/now", "{\"action\": \"UPDATE\", \"targets\": [\"web-1\"]}");
        fleet.patch("POST", "/resume", null);
        fleet.awaitCommand("web-1");

        FutureTask<?> run = new FutureTask<>(server::run);
        Thread.startVirtualThread(run);
        OwnStack.await(() -> Files.exists(draining));
        fleet.patch("POST", "/requests/now/cancel", null);
        Files.delete(draining);
        run.get();

        assertThat(server.calls()).isEmpty();
        assertThat(restored).exists();
        assertThat(fleet.slots()).isEmpty();
    }
}
