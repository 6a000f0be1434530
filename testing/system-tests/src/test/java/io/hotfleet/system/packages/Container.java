package io.hotfleet.system.packages;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.system.stack.OwnStack;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/// A Debian system that systemd-nspawn boots. Its network has only a loopback interface.
final class Container implements AutoCloseable {
    private final Path folder;
    private Process nspawn;

    /// @param image a root file system, which is copied
    Container(Path image, Path folder) {
        this.folder = folder;
        Packages.bash(folder, Map.of("IMAGE", image), "cp -a \"$IMAGE\" root");
    }

    /// A file of the container, as the host sees it.
    Path file(String path) {
        return folder.resolve("root" + path);
    }

    /// Returns when systemd has started all enabled units.
    void boot() throws IOException {
        nspawn = new ProcessBuilder(
                        "systemd-nspawn",
                        "--boot",
                        "--directory=" + file(""),
                        "--machine=hotfleet-test-" + ProcessHandle.current().pid(),
                        "--private-network",
                        "--resolv-conf=off",
                        "--link-journal=no",
                        "--console=pipe",
                        // The host need not run systemd.
                        "--register=no",
                        "--keep-unit")
                .redirectErrorStream(true)
                .redirectOutput(Redirect.appendTo(folder.resolve("nspawn.log").toFile()))
                .start();
        OwnStack.await(() -> !nspawn.isAlive() || init().isPresent());
        assertThat(nspawn.isAlive())
                .as(() -> Packages.bash(folder, Map.of(), "cat nspawn.log"))
                .isTrue();
        await("systemctl is-system-running --wait | grep -Ex 'running|degraded'");
    }

    /// systemd-nspawn exits when its container reboots, and leaves the next start to its caller.
    void reboot() throws IOException {
        run("systemctl reboot --no-block");
        nspawn.onExit().join();
        boot();
    }

    /// Runs a script as root in `/srv`. It must succeed.
    String run(String script) {
        return Packages.bash(folder, Map.of("INIT", init().orElseThrow().pid(), "SCRIPT", script), """
                nsenter --all --target "$INIT" env -i PATH=/usr/sbin:/usr/bin HOME=/root LANG=C.UTF-8 \\
                  DEBIAN_FRONTEND=noninteractive bash -eu -c "cd /srv; $SCRIPT"
                """);
    }

    /// Repeats a command until it succeeds.
    void await(String command) {
        OwnStack.await(() -> run("if { %s; } >/dev/null 2>&1; then echo done; fi".formatted(command))
                .contains("done"));
    }

    /// SIGTERM makes systemd-nspawn shut the container down in order.
    @Override
    public void close() {
        if (nspawn != null) {
            nspawn.toHandle().destroy();
            nspawn.onExit().join();
        }
    }

    private Optional<ProcessHandle> init() {
        return nspawn.children()
                .filter(child -> child.info().command().orElse("").endsWith("/systemd"))
                .findFirst();
    }
}
