package io.hotfleet.inventory;

import com.fasterxml.jackson.annotation.JsonInclude;

/// A maintenance window in local time: each week, or once a month after the second Tuesday.
///
/// @param day monday … sunday; null where it follows the second Tuesday
/// @param daysAfterPatchTuesday local days after the month's second Tuesday; null where it is weekly
/// @param start 24-hour local time, `22:00`
/// @param zone an IANA zone, `Europe/Berlin`
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Window(String day, Integer daysAfterPatchTuesday, String start, int hours, String zone) {
    public static Window weekly(String day, String start, int hours, String zone) {
        return new Window(day, null, start, hours, zone);
    }

    public static Window afterPatchTuesday(int days, String start, int hours, String zone) {
        return new Window(null, days, start, hours, zone);
    }
}
