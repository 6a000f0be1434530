package io.hotfleet.inventory.read;

import io.hotfleet.inventory.document.Cells.Line;
import io.hotfleet.inventory.document.Headings;
import io.hotfleet.inventory.fact.ValueSpellings;
import io.hotfleet.inventory.mapping.Detail;
import io.hotfleet.inventory.mapping.Mapping;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Decides whether the KB of a row is installed. Patch reports use the same heading for updates that are needed,
/// downloaded or failed.
///
/// The KB counts unless a status column has a value that is not known to be harmless. In a list of updates, it
/// counts only if the row says that it is installed. All patterns match a [Headings#key].
final class UpdateStates {
    private static final Pattern INSTALLED = Pattern.compile(
            "installed|installiert|succeeded|success(ful)?|erfolgreich|compliant|konform|patched|gepatcht"
                    + "|uptodate|aktuell");
    /// States of the machine itself, which say nothing about the update.
    private static final Pattern OF_MACHINE = Pattern.compile("ok|(in)?a[ck]tive?|prod(u[ck]tion|u[ck]tive?)?|test"
            + "|(on|off)(line)?|up|down|running|stopped|powered(on|off)|inbetrieb|inuse|live|operational");

    private final Mapping mapping;
    private final int[] indexes;
    private final boolean listsUpdates;

    UpdateStates(Mapping mapping) {
        this.mapping = mapping;
        this.indexes = Stream.of(Detail.UPDATE_STATUS, Detail.UPDATE_INSTALLED, Detail.UPDATE_LACKING)
                .flatMap(state -> mapping.indexes(state).stream())
                .mapToInt(Integer::intValue)
                .distinct()
                .sorted()
                .toArray();
        this.listsUpdates = mapping.shape().contains(Mapping.Shape.LISTS_UPDATES);
    }

    /// The columns that [#doubt] reads.
    IntStream indexes() {
        return IntStream.of(indexes);
    }

    /// Why the row's KB may not be installed; empty if it counts.
    Optional<String> doubt(Line line) {
        boolean confirmed = false;
        for (int index : indexes) {
            String text = line.cell(index);
            if (text.isEmpty()) {
                continue;
            }
            String value = Headings.key(text);
            Boolean flag = ValueSpellings.flag(text);
            if (is(index, Detail.UPDATE_LACKING)) {
                if (Boolean.FALSE.equals(flag)) {
                    continue;
                }
            } else if (INSTALLED.matcher(value).matches()
                    || (is(index, Detail.UPDATE_INSTALLED) && (Boolean.TRUE.equals(flag) || OtherRows.isDate(text)))) {
                confirmed = true;
                continue;
            } else if (is(index, Detail.UPDATE_STATUS)
                    && OF_MACHINE.matcher(value).matches()) {
                continue;
            }
            return Optional.of("the column " + mapping.heading(index) + " does not say that it is installed");
        }
        return listsUpdates && !confirmed
                ? Optional.of("the table lists updates, and does not say that this one is installed")
                : Optional.empty();
    }

    private boolean is(int index, Detail state) {
        return mapping.columns().get(index).has(state);
    }
}
