package io.hotfleet.report.wording;

import static io.hotfleet.report.wording.Language.tr;

import io.hotfleet.domain.eligibility.Gate;
import io.hotfleet.domain.message.TimeText;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.time.format.TextStyle;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// Numbers, months and names as a person reads them: plain words, thousands separators, no code where a word will do.
public final class Words {
    public static final String HOTPATCH = "HOTPATCH";
    public static final String AFTER_FIXES = "HOTPATCH_AFTER_FIXES";
    public static final String CUMULATIVE = "CUMULATIVE";

    private static final Map<String, String> STRATEGIES =
            Map.of(HOTPATCH, "Hotpatch", AFTER_FIXES, "After fixes", CUMULATIVE, "Cumulative");

    public static final Map<String, String> CHANNELS = Map.of(
            "WINDOWS_UPDATE", "Windows Update",
            "WSUS", "WSUS",
            "CATALOG", "the Microsoft Update Catalog",
            "HOTPATCH_DEVICES", "Windows Update on hotpatch devices");
    private static final char NO_BREAK = '\u00a0';
    private static final BigDecimal MINUTES_PER_HOUR = BigDecimal.valueOf(60);

    private Words() {}

    public static String strategy(String name) {
        return tr(STRATEGIES.getOrDefault(name, name));
    }

    public static String gate(String gate) {
        return Language.trData(Gate.named(gate).map(Gate::failure).orElse(""));
    }

    /// The instant that a report is about: its day, with the time only if one was asked for.
    public static String asOf(String instant) {
        Instant at = Instant.parse(instant);
        return at.equals(at.truncatedTo(ChronoUnit.DAYS))
                ? TimeText.of(LocalDate.ofInstant(at, ZoneOffset.UTC), Language.locale())
                : TimeText.of(at, Language.locale(), ZoneOffset.UTC);
    }

    public static String count(long number) {
        return String.format(Language.locale(), "%,d", number);
    }

    /// With as many decimals as the number has.
    public static String decimal(BigDecimal number) {
        return number == null
                ? tr("none")
                : String.format(Language.locale(), "%,." + Math.max(0, number.scale()) + "f", number);
    }

    public static String hours(long minutes) {
        return decimal(inHours(minutes));
    }

    public static BigDecimal inHours(long minutes) {
        return BigDecimal.valueOf(minutes).divide(MINUTES_PER_HOUR, 1, RoundingMode.HALF_UP);
    }

    /// For sentences: no decimals where there are none.
    public static String money(String currency, BigDecimal amount) {
        boolean whole = amount.stripTrailingZeros().scale() <= 0;
        return currency + NO_BREAK + decimal(amount.setScale(whole ? 0 : 2, RoundingMode.HALF_UP));
    }

    public static String counted(long number, String noun) {
        return count(number) + " " + tr(noun + (number == 1 ? "" : "s"));
    }

    /// A number of servers on its own. In German, [#counted] has the case that follows a preposition.
    public static String servers(long number) {
        return number == 1 ? tr("1 server") : tr("%s servers", count(number));
    }

    /// For example `a, b and 3 more`.
    public static String names(List<String> all, int shownMax) {
        String first = String.join(", ", all.subList(0, Math.min(all.size(), shownMax)));
        return all.size() <= shownMax ? first : tr("%s and %s more", first, count(all.size() - shownMax));
    }

    public static String percent(long part, long whole) {
        BigDecimal share = BigDecimal.valueOf(part * 100).divide(BigDecimal.valueOf(whole), 1, RoundingMode.HALF_UP);
        return decimal(share) + NO_BREAK + "%";
    }

    /// `2025`, `August 2025`, `January to June 2025`, `July 2025 to June 2026`, `2025 to 2029`.
    public static String period(String from, String to) {
        YearMonth first = YearMonth.parse(from);
        YearMonth last = YearMonth.parse(to);
        boolean wholeYears = first.getMonthValue() == 1 && last.getMonthValue() == 12;
        if (first.equals(last)) {
            return named(first);
        }
        if (first.getYear() == last.getYear()) {
            return wholeYears ? "" + first.getYear() : range(name(first), named(last));
        }
        return wholeYears ? range("" + first.getYear(), "" + last.getYear()) : range(named(first), named(last));
    }

    /// The period as part of a sentence: `in 2025`, `from January to June 2025`.
    public static String during(String from, String to) {
        String period = period(from, to);
        YearMonth first = YearMonth.parse(from);
        boolean oneYear = first.getMonthValue() == 1 && first.plusMonths(11).equals(YearMonth.parse(to));
        return from.equals(to) || oneYear ? tr("in %s", period) : tr("from %s", period);
    }

    /// Months as ranges: `2026-06 to 2026-12, 2027-02`.
    public static String ranges(List<String> months) {
        List<String> ranges = new ArrayList<>();
        int start = 0;
        for (int end = 1; end <= months.size(); end++) {
            if (end == months.size() || !follows(months.get(end - 1), months.get(end))) {
                ranges.add(range(months.get(start), months.get(end - 1)));
                start = end;
            }
        }
        return String.join(", ", ranges);
    }

    public static String range(String first, String last) {
        return first.equals(last) ? first : tr("%s to %s", first, last);
    }

    private static boolean follows(String month, String next) {
        return YearMonth.parse(month).plusMonths(1).equals(YearMonth.parse(next));
    }

    private static String named(YearMonth month) {
        return name(month) + " " + month.getYear();
    }

    private static String name(YearMonth month) {
        return month.getMonth().getDisplayName(TextStyle.FULL, Language.locale());
    }
}
