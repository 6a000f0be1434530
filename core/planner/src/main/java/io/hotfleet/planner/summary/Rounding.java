package io.hotfleet.planner.summary;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Map;
import java.util.OptionalInt;
import java.util.SortedMap;

/// Rounds a figure, once, half up.
public final class Rounding {
    private static final int SECONDS_A_MINUTE = 60;
    private static final int MINUTES_AN_HOUR = 60;
    private static final int MINUTES_A_DAY = 1_440;

    private Rounding() {}

    public static long minutes(long seconds) {
        return BigDecimal.valueOf(seconds)
                .divide(BigDecimal.valueOf(SECONDS_A_MINUTE), 0, RoundingMode.HALF_UP)
                .longValueExact();
    }

    /// Minutes with one decimal.
    static BigDecimal tenthsOfMinutes(long seconds) {
        return tenths(seconds, SECONDS_A_MINUTE);
    }

    static BigDecimal hours(long minutes) {
        return tenths(minutes, MINUTES_AN_HOUR);
    }

    public static BigDecimal days(long minutes) {
        return tenths(minutes, MINUTES_A_DAY);
    }

    private static BigDecimal tenths(long amount, int unit) {
        return BigDecimal.valueOf(amount).divide(BigDecimal.valueOf(unit), 1, RoundingMode.HALF_UP);
    }

    /// The value of a rank, from 1; empty where there are fewer.
    ///
    /// @param counts how often each value occurs
    public static OptionalInt ranked(SortedMap<Integer, Integer> counts, long rank) {
        long reached = 0;
        for (Map.Entry<Integer, Integer> entry : counts.entrySet()) {
            reached += entry.getValue();
            if (reached >= rank) {
                return OptionalInt.of(entry.getKey());
            }
        }
        return OptionalInt.empty();
    }
}
