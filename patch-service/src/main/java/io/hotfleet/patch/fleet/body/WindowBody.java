package io.hotfleet.patch.fleet.body;

import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.ScheduleText;
import io.hotfleet.domain.fleet.Window;
import io.hotfleet.rest.Faults;
import io.hotfleet.rest.ProblemException;
import java.time.DateTimeException;
import java.time.LocalTime;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;

/// Validates the windows of requests, and converts them to and from the text that is stored.
public final class WindowBody {
    private WindowBody() {}

    /// Null without a window. Only for a body that has passed its check.
    public static MaintenanceWindow window(Window body, Policy policy) {
        if (body == null) {
            return null;
        }
        if (body.name() != null && policy.scheduleName(body.name()).isEmpty()) {
            throw ProblemException.invalid(
                    "/name",
                    "'%s' is neither one of the fleet's schedules nor %s"
                            .formatted(body.name(), ScheduleText.EXPECTED));
        }
        if (body.name() == null
                && body.zone() == null
                && policy.zone() == null
                && (body.schedule() == null || Window.parse(body.schedule()).zone() == null)) {
            throw ProblemException.invalid(
                    "/zone", "is missing, and the fleet has none; specify " + ScheduleText.ZONE_EXPECTED);
        }
        MaintenanceWindow window = body.resolve(policy);
        if (body.name() != null && body.schedule() != null && !window.equals(body.resolve())) {
            throw ProblemException.invalid(
                    "/schedule",
                    "differs from the fleet's schedule '%s'; specify only one of schedule and name"
                            .formatted(body.name()));
        }
        return window;
    }

    /// Of a declaration, whose policy may omit a live schedule that the window spells out.
    public static MaintenanceWindow declared(Window body, Policy policy) {
        return body != null && body.schedule() != null && body.zone() != null ? body.resolve() : window(body, policy);
    }

    /// @param body null without a window
    public static void check(Faults faults, Window body, String pointer) {
        if (body == null) {
            return;
        }
        if (body.zone() != null && !reads(ScheduleText::zone, body.zone())) {
            faults.add(pointer + "/zone", "'%s' is not a time zone such as Europe/Berlin".formatted(body.zone()));
        }
        if (body.schedule() != null || body.name() != null) {
            checkSchedule(faults, body, pointer);
            return;
        }
        if (body.hours() == null || body.hours() < 1 || body.hours() > MaintenanceWindow.HOURS_MAX) {
            faults.add(pointer + "/hours", "%s is not between 1 and 168".formatted(body.hours()));
        }
        checkRecurrence(faults, body.day(), body.daysAfterPatchTuesday(), pointer);
        if (!reads(LocalTime::parse, body.start())) {
            faults.add(pointer + "/start", "'%s' is not a time such as 22:00".formatted(body.start()));
        }
    }

    private static void checkSchedule(Faults faults, Window body, String pointer) {
        try {
            Window read = Window.parse(Objects.requireNonNullElse(body.schedule(), body.name()));
            if ((read.name() == null) == (body.schedule() == null)) {
                faults.add(pointer + "/schedule", "must be " + ScheduleText.EXPECTED + ", and name must be one word");
            } else if (Stream.<Function<Window, Object>>of(
                                    Window::day, Window::daysAfterPatchTuesday, Window::start, Window::hours)
                            .anyMatch(field -> field.apply(body) != null
                                    && !field.apply(body).equals(field.apply(read)))
                    || (body.zone() != null
                            && read.zone() != null
                            && !read.zone().equals(ScheduleText.zone(body.zone())))) {
                faults.add(pointer + "/schedule", "contradicts the window's other fields; specify either it or them");
            }
        } catch (IllegalArgumentException e) {
            faults.add(pointer + "/schedule", "is not accepted: " + e.getMessage());
        }
    }

    private static void checkRecurrence(Faults faults, String day, Integer daysAfterPatchTuesday, String pointer) {
        if (daysAfterPatchTuesday == null) {
            if (day == null || !Window.DAYS.contains(day)) {
                faults.add(
                        pointer + "/day",
                        "'%s' is not one of monday to sunday, and daysAfterPatchTuesday is missing".formatted(day));
            }
            return;
        }
        if (day != null) {
            faults.add(pointer + "/day", "specify either day or daysAfterPatchTuesday, not both");
        }
        if (daysAfterPatchTuesday < 0 || daysAfterPatchTuesday > MaintenanceWindow.DAYS_AFTER_PATCH_TUESDAY_MAX) {
            faults.add(
                    pointer + "/daysAfterPatchTuesday",
                    "%s is not between 0 and %d"
                            .formatted(daysAfterPatchTuesday, MaintenanceWindow.DAYS_AFTER_PATCH_TUESDAY_MAX));
        }
    }

    /// What is stored, or null without a window.
    public static Window parse(String text) {
        return text == null ? null : Window.of(MaintenanceWindow.parse(text));
    }

    private static boolean reads(Function<String, ?> parser, String text) {
        try {
            return text != null && parser.apply(text) != null;
        } catch (DateTimeException | IllegalArgumentException e) {
            return false;
        }
    }
}
