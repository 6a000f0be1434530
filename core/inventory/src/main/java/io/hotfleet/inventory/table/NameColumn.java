package io.hotfleet.inventory.table;

import io.hotfleet.domain.fleet.ColumnQuestion;
import io.hotfleet.domain.fleet.ColumnQuestion.Topic;
import io.hotfleet.domain.fleet.ColumnUse;
import io.hotfleet.inventory.document.Cells.Line;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
/// Tells `HOST\INSTANCE` from `DOMAIN\name` in a table's names. The host is read unasked only in a table about SQL
/// Server whose first rows leave no doubt.

final class NameColumn {
    /// The name of an instance has no hyphen and no dot. A port may follow it.
    private static final Pattern MAY_BE_INSTANCE = Pattern.compile("([^\\\\]+)\\\\(\\w{1,16})(, ?[0-9]+)?");
    private static final Pattern LIKE_INSTANCE =
            Pattern.compile("(?i).*[0-9].*\\\\(\\D+|inst\\w*|(ms)?sql20[0-9]{2})(,.*)?|.*\\\\(mssqlserver|sqlexpress)");
    private static final Pattern ABOUT_SQL = Pattern.compile("(?i)sql|instan[cz]|database|datenbank");

    private final ColumnCells undecided;
    private final boolean answered;
    private final boolean hostFirst;

    NameColumn(Layout layout, ColumnChoices choices) {
        int index = layout.index(Column.Other.NAME);
        Optional<ColumnUse> use = choices.use(layout.header().get(index));
        undecided = new ColumnCells(index, layout.header().get(index), true, false);
        answered = use.isPresent();
        hostFirst = use.map(ColumnUse.INSTANCE::equals)
                .orElseGet(() -> listsInstances(
                        layout.header(), layout.sample().values(index).toList()));
    }

    private static boolean listsInstances(List<String> header, List<String> names) {
        List<String> split = names.stream().filter(name -> name.contains("\\")).toList();
        return !split.isEmpty()
                && split.stream().allMatch(MAY_BE_INSTANCE.asMatchPredicate().and(LIKE_INSTANCE.asMatchPredicate()))
                && prefixes(names).count() > 1
                && Stream.concat(header.stream(), prefixes(split)).anyMatch(ABOUT_SQL.asPredicate());
    }

    /// Whether a server has a row for each of its instances.
    boolean listsInstances() {
        return hostFirst;
    }

    String machine(Line line) {
        String cell = line.cell(undecided.index());
        if (cell.indexOf('\\') < 0) {
            return NameCell.of(cell);
        }
        Matcher instance = MAY_BE_INSTANCE.matcher(cell);
        if (instance.matches()) {
            if (hostFirst) {
                return NameCell.of(instance.group(1));
            }
            undecided.add(line, NameCell.of(cell), GroupWindow.ANY);
        }
        return NameCell.of(cell);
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
