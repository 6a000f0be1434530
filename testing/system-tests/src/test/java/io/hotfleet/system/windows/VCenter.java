package io.hotfleet.system.windows;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.system.stack.Json;
import io.hotfleet.system.stack.OwnStack;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// govmomi's simulator of vCenter, in a process of its own; see `testing/vcenter-simulator`.
final class VCenter implements AutoCloseable {
    static final String PROGRAM = "HOTFLEET_TEST_VCENTER";
    static final Path HANDLER = PowerShell.AGENT.resolve("steps/VCenterSnapshot.ps1");

    private static final String USER = "hotfleet@vsphere.local";

    /// With the characters that XML must escape.
    static final String PASSWORD = "p<a&s>s\"word";

    private final Process process;
    private final String url;

    /// @param id counts the snapshots that the machine has ever had
    record Snapshot(String vm, int id, String name, boolean hasMemory, boolean quiesced) {}

    VCenter(String... options) throws IOException {
        List<String> command = new ArrayList<>(List.of(System.getenv(PROGRAM), "-user", USER, "-password", PASSWORD));
        command.addAll(List.of(options));
        process = new ProcessBuilder(command).redirectErrorStream(true).start();
        url = process.inputReader(UTF_8).readLine();
        assertThat(url).matches("https?://127\\.0\\.0\\.1:\\d+");
    }

    String url() {
        return url;
    }

    /// A PowerShell expression.
    static String credential(String password) {
        return "[pscredential]::new('%s', (ConvertTo-SecureString '%s' -AsPlainText))".formatted(USER, password);
    }

    void addRunning(String vm, String biosUuid) {
        send("vm", vm, biosUuid, "on");
    }

    void addStopped(String vm, String biosUuid) {
        send("vm", vm, biosUuid, "off");
    }

    /// As an administrator or a backup would.
    void takeSnapshot(String vm, String name, String description) {
        send("snapshot", vm, name, description);
    }

    boolean isBusy() {
        return send("list").path("openTasks").asInt() > 0;
    }

    /// Those that exist once all tasks have ended.
    List<Snapshot> snapshots() {
        OwnStack.await(() -> !isBusy());
        return send("list")
                .path("snapshots")
                .valueStream()
                .map(found -> new Snapshot(
                        found.path("vm").asText(),
                        found.path("id").asInt(),
                        found.path("name").asText(),
                        found.path("hasMemory").asBoolean(),
                        found.path("quiesced").asBoolean()))
                .toList();
    }

    private synchronized JsonNode send(String... fields) {
        try {
            process.outputWriter(UTF_8).append(String.join("\t", fields) + "\n").flush();
            return Json.parse(process.inputReader(UTF_8).readLine());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// At the end of its input, the simulator deletes its files.
    @Override
    public void close() throws IOException {
        process.getOutputStream().close();
        process.onExit().join();
    }
}
