package io.hotfleet.console.rehearsal;

import io.hotfleet.domain.apply.SetupProposal;
import io.hotfleet.domain.apply.TableMapping;
import io.hotfleet.domain.fleet.ColumnQuestion;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// The mapping of an upload, arranged for the screen on which the user corrects it.
///
/// @param questions those that no column shows: the open ones, and the guesses about files that are no tables
@NullMarked
public record TableView(SetupProposal proposal, List<SheetView> sheets, List<QuestionView> questions) {
    private static final List<String> COMMON_MEANINGS = List.of(
            "name",
            "product",
            "ring",
            "window",
            "cluster",
            "runsOn",
            "roles",
            "state",
            "environment",
            "application",
            "needs",
            "neverTogether");

    /// @param id of its field
    public record QuestionView(String id, ColumnQuestion question) {
        static List<QuestionView> of(String idPrefix, List<ColumnQuestion> questions) {
            return IntStream.range(0, questions.size())
                    .mapToObj(i -> new QuestionView(idPrefix + "-" + i, questions.get(i)))
                    .toList();
        }

        public boolean isOpen() {
            return question.proposed().isEmpty();
        }

        public boolean assumesYes() {
            return question.proposal() == ColumnQuestion.Proposal.YES;
        }

        /// The value of [SetupForm#answer] for Yes; empty if the table must be corrected instead.
        public String yes() {
            return String.join("\n", question.yes());
        }

        public String no() {
            return String.join("\n", question.no());
        }
    }

    static TableView of(SetupProposal proposal) {
        TableMapping mapping = proposal.mapping();
        List<SheetView> sheets = IntStream.range(0, mapping.tables().size())
                .mapToObj(i -> SheetView.of("sheet-" + i, mapping.tables().get(i), mapping.guesses()))
                .toList();
        Stream<ColumnQuestion> withoutColumn =
                mapping.guesses().stream().filter(guess -> sheets.stream().noneMatch(sheet -> sheet.shows(guess)));
        List<ColumnQuestion> listed =
                Stream.concat(proposal.questions().stream(), withoutColumn).toList();
        return new TableView(proposal, sheets, QuestionView.of("question", listed));
    }

    /// Whether the files have something that the fleet's saved answers do not settle.
    boolean hasNews() {
        return !questions.isEmpty()
                || sheets.stream()
                        .anyMatch(sheet ->
                                !isFolded(sheet) && !sheet.columnsToCheck().isEmpty());
    }

    /// The keys of the open questions and the guesses, none of which may be passed unseen.
    public List<String> keys() {
        return Stream.concat(proposal.questions().stream(), proposal.mapping().guesses().stream())
                .map(ColumnQuestion::key)
                .toList();
    }

    /// A sheet without servers, such as a change log, is of no interest beside one that has them.
    public boolean isFolded(SheetView sheet) {
        return !sheet.hasNames() && !lacksNames();
    }

    public boolean lacksNames() {
        return !sheets.isEmpty() && proposal.machines() == 0 && sheets.stream().noneMatch(SheetView::hasNames);
    }

    public boolean lacksSystems() {
        return !sheets.isEmpty()
                && sheets.stream().noneMatch(SheetView::hasSystems)
                && proposal.doubts().stream().anyMatch(SetupProposal.Omission::lacksProduct);
    }

    public boolean hasUnexplainedCells() {
        return sheets.stream().anyMatch(SheetView::hasUnexplainedCells);
    }

    public List<String> commonMeanings() {
        return COMMON_MEANINGS.stream().filter(proposal.meanings()::contains).toList();
    }

    public List<String> rareMeanings() {
        return proposal.meanings().stream()
                .filter(meaning -> !COMMON_MEANINGS.contains(meaning) && !ColumnView.UNREAD.contains(meaning))
                .toList();
    }
}
