package io.hotfleet.system.simulate;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.system.access.Api;
import io.hotfleet.system.live.LiveStack;
import io.hotfleet.system.stack.Cli;
import io.hotfleet.system.stack.Json;
import io.hotfleet.system.stack.OwnStack;
import io.hotfleet.system.stack.SharedStack;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/// `hotfleet simulate` on the stack of the live fleets, so that its runs do not delay the browser tests.
final class Simulation implements BeforeAllCallback, AfterAllCallback {
    static final Cli CLI = LiveStack.CLI;

    private static volatile String token;

    @Override
    public void beforeAll(ExtensionContext context) {
        SharedStack.upUntilTheEnd(CLI, context);
        token = SharedStack.token(CLI);
    }

    @Override
    public void afterAll(ExtensionContext context) {
        SharedStack.removeFleets(Simulation::api);
    }

    static Api api(String service) {
        return new Api(new OwnStack(CLI).member(service).address(), token, null);
    }

    static Path write(Path folder, String yaml) {
        try {
            return Files.writeString(folder.resolve("scenario.yaml"), yaml);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static Cli.Result run(Path file, String... options) {
        return CLI.run(Stream.concat(Stream.of("simulate", file.toString(), "--quiet"), Stream.of(options))
                .toArray(String[]::new));
    }

    /// Also checks that the exit code agrees with the verdict.
    static JsonNode verdict(Path file) {
        Cli.Result result = run(file, "--json", "-");
        assertThat(result.err()).isEmpty();
        JsonNode verdict = Json.parse(result.out());
        assertThat(result.exitCode()).isEqualTo(verdict.path("passed").asBoolean() ? 0 : 1);
        return verdict;
    }
}
