package io.hotfleet.console.rehearsal;

import io.hotfleet.domain.apply.SetupProposal;
import io.hotfleet.domain.fleet.ColumnUse;
import io.quarkus.qute.TemplateExtension;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// The choices that the set-up offers for a column.
@NullMarked
@TemplateExtension
final class ColumnMeanings {

    private static final List<String> COMMON =
            List.of("name", "product", "ring", "window", "cluster", "roles", "state", "runsOn", "neverTogether");

    /// The page has one choice for all that leave a column unread.
    private static final List<String> UNREAD = List.of("", ColumnUse.IGNORE.label(), ColumnUse.CONFIRM.label());

    private ColumnMeanings() {}

    static List<String> commonMeanings(SetupProposal proposal) {
        return COMMON.stream().filter(proposal.meanings()::contains).toList();
    }

    static List<String> rareMeanings(SetupProposal proposal) {
        return proposal.meanings().stream()
                .filter(meaning -> !COMMON.contains(meaning) && !UNREAD.contains(meaning))
                .toList();
    }

    /// The value of "Do not read", which changes nothing for a column that is not read.
    static String notRead(SetupProposal.TableColumn column) {
        return (UNREAD.contains(column.meaning()) ? column.meaning() : "") + "=" + column.heading();
    }
}
