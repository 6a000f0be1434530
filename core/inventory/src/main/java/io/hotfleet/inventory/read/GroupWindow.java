package io.hotfleet.inventory.read;

import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.domain.fleet.Window;
import io.hotfleet.domain.time.Minutes;
import java.time.Duration;
import java.time.Instant;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The rows with one patch group and window. A table has one instance for each, so they compare by identity.
public final class GroupWindow {

    public static final GroupWindow ANY = new GroupWindow("", null);

    /// Any year has the usual distances between two schedules.
    private static final long YEAR_START = Minutes.of(Instant.parse("2026-01-01T00:00:00Z"));

    private final String group;
    public final @Nullable Window window;

    GroupWindow(String group, @Nullable Window window) {
        this.group = group;
        this.window = window;
    }

    public Stream<Window> window() {
        return Stream.ofNullable(window);
    }

    boolean differsOnlyInWindow(GroupWindow other) {
        return group.equals(other.group) && window != null && other.window != null && !equals(other);
    }

    /// Whether servers of both can restart at the same time.
    public boolean meets(GroupWindow other) {
        long end = YEAR_START + Duration.ofDays(365).toMinutes();
        return equals(other)
                || (differsOnlyInWindow(other)
                        && schedule().anyMatch(own -> other.schedule()
                                .anyMatch(theirs -> own.overlaps(theirs, YEAR_START, end))));
    }

    private Stream<MaintenanceWindow> schedule() {
        return window().filter(stated -> stated.name() == null).map(Window::resolve);
    }
}
