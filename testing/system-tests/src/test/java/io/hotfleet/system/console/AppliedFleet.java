package io.hotfleet.system.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.system.stack.Cli;
import io.hotfleet.system.stack.SharedStack;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/// A fleet of simulated nodes on the shared stack, made from a fleet file with `hotfleet apply`.
final class AppliedFleet {
    private AppliedFleet() {}

    static void apply(String name, String fleetFile, String... options) throws IOException {
        Path file = Files.writeString(SharedStack.CLI.home().resolve(name + ".yaml"), fleetFile);
        run(Stream.concat(Stream.of("apply", "--simulate", "--fleet=" + name, file.toString()), Stream.of(options))
                .toArray(String[]::new));
    }

    /// Its machines wait for agents.
    static void applyReal(String name, String fleetFile) throws IOException {
        Path file = Files.writeString(SharedStack.CLI.home().resolve(name + ".yaml"), fleetFile);
        run("apply", "--fleet=" + name, file.toString());
    }

    static void delete(String name) {
        run("fleet", "delete", name, "--yes");
    }

    private static void run(String... arguments) {
        Cli.Result result = SharedStack.CLI.run(arguments);
        assertThat(result.exitCode()).as("%s", result.err()).isZero();
    }
}
