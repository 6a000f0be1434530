package io.hotfleet.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.hotfleet.domain.apply.FleetPause;
import io.hotfleet.domain.fleet.FleetProblem;
import io.hotfleet.domain.fleet.Freeze;
import io.hotfleet.domain.fleet.ServerState;
import io.hotfleet.domain.fleet.ServerStatus;
import io.hotfleet.domain.fleet.UpdatePlan;
import io.hotfleet.domain.time.PatchTuesday;
import io.hotfleet.planner.month.AwaitedDecision;
import io.hotfleet.planner.progress.MachineState;
import java.time.Instant;
import java.time.YearMonth;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/// A live fleet at a glance, for pages that poll.
///
/// @param at the fleet's time
/// @param census null until the leader has counted the fleet for the first time
/// @param rollouts those of the latest month, and those that are active or have open findings; the newest first
/// @param unapproved the ids of the rollouts that need an approval
/// @param tonight null in a brief map, and if the fleet is too large or could not be planned
/// @param restarts of all present machines since they were registered
/// @param problems the most urgent first, each with its first few machines
/// @param scenario whether the fleet is a scenario, whose verdict node-simulator has
/// @param freezes those that are in force
/// @param firstMonth that of its first monthly report
/// @param awaited the decisions that it awaits, the most urgent first. Their options have no digests
public record FleetMap(
        @Schema(ref = "FleetId") String fleet,
        Instant at,
        boolean simulated,
        @Nullable FleetPause paused,
        long machines,
        @Nullable Census census,
        List<RolloutView> rollouts,
        List<String> unapproved,
        @Nullable Tonight tonight,
        long restarts,
        boolean selfTestFailed,
        int failingMessageTargets,
        List<FleetProblem> problems,
        boolean scenario,
        ProtectionTotals protection,
        List<Freeze> freezes,
        YearMonth firstMonth,
        List<AwaitedDecision> awaited) {

    public FleetMap with(Tonight planned) {
        return new FleetMap(
                fleet,
                at,
                simulated,
                paused,
                machines,
                census,
                rollouts,
                unapproved,
                planned,
                restarts,
                selfTestFailed,
                failingMessageTargets,
                problems,
                scenario,
                protection,
                freezes,
                firstMonth,
                awaited);
    }

    /// The month whose update protects a server. It lasts from its Patch Tuesday to the next.
    public YearMonth month() {
        return PatchTuesday.nextMonth(at).minusMonths(1);
    }

    /// The servers by their [ServerState]. Until the leader has counted those, planned servers count as waiting.
    public ProtectionTotals totals() {
        Map<String, Long> states = new TreeMap<>();
        if (census != null) {
            census.rings()
                    .forEach(ring -> ring.states().forEach((state, count) -> states.merge(state, count, Long::sum)));
        }
        return states.isEmpty() ? protection : new ProtectionTotals(states, protection.overdue());
    }

    /// The servers that an update may have harmed, in any state.
    public int harmed() {
        return census == null
                ? 0
                : census.rings().stream().mapToInt(Ring::harmed).sum();
    }

    /// @param complete whether every machine has a tile; otherwise only the first ones that are in trouble have
    /// @param rings those that have machines, in the order in which they open
    /// @param unknownOffers up to 20 KBs that machines are offered and that the catalogue lacks
    /// @param unattended machines that lack a security update which Hotfleet will not install
    /// @param notImported the products of the fleet whose latest update the catalogue lacks
    @Schema(name = "MapCensus")
    public record Census(
            boolean complete, List<Ring> rings, List<String> unknownOffers, int unattended, List<String> notImported) {
        public int count(MachineState state) {
            return rings.stream()
                    .flatMap(ring -> ring.counts().stream())
                    .filter(count -> count.state().equals(state.name()))
                    .mapToInt(Count::machines)
                    .sum();
        }
    }

    /// @param name null if the fleet has only one ring
    /// @param counts of what its machines are doing
    /// @param states its machines by the name of each [ServerState] that occurs
    @Schema(name = "MapRing")
    public record Ring(
            @Nullable String name,
            int machines,
            List<Count> counts,
            List<Tile> tiles,
            Map<String, Long> states,
            int harmed) {
        public Ring {
            states = states == null ? Map.of() : states;
        }
    }

    @Schema(name = "MapCount")
    public record Count(
            @Schema(implementation = MachineState.class) String state, int machines) {
        /// Of the [ServerState]s that occur, in their order.
        public static List<Count> of(Map<String, Long> states) {
            return Stream.of(ServerState.values())
                    .map(state -> new Count(state.name(), Math.toIntExact(states.getOrDefault(state.name(), 0L))))
                    .filter(count -> count.machines() > 0)
                    .toList();
        }
    }

    /// @param onHold whether a hold covers it, other than the pause of the whole fleet
    @Schema(name = "MapTile")
    public record Tile(
            String machine,
            @Nullable String cluster,
            @Schema(implementation = MachineState.class) String state,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean onHold,
            @Nullable ServerStatus standing) {}

    /// The plan of the next 24 hours, in machines.
    ///
    /// @param conditional whether some of it depends on an approval, or on a release that is only expected
    /// @param earliest the first few entries, those with a restart before the others
    @Schema(name = "MapTonight")
    public record Tonight(int restarting, int withoutRestart, boolean conditional, List<UpdatePlan.Entry> earliest) {}
}
