package io.hotfleet.rehearsal.setup;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.domain.apply.SetupProposal;
import io.hotfleet.domain.fleet.ColumnQuestion;
import io.hotfleet.inventory.Source;
import io.hotfleet.inventory.reader.FleetReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Applies every proposal for every table among the project's tests and examples.
@Tag("thorough")
class EveryProposalTest {

    private static final FleetSetup SURVEY = new FleetSetup("f", null, List.of(), List.of(), null, null, false);

    /// The servers whose window the proposals change, or that they leave out. All others must stay as they are.
    private static final Map<String, String> EXPECTED = Map.of(
            "rvtools.xlsx",
            "{ORD-OLD08=left out}",
            "n03-rvtools-powered-off.csv",
            "{orv-old01=left out}",
            "n05-answer-makes-cluster.csv",
            "{orv-old01=left out}",
            "n06-reboot-never.csv",
            "{orv-sql01=left out}",
            "p10-status-warning.csv",
            "{kel-old01=left out}",
            "p12-schedule-with-note.csv",
            "{kel-app01=sunday 02:00 3h UTC, kel-app02=wednesday 19:00 2h UTC}",
            "n08-schedule-with-label.csv",
            "{orv-tst01=wednesday 09:00 2h UTC, orv-web01=sunday 03:00 3h UTC}");

    static List<Path> tables() throws IOException {
        List<Path> tables = new ArrayList<>();
        for (String module : List.of("core/inventory", "core/rehearsal", "cli", "testing/system-tests", "examples")) {
            try (Stream<Path> files =
                    Files.walk(Path.of("../..", module, module.equals("examples") ? "" : "src/test/resources"))) {
                files.filter(file -> file.toString().matches(".*\\.(csv|xlsx)"))
                        .sorted()
                        .forEach(tables::add);
            }
        }
        return tables;
    }

    @ParameterizedTest
    @MethodSource("tables")
    void proposalsSettleEveryQuestionAndChangeOnlyWhatIsExpected(Path file) {
        Source table = Source.of(file);
        SetupProposal open = propose(table);
        SetupProposal settled = open.questions().isEmpty() ? open : Setups.accepting(SURVEY, table);

        assertThat(settled.questions()).isEmpty();
        assertThat(settled.doubts()).noneMatch(SetupProposal.Omission::lacksEdition);
        // Only a table that can be read shows all its doubtful rows.
        if (open.machines() > 0) {
            assertThat(settled.doubts()).isSubsetOf(open.doubts());
        }
        if (open.columns().stream().noneMatch(column -> column.meaning().equals("name"))) {
            assertThat(open.questions().isEmpty() || settled.machines() > 0).isTrue();
            return;
        }
        Map<String, String> changes = open.questions().isEmpty() ? Map.of() : changes(table, open, settled);
        if (file.getFileName().toString().startsWith("virtual")) {
            // All windows of these workbooks come from a proposal.
            assertThat(changes)
                    .containsEntry("DC01", "saturday 22:00 6h UTC")
                    .containsEntry("BKP01", "tuesday 10:00 4h UTC");
        } else {
            assertThat(changes)
                    .hasToString(EXPECTED.getOrDefault(file.getFileName().toString(), "{}"));
        }
        for (ColumnQuestion question : open.questions()) {
            SetupProposal answered = propose(table.with(question.proposed()));

            assertThat(answered.questions()).doesNotContain(question);
            assertThat(answered.columns())
                    .as("after %s", question.proposed())
                    .filteredOn(column -> !question.headings().contains(column.heading()))
                    .isSubsetOf(open.columns());
        }
    }

    private static SetupProposal propose(Source table) {
        return SURVEY.propose(List.of(table), Setups.context(Optional.empty()));
    }

    private static Map<String, String> changes(Source table, SetupProposal open, SetupProposal settled) {
        Map<String, String> changes = windows(table, settled);
        windows(table, open).forEach((name, before) -> {
            if (!changes.remove(name, before)) {
                changes.putIfAbsent(name, "left out");
            }
        });
        return changes;
    }

    /// The patch groups are not read, because they need the rings of a fleet file.
    private static Map<String, String> windows(Source table, SetupProposal proposal) {
        List<String> choices = proposal.mappings().stream()
                .filter(choice -> !choice.startsWith("ring="))
                .toList();
        Map<String, String> windows = new TreeMap<>();
        FleetReader.read(List.of(table.with(choices)))
                .machines()
                .forEach(machine -> windows.put(
                        machine.name(),
                        machine.window() == null
                                ? "none"
                                : machine.window().resolve().spelled()));
        return windows;
    }
}
