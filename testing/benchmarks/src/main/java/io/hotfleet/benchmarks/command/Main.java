package io.hotfleet.benchmarks.command;

import io.hotfleet.domain.message.ProgramLocale;
import io.hotfleet.stack.terminal.CommandLines;
import org.jspecify.annotations.NullMarked;

/// The entry point of `./hotfleet bench`.
@NullMarked
final class Main {
    private Main() {}

    public static void main(String[] args) {
        ProgramLocale.apply();
        System.setProperty("slf4j.internal.verbosity", "ERROR");
        System.exit(CommandLines.ofTool(new BenchCommand()).execute(args));
    }
}
