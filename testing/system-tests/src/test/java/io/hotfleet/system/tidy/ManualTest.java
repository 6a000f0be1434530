package io.hotfleet.system.tidy;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The manual's links, its index, and its entries for waiting rollouts.
@Tag("unit")
class ManualTest {

    private static final Path DOCS = Sources.ROOT.resolve("docs");
    private static final Pattern CODE_BLOCK = Pattern.compile("(?ms)^ *```.*?^ *```");
    private static final Pattern LINK = Pattern.compile("]\\(([^):\\s]+)\\)");
    private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.+)$");

    @Test
    void linksAndAnchorsResolve() {
        List<String> broken = Sources.files(".md").stream()
                .flatMap(page -> links(page)
                        .filter(link -> !resolves(link.startsWith("#") ? page : target(page, link), link))
                        .map(link -> Sources.ROOT.relativize(page) + " → " + link))
                .toList();

        assertThat(broken).isEmpty();
    }

    @Test
    void pagesThatMessagesAndFilesNameExist() {
        Pattern named = Pattern.compile("(?<![\\w/-])(docs/[a-z/-]+\\.md(?:#[a-z0-9-]+)?)");

        List<String> broken = Sources.files(".java", ".ps1", ".yaml", ".properties", ".html", ".xml").stream()
                .filter(file -> !file.toString().matches(".*/(src/test|testing/releases)/.*"))
                .flatMap(file -> found(named, Sources.text(file))
                        .filter(link -> !resolves(target(DOCS, link), link))
                        .map(link -> Sources.ROOT.relativize(file) + " → " + link))
                .toList();

        assertThat(broken).isEmpty();
    }

    @Test
    void noPageHasTheMarkersOfAMergeConflict() {
        Pattern marker = Pattern.compile("(?m)^(<{7}|>{7}) ");

        assertThat(Sources.files(".md"))
                .noneMatch(page -> marker.matcher(Sources.text(page)).find());
    }

    @Test
    void everyPageAndScreenshotIsLinked() {
        Set<Path> indexed = targets(Stream.of(DOCS.resolve("README.md")));

        assertThat(inDocs(".md").filter(page -> !page.equals(DOCS.resolve("README.md"))))
                .isSubsetOf(indexed);
        assertThat(inDocs(".png")).isSubsetOf(targets(Sources.files(".md").stream()));
    }

    @Test
    void theDiagramShowsEveryStateOfARollout() {
        String states = Sources.text(
                Sources.ROOT.resolve("core/planner/src/main/java/io/hotfleet/planner/rollout/RolloutState.java"));

        assertThat(found(Pattern.compile(">([A-Z]+)</text>"), Sources.text(DOCS.resolve("rollout-states.svg"))))
                .isNotEmpty()
                .containsExactlyInAnyOrderElementsOf(
                        found(Pattern.compile("(?m)^ {8}([A-Z]+),?$"), states).toList());
    }

    @Test
    void troubleshootingCoversEachReasonToWait() {
        String codes =
                Sources.text(Sources.ROOT.resolve("core/planner/src/main/java/io/hotfleet/planner/wait/WaitCode.java"));
        List<String> entries = found(Pattern.compile("`(\\w+)`"), Sources.text(DOCS.resolve("troubleshooting.md")))
                .toList();

        assertThat(found(Pattern.compile("(?m)^ {4}([A-Z_]+)\\b"), codes))
                .isNotEmpty()
                .isSubsetOf(entries);
    }

    private static boolean resolves(Path target, String link) {
        int hash = link.indexOf('#');
        if (hash < 0 || !Files.isRegularFile(target)) {
            return hash < 0 && Files.exists(target);
        }
        return found(HEADING, prose(target)).map(ManualTest::anchor).anyMatch(link.substring(hash + 1)::equals);
    }

    /// The anchor that GitHub gives a heading.
    private static String anchor(String heading) {
        return heading.toLowerCase(Locale.ROOT)
                .replaceAll("[^\\p{L}\\p{N} _-]", "")
                .replace(' ', '-');
    }

    private static Set<Path> targets(Stream<Path> pages) {
        return pages.flatMap(page -> links(page).map(link -> target(page, link)))
                .collect(Collectors.toSet());
    }

    private static Path target(Path page, String link) {
        return page.resolveSibling(link.replaceFirst("#.*", "")).normalize();
    }

    private static Stream<String> links(Path page) {
        return found(LINK, prose(page));
    }

    private static String prose(Path page) {
        return CODE_BLOCK.matcher(Sources.text(page)).replaceAll("");
    }

    private static Stream<Path> inDocs(String ending) {
        return Sources.files(ending).stream().filter(file -> file.startsWith(DOCS));
    }

    private static Stream<String> found(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(match -> match.group(1));
    }
}
