package io.hotfleet.rehearsal;

import io.hotfleet.domain.InvalidInput;
import io.hotfleet.domain.pricing.PricePlans;
import io.hotfleet.domain.time.ComingYear;
import io.hotfleet.rehearsal.simulation.Period;
import java.time.Instant;
import java.time.YearMonth;
import java.time.format.DateTimeParseException;

/// What a rehearsal is asked beside its fleet, read and in range.
///
/// @param runs draws of the forecast
/// @param detail whether the report tells of every machine
public record RehearsalParameters(Period period, long seed, String pricePlan, int runs, boolean detail) {
    static final int MONTHS_MAX = 60;
    public static final int RUNS_MAX = 10_000;
    static final String RUNS_DEFAULT = "100";

    public static final YearMonth FROM_DEFAULT = YearMonth.of(2025, 1);
    private static final YearMonth TO_DEFAULT = YearMonth.of(2025, 12);
    private static final String SEED_DEFAULT = "1";
    private static final YearMonth EARLIEST = YearMonth.of(2000, 1);
    private static final YearMonth LATEST = YearMonth.of(2099, 12);

    /// Reads the values as a form or the command line gives them; null or blank stands for the default.
    ///
    /// @throws InvalidInput if one is malformed or out of range
    public static RehearsalParameters parse(
            String from, String to, String seed, String pricePlan, String runs, String detail) {
        return new RehearsalParameters(
                period(from, to),
                number("seed", or(seed, SEED_DEFAULT), Long.MIN_VALUE, Long.MAX_VALUE),
                or(pricePlan, PricePlans.DEFAULT),
                (int) number("runs", or(runs, RUNS_DEFAULT), 1, RUNS_MAX),
                flag("detail", or(detail, "false")));
    }

    /// The first month of a request. One without a period is for the coming twelve months. [#defaultEnd] completes
    /// the period.
    ///
    /// @throws InvalidInput if `next` is combined with a month
    public static String firstMonth(boolean next, String from, String to, Instant now) {
        boolean hasPeriod = or(from, null) != null || or(to, null) != null;
        if (next && hasPeriod) {
            throw new InvalidInput("/next", "cannot be combined with from or to");
        }
        return hasPeriod ? from : ComingYear.from(now).toString();
    }

    /// The last month if none is given: the end of the default year, or twelve months for a period that begins later.
    public static YearMonth defaultEnd(YearMonth from) {
        return from.isAfter(TO_DEFAULT) ? from.plusMonths(11) : TO_DEFAULT;
    }

    private static Period period(String fromText, String toText) {
        YearMonth from = month("from", or(fromText, FROM_DEFAULT.toString()));
        YearMonth to = month("to", or(toText, defaultEnd(from).toString()));
        if (to.isBefore(from)) {
            throw new InvalidInput("/to", to + " is before the first month, " + from);
        }
        Period period = new Period(from, to);
        if (period.months() > MONTHS_MAX) {
            throw new InvalidInput(
                    "/to", from + " to " + to + " is " + period.months() + " months; the limit is " + MONTHS_MAX);
        }
        return period;
    }

    public static YearMonth month(String field, String text) {
        try {
            YearMonth month = YearMonth.parse(text);
            if (!month.isBefore(EARLIEST) && !month.isAfter(LATEST)) {
                return month;
            }
        } catch (DateTimeParseException e) {
            // reported below, together with months out of range
        }
        throw new InvalidInput("/" + field, "'" + text + "' must be a month from 2000 to 2099, such as 2027-01");
    }

    private static long number(String field, String text, long min, long max) {
        try {
            long number = Long.parseLong(text);
            if (number >= min && number <= max) {
                return number;
            }
        } catch (NumberFormatException e) {
            // reported below, together with numbers out of range
        }
        throw new InvalidInput("/" + field, "'" + text + "' must be a whole number from " + min + " to " + max);
    }

    private static boolean flag(String field, String text) {
        return switch (text) {
            case "true" -> true;
            case "false" -> false;
            default -> throw new InvalidInput("/" + field, "'" + text + "' must be true or false");
        };
    }

    private static String or(String given, String otherwise) {
        return given == null || given.isBlank() ? otherwise : given.strip();
    }
}
