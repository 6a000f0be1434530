package io.hotfleet.domain;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/// How long updates are assumed to take. Simulated nodes sample around these durations, and windows are planned
/// with the longest. Only simulations use `softRestart`, `storageResync` and `otherRestartsPerYear`. Of these,
/// patch-service stores only the `storageResync` of a scenario.
///
/// @param softRestart of clusters whose restarts skip the firmware; null where nobody told it: no figure is published
/// @param storageResync how long a node that has returned does not count for its storage pool; null in a real
///     fleet, whose agents wait for the pool itself, and in one without a pool
/// @param roleInterruptionSeconds by type of clustered role
/// @param otherRestartsPerYear .NET, drivers, firmware; shown apart
public record Assumptions(
        Span hotpatchInstall,
        Span cumulativeInstall,
        Span restart,
        @JsonIgnore Span softRestart,

        @JsonInclude(JsonInclude.Include.NON_NULL) @Schema(hidden = true)
        Span storageResync,

        Span drainPerRole,
        Map<String, Integer> roleInterruptionSeconds,
        @JsonIgnore int otherRestartsPerYear) {
    private static final Map<String, Integer> INTERRUPTIONS =
            Map.of("generic", 30, "sql-fci", 30, "sql-ag", 10, "hyper-v", 0, "file-server", 5);

    public static final int SECONDS_MAX = 604_800;
    /// How long a node of Storage Spaces Direct is taken to resynchronise. Microsoft publishes no figure.
    public static final Span STORAGE_RESYNC = new Span(3_600, true);

    /// What holds where a fleet file says nothing.
    public static final Assumptions DEFAULTS = new Assumptions(null, null, null, null, null);

    /// A duration: a median that is drawn around, or a fixed value.
    @Schema(name = "Span1") // its name in the released API description
    public record Span(
            @Schema(minimum = "0", maximum = "" + SECONDS_MAX)
            int seconds,

            boolean fixed) {
        /// No draw exceeds one and a half medians.
        public int longestSeconds() {
            return fixed ? seconds : Math.ceilDiv(seconds * 3, 2);
        }
    }

    public Assumptions {
        hotpatchInstall = hotpatchInstall == null ? new Span(120, false) : hotpatchInstall;
        cumulativeInstall = cumulativeInstall == null ? new Span(1_500, false) : cumulativeInstall;
        restart = restart == null ? new Span(480, false) : restart;
        drainPerRole = drainPerRole == null ? new Span(20, false) : drainPerRole;
        // sorted, because the order of Map.of changes with every start of the JVM
        roleInterruptionSeconds = Collections.unmodifiableMap(
                new TreeMap<>(roleInterruptionSeconds == null ? INTERRUPTIONS : Map.copyOf(roleInterruptionSeconds)));
    }

    /// Those of a live fleet; null stands for a default.
    public Assumptions(
            Span hotpatchInstall,
            Span cumulativeInstall,
            Span restart,
            Span drainPerRole,
            Map<String, Integer> roleInterruptionSeconds) {
        this(hotpatchInstall, cumulativeInstall, restart, null, null, drainPerRole, roleInterruptionSeconds, 0);
    }

    /// The longest that a node's whole cycle can last.
    ///
    /// @param install null for a cycle without one
    public long longestSeconds(@Nullable Span install, boolean restarts, int rolesDrained) {
        long seconds = install == null ? 0 : install.longestSeconds();
        return restarts
                ? seconds + restart.longestSeconds() + (long) drainPerRole.longestSeconds() * rolesDrained
                : seconds;
    }

    /// How long all the updates after `kb` take. They replace files, as a cumulative update does.
    public Span furtherInstall() {
        return cumulativeInstall;
    }

    /// Rounded up; 0 unless a file states `storageResync`.
    public int storageResyncMinutes() {
        return storageResync == null ? 0 : Math.ceilDiv(storageResync.seconds(), 60);
    }

    public int interruptionSeconds(String roleType) {
        return roleInterruptionSeconds.getOrDefault(roleType, INTERRUPTIONS.getOrDefault(roleType, 0));
    }

    /// Without those that only simulations use.
    public Assumptions ofLiveFleet() {
        return new Assumptions(hotpatchInstall, cumulativeInstall, restart, drainPerRole, roleInterruptionSeconds);
    }

    /// These assumptions with the given ones in their place.
    ///
    /// @param stated by the fleet file's field: a [Span], for `roleInterruption` a map of seconds by type, for
    ///     `otherRestartsPerYear` an Integer
    public Assumptions with(Map<String, Object> stated) {
        Map<String, Integer> interruptions = new LinkedHashMap<>(roleInterruptionSeconds);
        if (stated.get("roleInterruption") instanceof Map<?, ?> given) {
            given.forEach((type, seconds) -> interruptions.put((String) type, (Integer) seconds));
        }
        return new Assumptions(
                (Span) stated.getOrDefault("hotpatchInstall", hotpatchInstall),
                (Span) stated.getOrDefault("cumulativeInstall", cumulativeInstall),
                (Span) stated.getOrDefault("restart", restart),
                (Span) stated.getOrDefault("softRestart", softRestart),
                (Span) stated.getOrDefault("storageResync", storageResync),
                (Span) stated.getOrDefault("drainPerRole", drainPerRole),
                Collections.unmodifiableMap(interruptions),
                (Integer) stated.getOrDefault("otherRestartsPerYear", otherRestartsPerYear));
    }
}
