package io.hotfleet.domain.fleet;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.hotfleet.domain.message.CommonText;
import io.hotfleet.domain.message.Message;
import java.time.DayOfWeek;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Pattern;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.NullUnmarked;

/// A [MaintenanceWindow] as files and JSON state it. The zone may be left to the fleet, and the rules to a name.
/// Beside `schedule`, the first four fields describe its first rule as far as they can.
///
/// @param day monday … sunday; null where it follows the second Tuesday
/// @param daysAfterPatchTuesday local days after the month's second Tuesday; null where it is weekly
/// @param start 24-hour local time, `22:00`
/// @param zone an IANA zone, `Europe/Berlin`
@JsonInclude(JsonInclude.Include.NON_NULL)
@NullUnmarked
@Schema(name = "WindowBody") // its name in the released API description
public record Window(
        @Schema(enumeration = {"monday", "tuesday", "wednesday", "thursday", "friday", "saturday", "sunday"})
        String day,

        @Schema(minimum = "0", maximum = "" + MaintenanceWindow.DAYS_AFTER_PATCH_TUESDAY_MAX)
        Integer daysAfterPatchTuesday,

        @Schema(required = true, examples = "22:00") String start,

        @Schema(required = true, minimum = "1", maximum = "" + MaintenanceWindow.HOURS_MAX)
        Integer hours,

        @Schema(required = true, examples = "Europe/Berlin") String zone,

        @Schema(
                description =
                        "Any schedule as text. A request that has it needs no other field. In a response, the other fields describe only its first window.",
                examples = "third wednesday 20:00-23:00; sat, sun 01:00 4h")
        String schedule,

        @Schema(description = "One of the policy's schedules. A request that has it needs no other field.")
        String name) {
    public static final Pattern NAME = Pattern.compile("[\\p{L}\\p{N}][\\p{L}\\p{M}\\p{N}._-]{0,63}");

    public static final List<String> DAYS =
            List.of("monday", "tuesday", "wednesday", "thursday", "friday", "saturday", "sunday");

    public Window(String day, Integer daysAfterPatchTuesday, String start, Integer hours, String zone) {
        this(day, daysAfterPatchTuesday, start, hours, zone, null, null);
    }

    public static Window weekly(String day, String start, int hours, String zone) {
        return new Window(day, null, start, hours, zone);
    }

    public static Window afterPatchTuesday(int days, String start, int hours, String zone) {
        return new Window(null, days, start, hours, zone);
    }

    public static Window of(MaintenanceWindow window) {
        return of(window.rules(), window.zone().getId(), window.name());
    }

    /// Reads a schedule as a user writes it. A single word is a name.
    ///
    /// @throws IllegalArgumentException with a message for that user
    public static Window parse(String text) {
        if (NAME.matcher(text.strip()).matches()) {
            return new Window(null, null, null, null, null, null, text.strip());
        }
        ScheduleText read = ScheduleText.parse(text);
        ScheduleText.require(
                new MaintenanceWindow(read.rules(), ZoneOffset.UTC, null).seconds()
                        <= MaintenanceWindow.MINUTES_MAX * 60L,
                "the windows join into one of more than 168 hours; for any time, write daily 00:00-23:59");
        return of(read.rules(), read.zone(), null);
    }

    /// What [#parse] reads back.
    public String text() {
        return name != null ? name : ScheduleText.print(stated().rules()) + (zone == null ? "" : " " + zone);
    }

    /// Its rules and zone in the reader's language, or its name if it has only that.
    public Message words() {
        if (schedule == null && start == null) {
            return Message.verbatim(name);
        }
        Message rules = ScheduleText.words(stated().rules());
        return zone == null ? rules : CommonText.SPACED.of(rules, zone);
    }

    /// The same in a zone, unless it has its own or follows a named schedule.
    public Window orIn(String other) {
        return zone != null || name != null
                ? this
                : new Window(day, daysAfterPatchTuesday, start, hours, other, schedule, null);
    }

    /// As the body of a request that may replace any schedule.
    public Window asText() {
        return new Window(null, null, null, null, null, name == null ? text() : null, name);
    }

    /// Looks up its name, or inherits the fleet's zone.
    ///
    /// @throws IllegalArgumentException if the policy has no schedule of that name
    public MaintenanceWindow resolve(Policy policy) {
        if (name == null) {
            return orIn(policy.zone()).resolve();
        }
        String known = policy.scheduleName(name)
                .orElseThrow(() -> new IllegalArgumentException("the fleet has no schedule '%s'".formatted(name)));
        MaintenanceWindow shared =
                parse(policy.schedules().get(known)).orIn(policy.zone()).resolve();
        return new MaintenanceWindow(shared.rules(), shared.zone(), known);
    }

    /// Only for a valid window that has its rules. Without a zone it is in UTC.
    public MaintenanceWindow resolve() {
        ScheduleText stated = stated();
        return new MaintenanceWindow(
                stated.rules(),
                ZoneId.of(Objects.toString(stated.zone(), ScheduleText.zone(Objects.toString(zone, "UTC")))),
                name);
    }

    private ScheduleText stated() {
        if (schedule != null) {
            return ScheduleText.parse(schedule);
        }
        MaintenanceWindow.Recurrence days = daysAfterPatchTuesday == null
                ? new MaintenanceWindow.Weekly(DayOfWeek.valueOf(day.toUpperCase(Locale.ROOT)))
                : new MaintenanceWindow.AfterPatchTuesday(daysAfterPatchTuesday);
        return new ScheduleText(
                List.of(new MaintenanceWindow.Rule(days, LocalTime.parse(start), hours * 60, false)), null);
    }

    private static Window of(List<MaintenanceWindow.Rule> rules, String zone, String name) {
        MaintenanceWindow.Rule first = rules.getFirst();
        return new Window(
                first.recurrence() instanceof MaintenanceWindow.Weekly weekly ? ScheduleText.print(weekly) : null,
                first.recurrence() instanceof MaintenanceWindow.AfterPatchTuesday(int days) ? days : null,
                first.start().toString(),
                Math.max(1, first.minutes() / 60),
                zone,
                rules.size() == 1 && first.isSimple() && name == null ? null : ScheduleText.print(rules),
                name);
    }
}
