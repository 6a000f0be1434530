package io.hotfleet.inventory.table;

import io.hotfleet.domain.fleet.ColumnQuestion;
import io.hotfleet.domain.fleet.ColumnQuestion.Topic;
import io.hotfleet.domain.fleet.ColumnUse;
import io.hotfleet.inventory.document.Headings;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
/// A column that numbers the turns in which servers restart.

public final class OrderCells {
    static final String ACCEPTED = "a position in the order of restarts, such as 1, 2 or last";

    /// Small numbers that count or identify something.
    static final Pattern OF_QUANTITIES = HeadingWords.beginning(
            ".*cpu .*core .*kerne proc prozess socket sockel thread ram$ mem .*speicher disk drive volume nic [gmt]i?b$ size"
                    + " count anzahl qty quantity total num id$ no$ nr$ lfd row$ index vlan port ip$ version gen$ generation rev sp$"
                    + " pack unit u$ he$ floor room bay zone tier critical kritik class severity risk impact level score cost age$"
                    + " year missing pending failed needed installed updates patches alert error user session instances type since");

    private static final Pattern HEADING = Pattern.compile(
            "(^| )(ord(er|re|en|ine|em)|seq(uence)?|step|schritt|batch|\\S*(reihenfolge|volgorde))( |$)"
                    + "|(boot|restart|neustart|start ?up|patch(ing)?) ?(order|seq|prio|gr|wave|phase|stage|tier|slot|rank)");
    private static final Pattern OF_PURCHASES = HeadingWords.beginning("purchase work sales sort");
    private static final Pattern NUMBERED =
            Pattern.compile("(\\D{0,30})([0-9]{1,3})(?:[.,]0|st|nd|rd|th)?(?:[-. _)]\\D.*|\\.)?");
    private static final Pattern STEP =
            Pattern.compile("(?i)((group|gruppe|wave|welle|step|batch|phase|stage)[-_ ]?)?([0-9]{1,3}|(?-i:[A-D]))");
    private static final Pattern LETTER = Pattern.compile("(?:\\p{L}+[-_ ])?([A-H])");
    private static final int TURNS_MAX = 12;
    private static final Map<String, Integer> WORDS = Map.of(
            "first", 1, "zuerst", 1, "second", 2, "third", 3, "fourth", 4, "middle", 500, "last", 1_000, "zuletzt",
            1_000);

    private OrderCells() {}

    /// The number in `2`, `Wave 2` or `2 - Production`; -1 if there is none.
    public static int number(String cell) {
        Matcher numbered = NUMBERED.matcher(cell);
        return numbered.matches() ? Integer.parseInt(numbered.group(2)) : -1;
    }

    /// -1 if the cell names no position.
    static int position(String cell) {
        Matcher letter = LETTER.matcher(cell);
        return letter.matches()
                ? letter.group(1).charAt(0) - 'A' + 1
                : WORDS.getOrDefault(Headings.key(cell), number(cell));
    }

    static boolean isHeaded(ColumnCells column) {
        return isHeaded(column.heading());
    }

    public static boolean isHeaded(String heading) {
        String words = HeadingWords.of(ColumnCells.shortened(heading));
        return (HEADING.matcher(words).find() && !OF_PURCHASES.matcher(words).find())
                || ColumnChoices.namesPatchGroups(heading);
    }

    /// Asks only if the order would separate servers that otherwise restart together.
    static Optional<ColumnQuestion> question(ColumnCells column) {
        boolean headed = isHeaded(column);
        if (column.isHeaded(HeadingWords.OF_OTHER_WORK)
                || !(headed ? column.most(cell -> position(cell) >= 0) : isNumbering(column))) {
            return Optional.empty();
        }
        List<String> turns = column.values().stream()
                .filter(cell -> position(cell) >= 0)
                .sorted(Comparator.comparingInt(OrderCells::position))
                .toList();
        boolean separates = turns.stream().anyMatch(early -> turns.stream()
                .anyMatch(late -> position(early) < position(late) && meet(column.slots(early), column.slots(late))));
        boolean likely = headed || column.all(cell -> cell.length() > 1 && Character.isLetter(cell.charAt(0)));
        return !separates
                ? Optional.empty()
                : Optional.of(column.question(
                        Topic.ORDER, ColumnCells.listed(turns.stream(), " → "), ColumnUse.ORDER.label(), likely));
    }

    private static boolean meet(Set<GroupWindow> some, Set<GroupWindow> others) {
        return some.stream().anyMatch(slot -> others.stream().anyMatch(slot::meets));
    }

    static boolean isStep(String cell) {
        return STEP.matcher(cell).matches();
    }

    /// Such as 1, 2, 3 or 10, 20, 30, but not the numbers of the rows.
    static boolean isNumbering(ColumnCells column) {
        boolean numbersRows = column.index() == 0 && column.all(cell -> column.rows(cell) == 1);
        if (numbersRows
                || column.values().size() > TURNS_MAX
                || column.isHeaded(OF_QUANTITIES)
                || column.isHeaded(HeadingWords.OF_PLACES)
                || !column.most(OrderCells::isStep)) {
            return false;
        }
        int[] numbers = column.values().stream()
                .mapToInt(OrderCells::position)
                .filter(number -> number > 0)
                .distinct()
                .sorted()
                .toArray();
        return numbers.length > 1 && (numbers[0] == 1 || numbers[0] == 10) && numbers[1] <= numbers[0] * 3;
    }
}
