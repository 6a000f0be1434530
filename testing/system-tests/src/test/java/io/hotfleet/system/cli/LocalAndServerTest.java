package io.hotfleet.system.cli;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.argumentSet;

import io.hotfleet.azure.ArmDouble;
import io.hotfleet.azure.SubscriptionDouble;
import io.hotfleet.system.stack.Cli;
import io.hotfleet.system.stack.SharedStack;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// A command about files gives the same bytes, messages and exit code in its own process and with `--server`.
@ExtendWith(SharedStack.class)
class LocalAndServerTest {
    private static final Path EXAMPLES = Cli.ROOT.resolve("examples");
    private static final String AT = "--at=2025-11-20";
    private static final Map<String, String> ENVIRONMENT = new HashMap<>();

    @TempDir
    private Path folder;

    @BeforeAll
    static void signIn() {
        ENVIRONMENT.put("HOTFLEET_TOKEN", SharedStack.token(SharedStack.CLI));
    }

    @Test
    void checkOfContoso() throws IOException {
        Cli.Result result = assertSame(List.of("check", example("contoso.yaml"), "--at=2025-01-01"), "json", "csv");

        assertThat(result.out()).contains("124 of 134 servers can be hotpatched");
    }

    static Stream<Arguments> fleets() throws IOException {
        return Stream.of(
                argumentSet("contoso", List.of(example("contoso.yaml")), "legacy-01"),
                argumentSet("mixed", List.of(example("mixed.yaml")), "desk-pro"),
                argumentSet("table", List.of(example("servers.csv")), "fs-01a"),
                argumentSet("fleet of the actuals", List.of(example("actuals/fleet.yaml")), "web-4"),
                argumentSet("inventory as a fleet file", List.of(example("inventory.yaml")), "web-04"),
                argumentSet("inventory as exports", exports(), "web-04"));
    }

    @ParameterizedTest
    @MethodSource("fleets")
    void checkComplianceAndExplain(List<String> files, String machine) throws IOException {
        assertThat(assertSame(with(files, "check", AT), "json", "csv").exitCode())
                .isZero();
        assertThat(assertSame(with(files, "compliance", AT, "--fail"), "json", "csv")
                        .out())
                .isNotEmpty();
        assertThat(assertSame(with(files, "explain", AT, machine), "json").exitCode())
                .isZero();
    }

    @Test
    void rehearsalOfContoso() throws IOException {
        Cli.Result result = assertSame(
                List.of("rehearse", example("contoso.yaml"), "--from=2025-01", "--quiet", "--json=-"), "csv", "html");

        assertThat(result.out())
                .isEqualTo(Files.readString(Cli.ROOT.resolve("testing/contract/simulator/report.json")));
    }

    @ParameterizedTest
    @MethodSource("fleets")
    void rehearse(List<String> files) throws IOException {
        assertThat(assertSame(with(files, "rehearse", "--quiet"), "json", "csv", "html")
                        .exitCode())
                .isZero();
    }

    @Test
    void rehearseWithEveryOption() throws IOException {
        List<String> command = List.of(
                "rehearse",
                example("inventory.yaml"),
                "--quiet",
                "--from=2026-05",
                "--to=2027-02",
                "--seed=7",
                "--runs=11",
                "--price-plan=it-administrator-2025-03",
                "--releases=" + example("releases-may-baseline.json"),
                "--detail",
                "--strict",
                "--lang=de");

        assertThat(assertSame(command, "json", "csv", "html").exitCode()).isZero();
    }

    @Test
    void warningsBesideCsvOnStandardOutput() throws IOException {
        assertThat(assertSame(with(exports(), "check", AT, "--csv=-")).err()).isNotEmpty();
    }

    @Test
    void lint() throws IOException {
        List<String> command = List.of("lint", example("template.json"), example("inventory/graph.json"));

        assertThat(assertSame(command, "json", "sarif").exitCode()).isEqualTo(1);
    }

    @Test
    void actuals() throws IOException {
        String report = folder.resolve("predicted.json").toString();
        SharedStack.CLI.run(
                "rehearse",
                example("actuals/fleet.yaml"),
                "--from=2025-11",
                "--to=2025-11",
                "--detail",
                "--json=" + report);
        List<String> command =
                List.of("actuals", report, example("actuals/history.csv"), example("actuals/installations.json"));

        assertThat(assertSame(command, "json", "csv").exitCode()).isZero();
    }

    @Test
    void azurePlan() throws IOException {
        Path clusters = Files.writeString(folder.resolve("clusters.csv"), "name,cluster\nSQL-1,sql\nSQL-2,sql\n");
        try (ArmDouble azure = new ArmDouble()) {
            Stream.of("sql-1", "sql-2", "web-1").forEach(new SubscriptionDouble(azure)::addMachine);
            Map<String, String> environment = new HashMap<>(ENVIRONMENT);
            environment.putAll(azure.environment());
            List<String> command = List.of("azure", "plan", clusters.toString(), "--folder=" + folder);

            assertThat(assertSame(environment, command).out()).contains("Waves: 2");
        }
    }

    static Stream<List<String>> rejected() {
        return Stream.of(
                List.of("check", example("template.json"), "--strict"),
                List.of("check", example("contoso.yaml"), "--at=2100-01-01"),
                List.of("rehearse", example("contoso.yaml"), "--from=2020-01"),
                List.of("rehearse", example("contoso.yaml"), "--price-plan=free"),
                List.of("rehearse", example("contoso.yaml"), "--releases=" + example("template.json")),
                List.of("explain", "nobody", example("contoso.yaml")),
                List.of("lint", example("contoso.yaml")),
                List.of("actuals", example("template.json"), example("actuals/history.csv")));
    }

    @ParameterizedTest
    @MethodSource
    void rejected(List<String> command) throws IOException {
        assertThat(assertSame(command).exitCode()).isEqualTo(2);
    }

    private Cli.Result assertSame(List<String> command, String... formats) throws IOException {
        return assertSame(ENVIRONMENT, command, formats);
    }

    /// @param formats written to files, in addition to standard output
    private Cli.Result assertSame(Map<String, String> environment, List<String> command, String... formats)
            throws IOException {
        Path local = Files.createTempDirectory(folder, "local");
        Path served = Files.createTempDirectory(folder, "served");
        List<String> remote = new ArrayList<>(command);
        remote.add("--server=" + SharedStack.url("node-simulator"));

        Cli.Result here = run(environment, command, local, formats);
        Cli.Result there = run(environment, remote, served, formats);

        assertThat(here).isEqualTo(there);
        for (String format : formats) {
            // one character for each byte, so that a difference is shown as text
            assertThat(Files.readString(local.resolve(format), ISO_8859_1))
                    .as("%s of %s", format, command)
                    .isNotEmpty()
                    .isEqualTo(Files.readString(served.resolve(format), ISO_8859_1));
        }
        return here;
    }

    private static Cli.Result run(
            Map<String, String> environment, List<String> command, Path output, String[] formats) {
        Stream<String> options = Stream.of(formats).map(format -> "--" + format + "=" + output.resolve(format));
        return SharedStack.CLI.run(
                environment, Stream.concat(command.stream(), options).toArray(String[]::new));
    }

    private static List<String> with(List<String> files, String... command) {
        return Stream.concat(Stream.of(command), files.stream()).toList();
    }

    private static List<String> exports() throws IOException {
        try (Stream<Path> files = Files.list(EXAMPLES.resolve("inventory"))) {
            return files.map(Path::toString).sorted().toList();
        }
    }

    private static String example(String name) {
        return EXAMPLES.resolve(name).toString();
    }
}
