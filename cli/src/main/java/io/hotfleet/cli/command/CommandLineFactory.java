package io.hotfleet.cli.command;

import io.hotfleet.assessment.UnknownMachine;
import io.hotfleet.domain.InvalidInput;
import io.hotfleet.inventory.FleetInvalid;
import io.hotfleet.stack.Failure;
import io.hotfleet.stack.terminal.CommandLines;
import io.hotfleet.stack.terminal.Messages;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.IExecutionExceptionHandler;

/// Puts the commands together and turns what goes wrong into one line.
public final class CommandLineFactory {
    private CommandLineFactory() {}

    public static CommandLine create() {
        return of(CommandGroup.all());
    }

    /// Runs a command and returns its exit code.
    ///
    /// picocli builds its model by reflection, which is a large part of a short run. So only the command that the
    /// first argument names is built; anything else, such as `--help`, gets all of them.
    public static int execute(String... args) {
        for (Class<?> command : CommandGroup.all()) {
            if (args.length > 1
                    && args[0].equals("help")
                    && CommandGroup.name(command).equals(args[1])
                    && command != HelpCommand.class) {
                return of(List.of(HelpCommand.class, command)).execute(args);
            }
            if (args.length > 0 && CommandGroup.name(command).equals(args[0])) {
                return of(List.of(command)).execute(args);
            }
        }
        return of(CommandGroup.all(), true).execute(args);
    }

    private static CommandLine of(List<Class<?>> commands) {
        return of(commands, false);
    }

    private static CommandLine of(List<Class<?>> commands, boolean briefHelp) {
        CommandLine line = new CommandLine(new HotfleetCommand());
        commands.forEach(line::addSubcommand);
        CommandGroup.listInHelp(line, briefHelp);
        IExecutionExceptionHandler usual = CommandLines.configure(line).getExecutionExceptionHandler();
        return line.setExecutionExceptionHandler((problem, command, parsed) -> {
            if (problem instanceof FleetInvalid invalid) {
                invalid.errors().forEach(Messages::print);
                return CommandLine.ExitCode.USAGE;
            }
            return usual.handleExecutionException(translated(problem, command), command, parsed);
        });
    }

    private static Exception translated(Exception problem, CommandLine command) {
        if (problem instanceof Failure refusal) {
            return OptionNames.in(refusal, command.getParseResult());
        }
        // node-simulator responds to these with a client error.
        if (problem instanceof InvalidInput rejected) {
            Failure refusal =
                    Failure.badInput(String.valueOf(rejected.getMessage())).withStatus(400);
            return OptionNames.in(refusal, command.getParseResult());
        }
        return problem instanceof UnknownMachine ? Failure.badInput(problem.getMessage()) : problem;
    }
}
