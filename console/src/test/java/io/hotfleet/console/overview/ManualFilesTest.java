package io.hotfleet.console.overview;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// The console's copy of the real manual.
class ManualFilesTest {
    private static final Path DOCS = Path.of("../docs");
    private static final Pattern ADDRESS = Pattern.compile("<(?:a href|img src)=\"([^\":]+)\"");
    private static final Pattern LINK = Pattern.compile("]\\(([^):#\\s]+)[#)]");

    private final Map<String, String> rendered = new HashMap<>();
    private final List<String> listed = ManualPart.all().stream()
            .flatMap(part -> part.entries().stream())
            .map(ManualPart.Entry::file)
            .toList();

    @Test
    void theContentsListEveryPageOnceInTheOrderOfTheOverview() throws IOException {
        String overview = Files.readString(DOCS.resolve("README.md"));

        assertThat(ManualPart.all())
                .extracting(ManualPart::title)
                .containsExactly(
                        "Start", "Concepts", "Assess", "Patch", "Operate", "Integrate", "Reference", "Develop");
        assertThat(listed)
                .doesNotHaveDuplicates()
                .containsExactlyElementsOf(targets("README.md", overview.substring(overview.indexOf("\n## "))));
        assertThat(pages()).filteredOn(page -> !page.equals("README.md")).isSubsetOf(listed);
    }

    @Test
    void theHelpPageKeepsThatOrder() {
        assertThat(Stream.concat(Stream.of("README.md"), listed.stream()))
                .containsSubsequence(HelpResource.MANUAL_PAGES.stream()
                        .map(name -> name + ".md")
                        .toList());
    }

    @Test
    void everyLinkAndPictureLeadsToAFileAndAnAnchorThatAreServed() {
        List<String> dead = new ArrayList<>();
        List<String> followed = new ArrayList<>();
        for (String page :
                Stream.concat(Stream.of("README.md"), listed.stream()).toList()) {
            for (String address : found(ADDRESS, html(page))) {
                URI target = URI.create(ManualPage.ROOT + "/" + page).resolve(address);
                String file = target.getPath().replace(ManualPage.ROOT + "/", "");
                String anchor = target.getFragment();
                followed.add(file);
                if (ManualFiles.read(file).isEmpty()
                        || (anchor != null && !html(file).contains(" id=\"" + anchor + "\""))) {
                    dead.add(page + " → " + address);
                }
            }
        }

        assertThat(dead).isEmpty();
        assertThat(followed).contains("rollout-states.svg", "source/testing/contract/README.md");
    }

    /// A link to a file that the console lacks is shown as text, so the test above cannot find it.
    @Test
    void onlyLinksToSourceCodeAreLeftOut() throws IOException {
        for (String page : pages()) {
            assertThat(targets(page, Files.readString(DOCS.resolve(page))))
                    .filteredOn(file -> ManualFiles.read(file).isEmpty() && !file.contains("/src/"))
                    .as("files that %s links to and console/pom.xml does not copy", page)
                    .isEmpty();
        }
    }

    @Test
    void noOtherResourceCanBeRead() {
        assertThat(ManualFiles.read("../application.properties")).isEmpty();
        assertThat(ManualFiles.read("integrations")).isEmpty();
    }

    private String html(String page) {
        return rendered.computeIfAbsent(
                page, _ -> ManualPage.html(page, ManualFiles.markdown(page).orElseThrow()));
    }

    private static List<String> targets(String page, String markdown) {
        return found(LINK, markdown).stream()
                .map(link -> ManualFiles.target(page, URI.create(link)))
                .toList();
    }

    private static List<String> found(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(match -> match.group(1)).toList();
    }

    private static List<String> pages() throws IOException {
        try (Stream<Path> files = Files.walk(DOCS)) {
            return files.map(file -> DOCS.relativize(file).toString())
                    .filter(file -> file.endsWith(".md"))
                    .toList();
        }
    }
}
