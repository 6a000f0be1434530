package io.hotfleet.system.tidy;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.system.stack.CommandBlock;
import io.hotfleet.system.stack.Page;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Every code block of the README and the getting-started pages is run or checked by a test, and the commands, options
/// and files that these pages name exist.
@Tag("unit")
class PageCommandsTest {
    private static final Path ROOT = Sources.ROOT;
    private static final Pattern OPTION = Pattern.compile("(?<![\\w-])--[a-z][a-z-]*");

    /// `CliReferenceTest` keeps this page equal to the help of the commands.
    private static final String REFERENCE = Sources.text(ROOT.resolve("docs/cli.md"));

    private static final String TESTS = Sources.files("Test.java", "HelmGuide.java").stream()
            .filter(file -> file.startsWith(ROOT.resolve("testing/system-tests")))
            .map(Sources::text)
            .collect(Collectors.joining());

    /// The walk-through needs systemd and Windows, so only its commands and options are checked.
    /// The other three are references, of which tests run only some blocks.
    @ParameterizedTest
    @EnumSource(
            mode = EnumSource.Mode.EXCLUDE,
            names = {"WALKTHROUGH", "SCENARIOS", "NODE", "SCALE"})
    void everyBlockIsATutorialOrACommandBlock(Page page) {
        boolean followed = TESTS.contains("follow(\"" + page.path() + "\"");
        List<List<String>> named = Stream.of(CommandBlock.values())
                .filter(block -> block.page() == page)
                .map(CommandBlock::lines)
                .toList();

        assertThat(page.blocks())
                .isNotEmpty()
                .filteredOn(block -> !(followed && block.getFirst().startsWith("$ hotfleet ")))
                .as("blocks that Tutorial does not run; add a new one to CommandBlock, and use it in a test")
                .containsExactlyInAnyOrderElementsOf(named);
    }

    @ParameterizedTest
    @EnumSource
    void everyCommandBlockIsUsedByATest(CommandBlock block) {
        assertThat(block.lines()).isNotEmpty();
        assertThat(Pattern.compile("CommandBlock\\." + block + "\\b")
                        .matcher(TESTS)
                        .find())
                .as("a test uses %s", block)
                .isTrue();
    }

    /// `KubectlTutorialTest` runs the tutorial on a cluster.
    @Test
    void deploymentAndSignInAreThoseOfTheKubectlTutorial() {
        List<String> kubectl = CommandBlock.DEPLOY.lines().stream().skip(1).toList();

        assertThat(Sources.text(ROOT.resolve("docs/kubectl.md")).lines()).containsSubsequence(kubectl);
    }

    /// This command runs the tests, so no test can run it.
    @Test
    void continuousIntegrationRunsTheTestCommandOfTheReadme() {
        assertThat(Sources.text(ROOT.resolve(".ci/run"))
                        .lines()
                        .map(line -> line.replaceFirst("^ *step (.*) -Dthorough$", "$1")))
                .containsAll(CommandBlock.TEST.lines());
    }

    /// The cluster tests need these images before they start, and only the workflow has a GraalVM.
    @Test
    void continuousIntegrationBuildsTheImagesAndExecutablesAsTheReadmeDoes() {
        assertThat(Sources.text(ROOT.resolve(".ci/run")))
                .contains(CommandBlock.DEPLOY.lines().getFirst());
        assertThat(Sources.text(ROOT.resolve(".github/workflows/build.yml")))
                .contains("run: " + CommandBlock.NATIVE.lines(1).getFirst());
    }

    @ParameterizedTest
    @EnumSource
    void commandsAndOptionsExist(Page page) {
        for (String code : code(page)) {
            if (code.matches("(\\$ |\\./|sudo -u hotfleet )?hotfleet [a-z].*")) {
                assertThat(options(code)).as(code).isSubsetOf(options(help(code)));
            } else if (code.startsWith("--")) {
                assertThat(options(code)).as(code).isSubsetOf(options(REFERENCE));
            }
        }
    }

    @Test
    void filesOfTheCheckoutExist() {
        assertThat(Stream.of(Page.values())
                        .flatMap(page -> code(page).stream())
                        .flatMap(code -> Page.words(code).stream()))
                .filteredOn(word -> word.matches("(k8s|examples)/.*|agent-windows"))
                .isNotEmpty()
                .allSatisfy(word ->
                        assertThat(ROOT.resolve(word.replace("/NAME", ""))).exists());
    }

    @Test
    void overlaysExist() {
        String page = Sources.text(ROOT.resolve(Page.KUBERNETES.path()));

        assertThat(page.lines().filter(line -> line.startsWith("- `")).flatMap(line -> Pattern.compile("`([a-z-]+)`")
                        .matcher(line)
                        .results()))
                .isNotEmpty()
                .allSatisfy(name -> assertThat(ROOT.resolve("k8s/overlays/" + name.group(1)))
                        .isDirectory());
    }

    private static List<String> code(Page page) {
        return Stream.concat(page.blocks().stream().flatMap(List::stream), page.spans().stream())
                .toList();
    }

    /// The section of the reference for a command, or for its subcommand if it has any.
    private static String help(String command) {
        List<String> words = Page.words(command.replaceFirst("^(\\$ |\\./|sudo -u hotfleet )", ""));
        boolean group = REFERENCE.contains("\n### hotfleet " + words.get(1) + " ") && words.size() > 2;
        String heading = "## " + String.join(" ", words.subList(0, group ? 3 : 2)) + "\n";
        int start = REFERENCE.indexOf(heading);
        assertThat(start).as("docs/cli.md describes %s", command).isNotNegative();
        return REFERENCE.substring(start).split("\n##", 2)[0];
    }

    private static List<String> options(String text) {
        return OPTION.matcher(text).results().map(MatchResult::group).toList();
    }
}
