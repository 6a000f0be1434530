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
import io.hotfleet.cli.live.WebhookCommand;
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
    /// The first page of the help, in the order in which a user needs them. The whole list begins with these too, and
    /// does not repeat them in their groups.
    private static final List<CommandGroup> FIRST_PAGE = List.of(
            new CommandGroup(
                    "Commands to begin with",
                    List.of(
                            DemoCommand.class,
                            InitCommand.class,
                            CheckCommand.class,
                            RehearseCommand.class,
                            UpCommand.class,
                            ApplyCommand.class)),
            new CommandGroup(
                    "Commands for every day",
                    List.of(
                            FleetCommand.class,
                            MachineCommand.class,
                            PlanCommand.class,
                            RolloutCommand.class,
                            HoldCommand.class,
                            ImportCommand.class,
                            ReportCommand.class)));

    private static final CommandGroup CHECKOUT = new CommandGroup(
            "Commands for a source checkout, built on first use", List.of(DevCommand.class, LearnCommand.class));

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
                            WebhookCommand.class,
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
                            RestoreCommand.class)),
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
              bench        Measure Hotfleet on this machine and verify each result.
              build        Build the command and the services ahead of their first use.
              images       Build the container images.
              install      Install Hotfleet from this checkout.
              package      Build the archives, the Debian package and the Helm chart.
              scenario     Run resilience tests on a Kubernetes cluster.
              test         Build everything and run a tier of tests; accepts Maven options.
            """;

    static List<Class<?>> all() {
        return Stream.concat(GROUPS.stream(), Stream.of(CHECKOUT))
                .flatMap(group -> group.commands().stream())
                .toList();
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
        StringBuilder text = new StringBuilder();
        FIRST_PAGE.forEach(group -> text.append(group.render(help, List.of())));
        if (brief) {
            return text + "%nRun 'hotfleet help' to list all commands.%n".formatted();
        }
        List<Class<?>> listed =
                FIRST_PAGE.stream().flatMap(group -> group.commands().stream()).toList();
        GROUPS.forEach(group -> text.append(group.render(help, listed)));
        return Installation.isAt(Home.current().checkout())
                ? text.toString()
                : text + CHECKOUT.render(help, listed) + LAUNCHER_COMMANDS.replace("\n", System.lineSeparator());
    }

    private String render(Help help, List<Class<?>> omitted) {
        StringBuilder text = new StringBuilder("%n%s:%n".formatted(heading));
        for (Class<?> command : commands) {
            Help described = help.subcommands().get(name(command));
            if (described != null && !omitted.contains(command)) {
                text.append("  %-12s %s%n".formatted(name(command), firstSentence(described)));
            }
        }
        return text.toString();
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
