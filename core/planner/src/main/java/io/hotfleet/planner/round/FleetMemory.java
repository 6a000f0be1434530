package io.hotfleet.planner.round;

import io.hotfleet.domain.catalog.Catalogue;
import io.hotfleet.planner.policy.Blocks;
import io.hotfleet.planner.progress.RolloutCounts;
import io.hotfleet.planner.ring.RolloutGates;
import io.hotfleet.planner.rollout.Rollout;
import io.hotfleet.planner.rollout.RolloutId;
import io.hotfleet.planner.rollout.RolloutProgress;
import io.hotfleet.planner.state.LiveContext;
import io.hotfleet.planner.state.RolloutStore;
import io.hotfleet.planner.topology.FleetModel;
import io.hotfleet.planner.topology.Topology;
import io.hotfleet.planner.topology.TopologyChange;
import io.hotfleet.planner.unit.Unit;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// What the leader remembers of one fleet from round to round. All of it can be rebuilt from the database, and is
/// discarded after a round that failed.
@NullMarked
public final class FleetMemory {
    /// Raise it when a change of the planner's rules has to be applied to units that are asleep.
    private static final int RULES = 3;

    /// One sweep reads this many units, and the next begins after [#SWEEP_EVERY] at the earliest.
    public static final int SWEEP_UNITS = 200;

    public static final Duration SWEEP_EVERY = Duration.ofSeconds(10);

    private final RolloutCounts counts = new RolloutCounts();
    private final UpdatePilots pilots = new UpdatePilots();
    private final OtherTrials trials = new OtherTrials();
    private final Outages outages = new Outages();
    private @Nullable Inputs inputs;
    private @Nullable Instant sweepAt;
    private int swept;
    private @Nullable FleetModel model;

    /// The topology that the counts and the pilots have followed.
    private Topology followed = Topology.NONE;

    private @Nullable RolloutGates gates;
    private List<Rollout> gated = List.of();
    private final Map<RolloutId, RolloutProgress> kept = new HashMap<>();

    /// @param topology its revision if a new or removed machine can end the wait of others; otherwise 0
    private record Inputs(
            int fleet,
            Catalogue catalogue,
            List<String> products,
            List<Integer> pilotRings,
            Blocks blocks,
            int topology) {}

    /// For a rehearsal, in whose time every round would be due for a sweep.
    public static FleetMemory withoutSweep() {
        FleetMemory memory = new FleetMemory();
        memory.sweepAt = Instant.MAX;
        return memory;
    }

    /// Returns whether units have moved, which makes the context's topology out of date. Only they are counted again.
    boolean promotePilots(LiveContext in, Supplier<List<Rollout>> rollouts) {
        Topology before = in.topology();
        Topology next = pilots.promote(in, rollouts).orElse(null);
        if (next == null) {
            return false;
        }
        followed = next;
        if (before.products().stream().allMatch(product -> in.provingRing(product) == in.provingRing(product, next))) {
            BitSet moved = new BitSet();
            for (int unit = 1; unit <= next.lastUnit(); unit++) {
                moved.set(unit, before.ring(unit) != next.ring(unit) || before.batch(unit) != next.batch(unit));
            }
            counts.moved(before, next, moved);
            trials.moved(moved);
            if (in.policy().hasBatchesOrOrder() || in.policy().installsOtherUpdates()) {
                in.state().saveFingerprint(fingerprint(in, inputs(in, next)));
                in.state()
                        .restraints()
                        .wakeUnits(
                                IntStream.rangeClosed(1, next.lastUnit())
                                        .filter(unit -> moved.get(unit) || counts.isTroubled(unit))
                                        .toArray(),
                                in.minute());
            }
        }
        return true;
    }

    /// Has the units counted again that reports have concerned since the last round. Those have woken them already, but
    /// the rollouts move on before a round reads its due units.
    void followReports(LiveContext in) {
        Topology before = followed;
        followed = in.topology();
        boolean isSameFleet = inputs != null && inputs.fleet() == in.live().number();
        if (isSameFleet && before.revision() == followed.revision() && before.reports() != followed.reports()) {
            TopologyChange change = new TopologyChange(before, followed);
            counts.moved(before, followed, change.units());
            if (change.concernsPilots()) {
                pilots.checkAgain();
            }
        }
    }

    Outages outages() {
        return outages;
    }

    OtherTrials trials() {
        return trials;
    }

    UpdatePilots pilots() {
        return pilots;
    }

    public RolloutCounts counts() {
        return counts;
    }

    /// The gates remember which rollout decides about each offer, so they are kept while they stay the same.
    RolloutGates gates(LiveContext in, Collection<Rollout> rollouts) {
        List<Rollout> now = new ArrayList<>(rollouts);
        if (gates == null || (!now.equals(gated) && !gates.rollouts().equals(in.entries(rollouts)))) {
            gates = in.gates(rollouts);
        }
        gated = now;
        return gates;
    }

    /// Stores a rollout's counts if they have changed, and returns the previous ones.
    Optional<RolloutProgress> keep(RolloutStore store, RolloutId id, RolloutProgress now) {
        Optional<RolloutProgress> before =
                Optional.ofNullable(kept.put(id, now)).or(() -> store.kept(id));
        if (!before.equals(Optional.of(now))) {
            store.keep(id, now);
        }
        return before;
    }

    /// Wakes all units if they were last decided with other releases, known issues, blocks, pilot rings or rules. The
    /// fingerprint is stored with the fleet, so it does not matter which instance or version made the change.
    void wakeIfCatalogueChanged(LiveContext in) {
        if (model != null && model.plan().equals(in.plan()) && model.topology().equals(in.topology())) {
            return;
        }
        model = in.model();
        gates = null;
        Inputs now = inputs(in, in.topology());
        if (!now.equals(inputs)) {
            if (in.state().saveFingerprint(fingerprint(in, now))) {
                in.state().restraints().wakeAll(in.minute());
            }
            inputs = now;
            kept.clear();
        }
    }

    private static Inputs inputs(LiveContext in, Topology topology) {
        return new Inputs(
                in.live().number(),
                in.plan().published(),
                topology.products(),
                topology.products().stream().map(in::provingRing).toList(),
                in.plan().blocks(),
                in.policy().hasBatchesOrOrder() ? topology.revision() : 0);
    }

    private static String fingerprint(LiveContext in, Inputs now) {
        String fingerprint = "%d %08x %s"
                .formatted(
                        RULES,
                        in.plan().catalogue().knownIssues().toString().hashCode(),
                        in.plan().catalogue().sha256(now.products()));
        if (!now.blocks().isEmpty()) {
            fingerprint += " %s %s"
                    .formatted(
                            new TreeSet<>(now.blocks().byKb().keySet()),
                            new TreeSet<>(now.blocks().undone().keySet()));
        }
        if (now.pilotRings().stream().anyMatch(ring -> ring > 0)) {
            fingerprint += " " + now.pilotRings();
        }
        if (now.topology() > 0) {
            fingerprint += " topology " + now.topology();
        }
        return fingerprint;
    }

    /// The units that the sweep looks at in this round; in most rounds none.
    List<Unit> sweep(Topology topology, Instant real) {
        if (sweepAt == null) {
            sweepAt = real.plus(SWEEP_EVERY);
        }
        if (real.isBefore(sweepAt)) {
            return List.of();
        }
        sweepAt = real.plus(SWEEP_EVERY);
        int after = swept < topology.lastUnit() ? swept : 0;
        swept = Math.min(topology.lastUnit(), after + SWEEP_UNITS);
        return IntStream.rangeClosed(after + 1, swept)
                .mapToObj(topology::unit)
                .filter(Objects::nonNull)
                .toList();
    }
}
