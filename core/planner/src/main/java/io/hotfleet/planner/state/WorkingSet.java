package io.hotfleet.planner.state;

import io.hotfleet.planner.cluster.Dependencies;
import io.hotfleet.planner.restart.RelatedMachines;
import io.hotfleet.planner.topology.Topology;
import io.hotfleet.planner.unit.Unit;
import io.hotfleet.planner.unit.UnitSnapshot;
import io.hotfleet.planner.unit.UnitSource;
import io.hotfleet.planner.unit.UnitStore;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/// The units that one step or round has in hand, and which of them it has changed.
@NullMarked
public final class WorkingSet implements UnitSource {
    /// No further due units are loaded once this many are in hand.
    public static final int UNITS_MAX = 1_000;

    /// The most decisions that one unit takes in one step or round.
    public static final int DECISIONS_MAX = 1_000;

    private static final Comparator<Slot> BY_NUMBER = (one, other) -> Integer.compare(one.number, other.number);

    private static final Comparator<UnitSnapshot> BY_NAME =
            (one, other) -> one.unit().name().compareTo(other.unit().name());

    private final UnitStore state;
    private final Topology topology;
    private final int unitsMax;
    private final Map<Integer, Slot> byNumber = new HashMap<>();
    private final List<Slot> slots = new ArrayList<>();
    private boolean isSorted = true;

    private static final class Slot {
        final int number;
        UnitSnapshot stored;
        UnitSnapshot now;

        Slot(UnitSnapshot loaded) {
            number = loaded.unit().number();
            stored = loaded;
            now = loaded;
        }
    }

    public WorkingSet(UnitStore state, Topology topology) {
        this(state, topology, UNITS_MAX);
    }

    public WorkingSet(UnitStore state, Topology topology, int unitsMax) {
        this.unitsMax = unitsMax;
        this.state = state;
        this.topology = topology;
    }

    public boolean has(Unit unit) {
        return byNumber.containsKey(unit.number());
    }

    public boolean has(int unit) {
        return byNumber.containsKey(unit);
    }

    /// A unit that is in hand.
    public UnitSnapshot of(Unit unit) {
        return slot(unit.number()).now;
    }

    /// The unit of a machine whose unit is in hand.
    public UnitSnapshot ofMachine(int machine) {
        return slot(topology.unitNumberOf(machine)).now;
    }

    /// Loads the unit if it is not in hand.
    @Override
    public UnitSnapshot unit(int number) {
        if (!byNumber.containsKey(number)) {
            load(new int[] {number});
        }
        return slot(number).now;
    }

    @Override
    public void prefetch(Collection<Integer> numbers) {
        load(numbers.stream().mapToInt(Integer::intValue).toArray());
    }

    /// The order in which units are decided: by name, then those with related machines in their turn.
    public Comparator<UnitSnapshot> decisionOrder() {
        Dependencies dependencies = topology.dependencies();
        if (dependencies.isEmpty()) {
            return BY_NAME;
        }
        return (one, other) -> {
            boolean related = dependencies.hasUnit(one.unit().number());
            if (related != dependencies.hasUnit(other.unit().number())) {
                return related ? 1 : -1;
            }
            return (related ? RelatedMachines.BY_TURN : BY_NAME).compare(one, other);
        };
    }

    /// A copy, in order of number.
    public List<UnitSnapshot> snapshots() {
        List<UnitSnapshot> snapshots = new ArrayList<>(slots.size());
        for (Slot slot : inOrder()) {
            snapshots.add(slot.now);
        }
        return snapshots;
    }

    public Set<Integer> numbers() {
        return Collections.unmodifiableSet(byNumber.keySet());
    }

    /// How many more due units may be loaded.
    public int room() {
        return Math.max(0, unitsMax - slots.size());
    }

    /// Replaces a unit that is in hand.
    public void put(UnitSnapshot snapshot) {
        slot(snapshot.unit().number()).now = snapshot;
    }

    /// Loads those of the units that are not in hand.
    public void load(List<Unit> units) {
        load(units.stream().mapToInt(Unit::number).toArray());
    }

    public void load(int[] units) {
        int[] missing = units.clone();
        Arrays.sort(missing);
        int count = 0;
        for (int unit : missing) {
            if ((count == 0 || missing[count - 1] != unit) && !byNumber.containsKey(unit)) {
                missing[count++] = unit;
            }
        }
        if (count > 0) {
            add(state.load(Arrays.copyOf(missing, count)));
        }
    }

    /// Takes units that were just loaded and are not in hand yet.
    public void add(List<UnitSnapshot> loaded) {
        for (UnitSnapshot snapshot : loaded) {
            Slot slot = new Slot(snapshot);
            if (byNumber.putIfAbsent(slot.number, slot) != null) {
                throw new IllegalStateException("Unit " + slot.number + " was loaded twice");
            }
            slots.add(slot);
        }
        isSorted &= loaded.isEmpty();
    }

    /// Sorting waits until the order is needed, because units are often loaded one by one.
    private List<Slot> inOrder() {
        if (!isSorted) {
            slots.sort(BY_NUMBER);
            isSorted = true;
        }
        return slots;
    }

    /// Saves the units that were replaced since they were loaded or last saved.
    @SuppressWarnings("ReferenceEquality") // an untouched unit is still the instance that was loaded
    public void save() {
        List<UnitStore.Change> changes = new ArrayList<>(slots.size());
        for (Slot slot : inOrder()) {
            if (slot.now != slot.stored) {
                changes.add(new UnitStore.Change(slot.stored, slot.now));
                slot.stored = slot.now;
            }
        }
        state.saveUnits(changes);
    }

    private Slot slot(int unit) {
        Slot slot = byNumber.get(unit);
        if (slot == null) {
            throw new IllegalArgumentException("Unit " + unit + " is not loaded");
        }
        return slot;
    }
}
