package io.hotfleet.patch.fleet.registry;

import io.hotfleet.apply.ApplyText;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.Window;
import io.hotfleet.rest.ProblemException;
import io.hotfleet.rest.ProblemType;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Refuses new machines of a real fleet that could restart at a time which nobody has chosen.
@NullMarked
public final class NewMachineWindows {
    private NewMachineWindows() {}

    /// @param withoutWindow the new machines that have no window, unless the caller has accepted any time
    public static void require(Policy policy, List<String> withoutWindow) {
        if (!withoutWindow.isEmpty() && policy.windowsOfRings().contains(null)) {
            throw new ProblemException(
                    ProblemType.WINDOW_MISSING,
                    ("No maintenance window is specified for %s, so a restart could come at any time. Give each machine or its"
                                    + " cluster a `window`, such as {\"schedule\": \"saturday 22:00-04:00\", \"zone\": \"Europe/Berlin\"},"
                                    + " or allow any time with `?anyTime=true`.")
                            .formatted(ApplyText.names(withoutWindow, withoutWindow.size())));
        }
        scheduleWithoutZone(policy).ifPresent(schedule -> {
            throw new ProblemException(
                    ProblemType.WINDOW_MISSING,
                    "The policy's schedule '%s' has no time zone. Set the policy's `zone`, such as Europe/Berlin or UTC."
                            .formatted(schedule));
        });
    }

    private static Optional<String> scheduleWithoutZone(Policy policy) {
        if (policy.zone() != null) {
            return Optional.empty();
        }
        return Stream.of(policy.allSchedules(), policy.allRingWindows(), policy.allExtraWindows())
                .flatMap(schedules -> schedules.values().stream())
                .filter(text ->
                        Window.parse(text).name() == null && Window.parse(text).zone() == null)
                .findFirst();
    }
}
