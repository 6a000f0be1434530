package io.hotfleet.inventory.table;

import io.hotfleet.domain.eligibility.Fact;
import io.hotfleet.inventory.document.Cells.Line;
import io.hotfleet.inventory.document.Headings;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
/// The columns of a list of update results, found by their cells: KBs, beside states such as Installed and Failed.
///
/// @param states more than one if, for example, the download and the installation each have theirs

public record UpdateResults(int kb, List<Integer> states) {
    /// A bare number, or a text that names one KB.
    private static final Pattern KB =
            Pattern.compile("(?is)(?:(?=[345][0-9]{6}\\z)|(?!.*KB.*KB).*KB ?)(?<number>[0-9]{7})(?![0-9]).*");

    /// What was tried, which is no result. A removal is one, because it leaves the update missing.
    private static final Pattern ACTION = Pattern.compile("(?i)install(ation)?");

    private static final Pattern INSTALLED =
            Pattern.compile("installed|installiert|succeeded|success(ful)?|erfolgreich|completed?");
    private static final Pattern NOT_INSTALLED = Pattern.compile(
            "(install(ation)?)?(failed|failure|error)|fehlgeschlagen|fehlt|missing|needed|required|not(installed|applicable|required)|nichtinstalliert"
                    + "|(installed)?pending(reboot|restart)?|(reboot|restart)(pending|required)|inprogress|downloaded|ausstehend"
                    + "|uninstall(ed|ation)?|remov(e|ed|al)|roll(ed)?back");
    private static final Pattern OF_OTHER_THINGS = HeadingWords.beginning(
            "download scan approv backup sync agent client missing needed supersed asset serial ticket change cost");
    static final Column KB_COLUMN = new Column.OfFact(Fact.KB);
    private static final int CELL_CHARS_MAX = 500;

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
                .filter(found -> layout.unreadWindowHeadings().isEmpty() && found.hasSeveralUpdatesOfAMachine(layout));
    }

    /// For a table of machines in which no other column says what they have installed.
    static Optional<UpdateResults> ofMachines(Layout layout) {
        boolean open =
                layout.index(KB_COLUMN) < 0 && !layout.isChosen(KB_COLUMN) && layout.index(Column.Other.UPDATES) < 0;
        return open && layout.lacksBuild() ? of(layout) : Optional.empty();
    }

    private boolean hasSeveralUpdatesOfAMachine(Layout layout) {
        int name = layout.index(Column.Other.NAME);
        return layout.sample().lines().stream()
                        .map(line -> List.of(line.cell(name), line.cell(kb), state(line)))
                        .distinct()
                        .count()
                > layout.sample().values(name).distinct().count();
    }

    IntStream indexes() {
        return IntStream.concat(IntStream.of(kb), states.stream().mapToInt(Integer::intValue));
    }

    /// Empty unless the row says that its update is installed.
    Optional<String> installed(Line line) {
        Matcher number = KB.matcher(line.cell(kb));
        return isKb(line.cell(kb))
                        && number.matches()
                        && INSTALLED.matcher(Headings.key(state(line))).matches()
                ? Optional.of("KB" + number.group("number"))
                : Optional.empty();
    }

    static boolean isKb(String cell) {
        return cell.length() <= CELL_CHARS_MAX && KB.matcher(cell).matches();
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
                .filter(i -> sample.most(i, ACTION.asMatchPredicate().or(UpdateResults::isResult)))
                .toList();
        return columns.stream()
                .filter(i -> sample.most(i, UpdateResults::isKb))
                // A bare number may as well be that of an asset.
                .filter(i -> sample.keys().get(i).matches(".*(kb|arti|patch|update|hotfix).*")
                        || sample.most(i, cell -> !OtherRows.isNumber(cell)))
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
                .filter(ACTION.asMatchPredicate().negate())
                .min(Comparator.comparing(
                        cell -> INSTALLED.matcher(Headings.key(cell)).matches()))
                .filter(cell -> !cell.isEmpty())
                .orElse("unknown");
    }
}
