package io.hotfleet.inventory.read;

import io.hotfleet.inventory.document.Cells;
import io.hotfleet.inventory.document.PlainText;
import io.hotfleet.inventory.fact.ControllerWords;
import io.hotfleet.inventory.fact.PairSides;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The distinct cells of one column, with the machines that have them. Each is judged once, however large the table
/// is.
public class DistinctCells {
    private static final int DISTINCT_MAX = 200;
    private static final int SHOWN_MAX = 8;
    private static final int SHOWN_CHARS_MAX = 200;

    private final int index;
    private final String heading;
    private final Map<String, Rows> cells = new LinkedHashMap<>();
    private final boolean keepsAll;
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

    /// @param keepsAll whether each row is needed. Otherwise, a column of unique values keeps only its first ones
    /// and its remarks
    public DistinctCells(int index, String heading, boolean keepsAll) {
        this.index = index;
        this.heading = PlainText.unwrapped(heading);
        this.keepsAll = keepsAll;
    }

    public void add(Cells.Line line, String machine, GroupWindow slot) {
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
            if ((!complete && cells.size() >= DISTINCT_MAX) || PlainText.isDash(cell)) {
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

    public int index() {
        return index;
    }

    public String heading() {
        return heading;
    }

    public Set<String> values() {
        return cells.keySet();
    }

    public List<String> machines(String cell) {
        return cells.containsKey(cell) ? cells.get(cell).machines : List.of();
    }

    public Set<GroupWindow> slots(String cell) {
        return Objects.requireNonNull(cells.get(cell)).slots;
    }

    public int firstLine(String cell) {
        return Objects.requireNonNull(cells.get(cell)).firstLine;
    }

    public int rows(String cell) {
        return Objects.requireNonNull(cells.get(cell)).count;
    }

    /// The share of all rows, from 0 to 1.
    public double share(Predicate<String> test) {
        return values().stream().filter(test).mapToInt(this::rows).sum() / (double) allRows;
    }

    /// Whether it singles out a few servers.
    public boolean isSparse() {
        return cells.size() < DISTINCT_MAX && empty > 2 * counted;
    }

    public boolean any(Predicate<String> test) {
        return judged().anyMatch(test);
    }

    public boolean all(Predicate<String> test) {
        return counted > 0 && values().stream().allMatch(cell -> cell.length() <= SHOWN_CHARS_MAX && test.test(cell));
    }

    /// At least half of the filled rows, so that a few cells such as "TBC" do not hide what the column is.
    public boolean most(Predicate<String> test) {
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
    public String examples(Predicate<String> which) {
        return listed(values().stream().filter(which).map(this::example), "; ");
    }

    public String example(String cell) {
        return example(cell, machines(cell));
    }

    public static String example(String cell, List<String> machines) {
        return "\"%s\" (%s)".formatted(shortened(cell), listed(machines.stream(), ", "));
    }

    public static String listed(Stream<String> items, String separator) {
        List<String> first =
                items.limit(SHOWN_MAX + 1).map(PlainText::unwrapped).toList();
        return first.size() > SHOWN_MAX
                ? String.join(separator, first.subList(0, SHOWN_MAX)) + separator + "…"
                : String.join(separator, first);
    }

    public static String shortened(String text) {
        return PlainText.unwrapped(text.substring(0, Math.min(text.length(), SHOWN_CHARS_MAX)));
    }
}
