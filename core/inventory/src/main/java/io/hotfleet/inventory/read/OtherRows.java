package io.hotfleet.inventory.read;

import io.hotfleet.domain.message.InputText;
import io.hotfleet.inventory.document.Cells.Line;
import io.hotfleet.inventory.document.Headings;
import java.util.Collection;
import java.util.Optional;
import java.util.regex.Pattern;

/// Recognises the rows below a header that are not data: totals and notes.
public final class OtherRows {
    private static final Pattern TOTAL = Pattern.compile("(?iu)(grand |sub-?|zwischen|gesamt|end|teil)?"
            + "(totals?|summen?|sum|gesamt|insgesamt|ergebnis|anzahl|count|average|mittelwert|durchschnitt)([: (].*)?"
            + "|.* (total|ergebnis|summe|gesamt|count|anzahl):?"
            + "|\\(?[0-9]+ (servers?|machines?|maschinen|rechner|computers?|rows?|zeilen|items?|einträge|vms?)\\b.*");
    private static final Pattern NUMBER = Pattern.compile("[0-9][0-9.,' ]*%?");
    private static final Pattern NOTE = Pattern.compile("(#|\\*|//).*|[^:]*:( .*)?|([^ ]+ ){2}.*");

    private static final Pattern DATE_LABEL = Pattern.compile(
            "stand|datum|date|asof|(last)?(created|exported|generated|updated)(on|at)?|(erstellt|exportiert)(am)?");
    private static final int LABEL_CHARS_MAX = 500;

    private final int nameIndex;
    private final int[] read;

    /// @param read the indexes of the columns whose values are used
    public OtherRows(int nameIndex, Collection<Integer> read) {
        this.nameIndex = nameIndex;
        this.read = read.stream().mapToInt(Integer::intValue).toArray();
    }

    /// What kind of row it is, as the summary of the file calls it; empty for a row of data.
    public Optional<InputText> kind(Line line) {
        String name = line.cell(nameIndex);
        if (isTypicalName(name)) {
            return Optional.empty();
        }
        // A database client ends its table with "(2 rows affected)", which the columns cut into pieces.
        if (line.cell(0).startsWith("(")
                && isRowCount(String.join(" ", line.cells()).strip())) {
            return Optional.of(InputText.TOTAL_LINE);
        }
        if (line.filledCells() == 2
                && DATE_LABEL.matcher(Headings.key(line.cell(0))).matches()
                && isDate(line.cell(1))) {
            return Optional.of(InputText.NOTE_LINE);
        }
        boolean numbers = false;
        for (int index : read) {
            String cell = line.cell(index);
            if (index != nameIndex && !cell.isEmpty()) {
                if (!isNumber(cell) && !isTotal(cell)) {
                    return Optional.empty();
                }
                numbers = true;
            }
        }
        String first = line.cells().stream()
                .filter(cell -> !cell.isEmpty())
                .findFirst()
                .orElse("");
        boolean unnamed = name.isEmpty() || isNumber(name);
        if (isTotal(name) || (unnamed && (isTotal(first) || (numbers && name.isEmpty() && isNumber(first))))) {
            return Optional.of(InputText.TOTAL_LINE);
        }
        boolean alone = line.filledCells() == 1;
        boolean note = first.length() > LABEL_CHARS_MAX || NOTE.matcher(first).matches();
        return (name.isEmpty() && !numbers && (alone || note))
                        || (note && (alone || first.startsWith("#")) && !NameCell.isValid(name))
                        || Headings.key(String.join("", line.cells())).isEmpty()
                ? Optional.of(InputText.NOTE_LINE)
                : Optional.empty();
    }

    /// Such as `web-01`. No label looks like that, so most rows of a large table need no regular expression.
    private static boolean isTypicalName(String name) {
        return name.length() > 1
                && Character.isLetter(name.charAt(0))
                && Character.isDigit(name.charAt(name.length() - 1))
                && NameCell.isValid(name);
    }

    public static boolean isDate(String cell) {
        return WindowCells.DATE.matcher(cell).find();
    }

    private static boolean isRowCount(String line) {
        return line.endsWith(")") && isTotal(line);
    }

    private static boolean isTotal(String cell) {
        return cell.length() <= LABEL_CHARS_MAX && TOTAL.matcher(cell).matches();
    }

    public static boolean isNumber(String cell) {
        return !cell.isEmpty()
                && Character.isDigit(cell.charAt(0))
                && NUMBER.matcher(cell).matches();
    }
}
