package io.hotfleet.domain.message;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.TextStyle;
import java.util.Locale;

/// The format in which people read dates, times and durations. The console's `page.js` follows it.
public final class TimeText {
    private TimeText() {}

    /// Such as `14 Jan 2025`, or `14.01.2025` in German.
    public static String of(LocalDate date, Locale locale) {
        return DateTimeFormatter.ofPattern(isGerman(locale) ? "dd.MM.uuuu" : "d MMM uuuu", Locale.ENGLISH)
                .format(date);
    }

    /// Such as `14 Jan 2025, 18:00 CET`.
    public static String of(Instant time, Locale locale, ZoneId zone) {
        return format(time.atZone(zone), "HH:mm", locale);
    }

    /// For records of events; the seconds are omitted if they are 0.
    public static String withSeconds(Instant time, Locale locale, ZoneId zone) {
        ZonedDateTime local = time.atZone(zone);
        return format(local, local.getSecond() == 0 ? "HH:mm" : "HH:mm:ss", locale);
    }

    /// For schedules, such as `Tue 14 Jan 2025`.
    public static String withWeekday(LocalDate date, Locale locale) {
        return weekday(date, locale) + of(date, locale);
    }

    public static String withWeekday(Instant time, Locale locale, ZoneId zone) {
        return weekday(LocalDate.ofInstant(time, zone), locale) + of(time, locale, zone);
    }

    /// Such as `Sat 14 Nov`, or with both dates `Sat 14/Sun 15 Nov` and `Sat 31 Oct/Sun 1 Nov`.
    public static String night(LocalDate evening, boolean bothDates, Locale locale) {
        String dayPattern = isGerman(locale) ? "EEE d." : "EEE d";
        DateTimeFormatter withMonth = DateTimeFormatter.ofPattern(dayPattern + " MMM", locale);
        if (!bothDates) {
            return withMonth.format(evening);
        }
        LocalDate morning = evening.plusDays(1);
        DateTimeFormatter first =
                morning.getDayOfMonth() == 1 ? withMonth : DateTimeFormatter.ofPattern(dayPattern, locale);
        return first.format(evening) + "/" + withMonth.format(morning);
    }

    /// The two largest units, such as `2 days 3 hours` or `1 hour 5 minutes`. The rest and the sign are dropped.
    public static String of(Duration duration, Locale locale) {
        Duration length = duration.abs();
        Message words;
        if (length.toDays() > 0) {
            words = both(CommonText.DAYS.of(length.toDays()), CommonText.HOURS, length.toHoursPart());
        } else if (length.toHours() > 0) {
            words = both(CommonText.HOURS.of(length.toHours()), CommonText.MINUTES, length.toMinutesPart());
        } else if (length.toMinutes() > 0 || length.isZero()) {
            words = both(CommonText.MINUTES.of(length.toMinutes()), CommonText.SECONDS, length.toSecondsPart());
        } else {
            words = CommonText.SECONDS.of(length.toSeconds());
        }
        return words.text(locale, ZoneOffset.UTC);
    }

    static boolean isGerman(Locale locale) {
        return locale.getLanguage().equals("de");
    }

    private static Message both(Message larger, CommonText unit, int smaller) {
        return smaller == 0 ? larger : CommonText.SPACED.of(larger, unit.of(smaller));
    }

    private static String weekday(LocalDate date, Locale locale) {
        return date.getDayOfWeek().getDisplayName(TextStyle.SHORT, locale) + " ";
    }

    private static String format(ZonedDateTime time, String clock, Locale locale) {
        String zone = time.getZone().normalized().equals(ZoneOffset.UTC) ? " 'UTC'" : " z";
        return of(time.toLocalDate(), locale) + ", "
                + DateTimeFormatter.ofPattern(clock + zone, locale).format(time);
    }
}
