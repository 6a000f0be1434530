package io.hotfleet.inventory.propose;

import io.hotfleet.domain.eligibility.Fact;
import io.hotfleet.inventory.document.Headings;
import io.hotfleet.inventory.mapping.Column;
import io.hotfleet.inventory.mapping.Detail;
import io.hotfleet.inventory.read.OtherRows;
import io.hotfleet.inventory.read.UpdateResults;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Finds the columns that say whether an update is installed: results by their cells, and states by their headings.
final class UpdateColumns {
    private static final Pattern OF_OTHER_THINGS = HeadingWords.beginning(
            "download scan approv backup sync agent client missing needed supersed asset serial ticket change cost");
    static final Column KB_COLUMN = new Column.OfFact(Fact.KB);
    private static final Pattern STATUS_HEADING =
            Pattern.compile("(kb|update|patch|compliance|deployment|bereitstellungs)?(install|installations?)?"
                    + "(status|state|zustand|result|ergebnis)|compliance|konformitaet");
    private static final Pattern INSTALLED_HEADING = Pattern.compile("(is|kb)?(installed|installiert|compliant)");
    private static final Pattern LACKING_HEADING = Pattern.compile("(is)?(missing|needed|required|pending|failed|fehlt"
            + "|erforderlich|ausstehend)|(reboot|restart)(pending|required)|pending(reboot|restart)"
            + "|neustart(ausstehend|erforderlich)");
    private static final Pattern UPDATE_HEADING = Pattern.compile("(update|patch)?(title|titel)|(update|patch)name"
            + "|(msrc)?severity|schweregrad|classifications?|klassifizierung(en)?|isdownloaded|cves?|approval");
    private static final Pattern LIST_NAME = Pattern.compile("missing|needed|pending|failed|fehlend|ausstehend");

    private UpdateColumns() {}

    /// For a list with several rows for each machine, and nothing about its schedule.
    public static Optional<UpdateResults> ofList(Layout layout) {
        List<String> names =
                layout.sample().values(layout.index(Column.Other.NAME)).toList();
        boolean onlyUpdates = Set.of(Column.Other.NAME, KB_COLUMN, Layout.PRODUCT)
                .containsAll(layout.indexes().keySet());
        if (!onlyUpdates
                || Set.copyOf(names).size() == names.size()
                || layout.header().stream().anyMatch(ColumnChoices::namesPatchGroups)) {
            return Optional.empty();
        }
        return of(layout)
                .filter(found -> layout.unreadWindowHeadings().isEmpty() && hasSeveralUpdatesOfAMachine(found, layout));
    }

    /// For a table of machines in which no other column says what they have installed.
    static Optional<UpdateResults> ofMachines(Layout layout) {
        boolean open =
                layout.index(KB_COLUMN) < 0 && !layout.isChosen(KB_COLUMN) && layout.index(Column.Other.UPDATES) < 0;
        return open && layout.lacksBuild() ? of(layout) : Optional.empty();
    }

    private static boolean hasSeveralUpdatesOfAMachine(UpdateResults results, Layout layout) {
        int name = layout.index(Column.Other.NAME);
        return layout.sample().lines().stream()
                        .map(line -> List.of(line.cell(name), line.cell(results.kb()), results.state(line)))
                        .distinct()
                        .count()
                > layout.sample().values(name).distinct().count();
    }

    private static Optional<UpdateResults> of(Layout layout) {
        Sample sample = layout.sample();
        List<Integer> columns = IntStream.range(0, layout.header().size())
                .filter(i -> !sample.keys().get(i).isEmpty()
                        && !OF_OTHER_THINGS
                                .matcher(HeadingWords.of(layout.header().get(i)))
                                .find())
                .boxed()
                .toList();
        List<Integer> states = columns.stream()
                .filter(i -> sample.most(i, UpdateResults::isResult))
                .toList();
        if (states.isEmpty()) {
            return Optional.empty();
        }
        List<Integer> withRemovals = columns.stream()
                .filter(i ->
                        sample.most(i, UpdateResults.ACTION.asMatchPredicate().or(UpdateResults::isResult)))
                .toList();
        return columns.stream()
                .filter(i -> sample.most(i, UpdateResults::isKb))
                // A bare number may as well be that of an asset.
                .filter(i -> sample.keys().get(i).matches(".*(kb|arti|patch|update|hotfix).*")
                        || sample.most(i, cell -> !OtherRows.isNumber(cell)))
                .max(Comparator.comparing(i -> sample.most(i, cell -> cell.contains("KB"))))
                .map(kb -> new UpdateResults(kb, withRemovals));
    }

    /// The meanings of a column beside the KBs. A heading such as "Installed KB" settles the question for all rows.
    static Stream<Detail> states(Layout layout, int index) {
        String key = layout.sample().writtenKeys().get(index);
        return !mayListUninstalled(layout)
                ? Stream.empty()
                : Stream.of(
                                Map.entry(Detail.UPDATE_STATUS, STATUS_HEADING),
                                Map.entry(Detail.UPDATE_INSTALLED, INSTALLED_HEADING),
                                Map.entry(Detail.UPDATE_LACKING, LACKING_HEADING))
                        .filter(state -> state.getValue().matcher(key).matches())
                        .map(Map.Entry::getKey);
    }

    /// Whether its headings or its name show that the table is a list of updates.
    ///
    /// @param file the name of the table's file, with that of its sheet
    static boolean listsUpdates(Layout layout, String file) {
        String name = file.substring(Math.max(file.lastIndexOf('/'), file.lastIndexOf('\\')) + 1);
        return mayListUninstalled(layout)
                && (LIST_NAME.matcher(Headings.key(name)).find()
                        || layout.sample().writtenKeys().stream().anyMatch(UPDATE_HEADING.asMatchPredicate()));
    }

    private static boolean mayListUninstalled(Layout layout) {
        int kb = layout.index(KB_COLUMN);
        return kb >= 0 && !layout.sample().writtenKeys().get(kb).matches("install(ed|iert).*");
    }
}
