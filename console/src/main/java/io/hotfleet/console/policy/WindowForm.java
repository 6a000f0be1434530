package io.hotfleet.console.policy;

import io.hotfleet.console.page.Address;
import io.hotfleet.console.page.Mistake;
import io.hotfleet.domain.fleet.Window;
import java.time.ZoneId;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The fields of the form for a maintenance window, as text.
///
/// @param day a weekday, [#PATCH_TUESDAY] or [#ANY_TIME]
/// @param days after Patch Tuesday; used only with [#PATCH_TUESDAY]
/// @param text any schedule or its name; it takes the place of the other fields
record WindowForm(String version, String day, String days, String start, String hours, String zone, String text) {
    private static final String PATCH_TUESDAY = "patch-tuesday";
    private static final String ANY_TIME = "any";

    /// Without a window, the other fields suggest one.
    static WindowForm of(@Nullable Window window, String version, ZoneId fleetZone) {
        if (window == null || window.schedule() != null) {
            return new WindowForm(
                    version,
                    window == null ? ANY_TIME : PATCH_TUESDAY,
                    "3",
                    "22:00",
                    "6",
                    fleetZone.getId(),
                    window == null ? "" : window.text());
        }
        return new WindowForm(
                version,
                Objects.toString(window.day(), PATCH_TUESDAY),
                Objects.toString(window.daysAfterPatchTuesday(), "3"),
                window.start(),
                String.valueOf(window.hours()),
                window.zone(),
                "");
    }

    static WindowForm of(Fields fields) {
        return new WindowForm(
                fields.required("version"),
                fields.required("day"),
                fields.text("days"),
                fields.text("start"),
                fields.text("hours"),
                fields.text("zone"),
                fields.text("text"));
    }

    WindowForm proposing(@Nullable String schedule) {
        return schedule == null ? this : new WindowForm(version, day, days, start, hours, zone, schedule);
    }

    /// Empty for any time.
    Optional<Window> window() {
        if (!text.isEmpty()) {
            return Optional.of(Address.window("/text", text).asText());
        }
        if (day.equals(ANY_TIME)) {
            return Optional.empty();
        }
        int length = whole("/hours", hours);
        return Optional.of(
                day.equals(PATCH_TUESDAY)
                        ? new Window(null, whole("/days", days), start, length, zone)
                        : new Window(day, null, start, length, zone));
    }

    /// The window as one text, which need not be valid.
    String written() {
        return !text.isEmpty() || day.equals(ANY_TIME)
                ? text
                : String.join(" ", day.equals(PATCH_TUESDAY) ? day + "+" + days : day, start, hours + "h", zone);
    }

    private static int whole(String pointer, String text) {
        return Fields.whole(pointer, text).orElseThrow(() -> new Mistake(pointer, Mistake.Kind.MISSING, ""));
    }
}
