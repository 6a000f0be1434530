package io.hotfleet.planner.topology;

import io.hotfleet.domain.catalog.Catalogue;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.domain.track.Horizon;
import io.hotfleet.domain.track.Standing;
import io.hotfleet.domain.track.Track;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.policy.FleetPlan;
import io.hotfleet.windows.MachineRole;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Assigns numbers and an initial state to machines that join a fleet. Every store registers machines through this
/// class, so the same input gives the same units and, in turn, the same commands. Not thread-safe.
@NullMarked
public final class Registration {
    private final FleetPlan plan;
    private final long clock;
    private final Map<Standing.Told, Start> starts = new HashMap<>();
    private final Map<String, Catalogue> horizons = new HashMap<>();
    private int units;
    private int machines;

    /// The state in which a machine starts. Machines with the same product and history share one instance.
    ///
    /// @param kb the installed release; null if unknown
    /// @param due the minute of the first decision; NEVER if the product has no offer
    /// @param unknownSince see [Member#unknownSince]
    public record Start(@Nullable String kb, Track track, long due, long unknownSince) {
        public Node node(int machine) {
            return Node.fresh(machine, kb, track);
        }
    }

    /// @param window the window that is stored with the machine, as [MaintenanceWindow#text]; null if it has none or
    ///     uses that of its cluster
    public record Entry(int machine, int unit, @Nullable String window, Start start) {}

    /// @param clock the minute before which everything in the fleet is decided
    /// @param units the highest unit number so far, and `machines` the highest machine number
    public Registration(FleetPlan plan, long clock, int units, int machines) {
        this.plan = plan;
        this.clock = clock;
        this.units = units;
        this.machines = machines;
    }

    /// The names under which releases and known issues refer to these roles, joined by commas.
    public static String roles(List<String> roles) {
        return roles.isEmpty()
                ? ""
                : roles.stream().flatMap(MachineRole::withImplied).distinct().collect(Collectors.joining(","));
    }

    /// Why a machine of this product cannot be registered; empty if it can.
    public Optional<String> refusal(String product) {
        Catalogue catalogue = plan.catalogue();
        return catalogue.products().contains(product)
                ? Optional.empty()
                : Optional.of("the catalogue has no product '%s'; it has %s"
                        .formatted(product, String.join(", ", catalogue.products())));
    }

    /// Returns the unit number of a new cluster.
    public int cluster() {
        return ++units;
    }

    public Entry standAlone(Standing.Told told, @Nullable String window) {
        return entry(++units, window, told);
    }

    /// Without coordination, a node is a unit of its own that only shares the window of its cluster.
    public Entry node(Standing.Told told, int clusterUnit, @Nullable String clusterWindow) {
        return plan.definition().policy().coordinated()
                ? entry(clusterUnit, null, told)
                : standAlone(told, clusterWindow);
    }

    /// The highest unit number so far.
    public int units() {
        return units;
    }

    public Start startOf(Standing.Told told) {
        return starts.computeIfAbsent(told, this::start);
    }

    private Entry entry(int unit, @Nullable String window, Standing.Told told) {
        return new Entry(++machines, unit, window, startOf(told));
    }

    /// Beyond the end of the catalogue, planned baselines count against a reported update but not against a guessed
    /// one.
    private Start start(Standing.Told told) {
        boolean live = plan.definition().live();
        Instant at = Minutes.instant(live ? clock : plan.start());
        Catalogue catalogue = told.tells()
                ? horizons.computeIfAbsent(told.product(), product -> Horizon.until(plan.catalogue(), product, at))
                : plan.catalogue();
        Standing standing = Standing.of(told, at, catalogue);
        String kb = standing.last() == null ? told.firstKb() : standing.last().kb();
        boolean known = kb != null && plan.catalogue().find(told.product(), kb).isPresent();
        long due = Math.max(plan.nextOffer(told.product(), Long.MIN_VALUE), clock);
        return new Start(kb, standing.track(), due, live && !known ? clock : Minutes.NEVER);
    }
}
