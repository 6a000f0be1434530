package io.hotfleet.system.reference;

import static io.hotfleet.fixtures.ReferencePage.code;
import static io.hotfleet.fixtures.ReferencePage.plain;
import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.cli.command.CommandLineFactory;
import io.hotfleet.fixtures.ReferencePage;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

@Tag("unit")
class CliReferenceTest {
    /// The commands that the launcher of a checkout starts from other jars.
    private static final List<String> TOOLS = List.of(
            "io.hotfleet.benchmarks.command.BenchCommand",
            "io.hotfleet.images.ImagesCommand",
            "io.hotfleet.dist.InstallCommand",
            "io.hotfleet.dist.PackageCommand",
            "io.hotfleet.scenarios.command.ScenarioCommand");

    private static final Pattern SHELL_USAGE = Pattern.compile("(?s)<<USAGE\n(Usage: ./hotfleet (\\w+).*?)\nUSAGE\n");
    private static final Pattern SHELL_ARRAY = Pattern.compile("(?m)(\\w+)=\\((.*)\\)$");

    private static final List<String> HEADER = List.of("Argument", "Default", "Description");

    /// The options by which most commands reach a deployment. The page lists them once.
    private final List<List<String>> connection = Stream.of("--server", "--ca-cert", "--kubectl", "--local")
            .map(CommandLineFactory.create().getSubcommands().get("report").getCommandSpec()::findOption)
            .map(CliReferenceTest::row)
            .toList();

    private final ReferencePage page = ReferencePage.of("docs/cli.md", "the commands' help");

    @Test
    void pageIsUpToDate() throws IOException, ClassNotFoundException {
        CommandLine root = CommandLineFactory.create();
        List<CommandSpec> commands = subcommands(root.getCommandSpec());
        List<CommandSpec> tools = new ArrayList<>();
        for (String tool : TOOLS) {
            CommandLine line = new CommandLine(Class.forName(tool));
            root.addSubcommand(line);
            tools.add(line.getCommandSpec());
        }

        page.add("# Command reference")
                .add(description(root.getCommandSpec()))
                .add("Every command accepts `--help`. See also the [environment variables](settings/cli.md).")
                .add(footer(root.getCommandSpec()))
                .table(List.of("Command", "Purpose"), index(commands))
                .add("A source checkout has these commands too, as well as [`build`](#hotfleet-build) and"
                        + " [`test`](#hotfleet-test):")
                .table(List.of("Command", "Purpose"), index(tools))
                .add("## Connection options")
                .add("""
                        Commands for live fleets use the local stack, or the deployment that `hotfleet login` has saved. These options
                        [select another one](access.md#connect-the-command-to-a-deployment).""")
                .table(HEADER, connection);
        Stream.concat(commands.stream(), tools.stream()).forEach(command -> describe(command, "##"));
        describeShellCommand("hotfleet");
        describeShellCommand("testing/tiers.sh");
        page.requireUpToDate();
    }

    private static List<CommandSpec> subcommands(CommandSpec command) {
        return command.subcommands().values().stream()
                .distinct()
                .map(CommandLine::getCommandSpec)
                .filter(subcommand -> !subcommand.usageMessage().hidden())
                .toList();
    }

    private static List<List<String>> index(List<CommandSpec> commands) {
        return commands.stream()
                .map(command -> List.of(
                        "[%s](#%s)".formatted(code(command.name()), command.qualifiedName("-")),
                        description(command).split("(?<=\\.)\\s", 2)[0]))
                .toList();
    }

    private void describe(CommandSpec command, String level) {
        assertThat(description(command))
                .as("the description of %s", command.qualifiedName())
                .isNotBlank();
        page.add(level + " " + command.qualifiedName())
                .add(description(command))
                .add(block(help(command).synopsis(0)));
        List<List<String>> arguments = Stream.<ArgSpec>concat(
                        command.positionalParameters().stream(),
                        command.options().stream().filter(option -> !option.usageHelp() && !option.versionHelp()))
                .filter(argument -> !argument.hidden())
                .map(CliReferenceTest::row)
                .toList();
        boolean connects = arguments.containsAll(connection);
        List<List<String>> own = arguments.stream()
                .filter(row -> !connects || !connection.contains(row))
                .toList();
        if (!own.isEmpty()) {
            page.table(HEADER, own);
        }
        if (connects) {
            page.add("It takes the [connection options](#connection-options).");
        }
        page.add(footer(command));
        subcommands(command).forEach(subcommand -> describe(subcommand, "###"));
    }

    private static List<String> row(ArgSpec argument) {
        String name = argument.paramLabel();
        if (argument instanceof OptionSpec option) {
            name = String.join(", ", option.names()) + (option.arity().max() == 0 ? "" : " " + name);
        }
        String description = String.join(" ", argument.description());
        assertThat(description)
                .as("the description of %s in %s", name, argument.command().qualifiedName())
                .isNotBlank();
        String value = defaultOf(argument);
        String withoutValue =
                description.replace(" (default: " + value + ")", "").replace(" (" + value + ")", "");
        boolean required = value.isEmpty() && argument.required() && argument.group() == null;
        return List.of(code(name), required ? "required" : code(value), plain(withoutValue));
    }

    private static String defaultOf(ArgSpec argument) {
        return switch (argument.defaultValue() == null ? argument.initialValue() : argument.defaultValue()) {
            case null -> "";
            case Boolean enabled when !enabled -> "";
            case Collection<?> values when values.isEmpty() -> "";
            case Map<?, ?> values when values.isEmpty() -> "";
            case Object value -> value.toString();
        };
    }

    /// The launcher and its test runner are shell scripts, with their help in a here-document.
    private void describeShellCommand(String file) throws IOException {
        String script = Files.readString(ReferencePage.checkout().resolve(file));
        Matcher usage = SHELL_USAGE.matcher(script);
        assertThat(usage.find()).as("%s has a usage text", file).isTrue();
        String text = usage.group(1);
        for (Matcher array = SHELL_ARRAY.matcher(script); array.find(); ) {
            text = text.replace("${" + array.group(1) + "[*]}", array.group(2));
        }
        page.add("## hotfleet " + usage.group(2)).add(block(text));
    }

    private static String description(CommandSpec command) {
        return plain(String.join("\n", command.usageMessage().description()).formatted());
    }

    private static String footer(CommandSpec command) {
        return block(help(command).footer() + help(command).exitCodeList());
    }

    private static Help help(CommandSpec command) {
        command.usageMessage().autoWidth(false).width(120);
        return new Help(command, Help.defaultColorScheme(Help.Ansi.OFF));
    }

    private static String block(String text) {
        return text.isBlank() ? "" : "```\n" + text.strip().replaceAll(" *\\R", "\n") + "\n```";
    }
}
