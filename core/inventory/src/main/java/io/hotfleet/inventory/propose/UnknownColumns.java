package io.hotfleet.inventory.propose;

import io.hotfleet.domain.eligibility.Fact;
import io.hotfleet.domain.fleet.ColumnQuestion;
import io.hotfleet.domain.fleet.ColumnQuestion.Proposal;
import io.hotfleet.domain.fleet.ColumnQuestion.Topic;
import io.hotfleet.domain.fleet.ColumnUse;
import io.hotfleet.domain.fleet.TableEdit;
import io.hotfleet.domain.fleet.TableSubject;
import io.hotfleet.inventory.fact.ValueSpellings;
import io.hotfleet.inventory.mapping.CellAnswers;
import io.hotfleet.inventory.mapping.Column;
import io.hotfleet.inventory.mapping.StateCells;
import io.hotfleet.inventory.merge.IdentityCells;
import io.hotfleet.inventory.merge.TableSelection;
import io.hotfleet.inventory.propose.TableSurvey.Found;
import io.hotfleet.inventory.read.SystemCells;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/// Asks about the unread columns that may be states or domains in any language, because of how their cells repeat.
/// No proposal changes a restart or leaves out a server.
public final class UnknownColumns {
    private static final int STATES_MAX = 3;
    private static final int STATE_CHARS_MAX = 24;
    private static final int ROWS_MIN = 3;

    private UnknownColumns() {}

    public static List<ColumnQuestion> questions(List<Found> columns, ColumnChoices choices, TableSelection selection) {
        if (columns.stream().noneMatch(column -> column.meaning().equals(Column.Other.NAME.label()))) {
            return List.of();
        }
        List<ColumnQuestion> questions = new ArrayList<>();
        for (Found column : columns) {
            boolean unknown = column.meaning().isEmpty()
                    && choices.description(column.heading()).isEmpty()
                    && !column.ofExport()
                    && !column.mayRestrictWindow()
                    && column.mayGroupServers();
            if (unknown && mayBeDomains(column)) {
                questions.add(aboutDomains(column));
            } else if (unknown && mayBeStates(column) && !hasAnswer(column, selection)) {
                questions.add(aboutStates(column));
            }
        }
        return questions;
    }

    /// Repeated dotted names in most rows.
    private static boolean mayBeDomains(Found column) {
        return rows(column) > column.values().size()
                && column.rows(cell -> IdentityCells.isDottedName(cell) && IdentityCells.isUnnumbered(cell)) > 0
                && column.rows(IdentityCells::mayBeDomain) * 2 > rows(column);
    }

    private static ColumnQuestion aboutDomains(Found column) {
        return new ColumnQuestion(
                Topic.DOMAIN,
                List.of(column.heading()),
                SetupQuestions.examples(column.values().keySet()),
                List.of(ColumnUse.DOMAIN.of(column.heading())),
                List.of(ColumnUse.CONFIRM.of(column.heading())),
                Proposal.YES);
    }

    /// Two or three words that mean nothing else, of which one is in at least two thirds of the rows.
    private static boolean mayBeStates(Found column) {
        Map<String, Integer> cells = column.values();
        return cells.size() > 1
                && cells.size() <= STATES_MAX
                && rows(column) >= ROWS_MIN
                && Collections.max(cells.values()) * 3 >= rows(column) * 2
                && cells.keySet().stream().allMatch(UnknownColumns::isUnknownWord)
                && cells.keySet().stream().noneMatch(UnknownColumns::isPlatform);
    }

    private static boolean isPlatform(String cell) {
        return new Found("", "", Map.of(cell, 1), false, false).canBeReadAs(Fact.PLATFORM);
    }

    private static boolean isUnknownWord(String cell) {
        return cell.length() <= STATE_CHARS_MAX
                && cell.codePoints().allMatch(c -> Character.isLetter(c) || c == ' ')
                && ValueSpellings.flag(cell) == null
                && !ValueSpellings.isUnknown(cell)
                && !SystemCells.namesSystem(cell)
                && !StateCells.passes(cell)
                && !StateCells.isOutOfService(cell)
                && !PatchGroups.isProduction(cell)
                && !PatchGroups.isPilot(cell);
    }

    private static boolean hasAnswer(Found column, TableSelection selection) {
        return column.values().keySet().stream().anyMatch(cell -> selection
                .editOf(CellAnswers.subject(column.heading(), cell))
                .isPresent());
    }

    private static ColumnQuestion aboutStates(Found column) {
        Map<String, Integer> cells = column.values();
        int usual = Collections.max(cells.values());
        List<String> rare = cells.entrySet().stream()
                .filter(cell -> cell.getValue() < usual)
                .map(Map.Entry::getKey)
                .toList();
        return new ColumnQuestion(
                Topic.STATE,
                List.of(column.heading()),
                SetupQuestions.examples(rare),
                answers(column, rare, TableSubject::kept),
                answers(column, rare, TableSubject::leftOut),
                Proposal.YES);
    }

    private static List<String> answers(Found column, List<String> cells, Function<TableSubject, TableEdit> edit) {
        return cells.stream()
                .map(cell ->
                        edit.apply(CellAnswers.subject(column.heading(), cell)).text())
                .toList();
    }

    private static int rows(Found column) {
        return column.rows(cell -> true);
    }
}
