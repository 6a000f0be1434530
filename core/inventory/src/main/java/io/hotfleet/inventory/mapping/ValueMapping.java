package io.hotfleet.inventory.mapping;

import io.hotfleet.domain.apply.TableMapping.Origin;
import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.fleet.ColumnUse;
import io.hotfleet.domain.fleet.TableEdit;
import io.hotfleet.domain.fleet.TableSubject;
import io.hotfleet.inventory.document.Cells.Line;
import io.hotfleet.inventory.mapping.MappedValue.Effect;
import io.hotfleet.inventory.merge.TableSelection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;

/// The part of a [Mapping] that says what cells mean: which are read as another text, and which leave out their rows.
/// The reader asks it for each row, and the set-up for each distinct value.
public final class ValueMapping {
    private final List<MappedColumn> columns;
    private final CellAnswers answers;
    private final TableSelection selection;
    private final Function<TableEdit, Origin> authors;
    /// For each column of states, and each that has an answer, why the cells that it has had so far leave out
    /// their rows.
    private final Map<Integer, Map<String, Optional<Diagnostic>>> answered = new TreeMap<>();

    private final Map<Integer, Predicate<String>> exemptions = new TreeMap<>();

    /// @param authors returns who has made an edit
    public ValueMapping(
            List<MappedColumn> columns,
            CellAnswers answers,
            TableSelection selection,
            Function<TableEdit, Origin> authors) {
        this.columns = columns;
        this.answers = answers;
        this.selection = selection;
        this.authors = authors;
        for (int index = 0; index < columns.size(); index++) {
            MappedColumn column = columns.get(index);
            for (Notation notation : List.of(Notation.VERDICTS, Notation.PERMISSIONS, Notation.EXCLUSIONS)) {
                if (column.notation().contains(notation)) {
                    exemptions.put(index, StateCells.exempts(notation));
                }
            }
            if (column.has(ColumnUse.STATE) || selection.leavesOutCellsUnder(column.heading())) {
                answered.put(index, new HashMap<>());
            }
        }
    }

    /// The row with the text that is read in place of each cell.
    public Line applyTo(Line written) {
        return answers.applyTo(written);
    }

    /// Whether the cell names a doubtful cluster.
    public boolean keepsApart(int index, String cell) {
        return answers.keepsApart(index, cell);
    }

    /// Why the rows of a patch group are left out.
    public Optional<Diagnostic> omissionOfGroup(String cell) {
        return cell.isEmpty() ? Optional.empty() : selection.group(cell);
    }

    /// The columns for which [#omission] can give a reason.
    public Set<Integer> answeredColumns() {
        return answered.keySet();
    }

    /// Why an answer about the cell or its column leaves out the cell's rows.
    public Optional<Diagnostic> omission(int index, String cell) {
        Map<String, Optional<Diagnostic>> known = answered.get(index);
        if (known == null) {
            return Optional.empty();
        }
        return known.computeIfAbsent(
                cell,
                unused -> selection.otherCell(
                        answers.named(index, cell),
                        columns.get(index).has(ColumnUse.STATE) && !StateCells.passes(cell)));
    }

    /// The columns whose cells can say by themselves that a server gets no updates.
    public Set<Integer> exemptingColumns() {
        return exemptions.keySet();
    }

    /// Whether the cell says so.
    public boolean exempts(int index, String cell) {
        Predicate<String> rule = exemptions.get(index);
        return rule != null && !cell.isEmpty() && rule.test(cell);
    }

    /// Why the rows of such a cell are left out; empty if they stay although they are exempt.
    public Optional<Diagnostic> omissionOfExempt(int index, String cell) {
        return selection.cell(CellAnswers.named(columns.get(index).heading(), cell));
    }

    /// @param cell as it is written
    public MappedValue of(int index, String cell) {
        String text = answers.applyTo(index, cell);
        Optional<TableEdit.OfRows> ofRows = selection.editOf(TableSubject.Kind.CELL.of(answers.named(index, text)));
        Optional<TableEdit.OfValue> ofValue = answers.meaning(index, cell);
        if (leavesOut(index, text)) {
            return new MappedValue(text, Effect.LEFT_OUT, origin(ofRows.filter(TableEdit.OfRows::leftOut)));
        }
        if (ofValue.isPresent()) {
            return new MappedValue(text, ofValue.get().keepsApart() ? Effect.KEPT_APART : Effect.READ, origin(ofValue));
        }
        return new MappedValue(text, ofRows.isPresent() ? Effect.KEPT : Effect.READ, origin(ofRows));
    }

    private boolean leavesOut(int index, String text) {
        boolean ofGroups = columns.get(index).notation().contains(Notation.PATCH_GROUPS);
        return (ofGroups && omissionOfGroup(text).isPresent())
                || omission(index, text).isPresent()
                || (exempts(index, text) && omissionOfExempt(index, text).isPresent());
    }

    /// Who has accepted a reading such as [TableSubject#PLAIN_2022]; empty if it does not apply.
    public Optional<Origin> accepts(TableSubject reading) {
        return selection.keeps(reading) ? Optional.of(authors.apply(reading.kept())) : Optional.empty();
    }

    private Origin origin(Optional<? extends TableEdit> edit) {
        return edit.map(authors).orElse(Origin.KNOWN);
    }
}
