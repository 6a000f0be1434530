package io.hotfleet.cli.command;

import io.hotfleet.cli.audit.AuditCommand;
import io.hotfleet.cli.connection.LoginCommand;
import io.hotfleet.cli.connection.LogoutCommand;
import io.hotfleet.cli.doctor.DoctorCommand;
import io.hotfleet.cli.live.AgentCommand;
import io.hotfleet.cli.live.FleetCommand;
import io.hotfleet.cli.live.HoldCommand;
import io.hotfleet.cli.live.MachineCommand;
import io.hotfleet.cli.live.NotifyCommand;
import io.hotfleet.cli.live.ReleaseCommand;
import io.hotfleet.cli.live.RequestCommand;
import io.hotfleet.cli.live.RolloutCommand;
import io.hotfleet.stack.Home;
import io.hotfleet.stack.Installation;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help;
import picocli.CommandLine.IHelpSectionRenderer;
import picocli.CommandLine.Model.UsageMessageSpec;

/// The subcommands of `hotfleet`, grouped and ordered as the help lists them.
@NullMarked
record CommandGroup(String heading, List<Class<?>> commands) {
    /// The help lists these first, in the order in which a new user needs them, and not again in their groups.
    private static final CommandGroup FIRST = new CommandGroup(
            "Commands to begin with",
            List.of(
                    DemoCommand.class,
                    InitCommand.class,
                    CheckCommand.class,
                    RehearseCommand.class,
                    PlanCommand.class,
                    UpCommand.class,
                    ApplyCommand.class,
                    RolloutCommand.class));

    private static final List<CommandGroup> GROUPS = List.of(
            new CommandGroup(
                    "Commands for inventory and fleet files",
                    List.of(
                            InitCommand.class,
                            CheckCommand.class,
                            ExplainCommand.class,
                            ComplianceCommand.class,
                            PlanCommand.class,
                            RehearseCommand.class,
                            StressCommand.class,
                            ActualsCommand.class,
                            HealthCommand.class,
                            LintCommand.class)),
            new CommandGroup(
                    "Commands for live fleets",
                    List.of(
                            ApplyCommand.class,
                            FleetCommand.class,
                            MachineCommand.class,
                            AgentCommand.class,
                            RolloutCommand.class,
                            HoldCommand.class,
                            RequestCommand.class,
                            ReleaseCommand.class,
                            ReportCommand.class,
                            NotifyCommand.class,
                            LoginCommand.class,
                            LogoutCommand.class,
                            TokenCommand.class, //
                            AuditCommand.class)),
            new CommandGroup(
                    "Commands for the local stack",
                    List.of(
                            DemoCommand.class,
                            SimulateCommand.class,
                            UpCommand.class,
                            DownCommand.class,
                            StatusCommand.class,
                            BackupCommand.class,
                            RestoreCommand.class,
                            DevCommand.class,
                            LearnCommand.class)),
            new CommandGroup(
                    "Commands for setup and vendor data",
                    List.of(
                            ImportCommand.class,
                            AzureCommand.class,
                            DoctorCommand.class,
                            CompletionCommand.class,
                            UninstallCommand.class,
                            HelpCommand.class)));

    /// The launcher of a checkout runs these itself.
    private static final String LAUNCHER_COMMANDS = """

            Commands for a source checkout, built on first use:
              bench        Measure Hotfleet on this machine and verify each result.
              build        Build the command and the services ahead of their first use.
              images       Build the container images.
              install      Install Hotfleet from this checkout.
              package      Build the archives, the Debian package and the Helm chart.
              scenario     Run resilience tests on a Kubernetes cluster.
              test         Build everything and run a tier of tests; accepts Maven options.
            """;

    static List<Class<?>> all() {
        return GROUPS.stream().flatMap(group -> group.commands().stream()).toList();
    }

    static String name(Class<?> command) {
        return command.getAnnotation(Command.class).name();
    }

    /// Replaces the flat list of commands in the top-level help.
    static void listInHelp(CommandLine line, boolean brief) {
        Map<String, IHelpSectionRenderer> sections = line.getHelpSectionMap();
        IHelpSectionRenderer flat = Objects.requireNonNull(sections.get(UsageMessageSpec.SECTION_KEY_COMMAND_LIST));
        sections.put(
                UsageMessageSpec.SECTION_KEY_COMMAND_LIST,
                help -> help.commandSpec().parent() == null ? render(help, brief) : flat.render(help));
    }

    private static String render(Help help, boolean brief) {
        Map<String, Help> visible = help.subcommands();
        StringBuilder text = new StringBuilder();
        for (CommandGroup group : brief
                ? List.of(FIRST)
                : Stream.concat(Stream.of(FIRST), GROUPS.stream()).toList()) {
            text.append("%n%s:%n".formatted(group.heading()));
            for (Class<?> command : group.commands()) {
                Help described = visible.get(name(command));
                if (described != null
                        && (group.equals(FIRST) || !FIRST.commands().contains(command))) {
                    text.append("  %-12s %s%n".formatted(name(command), firstSentence(described)));
                }
            }
        }
        if (brief) {
            return text + "%nRun 'hotfleet help' to list all commands.%n".formatted();
        }
        return Installation.isAt(Home.current().checkout())
                ? text.toString()
                : text + LAUNCHER_COMMANDS.replace("\n", System.lineSeparator());
    }

    private static String firstSentence(Help help) {
        return help.description()
                        .lines()
                        .findFirst()
                        .orElse("")
                        .split("(?<=\\.) |: ", 2)[0]
                        .replaceAll("\\.?$", "") + ".";
    }
}
