package io.hotfleet.planner.memory;

import io.hotfleet.domain.ring.RingAssignment;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.policy.FleetDefinition;
import io.hotfleet.planner.state.MemberStore;
import io.hotfleet.planner.topology.RegisteredMachine;
import io.hotfleet.planner.topology.Roster;
import io.hotfleet.planner.topology.Topology;
import io.hotfleet.planner.topology.TopologyBuilder;
import io.hotfleet.planner.unit.Unit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/// The registered machines, clusters and groups of a live fleet. The topology is rebuilt when it is next read after a
/// change, so registering many machines in a row takes linear time.
final class MemoryRegistry {
    /// The present states of its clusters are in [MemoryUnits].
    final Roster roster = new Roster();

    private final MemoryUnits units;
    private final Map<Integer, Integer> storedRings = new HashMap<>();
    private final Map<Integer, Integer> keptRings = new HashMap<>();
    private FleetDefinition definition;
    private Topology topology = Topology.NONE;
    private String ringBasis = "";
    private NumberTable<Unit> built = new NumberTable<>();
    private int builtRevision;
    private int revision;
    private int ringsRevision;
    private int lastUnit;
    private int lastMachine;

    MemoryRegistry(FleetDefinition definition, MemoryUnits units) {
        this.definition = definition;
        this.units = units;
    }

    /// Takes the topology of another fleet as it is. Nothing can be registered or redefined without its roster.
    void adopt(Topology other) {
        topology = other;
        revision = other.revision();
        ringsRevision = revision - 1;
    }

    /// Takes the members from which the adopted topology was built. The units stay in their rings.
    void adopt(Roster members, MemberStore.Extent extent) {
        roster.machines.putAll(members.machines);
        roster.clusters.putAll(members.clusters);
        roster.groups.putAll(members.groups);
        lastUnit = extent.units();
        lastMachine = extent.machines();
        topology.units().forEach(unit -> keptRings.put(unit.number(), topology.keptRing(unit.number())));
        ringBasis = RingAssignment.basis(definition.policy(), definition.seed());
    }

    void define(FleetDefinition now) {
        definition = now;
        if (now.policy().rings().size() == 1) {
            storedRings.clear();
        }
        revision++;
    }

    MemberStore.Extent extent(long clock) {
        return new MemberStore.Extent(clock, lastUnit, lastMachine);
    }

    void save(Roster.Edit edit) {
        roster.apply(edit);
        lastUnit += edit.newUnits;
        lastMachine += edit.newMachines.size();
        revision++;
    }

    void saveReports(List<RegisteredMachine> machines, Topology next) {
        for (RegisteredMachine machine : machines) {
            roster.machines.put(machine.name(), machine);
            built.put(machine.unit(), null);
        }
        topology = next;
    }

    boolean hasStoredRings() {
        return ringsRevision == revision;
    }

    void remove(Member member, Unit unit) {
        roster.machines.remove(member.name());
        if (unit.members().size() == 1) {
            storedRings.remove(unit.number());
            keptRings.remove(unit.number());
        }
        revision++;
    }

    /// Keeps the units, which a topology builds anew on every call.
    Unit unit(int number) {
        if (builtRevision != revision) {
            built = new NumberTable<>();
            builtRevision = revision;
        }
        Unit unit = built.get(number);
        if (unit == null) {
            unit = topology().unit(number);
            built.put(number, unit);
        }
        return unit;
    }

    int storedRing(int unit) {
        return storedRings.getOrDefault(unit, 0);
    }

    void reassign(Topology next, long minute) {
        for (int unit = 1; unit < built.end(); unit++) {
            if (builtRevision != revision || next.ring(unit) != topology.ring(unit)) {
                built.put(unit, null);
            }
        }
        topology = next;
        revision = next.revision();
        builtRevision = revision;
        saveRings(minute);
    }

    void saveRings(long minute) {
        if (ringsRevision != revision) {
            IntStream.rangeClosed(1, topology().lastUnit())
                    .filter(topology()::hasUnit)
                    .forEach(unit -> {
                        if (storedRing(unit) != topology.ring(unit)) {
                            units.wake(unit, minute);
                        }
                        storedRings.put(unit, topology.ring(unit));
                        keptRings.put(unit, topology.keptRing(unit));
                    });
            ringsRevision = revision;
            ringBasis = RingAssignment.basis(definition.policy(), definition.seed());
        }
    }

    Topology topology() {
        if (topology.revision() != revision) {
            TopologyBuilder builder = new TopologyBuilder(lastMachine, lastUnit);
            roster.describeTo(builder);
            if (ringBasis.equals(RingAssignment.basis(definition.policy(), definition.seed()))) {
                keptRings.forEach(builder::ring);
            }
            topology = builder.build(revision, definition.policy(), definition.seed());
        }
        return topology;
    }
}
