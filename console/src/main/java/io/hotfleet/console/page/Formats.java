package io.hotfleet.console.page;

import io.hotfleet.domain.fleet.PatchNight;
import io.hotfleet.domain.fleet.UpdatePlan;
import io.hotfleet.domain.message.TimeText;
import io.quarkus.qute.TemplateExtension;
import io.quarkus.qute.TemplateExtension.TemplateAttribute;
import java.math.BigDecimal;
import java.text.NumberFormat;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/// Dates and times as a person reads them. Times are UTC and say so; a script converts them to the chosen zone.
@TemplateExtension
final class Formats {
    private Formats() {}

    /// In a native executable, a template cannot call an enum's inherited `name()`.
    static boolean isNamed(Object value, String name) {
        return value instanceof Enum<?> constant && constant.name().equals(name);
    }

    /// Such as `14 Jan 2025`: what the whole world reads alike, where a language has several ways.
    static String inWords(LocalDate date, @TemplateAttribute("locale") Object locale) {
        return TimeText.of(date, (Locale) locale);
    }

    /// Such as `Sat 14 Nov`, or `Sat 14/Sun 15 Nov` if work starts after midnight.
    static String asNight(PatchNight night, @TemplateAttribute("locale") Object locale) {
        return TimeText.night(night.date(), night.afterMidnight(), (Locale) locale);
    }

    static String asNight(UpdatePlan.Entry entry, @TemplateAttribute("locale") Object locale) {
        return TimeText.night(entry.evening(), entry.afterMidnight(), (Locale) locale);
    }

    /// Such as `14 Nov` or `14/15 Nov`, for a tile.
    static String asShortNight(UpdatePlan.Entry entry, @TemplateAttribute("locale") Object locale) {
        LocalDate evening = entry.evening();
        if (!entry.afterMidnight()) {
            return inYear(evening, locale);
        }
        String day = evening.getDayOfMonth() + (locale.equals(Locale.GERMAN) ? "." : "");
        return day + "/" + inYear(evening.plusDays(1), locale);
    }

    static LocalDate asDate(String isoDate) {
        return LocalDate.parse(isoDate);
    }

    static YearMonth asMonth(String isoMonth) {
        return YearMonth.parse(isoMonth);
    }

    static BigDecimal asAmount(String decimal) {
        return new BigDecimal(decimal);
    }

    /// Such as `January 2025`.
    static String inWords(YearMonth month, @TemplateAttribute("locale") Object locale) {
        return DateTimeFormatter.ofPattern("LLLL yyyy", (Locale) locale).format(month);
    }

    /// Such as `Jan`.
    static String inYear(YearMonth month, @TemplateAttribute("locale") Object locale) {
        return DateTimeFormatter.ofPattern("LLL", (Locale) locale).format(month);
    }

    /// Such as `14 Jan`.
    static String inYear(LocalDate date, @TemplateAttribute("locale") Object locale) {
        return DateTimeFormatter.ofPattern(locale.equals(Locale.GERMAN) ? "d. MMM" : "d MMM", (Locale) locale)
                .format(date);
    }

    static String inWords(Duration duration, @TemplateAttribute("locale") Object locale) {
        return TimeText.of(duration, (Locale) locale);
    }

    static Duration asMinutes(Long minutes) {
        return Duration.ofMinutes(minutes);
    }

    static Duration asSeconds(Integer seconds) {
        return Duration.ofSeconds(seconds);
    }

    /// Such as `12,864`; money keeps its cents.
    static String grouped(Number figure, @TemplateAttribute("locale") Object locale) {
        NumberFormat format = NumberFormat.getInstance((Locale) locale);
        if (figure instanceof BigDecimal exact) {
            format.setMinimumFractionDigits(Math.max(0, exact.scale()));
        }
        return format.format(figure);
    }

    /// Such as `14 Jan 2025, 18:00 UTC`, with seconds where it has some.
    static String inWords(Instant time, @TemplateAttribute("locale") Object locale) {
        return TimeText.withSeconds(time, (Locale) locale, ZoneOffset.UTC);
    }
}
