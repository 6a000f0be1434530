package io.hotfleet.system.live;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.system.stack.Cli;
import io.hotfleet.system.stack.CommandBlock;
import io.hotfleet.system.stack.Json;
import io.hotfleet.system.stack.SharedStack;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// Runs the commands of `docs/node.md` that patch a simulated node and read its state, in a shell and with curl.
@ExtendWith(SharedStack.class)
class ReadmeNodeTest {
    private static final Duration LONGEST = Duration.ofMinutes(5);

    @AfterEach
    void deleteFleet() {
        SharedStack.CLI.run("fleet", "delete", "fabrikam", "--yes");
    }

    @Test
    void curlReturnsTheStateThatTheManualShows(@TempDir Path folder) throws IOException, InterruptedException {
        String script = CommandBlock.NODE.script("http://127.0.0.1:8083", SharedStack.url(LiveStack.SIMULATOR));
        Path output = folder.resolve("output");
        ProcessBuilder shell = new ProcessBuilder("bash", "-ec", script)
                .directory(Cli.ROOT.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        shell.environment()
                .putAll(Map.of(
                        "PATH",
                        Cli.ROOT + File.pathSeparator + System.getenv("PATH"),
                        "JAVA_HOME",
                        System.getProperty("java.home"),
                        "HOTFLEET_HOME",
                        SharedStack.CLI.home().toString(),
                        "HOTFLEET_NO_BUILD",
                        "1",
                        "no_proxy",
                        "127.0.0.1"));

        Process process = shell.start();
        if (!process.waitFor(LONGEST)) {
            process.descendants().forEach(ProcessHandle::destroy);
        }

        assertThat(process.waitFor()).as("%s", Files.readString(output)).isZero();
        JsonNode node = Json.parse(Files.readAllLines(output).getLast());
        JsonNode shown = Json.parse(CommandBlock.NODE_STATE.script(", …", ""));
        assertThat(shown.fieldNames()).toIterable().contains("vbs", "memory");
        // The memory that old code retains depends on the second at which the hotpatch was installed.
        node.withObjectProperty("memory").remove("retainedKiB");
        assertThat(node.properties()).containsAll(shown.properties());
    }
}
