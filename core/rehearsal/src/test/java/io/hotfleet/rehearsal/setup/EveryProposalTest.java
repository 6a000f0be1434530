package io.hotfleet.rehearsal.setup;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.domain.apply.SetupProposal;
import io.hotfleet.domain.apply.TableMapping;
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

    /// The servers and windows of the tables that cannot be read at all without their proposals.
    private static final Map<String, String> NAMES_PROPOSED = Map.of(
            "p03-row-as-header.csv", "{kel-app01=none, kel-app02=none, kel-app03=none, kel-app04=none}",
            "p05-name-heading.csv", "{kel-app01=none, kel-app02=none, kel-file01=none}");

    /// The rows of the virtual estates that show as doubtful only once a proposal has settled the windows.
    private static final List<String> SECTIONS = List.of("Test", "Infrastructure", "Databases", "Applications");

    private static final Map<String, String> WINDOWS_BY_CELL = Map.of(
            "Wed 19:00-23:00", "wednesday 19:00 4h UTC",
            "Sat 22:00-04:00", "saturday 22:00 6h UTC",
            "Sun 10pm - 4am", "sunday 22:00 6h UTC",
            "3rd Sun 01:00-06:00", "third sunday 01:00-06:00 UTC",
            "Tue 10:00-14:00", "tuesday 10:00 4h UTC",
            "", "none");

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
        String name = file.getFileName().toString();
        boolean isVirtual = name.startsWith("virtual");
        assertThat(settled.doubts())
                .filteredOn(doubt -> !(isVirtual && SECTIONS.contains(doubt.subject())))
                .isSubsetOf(open.doubts());
        assertThat(settled.doubts()).noneMatch(SetupProposal.Omission::lacksEdition);
        if (NAMES_PROPOSED.containsKey(name)) {
            assertThat(windows(table, settled)).hasToString(NAMES_PROPOSED.get(name));
            return;
        }
        if (isVirtual) {
            assertWindowsFollowTheirCells(table, settled);
        } else {
            assertThat(open.questions().isEmpty() ? Map.of() : changes(table, open, settled))
                    .hasToString(EXPECTED.getOrDefault(name, "{}"));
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

    /// Every row with a supported system and a window that can be read must give its server that window.
    private static void assertWindowsFollowTheirCells(Source table, SetupProposal settled) {
        TableMapping.Table mapped = settled.mapping().tables().getFirst();
        int column = mapped.columns().stream()
                .map(TableMapping.Column::heading)
                .toList()
                .indexOf("Reboot window");
        Map<String, String> expected = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        mapped.rows().stream()
                .filter(row -> WINDOWS_BY_CELL.containsKey(row.cells().get(column))
                        && !List.of("SCAN01", "PROXY01", "VCSA01").contains(row.machine()))
                .forEach(row -> expected.putIfAbsent(
                        row.machine(), WINDOWS_BY_CELL.get(row.cells().get(column))));

        assertThat(expected).hasSizeGreaterThan(55);
        assertThat(windows(table, settled).entrySet())
                .map(Object::toString)
                .containsExactlyInAnyOrderElementsOf(
                        expected.entrySet().stream().map(Object::toString).toList());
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
