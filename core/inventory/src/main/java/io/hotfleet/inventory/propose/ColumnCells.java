package io.hotfleet.inventory.propose;

import io.hotfleet.domain.fleet.ColumnQuestion;
import io.hotfleet.domain.fleet.ColumnQuestion.Proposal;
import io.hotfleet.domain.fleet.ColumnQuestion.Topic;
import io.hotfleet.domain.fleet.ColumnUse;
import io.hotfleet.inventory.document.Cells;
import io.hotfleet.inventory.document.PlainText;
import io.hotfleet.inventory.read.DistinctCells;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/// The distinct cells of a column that is under review, with the words of its heading.
final class ColumnCells extends DistinctCells {
    /// Such as FR or TX, for a country or a state.
    static final Predicate<String> PLACE_CODE = Pattern.compile("[A-Z]{2}").asMatchPredicate();

    private final String words;
    private final boolean read;
    /// All machines by cell, where a question may have to hold them. Those of further cells are under the empty text.
    private final Map<String, List<String>> allByCell = new HashMap<>();

    /// @param read whether the column already has a meaning
    ColumnCells(int index, String heading, boolean read, boolean keepsAll) {
        super(index, heading, keepsAll);
        this.words = HeadingWords.of(shortened(heading));
        this.read = read;
    }

    /// Remembers the row for [#allByCell].
    void remember(Cells.Line line, String machine) {
        String cell = line.cell(index());
        if (!cell.isEmpty() && !PlainText.isDash(cell)) {
            allByCell
                    .computeIfAbsent(values().contains(cell) ? cell : "", absent -> new ArrayList<>())
                    .add(machine);
        }
    }

    Map<String, List<String>> allByCell() {
        return allByCell;
    }

    boolean isRead() {
        return read;
    }

    /// @param pattern made by [HeadingWords#beginning]
    boolean isHeaded(Pattern pattern) {
        return pattern.matcher(words).find();
    }

    /// @param meaning what yes reads the column as
    ColumnQuestion question(Topic topic, String example, String meaning, boolean likely) {
        return new ColumnQuestion(
                topic,
                List.of(heading()),
                example,
                List.of(meaning + "=" + heading()),
                List.of(declined()),
                Proposal.of(likely));
    }

    /// The choice that ends a question and changes nothing else.
    String declined() {
        return (read || ColumnChoices.namesPatchGroups(heading()) ? ColumnUse.CONFIRM : ColumnUse.IGNORE).of(heading());
    }
}
