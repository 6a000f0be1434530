package io.hotfleet.planner.policy;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.hotfleet.domain.Assumptions;
import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.fleet.Policy;
import java.time.Instant;
import java.time.YearMonth;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/// What a fleet is told once, when it is made.
///
/// @param strategy HOTPATCH where none is told
/// @param from first month of a rehearsal; null for a live fleet, which takes every month
/// @param releases rows that hold for this fleet alone
/// @param clock of a live fleet; null for the wall clock
/// @param heartbeatSeconds real seconds without a sign after which a live machine is down; null for never
/// @param rebootTimeoutSeconds the same for a machine that has a command to answer; null for 15 minutes
@JsonInclude(JsonInclude.Include.NON_NULL)
public record FleetDefinition(
        Strategy strategy,
        YearMonth from,
        YearMonth to,
        Long seed,
        Policy policy,
        Assumptions assumptions,
        List<Release> releases,
        Pace clock,
        Integer heartbeatSeconds,
        Integer rebootTimeoutSeconds) {
    /// Of a real fleet that states none.
    public static final int HEARTBEAT_SECONDS = 300;

    /// @param at what the clock shows when the fleet is made; null for the wall clock's time
    /// @param factor fleet seconds that pass in a real one; null for 1
    /// @param practice whether a simulated clock skips nothing while any rollout awaits a decision
    public record Pace(
            Instant at,
            @Schema(minimum = "0", maximum = "1000000") Double factor,
            @JsonInclude(JsonInclude.Include.NON_NULL) Boolean practice) {}

    public FleetDefinition {
        strategy = strategy == null ? Strategy.HOTPATCH : strategy;
        seed = seed == null ? Long.valueOf(1) : seed;
        policy = policy == null ? Policy.DEFAULT : policy;
        assumptions = assumptions == null ? Assumptions.DEFAULTS : assumptions;
        releases = releases == null ? List.of() : List.copyOf(releases);
    }

    public static FleetDefinition rehearsal(
            Strategy strategy, YearMonth from, YearMonth to, Policy policy, Assumptions assumptions) {
        return new FleetDefinition(strategy, from, to, 1L, policy, assumptions, null, null, null, null);
    }

    public FleetDefinition with(Policy now) {
        return with(now, assumptions);
    }

    public FleetDefinition with(Policy now, Assumptions assumptions) {
        FleetDefinition changed = new FleetDefinition(
                strategy, from, to, seed, now, assumptions, releases, clock, heartbeatSeconds, rebootTimeoutSeconds);
        return policy.installer() == Policy.Installer.EXTERNAL ? changed.guarded() : changed;
    }

    /// With heartbeats if Hotfleet restarts real machines, because a dead partner would otherwise count as up for ever.
    public FleetDefinition guarded() {
        return policy.installer() == Policy.Installer.EXTERNAL ? this : withHeartbeats();
    }

    /// Unchanged if the fleet has heartbeats already, or is not real.
    public FleetDefinition withHeartbeats() {
        return hasRealMachines() && heartbeatSeconds == null
                ? new FleetDefinition(
                        strategy,
                        from,
                        to,
                        seed,
                        policy,
                        assumptions,
                        releases,
                        null,
                        HEARTBEAT_SECONDS,
                        rebootTimeoutSeconds)
                : this;
    }

    /// Whether it is a live fleet on the wall clock, whose commands restart real machines.
    public boolean hasRealMachines() {
        return live() && clock == null;
    }

    /// The same without the releases after a month.
    public FleetDefinition through(YearMonth last) {
        return new FleetDefinition(
                strategy,
                from,
                last,
                seed,
                policy,
                assumptions,
                releases,
                clock,
                heartbeatSeconds,
                rebootTimeoutSeconds);
    }

    public boolean forPractice() {
        return clock != null && Boolean.TRUE.equals(clock.practice());
    }

    public boolean live() {
        return from == null;
    }

    public boolean covers(YearMonth month) {
        return (live() || !month.isBefore(from)) && (to == null || !month.isAfter(to));
    }
}
