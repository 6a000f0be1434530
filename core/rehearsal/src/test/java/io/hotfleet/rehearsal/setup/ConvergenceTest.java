package io.hotfleet.rehearsal.setup;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.domain.apply.SetupProposal;
import io.hotfleet.domain.apply.TableMapping;
import io.hotfleet.domain.fleet.TableAnswers;
import io.hotfleet.domain.fleet.TableChoices;
import io.hotfleet.inventory.Fleet;
import io.hotfleet.inventory.Source;
import io.hotfleet.inventory.document.Cells.Line;
import io.hotfleet.inventory.grid.KeptFile;
import io.hotfleet.inventory.merge.TableSelection;
import io.hotfleet.inventory.propose.TableSurvey;
import io.hotfleet.inventory.reader.FleetReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Reads every plain table among the project's tests and examples under meaningless headings.
@Tag("thorough")
class ConvergenceTest {
    private static final FleetSetup SURVEY = new FleetSetup("f", null, List.of(), List.of(), null, null, false);

    /// These headings state a zone or a rule, without which their cells say something else.
    private static final String STATING = "(?i).*(UTC|auto.?patch|reboot)\\b.*|firmware";

    /// @param words the new heading by the old one
    private record Disguised(Source table, Map<String, String> words) {}

    @Test
    void cellsGiveTheNamesAndSystemsAndOptionsGiveTheRest() throws IOException {
        List<String> proposed = new ArrayList<>();
        List<String> asked = new ArrayList<>();

        for (Path file : EveryProposalTest.tables()) {
            Source table = Source.of(file);
            SetupProposal original = Setups.accepting(SURVEY, table);
            if (!isPlain(original)) {
                continue;
            }
            TableMapping.Table mapped = original.mapping().tables().getFirst();
            Disguised disguised = disguised(table, mapped);
            SetupProposal first = Setups.accepting(SURVEY, disguised.table());
            if (namesAndSystems(first).equals(namesAndSystems(original))) {
                proposed.add(table.name());
            } else {
                asked.add(table.name());
                assertThat(first.problem() != null || !first.questions().isEmpty())
                        .as("%s is misread without a question: %s", file, namesAndSystems(first))
                        .isTrue();
            }
            Source answered = disguised.table().with(options(original, disguised.words()));
            assertThat(fleet(answered, Setups.accepting(SURVEY, answered)))
                    .as("%s with %s", file, disguised.words())
                    .containsExactlyElementsOf(fleet(table, original));
        }

        System.out.printf(
                "Names and systems were proposed for %d tables, and asked for in %s%n", proposed.size(), asked);

        assertThat(proposed).hasSizeGreaterThanOrEqualTo(25);
        assertThat(asked.size() * 20).as("%s", asked).isLessThanOrEqualTo(proposed.size() + asked.size());
    }

    /// One table that is no tool's export, with names and systems.
    private static boolean isPlain(SetupProposal proposal) {
        List<TableMapping.Table> tables = proposal.mapping().tables();
        return tables.size() == 1
                && tables.getFirst().columns().stream()
                        .noneMatch(column -> column.origin() == TableMapping.Origin.EXPORT)
                && namesAndSystems(proposal).containsKey("name")
                && namesAndSystems(proposal).containsKey("product");
    }

    /// The positions of their columns.
    private static Map<String, Integer> namesAndSystems(SetupProposal proposal) {
        List<String> meanings = proposal.mapping().tables().stream()
                .flatMap(table -> table.columns().stream())
                .map(TableMapping.Column::meaning)
                .toList();
        return Stream.of("name", "product")
                .filter(meanings::contains)
                .collect(Collectors.toMap(meaning -> meaning, meanings::indexOf));
    }

    private static Disguised disguised(Source table, TableMapping.Table mapped) {
        Map<String, String> words = new LinkedHashMap<>();
        for (TableMapping.Column column : mapped.columns()) {
            String word = "Zq" + (char) ('a' + words.size() / 26) + (char) ('a' + words.size() % 26) + "x";
            words.put(column.heading(), column.heading().matches(STATING) ? column.heading() : word);
        }
        StringBuilder text = new StringBuilder(csv(words.values().stream()));
        TableSurvey.of(KeptFile.all(List.of(table)), TableSelection.none(), Map.of())
                .tables()
                .getFirst()
                .eachRow(row -> text.append(csv(row.line(), words.size())));
        return new Disguised(Setups.source("servers.csv", text.toString()), words);
    }

    private static String csv(Line line, int width) {
        return csv(Stream.iterate(0, index -> index + 1).limit(width).map(line::cell));
    }

    private static String csv(Stream<String> cells) {
        return cells.map(cell -> '"' + cell.replace("\"", "\"\"") + '"').collect(Collectors.joining(",", "", "\n"));
    }

    /// What a user answers who knows the table: `--column` for each meaning, and `--value` for what is left out.
    private static List<String> options(SetupProposal original, Map<String, String> words) {
        List<String> options = new ArrayList<>();
        for (TableMapping.Column column : original.mapping().tables().getFirst().columns()) {
            String heading = words.get(column.heading());
            if (column.meaning().equals("state")) {
                column.values()
                        .forEach(value -> options.add(TableAnswers.value(heading, value.text(), value.meaning())));
            } else {
                // Cells that mean keep-apart are those of a column of clusters.
                boolean keptApart = original.mappings().stream()
                        .anyMatch(choice -> choice.startsWith(TableAnswers.VALUE + column.heading() + ":")
                                && choice.endsWith(TableAnswers.KEEP_APART));
                options.add(TableAnswers.column(heading, keptApart ? "cluster" : column.meaning()));
            }
        }
        words.forEach((heading, word) -> original.mappings().stream()
                .filter(choice -> choice.startsWith(TableAnswers.VALUE + heading + ":"))
                .forEach(choice -> options.add(choice.replace("=" + heading + ":", "=" + word + ":"))));
        return options;
    }

    /// A line for each part of the fleet, without the rows that cannot be used.
    private static List<String> fleet(Source table, SetupProposal accepted) {
        List<String> doubts = accepted.doubts().stream()
                .map(row -> TableChoices.LEAVE_OUT + row.choice())
                .toList();
        SetupProposal proposal = doubts.isEmpty() ? accepted : Setups.accepting(SURVEY, table.with(doubts));
        // Patch groups need the rings of a fleet file, so they are compared by their sizes.
        List<String> choices = new ArrayList<>(proposal.mappings());
        choices.removeIf(choice -> choice.startsWith("ring="));
        proposal.omissions().stream()
                .filter(omission -> omission.kind().equals("group"))
                .flatMap(omission -> omission.machines().stream())
                .forEach(name -> choices.add(TableChoices.LEAVE_OUT + TableChoices.MACHINE + name));
        Fleet fleet = FleetReader.read(List.of(new Source(table.name(), table.opener(), choices)));
        return Stream.of(
                        proposal.groups(),
                        fleet.machines(),
                        fleet.clusters(),
                        // The disguise hides which servers are for tests, so more of them get proposals.
                        fleet.groups().stream()
                                .filter(group -> !group.name().startsWith("names."))
                                .toList(),
                        fleet.policy().allPlacements(),
                        fleet.policy().orders())
                .flatMap(List::stream)
                .map(Object::toString)
                .toList();
    }
}
