package io.hotfleet.domain.ring;

import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.domain.time.PatchTuesday;
import java.time.YearMonth;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Orders windows by when they first open after Patch Tuesday.
@NullMarked
final class WindowOpenings {

    /// Any Patch Tuesday will do; a fixed one keeps pilots and batches the same from month to month.
    private static final long REFERENCE =
            Minutes.of(PatchTuesday.releaseInstant(PatchTuesday.of(YearMonth.of(2026, 1))));

    private final Map<MaintenanceWindow, Long> starts = new HashMap<>();

    /// @param window null for any time, which comes first
    long of(@Nullable MaintenanceWindow window) {
        return window == null
                ? 0
                : starts.computeIfAbsent(window, absent -> window.at(REFERENCE).start());
    }
}
