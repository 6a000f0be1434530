package io.hotfleet.cli.command;

import io.hotfleet.stack.terminal.CommandLines;
import picocli.CommandLine;

/// Puts the commands together and turns what goes wrong into one line.
public final class CommandLineFactory {
    private CommandLineFactory() {}

    public static CommandLine create() {
        return CommandLines.configure(new CommandLine(new HotfleetCommand()));
    }
}
