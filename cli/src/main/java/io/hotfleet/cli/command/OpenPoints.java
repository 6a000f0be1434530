package io.hotfleet.cli.command;

import io.hotfleet.domain.apply.ChangeWords;
import io.hotfleet.domain.apply.SetupProposal;
import io.hotfleet.domain.apply.SetupProposal.Omission;
import io.hotfleet.domain.apply.TableMapping;
import io.hotfleet.domain.apply.TableMapping.Origin;
import io.hotfleet.domain.apply.TableMapping.Outcome;
import io.hotfleet.domain.fleet.ColumnQuestion;
import io.hotfleet.domain.fleet.ColumnUse;
import io.hotfleet.domain.fleet.TableAnswers;
import io.hotfleet.domain.message.SetupText;
import io.hotfleet.inventory.mapping.Column;
import io.hotfleet.inventory.merge.RingCells;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Everything that a set-up still lacks or doubts, and the options that settle it. What only the user knows is a
/// placeholder in capitals, which the next run refuses unless it is replaced.
@NullMarked
final class OpenPoints {
    private static final int VALUES_SHOWN_MAX = 30;
    private static final String SYSTEM = "SYSTEM";
    private static final String WINDOW = "WINDOW";
    private static final String MEANING = "MEANING";
    private static final String EXAMPLE_SYSTEM = "Windows Server 2019";

    static final String EXAMPLE_WINDOW = "saturday 22:00-04:00";
    static final String WINDOW_OPTION = "--window " + WINDOW;
    static final String LEAVE_OUT_OPTION = "--leave-out-doubtful";

    /// Stands for a value's meaning, which only the user knows. Hotfleet never proposes to leave its servers out.
    ///
    /// @param choices what may replace it
    private record Placeholder(String word, String choices, String example) {
        static final Placeholder OF_WINDOW =
                new Placeholder(WINDOW, "times such as \"" + EXAMPLE_WINDOW + "\"", EXAMPLE_WINDOW);

        static Placeholder of(TableMapping.Column column) {
            if (column.meaning().equals(Column.Other.WINDOW.label())) {
                return OF_WINDOW;
            }
            if (column.meaning().equals(Column.PRODUCT.label())) {
                return new Placeholder(
                        SYSTEM, "a name such as \"" + EXAMPLE_SYSTEM + "\" or leave-out", EXAMPLE_SYSTEM);
            }
            return column.meaning().equals(ColumnUse.STATE.label())
                    ? new Placeholder(MEANING, "keep or leave-out", TableAnswers.KEEP)
                    : new Placeholder("GROUP", "a patch group or leave-out", TableAnswers.LEAVE_OUT);
        }

        String legend() {
            return choices + " for " + word;
        }
    }

    private final SetupProposal proposal;
    private final int rowsMax;
    private final List<String> lines = new ArrayList<>();
    private final Set<String> options = new LinkedHashSet<>();
    private final Set<String> placeholders = new LinkedHashSet<>();
    private final List<String> exampleAnswers = new ArrayList<>();

    /// @param hasWindow whether the command has one for the servers without
    /// @param rowsMax how many doubtful rows to list
    OpenPoints(SetupProposal proposal, boolean hasWindow, int rowsMax) {
        this.proposal = proposal;
        this.rowsMax = rowsMax;
        proposal.questions().forEach(question -> lines.add("question: " + question.withOptions()));
        List<TableMapping.Table> tables = proposal.mapping().tables();
        tables.forEach(table -> table.columns().forEach(this::addValues));
        if (proposal.machines() == 0 && proposal.doubts().isEmpty()) {
            tables.forEach(table -> table.columns().forEach(this::addStates));
        }
        addRows();
        if (!hasWindow) {
            addWindow();
        }
    }

    List<String> lines() {
        return lines;
    }

    List<String> options() {
        return List.copyOf(options);
    }

    /// What to write in place of each placeholder in the options.
    List<String> placeholders() {
        return List.copyOf(placeholders);
    }

    /// The options about values as a reading takes them, with examples in place of their placeholders.
    List<String> exampleAnswers() {
        return exampleAnswers;
    }

    private void addValues(TableMapping.Column column) {
        List<TableMapping.Value> unknown = column.values().stream()
                .filter(value -> value.doubtful() && value.origin() == Origin.NONE)
                .toList();
        if (unknown.isEmpty()) {
            return;
        }
        List<TableMapping.Value> shown = unknown.subList(0, Math.min(unknown.size(), VALUES_SHOWN_MAX));
        String line = shown.stream()
                .map(value -> "\"%s\" (%d)".formatted(value.text(), value.rows()))
                .collect(Collectors.joining(
                        ", ",
                        "not understood under \"%s\": ".formatted(column.heading()),
                        shown.size() < unknown.size() ? ", …" : ""));
        Function<String, Stream<String>> answers =
                meaning -> shown.stream().map(value -> TableAnswers.value(column.heading(), value.text(), meaning));
        if (column.meaning().equals(ColumnUse.ENVIRONMENT.label())) {
            String asTests =
                    answers.apply(TableAnswers.TEST).map(TableAnswers::option).collect(Collectors.joining(" "));
            lines.add(line + orderOf(shown, column) + "; for test servers, add " + asTests
                    + ", or else the same with =production");
            return;
        }
        Placeholder placeholder = Placeholder.of(column);
        lines.add(
                placeholder.word().equals(SYSTEM)
                        ? line
                                + "; if their versions differ, correct the cells, or pass an export of Active Directory as well"
                        : line);
        placeholders.add(placeholder.legend());
        answers.apply(placeholder.word()).map(TableAnswers::option).forEach(options::add);
        answers.apply(placeholder.example()).forEach(exampleAnswers::add);
    }

    /// What happens to the servers of environments that are not understood.
    private String orderOf(List<TableMapping.Value> unknown, TableMapping.Column column) {
        List<String> groups =
                proposal.groups().stream().map(SetupProposal.PatchGroup::name).toList();
        Function<TableMapping.Value, Stream<Integer>> places =
                value -> RingCells.rings(groups, value.text()).stream().map(groups::indexOf);
        Optional<Integer> production = column.values().stream()
                .filter(value -> value.meaning().equals(TableAnswers.PRODUCTION))
                .flatMap(places)
                .min(Integer::compare);
        List<Integer> own = unknown.stream().flatMap(places).distinct().sorted().toList();
        if (production.isEmpty() || own.isEmpty()) {
            return "; until you answer, these do not count as test servers";
        }
        boolean sharesRing = proposal.notes().stream()
                .filter(note -> note.is(SetupText.GROUPS_SHARE_RING))
                .map(note -> List.of(String.valueOf(note.arguments().getFirst()).split(", ", -1)))
                .anyMatch(sharing -> sharing.contains(groups.get(production.get()))
                        && own.stream().map(groups::get).anyMatch(sharing::contains));
        if (sharesRing) {
            return "; until you answer, these do not count as test servers, and may share the ring of production";
        }
        Map<Boolean, List<String>> byEarlier = own.stream()
                .collect(Collectors.groupingBy(
                        place -> place < production.get(),
                        LinkedHashMap::new,
                        Collectors.mapping(groups::get, Collectors.toList())));
        return byEarlier.entrySet().stream()
                .map(side -> ChangeWords.names(side.getValue())
                        + (side.getValue().size() == 1 ? " is" : " are")
                        + (side.getKey()
                                ? " ordered before production, like test servers"
                                : " ordered after production, too late to test an update for it"))
                .collect(Collectors.joining("; ", "; until you answer, each is a patch group of its own: ", ""));
    }

    /// A column of states in another language leaves out every row.
    private void addStates(TableMapping.Column column) {
        if (column.meaning().equals(ColumnUse.STATE.label()) && column.origin() == Origin.USER) {
            lines.add("under \"%s\", an unknown state leaves its servers out; for each that means in service, add %s"
                    .formatted(
                            column.heading(),
                            TableAnswers.option(TableAnswers.value(column.heading(), "STATE", TableAnswers.KEEP))));
        }
    }

    /// The rows that no answer about a value would settle.
    private void addRows() {
        Set<String> byValue = proposal.mapping().tables().stream()
                .flatMap(table -> table.rows().stream())
                .filter(row -> row.outcome() == Outcome.DOUBTFUL && hasUnknownValue(row))
                .map(TableMapping.Row::machine)
                .collect(Collectors.toSet());
        boolean allShownByValue = proposal.mapping().tables().stream()
                .flatMap(table -> table.rows().stream())
                .filter(row -> row.outcome() == Outcome.DOUBTFUL)
                .allMatch(row -> byValue.contains(row.machine()));
        List<Omission> doubts = proposal.doubts().stream()
                .filter(row -> byValue.isEmpty() || !(allShownByValue || byValue.contains(row.subject())))
                .toList();
        List<Omission> unreadable =
                doubts.stream().filter(row -> !row.lacksProduct()).toList();
        unreadable.stream().limit(rowsMax).forEach(row -> lines.add(String.valueOf(row.doubt())));
        if (unreadable.size() > rowsMax) {
            lines.add("and %d more, which --all lists".formatted(unreadable.size() - rowsMax));
        }
        List<String> withoutSystem = doubts.stream()
                .filter(row -> row.lacksProduct() && !row.lacksEdition())
                .map(Omission::subject)
                .collect(Collectors.toCollection(ArrayList::new));
        List<String> sections = proposal.mapping().tables().stream()
                .flatMap(table -> table.rows().stream())
                .filter(row -> proposal.machines() > 0 && row.looksLikeSectionHeading())
                .map(TableMapping.Row::machine)
                .toList();
        if (withoutSystem.removeAll(sections)) {
            lines.add(
                    "these rows look like section headings, because their other cells are empty: %s; --leave-out-doubtful leaves them out"
                            .formatted(ChangeWords.names(sections, rowsMax)));
        }
        if (!withoutSystem.isEmpty()) {
            lines.add(
                    "no column shows the Windows version of %s; map one with --column product=HEADING, add a column OS with cells such as \"Windows Server 2025\", or pass an export of Active Directory as well"
                            .formatted(ChangeWords.names(withoutSystem, rowsMax)));
        }
        if (!proposal.withoutEdition().isEmpty()) {
            lines.add(SetupText.EDITION_2022_OPEN.of() + ": " + ChangeWords.names(proposal.withoutEdition()));
        }
        if (!doubts.isEmpty()) {
            options.add(LEAVE_OUT_OPTION);
        }
    }

    private boolean hasUnknownValue(TableMapping.Row row) {
        return proposal.mapping().tables().stream()
                .flatMap(table -> table.columns().stream())
                .filter(column -> !column.meaning().equals(ColumnUse.ENVIRONMENT.label()))
                .flatMap(column -> column.values().stream())
                .filter(value -> value.origin() == Origin.NONE)
                .anyMatch(value ->
                        row.doubtfulCells().stream().map(row.cells()::get).anyMatch(value.text()::equals));
    }

    private void addWindow() {
        boolean mayBeInTables = proposal.mapping().tables().stream()
                        .flatMap(table -> table.columns().stream())
                        .anyMatch(column -> column.meaning().startsWith(Column.Other.WINDOW.label()))
                || proposal.questions().stream().anyMatch(question -> question.topic() == ColumnQuestion.Topic.WINDOW);
        if (proposal.withoutWindow() > 0) {
            int more =
                    proposal.withoutWindow() - proposal.serversWithoutWindow().size();
            lines.add("--window is missing, and the tables have none for "
                    + String.join(", ", proposal.serversWithoutWindow()) + (more > 0 ? " and " + more + " more" : ""));
            requireWindow();
        } else if (proposal.machines() == 0
                && !mayBeInTables
                && !proposal.mapping().tables().isEmpty()) {
            lines.add("--window is missing, and no column is read as a window");
            requireWindow();
        }
    }

    private void requireWindow() {
        placeholders.add(Placeholder.OF_WINDOW.legend());
        options.add(WINDOW_OPTION);
    }
}
