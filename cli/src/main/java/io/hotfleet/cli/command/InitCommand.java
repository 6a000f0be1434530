package io.hotfleet.cli.command;

import io.hotfleet.cli.output.DetailsOption;
import io.hotfleet.cli.output.OutputFile;
import io.hotfleet.cli.vendor.LocalVendorData;
import io.hotfleet.domain.InvalidInput;
import io.hotfleet.domain.ShellCommand;
import io.hotfleet.domain.fleet.Pace;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.time.Durations;
import io.hotfleet.domain.time.PatchTuesday;
import io.hotfleet.inventory.Source;
import io.hotfleet.inventory.reader.FleetReader;
import io.hotfleet.rehearsal.FleetPaces;
import io.hotfleet.stack.Failure;
import io.hotfleet.stack.terminal.Messages;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

@NullMarked
@Command(name = "init", mixinStandardHelpOptions = true, description = "Write a commented fleet file to start from.")
final class InitCommand implements Runnable {
    private static final String TEMPLATE = "fleet.yaml";

    @Parameters(
            paramLabel = "FILE",
            arity = "0..1",
            description = "the file to write (default: fleet.yaml); - for standard output")
    private String file = TEMPLATE;

    @Option(names = "--force", description = "replace the file if it exists")
    private boolean force;

    @Option(
            names = "--pace",
            paramLabel = "careful|prompt",
            description = "prompt gives hotpatches weekday evenings and the pilots a weeknight (default: careful)")
    private String pace = "careful";

    @ArgGroup(exclusive = false)
    private @Nullable SetupOptions setup;

    @Mixin
    private ColumnOption columns = new ColumnOption();

    @Mixin
    private GroupOptions groups = new GroupOptions();

    @Mixin
    private DetailsOption details = new DetailsOption();

    @Spec
    private @Nullable CommandSpec spec;

    @Override
    public void run() {
        OutputFile output = OutputFile.of(file);
        if (!force && !output.standardOutput() && Files.exists(output.path(), LinkOption.NOFOLLOW_LINKS)) {
            throw Failure.badInput(file + " already exists; choose another name, or replace it with --force");
        }
        Pace chosen = pace();
        if (setup != null) {
            setup.write(output, file, columns, groups.choices(), chosen, details, arguments());
            return;
        }
        output.write(chosen == Pace.PROMPT ? promptExample() : example());
        if (!output.standardOutput()) {
            Messages.print("wrote %s; describe your machines in it, then run: hotfleet check %s"
                    .formatted(file, ShellCommand.local().word(ShellCommand.file(file))));
        }
    }

    /// As the user wrote them, beginning with the name of the command.
    private List<String> arguments() {
        return Objects.requireNonNull(spec)
                .root()
                .commandLine()
                .getParseResult()
                .originalArgs();
    }

    private Pace pace() {
        try {
            return Pace.parse(pace);
        } catch (InvalidInput e) {
            throw Failure.badInput("--pace " + e.violations().getFirst().detail());
        }
    }

    private static InputStream example() {
        return Objects.requireNonNull(InitCommand.class.getResourceAsStream(TEMPLATE));
    }

    /// Replaces two lines, so that the example keeps its comments.
    private static InputStream promptExample() {
        FleetPaces paces = new FleetPaces(
                FleetReader.read(List.of(new Source(TEMPLATE, InitCommand::example))),
                PatchTuesday.nextMonth(Instant.now()),
                LocalVendorData.current());
        Policy prompt = paces.policy(Pace.PROMPT);
        PaceLines.print(paces.options(), Pace.PROMPT);
        String pilots = """
                # Name one pilot of each role here. Only these machines also restart in the extra window.
                - {name: pilot, machines: %s, extraWindow: "%s", perRole: 1, soak: %s}""".formatted(
                        prompt.rings().get(1).machines(),
                        prompt.allExtraWindows().get("pilot"),
                        Durations.spelled(prompt.rings().get(1).soak() * 60));
        try (InputStream example = example()) {
            return new ByteArrayInputStream(new String(example.readAllBytes(), StandardCharsets.UTF_8)
                    .replaceFirst("- \\{name: pilot,.*", pilots.replace("\n", "\n    "))
                    .replaceFirst(
                            "# hotpatchWindow: \"[^\"]*\"",
                            "hotpatchWindow: \"%s\"".formatted(prompt.hotpatchSchedule()))
                    .getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
