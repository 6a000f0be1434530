package io.hotfleet.health;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.hotfleet.domain.InvalidInput;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// What one machine observed in one hour. A part that is null was not observed; an empty one was observed and is empty.
///
/// @param hour the start of the hour
/// @param metrics hourly means by name; see [Metric]
/// @param services the automatic services that run
/// @param ports the listening ports, such as `tcp/443`
/// @param crashes counts by process name, or [#STOP_ERROR]
/// @param events counts of error events by `PROVIDER/ID`
/// @param checks whether each check of the policy passed at its last run
/// @param furtherEvents counts of selected warnings, and of service failures by `PROVIDER/ID/SERVICE`. They are a
///     part of their own so that they do not look new when an upgraded agent begins to collect them
/// @param incidental those of the ports and crashed programs that belong to a user or to an on-demand service
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Observation(
        Instant hour,
        @Nullable Map<String, Double> metrics,
        @Nullable List<String> services,
        @Nullable List<String> ports,
        @Nullable List<String> volumes,
        @Nullable Map<String, Integer> crashes,
        @Nullable Map<String, Integer> events,
        @Nullable Map<String, Boolean> checks,
        @Nullable Map<String, Integer> furtherEvents,
        @Nullable List<String> incidental) {
    public static final String STOP_ERROR = "system";
    public static final int METRICS_MAX = 18;
    public static final int SERVICES_MAX = 300;
    public static final int PORTS_MAX = 200;
    public static final int VOLUMES_MAX = 64;
    public static final int CRASHES_MAX = 50;
    public static final int EVENTS_MAX = 100;
    public static final int CHECKS_MAX = 32;
    public static final int NAME_CHARS_MAX = 160;
    public static final double VALUE_MAX = 1e18;

    public Observation(
            Instant hour,
            @Nullable Map<String, Double> metrics,
            @Nullable List<String> services,
            @Nullable List<String> ports,
            @Nullable List<String> volumes,
            @Nullable Map<String, Integer> crashes,
            @Nullable Map<String, Integer> events,
            @Nullable Map<String, Boolean> checks) {
        this(hour, metrics, services, ports, volumes, crashes, events, checks, null, null);
    }

    public static Observation ofMetrics(Instant hour, Map<String, Double> metrics) {
        return new Observation(hour, metrics, null, null, null, null, null, null);
    }

    /// Without the parts that an application can cause which has lost a server that it needs.
    public Observation withoutApplication() {
        Map<String, Integer> stopErrors = crashes == null || !crashes.containsKey(STOP_ERROR)
                ? null
                : Map.of(STOP_ERROR, crashes.get(STOP_ERROR));
        return new Observation(hour, metrics, null, null, volumes, stopErrors, null, null);
    }

    /// @param pointer the JSON pointer of this observation in its request
    /// @throws InvalidInput if a part is malformed or exceeds its limit
    public void validate(String pointer) {
        if (hour == null || !hour.truncatedTo(ChronoUnit.HOURS).equals(hour)) {
            throw new InvalidInput(
                    pointer + "/hour", "must be the start of an hour in UTC, such as 2026-12-08T22:00:00Z");
        }
        requireNames(pointer + "/services", services, SERVICES_MAX);
        requireNames(pointer + "/ports", ports, PORTS_MAX);
        requireNames(pointer + "/volumes", volumes, VOLUMES_MAX);
        requireValues(
                pointer + "/metrics",
                metrics,
                METRICS_MAX,
                mean -> mean >= 0 && mean <= VALUE_MAX,
                "a number from 0 to 1e18");
        requireValues(pointer + "/crashes", crashes, CRASHES_MAX, count -> count >= 0, "a count of 0 or more");
        requireValues(pointer + "/events", events, EVENTS_MAX, count -> count >= 0, "a count of 0 or more");
        requireValues(pointer + "/checks", checks, CHECKS_MAX, passed -> true, "true or false");
        requireValues(
                pointer + "/furtherEvents", furtherEvents, EVENTS_MAX, count -> count >= 0, "a count of 0 or more");
        requireNames(pointer + "/incidental", incidental, PORTS_MAX + CRASHES_MAX);
    }

    private static <T> void requireValues(
            String pointer, @Nullable Map<String, T> values, int max, Predicate<T> valid, String expected) {
        if (values == null) {
            return;
        }
        requireNames(pointer, values.keySet(), max);
        values.forEach((name, value) -> {
            if (value == null || !valid.test(value)) {
                throw new InvalidInput(pointer, "'%s' must be %s, not %s".formatted(name, expected, value));
            }
        });
    }

    private static void requireNames(String pointer, @Nullable Collection<String> names, int max) {
        if (names == null) {
            return;
        }
        if (names.size() > max) {
            throw new InvalidInput(pointer, "has %d entries; the limit is %d".formatted(names.size(), max));
        }
        for (String name : names) {
            if (name == null
                    || name.isBlank()
                    || name.length() > NAME_CHARS_MAX
                    || name.chars().anyMatch(Character::isISOControl)) {
                throw new InvalidInput(
                        pointer,
                        "each name must have 1 to %d characters and no control characters".formatted(NAME_CHARS_MAX));
            }
        }
    }
}
