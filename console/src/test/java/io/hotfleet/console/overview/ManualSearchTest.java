package io.hotfleet.console.overview;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.console.overview.ManualPage.Section;
import io.hotfleet.console.overview.ManualSearch.Hit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Searches the real manual.
class ManualSearchTest {
    private static final ManualSearch SEARCH = new ManualSearch();

    @Test
    void sectionsHaveTheVisibleTextAndTheAnchorsOfThePage() {
        String markdown = """
                # Title

                See [the *rules*](rules.md),
                and `code`.

                ## Limits

                | A | B |
                |---|---|
                | one | two |

                ## Limits

                ```
                # no heading
                ```
                """;

        assertThat(ManualPage.sections(markdown))
                .containsExactly(
                        new Section(1, "Title", "title", "See the rules, and code."),
                        new Section(2, "Limits", "limits", "A B one two"),
                        new Section(2, "Limits", "limits-1", "# no heading"));
    }

    @Test
    void headingsRankBeforeText() {
        assertThat(SEARCH.find("  QUORUM margins ").hits().getFirst().address())
                .isEqualTo("/help/manual/clusters.md#quorum-and-margins");
        assertThat(SEARCH.find("backup").hits().getFirst().address()).startsWith("/help/manual/backup.md#");
    }

    @Test
    void aCodeFromAMessageLeadsToItsExplanation() {
        assertThat(SEARCH.find("CLUSTER_SOAK").hits())
                .filteredOn(hit -> hit.address().startsWith("/help/manual/troubleshooting.md#"))
                .isNotEmpty()
                .map(Hit::excerpt)
                .allMatch(excerpt -> excerpt.contains("CLUSTER_SOAK") && excerpt.length() < 400);
    }

    @Test
    void anUnknownWordOrPunctuationDoesNotHideTheAnswer() {
        assertThat(SEARCH.find("freezes? qqq (*").hits())
                .isEqualTo(SEARCH.find("freeze").hits());
        assertThat(SEARCH.find("qqq").hits()).isEmpty();
        assertThat(SEARCH.find(" \" ").hits()).isEmpty();
    }

    @Test
    void mostQuestionsOfANewcomerHaveTheirAnswerAmongTheFirstThreeHits() throws IOException {
        List<String> questions = Files.readAllLines(Path.of("src/test/resources/newcomer-questions.txt")).stream()
                .filter(line -> !line.startsWith("#"))
                .toList();

        assertThat(questions).hasSize(20);
        assertThat(questions).filteredOn(line -> !isAnswered(line)).hasSizeLessThanOrEqualTo(4);
    }

    private static boolean isAnswered(String line) {
        String[] questionAndAnswers = line.split(" => ", -1);
        List<String> answers = List.of(questionAndAnswers[1].split(" ", -1));
        return SEARCH.find(questionAndAnswers[0]).hits().stream()
                .limit(3)
                .map(hit -> hit.address().substring(ManualPage.ROOT.length() + 1))
                .anyMatch(section -> answers.contains(section) || answers.contains(section.split("#", -1)[0]));
    }

    @Test
    void aCommonWordListsALimitedNumberOfSectionsAndCountsAll() {
        ManualSearch.Result result = SEARCH.find("the");

        assertThat(result.hits()).hasSize(ManualSearch.MAX_HITS);
        assertThat(result.total()).isGreaterThan(ManualSearch.MAX_HITS);
    }
}
