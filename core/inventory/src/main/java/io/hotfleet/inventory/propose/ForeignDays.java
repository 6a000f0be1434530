package io.hotfleet.inventory.propose;

import io.hotfleet.inventory.read.WindowCells;
import java.time.DayOfWeek;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/// Weekdays in the languages in which no window is read. The JDK knows them too, but a native executable has only the
/// locales of its messages.
public final class ForeignDays {
    /// A group for each day, from Monday.
    private static final Pattern DAY = Pattern.compile("(?iu)(?<!\\p{L})(?:"
            + "(lundi|lunes|segunda-feira|luned[iì]|maandag|m[aå]ndag)"
            + "|(mardi|martes|terça-feira|marted[iì]|dinsdag|tir?sdag)"
            + "|(mercredi|mi[eé]rcoles|quarta-feira|mercoled[iì]|woensdag|onsdag)"
            + "|(jeudi|jueves|quinta-feira|gioved[iì]|donderdag|torsdag)"
            + "|(vendredi|viernes|sexta-feira|venerd[iì]|vrijdag|fredag)"
            + "|(samedi|s[aá]bado|sabato|zaterdag|l[øö]rdag|sobota|lauantai|суббота)"
            + "|(dimanche|domingo|domenica|zondag|s[øö]ndag|niedziela|sunnuntai|воскресенье)"
            + ")(?!\\p{L})|-feira|曜|星期|요일");

    private ForeignDays() {}

    static boolean areIn(String cell) {
        return DAY.matcher(cell).find();
    }

    /// The cell with English weekdays, if that is all it needs to be read as days or as a window.
    public static Optional<String> inEnglish(String cell) {
        return Optional.of(DAY.matcher(cell).replaceAll(ForeignDays::english))
                .filter(text -> !text.equals(cell))
                .map(WindowCells::withColons)
                .filter(text ->
                        ScheduleCells.isDays(text) || WindowCells.parsed(text).isPresent());
    }

    private static String english(MatchResult found) {
        return IntStream.rangeClosed(1, found.groupCount())
                .filter(day -> found.group(day) != null)
                .mapToObj(day -> DayOfWeek.of(day).name().toLowerCase(Locale.ROOT))
                .findFirst()
                .orElseGet(found::group);
    }
}
