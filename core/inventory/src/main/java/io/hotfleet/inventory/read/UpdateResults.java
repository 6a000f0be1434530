package io.hotfleet.inventory.read;

import io.hotfleet.inventory.document.Cells.Line;
import io.hotfleet.inventory.document.Headings;
import io.hotfleet.inventory.mapping.Detail;
import io.hotfleet.inventory.mapping.Mapping;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/// The columns of a list of update results: KBs, beside states such as Installed and Failed.
///
/// @param states more than one if, for example, the download and the installation each have theirs
public record UpdateResults(int kb, List<Integer> states) {
    /// A bare number, or a text that names one KB.
    private static final Pattern KB =
            Pattern.compile("(?is)(?:(?=[345][0-9]{6}\\z)|(?!.*KB.*KB).*KB ?)(?<number>[0-9]{7})(?![0-9]).*");

    /// What was tried, which is no result. A removal is one, because it leaves the update missing.
    public static final Pattern ACTION = Pattern.compile("(?i)install(ation)?");

    private static final Pattern INSTALLED =
            Pattern.compile("installed|installiert|succeeded|success(ful)?|erfolgreich|completed?");
    private static final Pattern NOT_INSTALLED = Pattern.compile(
            "(install(ation)?)?(failed|failure|error)|fehlgeschlagen|fehlt|missing|needed|required|not(installed|applicable|required)|nichtinstalliert"
                    + "|(installed)?pending(reboot|restart)?|(reboot|restart)(pending|required)|inprogress|downloaded|ausstehend"
                    + "|uninstall(ed|ation)?|remov(e|ed|al)|roll(ed)?back");
    private static final int CELL_CHARS_MAX = 500;

    public IntStream indexes() {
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

    public static boolean isKb(String cell) {
        return cell.length() <= CELL_CHARS_MAX && KB.matcher(cell).matches();
    }

    public static boolean isResult(String cell) {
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

    static Optional<UpdateResults> of(Mapping mapping) {
        int kb = mapping.index(Detail.ATTEMPTED_UPDATE);
        return kb < 0 ? Optional.empty() : Optional.of(new UpdateResults(kb, mapping.indexes(Detail.UPDATE_RESULT)));
    }
}
