package io.hotfleet.inventory.table;

import io.hotfleet.domain.fleet.ColumnQuestion;
import io.hotfleet.domain.fleet.ColumnQuestion.Proposal;
import io.hotfleet.domain.fleet.ColumnQuestion.Topic;
import io.hotfleet.domain.fleet.Window;
import io.hotfleet.inventory.document.Cells.Line;
import io.hotfleet.inventory.merge.InventoryFile;
import io.hotfleet.inventory.table.Column.Other;
import io.hotfleet.inventory.table.ScheduleCells.Evidence;
import io.hotfleet.inventory.table.ScheduleCells.Part;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Makes one question of the unread parts of a schedule. Their meanings are offered only if the first rows can be read
/// with them.
///
/// @param canRead false for the export of a tool, whose reader takes no window
record ScheduleQuestion(Layout layout, ColumnChoices choices, InventoryFile inventory, boolean canRead) {

    /// Whether the parts are a schedule by themselves.
    static boolean isSchedule(List<Part> parts) {
        return parts.stream().anyMatch(part -> part.evidence() == Evidence.SCHEDULE)
                || (parts.size() > 1 && parts.stream().anyMatch(part -> part.meaning() == Other.WINDOW_START));
    }

    /// Empty if the parts only repeat the windows that are read.
    ///
    /// @param refused whether the table cannot be planned without an answer
    /// @param no the choices that leave the windows as they are
    Optional<ColumnQuestion> of(List<Part> parts, boolean refused, List<String> no) {
        List<String> yes = parts.stream()
                .flatMap(part -> Stream.ofNullable(part.meaning())
                        .map(meaning -> meaning.label() + "=" + part.column().heading()))
                .toList();
        Map<String, Window> before = windows(layout);
        Map<String, Window> after = canRead
                        && yes.size() == parts.size()
                        && choices.mappings().size() + yes.size() <= ColumnChoices.CHOICES_MAX
                ? windows(new Layout(layout.header(), layout.sample().lines(), choices.with(yes)))
                : Map.of();
        boolean readable = !after.isEmpty() && after.size() * 2 >= before.size();
        boolean weak = parts.stream().allMatch(part -> part.evidence().compareTo(Evidence.COMPLEMENT) <= 0);
        boolean guessed = parts.stream().anyMatch(part -> part.evidence() == Evidence.GUESS);
        if (!refused && readable && after.equals(before)) {
            return Optional.empty();
        }
        String example = after.entrySet().stream()
                .filter(row -> readable)
                .max(Comparator.comparing(row -> !row.getValue().equals(before.get(row.getKey()))))
                .map(row -> "%s (%s)".formatted(row.getValue().text(), ColumnCells.shortened(row.getKey())))
                .orElseGet(() -> ColumnCells.listed(parts.stream().map(part -> example(part.column())), "; "));
        Proposal proposal = Proposal.NONE;
        if (readable && !guessed && !example.startsWith("daily")) {
            proposal = Proposal.YES;
        } else if (weak && !readable && !refused) {
            proposal = Proposal.NO;
        }
        return Optional.of(new ColumnQuestion(
                Topic.WINDOW,
                parts.stream().map(part -> part.column().heading()).toList(),
                example,
                readable ? yes : List.of(),
                no,
                proposal));
    }

    private static String example(ColumnCells column) {
        return column.values().stream()
                .max(Comparator.comparing(
                        cell -> UnreadWindowParts.DAY.matcher(cell).find()))
                .map(column::example)
                .orElse(column.heading());
    }

    private Map<String, Window> windows(Layout tried) {
        WindowColumns columns = new WindowColumns(tried, inventory.forTrial());
        Map<String, Window> windows = new LinkedHashMap<>();
        for (Line line : layout.sample().lines()) {
            String machine = line.cell(layout.index(Other.NAME));
            Window window = columns.read(machine, line);
            if (window != null && window.name() == null) {
                windows.put(machine, window);
            }
        }
        return windows;
    }
}
