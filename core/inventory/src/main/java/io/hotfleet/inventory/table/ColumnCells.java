package io.hotfleet.inventory.table;

import io.hotfleet.domain.fleet.ColumnQuestion;
import io.hotfleet.domain.fleet.ColumnQuestion.Proposal;
import io.hotfleet.domain.fleet.ColumnQuestion.Topic;
import io.hotfleet.domain.fleet.ColumnUse;
import io.hotfleet.inventory.document.Cells;
import io.hotfleet.inventory.document.PlainText;
import io.hotfleet.inventory.fact.ControllerWords;
import io.hotfleet.inventory.fact.PairSides;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The distinct cells of one column, with the machines that have them. Each is judged once, however large the table
/// is.

final class ColumnCells {
    /// Such as FR or TX, for a country or a state.
    static final Predicate<String> PLACE_CODE = Pattern.compile("[A-Z]{2}").asMatchPredicate();

    private static final int DISTINCT_MAX = 200;
    private static final int SHOWN_MAX = 8;
    private static final int SHOWN_CHARS_MAX = 200;

    private final int index;
    private final String heading;
    private final String words;
    private final boolean read;
    private final Map<String, Rows> cells = new LinkedHashMap<>();
    private final boolean keepsAll;
    /// All machines by cell, where a question may have to hold them. Those of further cells are under the empty text.
    private final Map<String, List<String>> allByCell = new HashMap<>();

    private int counted;
    private int empty;
    private int allRows;

    /// Lists all its machines if it is complete, and otherwise enough for an example.
    private static final class Rows {
        final List<String> machines = new ArrayList<>(1);
        final Set<GroupWindow> slots = new HashSet<>(2);
        boolean complete;
        int count;
        int firstLine;
    }

    /// @param read whether the column already has a meaning
    /// @param keepsAll whether each row is needed. Otherwise, a column of unique values keeps only its first ones
    /// and its remarks
    ColumnCells(int index, String heading, boolean read, boolean keepsAll) {
        this.index = index;
        this.heading = PlainText.unwrapped(heading);
        this.words = HeadingWords.of(shortened(heading));
        this.read = read;
        this.keepsAll = keepsAll;
    }

    void add(Cells.Line line, String machine, GroupWindow slot) {
        String cell = line.cell(index);
        allRows++;
        if (cell.isEmpty()) {
            empty++;
            return;
        }
        Rows rows = cells.get(cell);
        if (rows == null) {
            boolean complete = keepsAll
                    || Remarks.mayMatter(cell)
                    || ControllerWords.nameController(cell)
                    || (cells.size() < DISTINCT_MAX && PairSides.isSide(cell));
            if ((!complete && cells.size() >= DISTINCT_MAX) || MachineRows.isDash(cell)) {
                return;
            }
            rows = new Rows();
            rows.complete = complete;
            rows.firstLine = line.number();
            cells.put(cell, rows);
        }
        counted++;
        if (rows.count++ <= SHOWN_MAX || rows.complete) {
            rows.machines.add(machine);
        }
        rows.slots.add(slot);
    }

    /// Remembers the row for [#allByCell].
    void remember(Cells.Line line, String machine) {
        String cell = line.cell(index);
        if (!cell.isEmpty() && !MachineRows.isDash(cell)) {
            allByCell
                    .computeIfAbsent(cells.containsKey(cell) ? cell : "", absent -> new ArrayList<>())
                    .add(machine);
        }
    }

    Map<String, List<String>> allByCell() {
        return allByCell;
    }

    int index() {
        return index;
    }

    String heading() {
        return heading;
    }

    boolean isRead() {
        return read;
    }

    /// @param pattern made by [HeadingWords#beginning]
    boolean isHeaded(Pattern pattern) {
        return pattern.matcher(words).find();
    }

    Set<String> values() {
        return cells.keySet();
    }

    List<String> machines(String cell) {
        return cells.containsKey(cell) ? cells.get(cell).machines : List.of();
    }

    Set<GroupWindow> slots(String cell) {
        return Objects.requireNonNull(cells.get(cell)).slots;
    }

    int firstLine(String cell) {
        return Objects.requireNonNull(cells.get(cell)).firstLine;
    }

    int rows(String cell) {
        return Objects.requireNonNull(cells.get(cell)).count;
    }

    /// The share of all rows, from 0 to 1.
    double share(Predicate<String> test) {
        return values().stream().filter(test).mapToInt(this::rows).sum() / (double) allRows;
    }

    /// Whether it singles out a few servers.
    boolean isSparse() {
        return cells.size() < DISTINCT_MAX && empty > 2 * counted;
    }

    boolean any(Predicate<String> test) {
        return judged().anyMatch(test);
    }

    boolean all(Predicate<String> test) {
        return counted > 0 && values().stream().allMatch(cell -> cell.length() <= SHOWN_CHARS_MAX && test.test(cell));
    }

    /// At least half of the filled rows, so that a few cells such as "TBC" do not hide what the column is.
    boolean most(Predicate<String> test) {
        int passed = 0;
        int failed = 0;
        for (String cell : values()) {
            if (cell.length() <= SHOWN_CHARS_MAX && test.test(cell)) {
                passed += rows(cell);
            } else {
                failed += rows(cell);
            }
            if (passed * 2 >= counted || failed * 2 > counted) {
                break;
            }
        }
        return passed > 0 && passed >= failed;
    }

    private Stream<String> judged() {
        return values().stream().limit(DISTINCT_MAX).filter(cell -> cell.length() <= SHOWN_CHARS_MAX);
    }

    /// Such as `"Planned" (app-1, app-2); "Offline" (web-1)`.
    String examples(Predicate<String> which) {
        return listed(values().stream().filter(which).map(this::example), "; ");
    }

    String example(String cell) {
        return example(cell, machines(cell));
    }

    static String example(String cell, List<String> machines) {
        return "\"%s\" (%s)".formatted(shortened(cell), listed(machines.stream(), ", "));
    }

    static String listed(Stream<String> items, String separator) {
        List<String> first =
                items.limit(SHOWN_MAX + 1).map(PlainText::unwrapped).toList();
        return first.size() > SHOWN_MAX
                ? String.join(separator, first.subList(0, SHOWN_MAX)) + separator + "…"
                : String.join(separator, first);
    }

    static String shortened(String text) {
        return PlainText.unwrapped(text.substring(0, Math.min(text.length(), SHOWN_CHARS_MAX)));
    }

    /// @param meaning what yes reads the column as
    ColumnQuestion question(Topic topic, String example, String meaning, boolean likely) {
        return new ColumnQuestion(
                topic,
                List.of(heading),
                example,
                List.of(meaning + "=" + heading),
                List.of(declined()),
                Proposal.of(likely));
    }

    /// The choice that ends a question and changes nothing else.
    String declined() {
        return (read || ColumnChoices.namesPatchGroups(heading) ? ColumnUse.CONFIRM : ColumnUse.IGNORE).of(heading);
    }
}
