package io.hotfleet.domain.message;

import org.jspecify.annotations.NullMarked;

/// Why the columns of a table do not give a maintenance window. Each follows the heading of the column at fault.
@NullMarked
public enum WindowText implements MessageCode {
    PART_UNREAD(
            "looks like part of a maintenance window, but is not read, so servers could restart outside their window",
            "sieht wie ein Teil eines Wartungsfensters aus, wird aber nicht gelesen, sodass Server außerhalb ihres Fensters neu starten könnten"),
    DAYS_NUMBERED(
            "{0}. Numbers for days are ambiguous, because a week may begin with Sunday or Monday, and with 0 or 1. Give each server one row, and name its days in a column \"Window\", as in \"wed 02:00-05:00; sun 02:00-06:00\"",
            "{0}. Zahlen für Tage sind mehrdeutig, weil eine Woche mit Sonntag oder Montag und mit 0 oder 1 beginnen kann. Geben Sie jedem Server eine Zeile, und nennen Sie seine Tage in einer Spalte „Wartungsfenster“, etwa \"Mi 02:00-05:00; So 02:00-06:00\""),
    PART_CONTRADICTS(
            "it does not fit the window {0} (--column ignore=\"{1}\" ignores the column)",
            "das passt nicht zum Wartungsfenster {0} (--column ignore=\"{1}\" ignoriert die Spalte)"),
    PART_MISSING(
            "is empty, but the window needs a value such as {0}",
            "ist leer, aber das Wartungsfenster braucht einen Wert wie {0}"),
    PART_EXPECTED(
            "a value that fits the rest of the window, such as {0}",
            "ein Wert, der zum übrigen Wartungsfenster passt, etwa {0}"),
    END_MISSING(
            "the window has a start, but no end; write it as in 22:00-02:00, or add a column \"End time\" or \"Duration\"",
            "das Wartungsfenster hat einen Beginn, aber kein Ende; schreiben Sie es wie 22:00-02:00, oder ergänzen Sie eine Spalte „Ende“ oder „Dauer“"),
    WEEK_MISSING(
            "is empty: write the week of the month, such as 3 or last, or \"every\" for a weekly window",
            "ist leer: Geben Sie die Woche des Monats an, etwa 3 oder letzte, oder \"jede\" für ein wöchentliches Fenster"),
    IGNORABLE("{0} (--column {1}= ignores the column)", "{0} (--column {1}= ignoriert die Spalte)");

    @SuppressWarnings("ImmutableEnumChecker") // A record of strings.
    private final Wording wording;

    WindowText(String english, String german) {
        wording = new Wording(english, german);
    }

    @Override
    public Wording wording() {
        return wording;
    }
}
