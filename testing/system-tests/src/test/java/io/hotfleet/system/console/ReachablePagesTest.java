package io.hotfleet.system.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser.NewContextOptions;
import com.microsoft.playwright.Page;
import io.hotfleet.system.stack.SharedStack;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The menus are short, so most pages are reached through links. Each role finds all of its pages from the overview.
@ExtendWith({SharedStack.class, Visit.class})
@Tag("slow")
class ReachablePagesTest {
    private static final String NAME = "reached";
    private static final String FLEET = "/fleets/" + NAME;
    private static final List<String> OF_EVERY_ROLE = Stream.concat(
                    Stream.of(
                            "/fleets",
                            "/machines",
                            "/rollouts",
                            "/costs",
                            "/rehearsals",
                            "/simulations",
                            "/calendar",
                            "/help",
                            "/start",
                            FLEET),
                    Stream.of(
                                    "plan",
                                    "machines",
                                    "summary",
                                    "holds",
                                    "services",
                                    "requests",
                                    "slots",
                                    "report",
                                    "costs",
                                    "policy",
                                    "schedules",
                                    "windows",
                                    "messages",
                                    "webhooks",
                                    "setup",
                                    "agents")
                            .map(page -> FLEET + "/" + page))
            .toList();
    private static final List<String> OF_OPERATORS = List.of(FLEET + "/blocks", FLEET + "/tokens");
    private static final List<String> OF_ADMINISTRATORS = List.of(
            "/administration",
            "/administration/audit",
            "/administration/settings/console",
            "/administration/settings/licensing-service",
            "/administration/settings/node-simulator",
            "/administration/settings/patch-service");

    /// The paths of the links that a user sees once the folded parts are open, and that of the search field.
    private static final String TARGETS = """
            () => {
              document.querySelectorAll('details').forEach(folded => folded.open = true);
              return [...document.querySelectorAll('a[href], [role=search]')]
                .filter(link => link.checkVisibility())
                .map(link => new URL(link.href ?? link.action).pathname);
            }""";

    @BeforeAll
    static void enter() throws IOException, InterruptedException {
        SampleFleet.enterMany(NAME, 3);
    }

    @AfterAll
    static void remove() {
        AppliedFleet.delete(NAME);
    }

    @ParameterizedTest
    @ValueSource(strings = {"viewer", "operator", "admin"})
    void linksLeadFromTheOverviewToEveryPage(String role, Visitor visitor) {
        List<String> wanted = new ArrayList<>(OF_EVERY_ROLE);
        if (!role.equals("viewer")) {
            wanted.addAll(OF_OPERATORS);
        }
        if (role.equals("admin")) {
            wanted.addAll(OF_ADMINISTRATORS);
        }
        Set<String> reached = new HashSet<>();
        Deque<String> unvisited = new ArrayDeque<>(List.of("/"));

        try (Page page = visitor.signedIn(role, new NewContextOptions())) {
            while (!unvisited.isEmpty()) {
                String path = unvisited.remove();
                assertThat(page.navigate(path).status()).as(path).isEqualTo(200);
                for (Object target : (List<?>) page.evaluate(TARGETS)) {
                    if (wanted.contains(target.toString()) && reached.add(target.toString())) {
                        unvisited.add(target.toString());
                    }
                }
            }
        }

        assertThat(reached).containsExactlyInAnyOrderElementsOf(wanted);
    }
}
