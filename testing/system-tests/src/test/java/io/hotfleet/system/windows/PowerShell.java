package io.hotfleet.system.windows;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hotfleet.system.stack.Cli;
import io.hotfleet.system.stack.Json;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;

/// A real PowerShell for a class of tests: the one that `HOTFLEET_TEST_PWSH` names, else `pwsh` of the path. Without
/// either the tests are skipped.
final class PowerShell implements ExecutionCondition, AfterAllCallback {
    static final Path RESOURCES = Cli.ROOT.resolve("testing/system-tests/src/test/resources/windows");
    static final Path AGENT = Cli.ROOT.resolve("agent-windows");
    static final String KILLED = "PowerShell has ended";

    private static final String MISSING = "no PowerShell: put pwsh on the path, or name it in HOTFLEET_TEST_PWSH";
    private static final Optional<String> EXECUTABLE = Optional.ofNullable(System.getenv("HOTFLEET_TEST_PWSH"))
            .or(() -> Stream.of(System.getenv("PATH").split(File.pathSeparator))
                    .map(part -> Path.of(part, "pwsh"))
                    .filter(Files::isExecutable)
                    .map(Path::toString)
                    .findFirst());

    /// Processes that earlier classes have warmed up. Each ends when this JVM closes its input.
    private static final Queue<Process> IDLE = new ConcurrentLinkedQueue<>();

    private final Path machines =
            Path.of("target", "windows-" + UUID.randomUUID()).toAbsolutePath();
    private final Map<String, String> environment = new HashMap<>();
    private boolean shared = true;
    private volatile Process process;
    private boolean busy;

    /// @param error the terminating one; empty if there was none
    record Result(String out, String error, String warnings) {
        String succeeded() {
            assertThat(error).isEmpty();
            return out;
        }
    }

    /// For tests that set proxy variables, which .NET reads once in a process.
    static PowerShell unshared() {
        PowerShell shell = new PowerShell();
        shell.shared = false;
        return shell;
    }

    /// Stands in for Windows' root store. OpenSSL sees only the variables that the process was started with.
    void trust(Path authority) {
        assertThat(shared || process != null).as("shared or already started").isFalse();
        environment.put("SSL_CERT_FILE", authority.toString());
    }

    /// Where the machines of the running test are. PowerShell compiles a script again for each new path.
    Path machines() {
        return machines;
    }

    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
        return EXECUTABLE.map(ConditionEvaluationResult::enabled).orElse(ConditionEvaluationResult.disabled(MISSING));
    }

    @Override
    public void afterAll(ExtensionContext context) {
        if (process != null && shared && !busy) {
            IDLE.add(process);
        } else if (process != null) {
            process.destroyForcibly().onExit().join();
        }
    }

    /// Ends the process abruptly, from another thread. The running script returns [#KILLED].
    void kill() {
        process.destroyForcibly().onExit().join();
    }

    /// @param folder of the fake Windows
    Result run(Path folder, String script) throws IOException {
        if (process == null && shared) {
            process = IDLE.poll();
        }
        if (process == null || !process.isAlive()) {
            process = start();
        }
        ObjectNode request = JsonNodeFactory.instance
                .objectNode()
                .put("folder", folder.toString())
                .put("script", script);
        busy = true;
        process.outputWriter().append(request + "\n").flush();
        String line = process.inputReader().readLine();
        busy = false;
        if (line == null) {
            process.onExit().join();
            return new Result("", KILLED, "");
        }
        JsonNode answer = Json.parse(line);
        assertThat(answer.path("ignored").asText())
                .as("errors that did not end %s", script)
                .isEmpty();
        return new Result(
                answer.path("out").asText(),
                answer.path("error").asText(),
                answer.path("warnings").asText());
    }

    private Process start() throws IOException {
        ProcessBuilder builder = new ProcessBuilder(
                EXECUTABLE.orElseGet(() -> abort(MISSING)),
                "-NoProfile",
                "-NonInteractive",
                "-File",
                RESOURCES.resolve("Host.ps1").toString());
        builder.environment().keySet().removeIf(name -> name.matches("(?i).*_proxy"));
        builder.environment()
                .putAll(Map.of(
                        "POWERSHELL_TELEMETRY_OPTOUT", "1", "POWERSHELL_UPDATECHECK", "Off", "TZ", "Asia/Kolkata"));
        // Optimising pays off only for the hottest methods. The numbers are hexadecimal.
        builder.environment()
                .putAll(Map.of(
                        "DOTNET_EnableWriteXorExecute",
                        "0",
                        "DOTNET_TieredPGO",
                        "0",
                        "DOTNET_TC_CallCountThreshold",
                        "1000",
                        "DOTNET_gcConcurrent",
                        "0",
                        "DOTNET_GCgen0size",
                        "4000000",
                        "DOTNET_ThreadPool_UnfairSemaphoreSpinLimit",
                        "0"));
        builder.environment().putAll(environment);
        return builder.redirectErrorStream(true).start();
    }
}
