package io.hotfleet.inventory.propose;

import io.hotfleet.domain.fleet.ColumnQuestion;
import io.hotfleet.domain.fleet.ColumnQuestion.Topic;
import io.hotfleet.domain.fleet.ColumnUse;
import io.hotfleet.inventory.document.Cells.Line;
import io.hotfleet.inventory.mapping.Column;
import io.hotfleet.inventory.mapping.Mapping;
import io.hotfleet.inventory.read.GroupWindow;
import io.hotfleet.inventory.read.NameCell;
import io.hotfleet.inventory.read.NameColumn;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Tells `HOST\INSTANCE` from `DOMAIN\name` in a table's names. The host is read unasked only in a table about SQL
/// Server whose first rows leave no doubt.
final class InstanceNames {
    private static final Pattern LIKE_INSTANCE =
            Pattern.compile("(?i).*[0-9].*\\\\(\\D+|inst\\w*|(ms)?sql20[0-9]{2})(,.*)?|.*\\\\(mssqlserver|sqlexpress)");
    private static final Pattern ABOUT_SQL = Pattern.compile("(?i)sql|instan[cz]|database|datenbank");

    private final ColumnCells undecided;
    private final boolean answered;

    InstanceNames(Mapping mapping, ColumnChoices choices) {
        int index = mapping.index(Column.Other.NAME);
        undecided = new ColumnCells(index, mapping.heading(index), true, false);
        answered = choices.use(mapping.heading(index)).isPresent() || mapping.has(index, ColumnUse.INSTANCE);
    }

    void row(Line line) {
        String cell = line.cell(undecided.index());
        if (cell.indexOf('\\') >= 0 && NameColumn.MAY_BE_INSTANCE.matcher(cell).matches()) {
            undecided.add(line, NameCell.of(cell), GroupWindow.ANY);
        }
    }

    static boolean listsInstances(List<String> header, List<String> names) {
        List<String> split = names.stream().filter(name -> name.contains("\\")).toList();
        return !split.isEmpty()
                && split.stream()
                        .allMatch(NameColumn.MAY_BE_INSTANCE.asMatchPredicate().and(LIKE_INSTANCE.asMatchPredicate()))
                && prefixes(names).count() > 1
                && Stream.concat(header.stream(), prefixes(split)).anyMatch(ABOUT_SQL.asPredicate());
    }

    Optional<ColumnQuestion> question() {
        boolean doubtful = prefixes(undecided.values()).count() > 1
                || undecided.any(LIKE_INSTANCE.asMatchPredicate())
                || prefixes(undecided.values()).anyMatch(ABOUT_SQL.asPredicate());
        if (answered || !doubtful) {
            return Optional.empty();
        }
        boolean likely = undecided.most(LIKE_INSTANCE.asMatchPredicate())
                || prefixes(undecided.values()).allMatch(prefix -> prefix.matches(".*(sql|[0-9]{2}).*"));
        return Optional.of(undecided.question(
                Topic.INSTANCE, undecided.examples(cell -> true), ColumnUse.INSTANCE.label(), likely));
    }

    private static Stream<String> prefixes(Collection<String> names) {
        return names.stream()
                .map(name -> name.substring(0, name.indexOf('\\') + 1).toLowerCase(Locale.ROOT))
                .distinct();
    }
}
