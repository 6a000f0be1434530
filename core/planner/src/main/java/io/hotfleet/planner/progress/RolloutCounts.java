package io.hotfleet.planner.progress;

import io.hotfleet.domain.catalog.Catalogue;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.policy.Blocks;
import io.hotfleet.planner.policy.FleetDefinition;
import io.hotfleet.planner.policy.Offer;
import io.hotfleet.planner.rollout.Rollout;
import io.hotfleet.planner.rollout.RolloutId;
import io.hotfleet.planner.rollout.RolloutProgress;
import io.hotfleet.planner.rollout.RolloutState;
import io.hotfleet.planner.topology.Topology;
import io.hotfleet.planner.unit.UnitState;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/// How far the rollouts of one fleet are, as its leader remembers it: a round counts the units that have changed, not
/// all. Everything is counted anew where machines, rings or releases are others than before.
public final class RolloutCounts {
    private static final int UNITS_ONCE = 1_000;

    private final Map<RolloutId, RolloutCount> counts = new HashMap<>();
    private final BitSet changed = new BitSet();
    private final Map<String, Integer> versions = new HashMap<>();
    private final AlikeUnits alike = new AlikeUnits();
    private final BitSet troubled = new BitSet();
    private final BitSet heldOrBusy = new BitSet();
    private final BitSet usual = new BitSet();
    private boolean hasNews;

    /// They include the releases that have no rollout yet, whose counts would otherwise be built again in every round.
    private List<Rollout> lastCounted = List.of();

    private Basis basis;
    private int generation;

    /// What the counts hold for, as counts of changes; of the catalogue, itself.
    private record Basis(
            int fleet,
            FleetDefinition definition,
            Catalogue catalogue,
            int topology,
            List<RolloutId> aborted,
            long apart,
            Blocks blocks) {}

    /// A unit of which something may be other than when it was counted.
    public void changed(int unit) {
        changed.set(unit);
    }

    /// A copy of the units that have changed since the last count. After a round, those that it has looked at.
    public BitSet uncounted() {
        return (BitSet) changed.clone();
    }

    /// A change of machines, rings or releases invalidates all counts.
    /// So does an aborted rollout, because a machine is not offered hotpatches without their baseline, and a
    /// cumulative update with its own rollout, which takes machines from its month.
    public void forgetIfOutdated(UnitReader reader, Collection<Rollout> rollouts) {
        List<RolloutId> aborted = new ArrayList<>();
        int apart = 0;
        for (Rollout rollout : rollouts) {
            if (rollout.state() instanceof RolloutState.Aborted) {
                aborted.add(rollout.key().id());
            }
            apart += rollout.key().kb() != null
                            && rollout.offer(reader.plan())
                                    .filter(Offer::isApart)
                                    .isPresent()
                    ? 1
                    : 0;
        }
        Topology topology = reader.in().topology();
        Basis now = new Basis(
                reader.in().live().number(),
                reader.plan().definition(),
                reader.plan().published(),
                topology.revision(),
                aborted,
                apart,
                reader.plan().blocks());
        if (!now.equals(basis)) {
            counts.clear();
            generation++;
            basis = now;
        }
    }

    /// Keeps the counts valid for the next topology, in which these units have another ring, batch or reported facts.
    public void moved(Topology before, Topology next, BitSet units) {
        if (basis != null && basis.topology == before.revision()) {
            basis = new Basis(
                    basis.fleet,
                    basis.definition,
                    basis.catalogue,
                    next.revision(),
                    basis.aborted,
                    basis.apart,
                    basis.blocks);
            counts.values().forEach(count -> units.stream().forEach(unit -> count.remove(unit, before.batch(unit))));
            changed.or(units);
        }
    }

    /// Brings the counts of some rollouts up to date, and forgets all others.
    public void count(UnitReader reader, List<Rollout> rollouts) {
        lastCounted = rollouts;
        Topology topology = reader.in().topology();
        List<RolloutId> ids = new ArrayList<>();
        List<Rollout> counted = new ArrayList<>();
        List<Rollout> fresh = new ArrayList<>();
        for (Rollout rollout : rollouts) {
            ids.add(rollout.key().id());
            (counts.containsKey(rollout.key().id()) ? counted : fresh).add(rollout);
        }
        if (counted.size() < counts.size()) {
            counts.keySet().retainAll(ids);
        }
        int[] units = changed.stream().toArray();
        for (int from = 0; from < units.length; from += UNITS_ONCE) {
            add(reader, counted, Arrays.stream(units, from, Math.min(units.length, from + UNITS_ONCE)));
        }
        changed.clear();
        fresh.forEach(rollout -> counts.put(rollout.key().id(), new RolloutCount(topology.lastUnit())));
        for (int from = 1; from <= topology.lastUnit() && !fresh.isEmpty(); from += UNITS_ONCE) {
            add(reader, fresh, IntStream.rangeClosed(from, Math.min(topology.lastUnit(), from + UNITS_ONCE - 1)));
        }
    }

    /// Counts the changed units for the rollouts of the last count. Returns false if all of them are untroubled and
    /// have the same updates to install as before, so that at most their commands and turns have changed.
    public boolean countFindsNews(UnitReader reader) {
        hasNews = false;
        count(reader, lastCounted);
        return hasNews;
    }

    private boolean isUnchanged(UnitReader.Facts unit) {
        for (Node node : unit.snapshot().nodes()) {
            if (!alike.isUnchanged(node.machine())) {
                return false;
            }
        }
        return true;
    }

    /// Forgets all counts if an operator has changed a rollout since [#written], because that may have changed
    /// machines.
    public void forgetIfSteered(Collection<Rollout> stored) {
        for (Rollout rollout : stored) {
            Integer known = versions.put(rollout.key().id().value(), rollout.version());
            if (known != null && known != rollout.version()) {
                counts.clear();
                generation++;
            }
        }
    }

    /// Grows whenever all counts are forgotten.
    public int generation() {
        return generation;
    }

    public void written(Rollout rollout) {
        versions.put(rollout.key().id().value(), rollout.version());
    }

    /// Counts the unhealthy machines again, after a change of the rollout that may have ended their watch.
    public void recountUnhealthy(UnitReader reader, Rollout rollout) {
        if (of(rollout).progress().total().unhealthy() > 0) {
            recount(reader, rollout, tally -> tally.unhealthy() > 0);
        }
    }

    public void recount(UnitReader reader, Rollout rollout, Predicate<RolloutProgress.Ring> which) {
        add(reader, List.of(rollout), of(rollout).units(which));
    }

    public boolean has(Rollout rollout) {
        return counts.containsKey(rollout.key().id());
    }

    /// Whether the unit had an obstacle, a command or an unusual machine when it was last counted, or has
    /// changed since.
    public boolean isTroubled(int unit) {
        return troubled.get(unit) || changed.get(unit);
    }

    /// The same without unusual machines.
    public boolean isHeldOrBusy(int unit) {
        return heldOrBusy.get(unit) || changed.get(unit);
    }

    /// Of a rollout that has been counted.
    public RolloutCount of(Rollout rollout) {
        return counts.get(rollout.key().id());
    }

    private void add(UnitReader reader, List<Rollout> rollouts, IntStream units) {
        List<UnitReader.Facts> read = rollouts.isEmpty() ? List.of() : reader.read(units);
        if (read.isEmpty()) {
            return;
        }
        alike.prepare(reader, rollouts);
        IntPredicate unchanged = alike::isUnchanged;
        RolloutCount[] own = rollouts.stream().map(this::of).toArray(RolloutCount[]::new);
        Offer[] offers = rollouts.stream()
                .map(rollout -> rollout.offer(reader.plan()).orElse(null))
                .toArray(Offer[]::new);
        for (UnitReader.Facts unit : read) {
            RolloutProgress.Ring[] known = alike.of(reader, unit, own.length);
            UnitState state = unit.snapshot().state();
            hasNews |= known == null || !usual.get(state.unit()) || !isUnchanged(unit);
            usual.set(state.unit(), known != null);
            troubled.set(state.unit(), known == null || unit.held() != null || state.open() != null);
            heldOrBusy.set(state.unit(), unit.held() != null || state.open() != null);
            for (int i = 0; i < own.length; i++) {
                Rollout rollout = rollouts.get(i);
                if (unit.snapshot().unit().hasProduct(rollout.key().product())) {

                    RolloutProgress.Ring tally = own[i].put(
                            new UnitProgress(reader, unit, rollout, offers[i]),
                            known == null ? null : known[i],
                            unchanged);
                    if (known != null) {
                        known[i] = tally;
                    }
                }
            }
        }
    }
}
