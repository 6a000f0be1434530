package io.hotfleet.inventory.mapping;

import io.hotfleet.domain.fleet.TableAnswers;
import io.hotfleet.domain.fleet.TableEdit.OfValue;
import io.hotfleet.domain.fleet.TableSubject;
import io.hotfleet.inventory.document.Cells.Line;
import io.hotfleet.inventory.document.PlainText;
import io.hotfleet.inventory.merge.TableSelection;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// What the user says that the cells of a table mean. A row is read as if it had these meanings in its cells, so an
/// answer works for every kind of column.
public final class CellAnswers {
    private static final int REMEMBERED_MAX = 10_000;

    private final List<String> header;
    private final Map<Integer, String> unwrappedHeadings = new HashMap<>();
    private final TableSelection selection;

    /// For each column that has an answer, the meanings of the cells that it has had so far.
    private final Map<Integer, Map<String, Optional<OfValue>>> meanings = new HashMap<>();

    public CellAnswers(List<String> header, TableSelection selection) {
        this.header = header;
        this.selection = selection;
        for (int index = 0; index < header.size(); index++) {
            if (selection.explainsCellsUnder(header.get(index))) {
                meanings.put(index, new HashMap<>());
            }
        }
    }

    public Optional<OfValue> meaning(int index, String cell) {
        Map<String, Optional<OfValue>> known = meanings.get(index);
        if (known == null) {
            return Optional.empty();
        }
        if (known.size() == REMEMBERED_MAX) {
            known.clear();
        }
        return known.computeIfAbsent(cell, unused -> selection.meaning(named(index, cell)));
    }

    /// Whether the cell names a doubtful cluster. Such a cell stays as it is.
    public boolean keepsApart(int index, String cell) {
        return meaning(index, cell).filter(OfValue::keepsApart).isPresent();
    }

    /// The text that is read in place of the cell.
    public String applyTo(int index, String cell) {
        return meaning(index, cell)
                .filter(edit -> !edit.keepsApart())
                .map(OfValue::meaning)
                .orElse(cell);
    }

    public List<Line> applyTo(List<Line> lines) {
        return meanings.isEmpty() ? lines : lines.stream().map(this::applyTo).toList();
    }

    public Line applyTo(Line line) {
        if (meanings.isEmpty()) {
            return line;
        }
        List<String> cells = new ArrayList<>(line.cells());
        while (cells.size() < header.size()) {
            cells.add("");
        }
        meanings.keySet().forEach(index -> cells.set(index, applyTo(index, cells.get(index))));
        return new Line(line.number(), cells, line.struck());
    }

    /// A cell as answers name it.
    public String named(int index, String cell) {
        return named(unwrappedHeadings.computeIfAbsent(index, unused -> PlainText.unwrapped(header.get(index))), cell);
    }

    public static String named(String heading, String cell) {
        return TableAnswers.cell(PlainText.of(heading), PlainText.of(cell));
    }

    public static TableSubject subject(String heading, String cell) {
        return TableSubject.Kind.CELL.of(named(heading, cell));
    }
}
