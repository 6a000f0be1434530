package io.hotfleet.console.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Counts the entries of all menus that an administrator can meet.
class NavigationTest {
    private static final Path TEMPLATES = Path.of("src/main/resources/templates");
    private static final Pattern BAR =
            Pattern.compile("<(?:nav\\b|\\w+ class=\"(?:sub)?tabs).*?</nav>", Pattern.DOTALL);
    /// The previous and next period of one page, the manual's table of contents, and the way back from a report.
    private static final Pattern NO_MENU = Pattern.compile("^<nav (?:class=\"years\"|class=\"contents\"|id=\"back\")");

    @Test
    void theMenusHaveAtMostEighteenEntries() throws IOException {
        int top = menusIn(TEMPLATES.resolve("frame.html")).stream()
                .mapToInt(menu -> menu.split("href=\"/(?!fleets)", -1).length - 1)
                .sum();
        int tabs = FleetTab.all().size();
        int subTabs = FleetTab.all().stream()
                .mapToInt(tab -> tab.pages().size())
                .filter(pages -> pages > 1)
                .sum();

        assertThat(top).isBetween(1, 5);
        assertThat(tabs).isLessThanOrEqualTo(6);
        assertThat(top + tabs + subTabs).isLessThanOrEqualTo(18);
    }

    @Test
    void noPageHasAMenuOfItsOwn() throws IOException {
        List<String> owners = new ArrayList<>();
        try (Stream<Path> files = Files.walk(TEMPLATES)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                menusIn(file).forEach(_ -> owners.add(file.getFileName().toString()));
            }
        }

        assertThat(owners).containsExactlyInAnyOrder("frame.html");
    }

    private static List<String> menusIn(Path template) throws IOException {
        return BAR.matcher(Files.readString(template))
                .results()
                .map(MatchResult::group)
                .filter(NO_MENU.asPredicate().negate())
                .toList();
    }
}
