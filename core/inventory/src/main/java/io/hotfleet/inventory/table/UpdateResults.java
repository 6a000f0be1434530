package io.hotfleet.inventory.table;

import io.hotfleet.domain.eligibility.Fact;
import io.hotfleet.inventory.document.Cells.Line;
import io.hotfleet.inventory.document.Headings;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
/// The columns of a list of update results, found by their cells: KBs, beside states such as Installed and Failed.
///
/// @param states more than one if, for example, the download and the installation each have theirs

public record UpdateResults(int kb, List<Integer> states) {
    private static final Pattern KB = Pattern.compile("(?is)[345][0-9]{6}|(?!.*KB.*KB).*KB ?[0-9]{7}(?![0-9]).*");
    private static final Pattern INSTALLED =
            Pattern.compile("installed|installiert|succeeded|success(ful)?|erfolgreich|completed?");
    private static final Pattern NOT_INSTALLED = Pattern.compile(
            "(install(ation)?)?(failed|failure|error)|fehlgeschlagen|fehlt|missing|needed|required|not(installed|applicable|required)|nichtinstalliert"
                    + "|(installed)?pending(reboot|restart)?|(reboot|restart)(pending|required)|inprogress|downloaded|ausstehend"
                    + "|uninstall(ed|ation)?|remov(e|ed|al)|roll(ed)?back");
    private static final Pattern OF_OTHER_THINGS = HeadingWords.beginning(
            "download scan approv backup sync agent client missing needed supersed asset serial ticket change cost");
    private static final int CELL_CHARS_MAX = 500;

    /// Empty for a table that says more about its machines than a list of updates can keep.
    public static Optional<UpdateResults> of(Layout layout) {
        Column kbColumn = new Column.OfFact(Fact.KB);
        boolean onlyUpdates = Set.of(Column.Other.NAME, kbColumn, Layout.PRODUCT)
                .containsAll(layout.indexes().keySet());
        if (!layout.hasNames() || !onlyUpdates) {
            return Optional.empty();
        }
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
        List<String> names = sample.values(layout.index(Column.Other.NAME)).toList();
        boolean listsMachines = layout.index(kbColumn) >= 0 && Set.copyOf(names).size() == names.size();
        if (states.isEmpty()
                || listsMachines
                || !layout.unreadWindowHeadings().isEmpty()
                || layout.header().stream().anyMatch(ColumnChoices::namesPatchGroups)) {
            return Optional.empty();
        }
        List<Integer> withRemovals = columns.stream()
                .filter(i -> states.contains(i) || sample.most(i, cell -> cell.matches("(?i)(un)?install(ation)?")))
                .toList();
        return columns.stream()
                .filter(i -> sample.most(
                        i,
                        cell -> cell.length() <= CELL_CHARS_MAX
                                && KB.matcher(cell).matches()))
                .max(Comparator.comparing(i -> sample.most(i, cell -> cell.contains("KB"))))
                .map(kb -> new UpdateResults(kb, withRemovals));
    }

    static boolean isResult(String cell) {
        return INSTALLED.matcher(Headings.key(cell)).matches()
                || NOT_INSTALLED.matcher(Headings.key(cell)).matches();
    }

    /// An update is installed only if no column says otherwise.
    public String state(Line line) {
        return states.stream()
                .map(line::cell)
                .filter(cell -> !cell.matches("(?i)install(ation)?"))
                .min(Comparator.comparing(
                        cell -> INSTALLED.matcher(Headings.key(cell)).matches()))
                .filter(cell -> !cell.isEmpty())
                .orElse("unknown");
    }
}
