package io.hotfleet.cli.command;

import static java.util.Objects.requireNonNull;

import io.hotfleet.stack.terminal.UsageErrors;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// Unlike picocli's own help command, this one follows nested subcommands and suggests a correction.
@NullMarked
@Command(name = "help", mixinStandardHelpOptions = true, description = "Show the help of a command.")
final class HelpCommand implements Runnable {
    @Parameters(paramLabel = "COMMAND", description = "the command, such as check or rollout status")
    private List<String> path = new ArrayList<>();

    @Spec
    private @Nullable CommandSpec spec;

    @Override
    public void run() {
        // Building all commands is slow, and the one to describe has usually been built already.
        CommandLine built = requireNonNull(spec).root().commandLine();
        boolean isBuilt = !path.isEmpty() && built.getSubcommands().containsKey(path.getFirst());
        CommandLine command = isBuilt ? built : CommandLineFactory.create();
        for (String name : path) {
            CommandLine subcommand = command.getSubcommands().get(name);
            if (subcommand == null) {
                throw UsageErrors.unknownCommand(command, name);
            }
            command = subcommand;
        }
        command.usage(System.out);
    }
}
