package io.hotfleet.cli.command;

import io.hotfleet.domain.InvalidInput;
import io.hotfleet.stack.Failure;
import io.hotfleet.stack.terminal.Messages;
import java.time.DateTimeException;
import java.time.LocalDate;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.TypeConversionException;

/// Puts the commands together and turns what goes wrong into one line.
public final class CommandLineFactory {
    private CommandLineFactory() {}

    /// @param further commands of other modules
    public static CommandLine create(Object... further) {
        CommandLine line = new CommandLine(new HotfleetCommand());
        for (Object command : further) {
            line.addSubcommand(command);
        }
        // a list of names must not be able to bring an option such as --apply
        return line.setExpandAtFiles(false)
                .setCaseInsensitiveEnumValuesAllowed(true)
                .registerConverter(LocalDate.class, CommandLineFactory::date)
                .setExecutionExceptionHandler(CommandLineFactory::failed)
                .setParameterExceptionHandler(CommandLineFactory::misused);
    }

    private static LocalDate date(String text) {
        try {
            return LocalDate.parse(text);
        } catch (DateTimeException e) {
            throw new TypeConversionException("'%s' is not a date like 2026-11-30".formatted(text));
        }
    }

    private static int failed(Exception problem, CommandLine command, ParseResult parsed) throws Exception {
        if (problem instanceof Failure failure) {
            Messages.print(failure.getMessage());
            return failure.exitCode();
        }
        if (problem instanceof InvalidInput rejected) {
            Messages.print(rejected.getMessage());
            return CommandLine.ExitCode.USAGE;
        }
        throw problem;
    }

    private static int misused(ParameterException problem, String[] args) {
        Messages.print("%s (see ./%s --help)"
                .formatted(
                        problem.getMessage().lines().findFirst().orElse("bad usage"),
                        problem.getCommandLine().getCommandSpec().qualifiedName()));
        return CommandLine.ExitCode.USAGE;
    }
}
