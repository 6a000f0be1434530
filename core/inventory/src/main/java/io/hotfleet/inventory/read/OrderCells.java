package io.hotfleet.inventory.read;

import io.hotfleet.inventory.document.Headings;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The cells that number the turns in which servers restart.
public final class OrderCells {
    static final String ACCEPTED = "a position in the order of restarts, such as 1, 2 or last";

    private static final Pattern NUMBERED =
            Pattern.compile("(\\D{0,30})([0-9]{1,3})(?:[.,]0|st|nd|rd|th)?(?:[-. _)]\\D.*|\\.)?");
    private static final Pattern STEP =
            Pattern.compile("(?i)((group|gruppe|wave|welle|step|batch|phase|stage)[-_ ]?)?([0-9]{1,3}|(?-i:[A-D]))");
    private static final Pattern LETTER = Pattern.compile("(?:\\p{L}+[-_ ])?([A-H])");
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
    public static int position(String cell) {
        Matcher letter = LETTER.matcher(cell);
        return letter.matches()
                ? letter.group(1).charAt(0) - 'A' + 1
                : WORDS.getOrDefault(Headings.key(cell), number(cell));
    }

    public static boolean isStep(String cell) {
        return STEP.matcher(cell).matches();
    }
}
