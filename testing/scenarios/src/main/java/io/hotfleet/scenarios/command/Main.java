package io.hotfleet.scenarios.command;

import io.hotfleet.domain.message.ProgramLocale;
import io.hotfleet.stack.terminal.CommandLines;

/// Where the script `hotfleet` arrives with `scenario`.
final class Main {
    private Main() {}

    public static void main(String[] args) {
        ProgramLocale.apply();
        // what the client of the API server has to say is in its exceptions
        System.setProperty("slf4j.internal.verbosity", "ERROR");
        System.exit(CommandLines.ofTool(new ScenarioCommand()).execute(args));
    }
}
