package io.hotfleet.cli.command;

import static io.hotfleet.cli.command.InProcess.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.hotfleet.domain.ShellCommand;
import io.hotfleet.domain.fleet.Freeze;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.PolicySetting;
import io.hotfleet.inventory.Source;
import io.hotfleet.inventory.reader.FleetReader;
import io.hotfleet.inventory.setup.FleetText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Names and reasons with punctuation, quotation marks and several scripts keep their meaning.
/// `-Dseed=N` chooses other texts.
@Tag("thorough")
class AwkwardTextTest {
    private static final long SEED = Long.getLong("seed", 1);
    private static final int RUNS = Integer.getInteger("runs", 20);
    private static final Path CASES = Path.of("../core/inventory/src/test/resources/cases");
    private static final List<String> WORDS =
            List.of("Wave", "1", "11", "Büro", "本番", "Тест", "काम", "موج", "🚀", "e5");
    private static final List<String> MARKS =
            List.of(". - _ / : , ; # + & * ? ! ' \" ’ ‘ „ “ ” $ ` \\ % @ ( ) [ ] { } | > ~".split(" "));
    private static final String EACH_WORD_IN_POWERSHELL = """
            [Console]::OutputEncoding = [Text.UTF8Encoding]::new($false)
            function hotfleet { [Console]::Out.Write(($args -join "`t") + "`n") }
            """;

    private final Random random = new Random(SEED);

    @TempDir
    private Path folder;

    @BeforeAll
    static void printSeed() {
        System.out.println("AwkwardTextTest: -Dseed=" + SEED);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '§', textBlock = """
    x02-similar-groups.csv     | Patch group   | Wave-1.1 [test-01], Wave-2 [app-01], Wave-11 [erp-01]
    x04-apostrophe-heading.csv | Owner’s group | Test [test-01], Prod [app-01]
    x05-cjk-group.csv          | Patch group   | Test [test-01], 本番 [app-01]
    x06-unknown-group.csv      | Patch group   | Test [test-01], Prod [app-01]
    """)
    void groupsOfTheCasesBecomeTheirOwnRings(String table, String heading, String rings) {
        init(CASES.resolve(table), heading);
        assertThat(rings(CASES.resolve(table)).stream()
                        .map(ring -> ring.name() + " " + ring.assigned())
                        .collect(Collectors.joining(", ")))
                .isEqualTo(rings);
    }

    @Test
    void distinctGroupsStayDistinctAndTheFileHasTheirColumn() throws Exception {
        for (int run = 0; run < RUNS; run++) {
            // They have the same letters and digits, and differ only in the mark between them.
            String first = pick(WORDS) + "x" + pick(WORDS);
            String last = pick(WORDS);
            List<String> groups = Stream.concat(
                            Stream.of(""), Stream.generate(() -> pick(MARKS)).limit(8))
                    .filter(mark -> !mark.matches("[‘’]"))
                    .distinct()
                    .map(mark -> first + mark + last)
                    .toList();
            String heading = "G" + text("") + "x";
            Path table = Files.writeString(
                    folder.resolve("Jo's $list (1).csv"),
                    IntStream.range(0, groups.size())
                            .mapToObj(row ->
                                    "s%d,Windows Server 2025 Standard,%s\n".formatted(row, cell(groups.get(row))))
                            .collect(Collectors.joining("", "name,product," + cell(heading) + "\n", "")));

            String command = init(table, heading);

            assertThat(rings(table))
                    .as("%s, seed %d", groups, SEED)
                    .hasSameSizeAs(groups)
                    .allMatch(ring -> ring.assigned().size() == 1);
            assertThat(inSh(command).getFirst().split("\t")).contains(table.toString());
        }
    }

    @Test
    void exportReadsBackUnchanged() throws IOException {
        LocalDate day = LocalDate.of(2027, 2, 10);
        for (int run = 0; run < RUNS * 10; run++) {
            String ring = text(" ") + "a";
            Policy policy = Policy.DEFAULT
                    .with(PolicySetting.RINGS, List.of(new Policy.Ring(ring, 100, 0)))
                    .with(
                            PolicySetting.FREEZES,
                            IntStream.range(0, 30)
                                    .mapToObj(i -> new Freeze(
                                            text("\u00a0") + "x" + i,
                                            day,
                                            day,
                                            ring,
                                            text(pick(List.of(" ", "\u00a0", "\u2028", "u\u0308", "\u200c")))))
                                    .toList());
            FleetText text = new FleetText();
            text.policy(policy);
            text.section("servers", List.of("a"));

            Policy read = FleetReader.read(
                            List.of(Source.of(Files.writeString(folder.resolve("f.yaml"), text.toString()))))
                    .policy();

            assertThat(read.rings()).as("seed %d", SEED).isEqualTo(policy.rings());
            assertThat(read.allFreezes()).as("seed %d", SEED).isEqualTo(policy.allFreezes());
        }
    }

    @Test
    void shFindsTheWordsOfACommand() throws Exception {
        List<List<String>> commands = commands();
        assertThat(inSh(script(ShellCommand.SH, commands))).isEqualTo(expected(commands));
    }

    @Test
    void powerShellFindsTheWordsOfACommand() throws Exception {
        String powerShell = System.getenv("HOTFLEET_TEST_PWSH");
        assumeTrue(powerShell != null, "HOTFLEET_TEST_PWSH names no PowerShell");
        List<List<String>> commands = commands();
        Path script = Files.writeString(
                folder.resolve("commands.ps1"),
                "\ufeff" + EACH_WORD_IN_POWERSHELL + script(ShellCommand.POWERSHELL, commands));
        assertThat(output(powerShell, "-NoProfile", "-File", script.toString())).isEqualTo(expected(commands));
    }

    @Test
    void fileIsNotPrintedLikeAnOption() {
        assertThat(ShellCommand.SH.word(ShellCommand.file("-legacy.csv"))).isEqualTo("./-legacy.csv");
    }

    @Test
    void headerBelowTheSearchedRowsIsRefusedWithTheLimit() throws IOException {
        Path table = Files.writeString(folder.resolve("t.csv"), "A remark,\n".repeat(50) + "name,cores\na1,8\n");
        assertThat(run("check", table.toString()).err())
                .singleElement()
                .asString()
                .contains("first 50 rows");
    }

    /// Returns the printed command.
    private String init(Path table, String heading) {
        var result = run(
                "init",
                folder.resolve("fleet.yaml").toString(),
                "--force",
                "--zone=UTC",
                "--window=sat 04:00-23:00",
                "--column",
                "ring=" + heading,
                "--from",
                table.toString());
        assertThat(result.exitCode()).as("%s, seed %d", result.err(), SEED).isZero();
        String line = result.err().stream()
                .filter(one -> one.contains("hotfleet apply"))
                .findFirst()
                .orElseThrow();
        return line.substring(line.indexOf("hotfleet apply"));
    }

    private List<Policy.Ring> rings(Path table) {
        return FleetReader.read(Stream.of(folder.resolve("fleet.yaml"), table)
                        .map(file -> new Source(file.toString(), () -> Files.newInputStream(file)))
                        .toList())
                .policy()
                .rings();
    }

    private List<List<String>> commands() {
        return Stream.generate(() -> List.of("hotfleet", "--column", text(" "), text("") + "x"))
                .limit(RUNS * 20L)
                .toList();
    }

    private static String script(ShellCommand shell, List<List<String>> commands) {
        return commands.stream()
                .map(words -> shell.line(words) + " " + shell.assignment("ring", words.get(2)))
                .collect(Collectors.joining("\n"));
    }

    private static List<String> expected(List<List<String>> commands) {
        return commands.stream()
                .map(words -> String.join("\t", words.subList(1, words.size())) + "\tring=" + words.get(2))
                .toList();
    }

    private List<String> inSh(String commands) throws Exception {
        Path script = Files.writeString(
                folder.resolve("commands.sh"), "hotfleet() { (IFS='\t'; printf '%s\\n' \"$*\"); }\n" + commands);
        return output("sh", script.toString());
    }

    private List<String> output(String... command) throws Exception {
        Process shell = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .start();
        List<String> lines = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8)
                .lines()
                .toList();
        assertThat(shell.waitFor()).as("%s, seed %d", lines, SEED).isZero();
        return lines;
    }

    private String text(String space) {
        List<String> parts = new ArrayList<>();
        for (int count = 1 + random.nextInt(6); count > 0; count--) {
            parts.add(pick(random.nextInt(3) == 0 ? WORDS : MARKS) + (random.nextInt(3) == 0 ? space : ""));
        }
        return String.join("", parts);
    }

    private String pick(List<String> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private static String cell(String text) {
        return '"' + text.replace("\"", "\"\"") + '"';
    }
}
