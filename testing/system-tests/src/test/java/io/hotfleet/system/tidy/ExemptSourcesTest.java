package io.hotfleet.system.tidy;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The list of files that static analysis skips can only shrink. A file that moves keeps its name and its place on the
/// list.
@Tag("unit")
class ExemptSourcesTest {
    private static final String LIST = ".mvn/exempt-sources.properties";
    private static final String LAST_UNCHECKED_COMMIT = "6561f71d";
    private static final Pattern SOURCE = Pattern.compile("[\\w/-]+/src/(main|test)/java/[\\w/-]+\\.java");

    /// The entries become one regular expression, so a pattern among them could exempt any file.
    @Test
    void everyEntryIsThePathOfAnExistingFile() throws IOException {
        assertThat(current())
                .doesNotHaveDuplicates()
                .allMatch(SOURCE.asMatchPredicate())
                .filteredOn(entry -> !Sources.ROOT.resolve(entry).toFile().isFile())
                .as("moved or deleted files: correct or remove their lines in " + LIST)
                .isEmpty();
    }

    @Test
    void noVersionOfTheListAddsAFile() throws Exception {
        Optional<String> tree = git("ls-tree", "-r", "--name-only", LAST_UNCHECKED_COMMIT);
        assumeTrue(tree.isPresent(), "needs git and the history back to commit " + LAST_UNCHECKED_COMMIT);
        List<String> before =
                tree.get().lines().filter(SOURCE.asMatchPredicate()).toList();

        String commits = git("log", "--reverse", "--first-parent", "--format=%h", "--", LIST)
                .orElseThrow();
        for (String commit : commits.lines().toList()) {
            List<String> after = entries(git("show", commit + ":" + LIST).orElseThrow());
            // An entry that was added by mistake stays forbidden, and removing it again repairs the build.
            List<String> allowed = new ArrayList<>(after);
            allowed.removeAll(added(before, after));
            before = allowed;
        }

        assertThat(added(before, current())).as("files added to " + LIST).isEmpty();
    }

    @Test
    void aMovedFileIsNoAdditionButASecondFileOfItsNameIs() {
        String old = "a/src/main/java/io/Gate.java";
        String moved = "b/src/main/java/io/core/Gate.java";
        String other = "a/src/main/java/io/Ring.java";

        assertThat(added(List.of(old), List.of(moved))).isEmpty();
        assertThat(added(List.of(old), List.of(moved, old))).containsExactly(moved);
        assertThat(added(List.of(old), List.of(other))).containsExactly(other);
    }

    /// Entries that are new and do not replace a removed entry with the same file name.
    private static List<String> added(List<String> before, List<String> after) {
        List<Path> vacated = new ArrayList<>(before.stream()
                .filter(entry -> !after.contains(entry))
                .map(entry -> Path.of(entry).getFileName())
                .toList());
        List<String> added = new ArrayList<>();
        for (String entry : after) {
            if (!before.contains(entry) && !vacated.remove(Path.of(entry).getFileName())) {
                added.add(entry);
            }
        }
        return added;
    }

    private static List<String> current() throws IOException {
        return entries(Sources.text(Sources.ROOT.resolve(LIST)));
    }

    private static List<String> entries(String text) throws IOException {
        Properties properties = new Properties();
        properties.load(new StringReader(text));
        assertThat(properties).containsOnlyKeys("exempt.sources");
        return List.of(properties.getProperty("exempt.sources").split("\\|", -1));
    }

    /// Standard output, or empty if git is missing or fails.
    private static Optional<String> git(String... arguments) throws InterruptedException {
        List<String> command = new ArrayList<>(List.of("git", "-C", Sources.ROOT.toString()));
        command.addAll(List.of(arguments));
        try {
            Process git = new ProcessBuilder(command)
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
            String output = new String(git.getInputStream().readAllBytes(), UTF_8);
            return git.waitFor() == 0 ? Optional.of(output) : Optional.empty();
        } catch (IOException e) {
            return Optional.empty();
        }
    }
}
