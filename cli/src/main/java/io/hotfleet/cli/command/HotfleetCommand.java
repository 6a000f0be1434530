package io.hotfleet.cli.command;

import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/// The command without which none of the others is.
@Command(
        name = "hotfleet",
        mixinStandardHelpOptions = true,
        version = "Hotfleet 0.1.0",
        description = "Check, rehearse and roll out restart-free updates for Windows servers and failover clusters.",
        synopsisSubcommandLabel = "COMMAND",
        commandListHeading = "%nCommands:%n",
        footer = {
            "",
            "Further commands, which are built on first use (each has --help):",
            "  bench     Measure Hotfleet on this machine and verify each result.",
            "  build     Build the command and the services ahead of their first use.",
            "  images    Build the container images.",
            "  scenario  Run scenarios on a Kubernetes cluster.",
            "  test      Build everything and run a tier of tests; accepts Maven options.",
            "",
            "Exit codes: 0 done, 1 failed, 2 bad input or usage, 130 interrupted.",
            "Environment: JAVA_HOME, HOTFLEET_HOME (data, logs and state; default .hotfleet in the checkout),",
            "HOTFLEET_DATABASE_URL (postgresql://user:password@host:port/ in place of the embedded one),",
            "HOTFLEET_JAVA_OPTIONS (for the command and the services), HOTFLEET_MAVEN_ARGS (options of the builds).",
            ""
        })
final class HotfleetCommand implements Runnable {
    @Spec
    private CommandSpec spec;

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "a command is missing");
    }
}
