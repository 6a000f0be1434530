package io.hotfleet.planner.topology;

import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.ring.RingUnit;
import io.hotfleet.planner.cluster.Dependencies;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.function.IntFunction;
import java.util.function.IntUnaryOperator;
import org.jspecify.annotations.NullMarked;

/// A topology's units in order of number. They are created on demand, because a fleet may have a million.
@NullMarked
final class RingUnits extends AbstractList<RingUnit> {
    private final Topology.Machines machines;
    private final Topology.Units units;
    private final Policy policy;
    private final IntUnaryOperator kept;
    private final IntFunction<RingUnit.Takes> takes;
    private final int[] numbers;

    /// @param kept by unit number
    /// @param takes by machine number
    RingUnits(
            Topology.Machines machines,
            Topology.Units units,
            Policy policy,
            IntUnaryOperator kept,
            IntFunction<RingUnit.Takes> takes) {
        this.machines = machines;
        this.units = units;
        this.policy = policy;
        this.kept = kept;
        this.takes = takes;
        this.numbers = units.numbers().toArray();
    }

    @Override
    public int size() {
        return numbers.length;
    }

    @Override
    public RingUnit get(int position) {
        int unit = numbers[position];
        List<RingUnit.Server> servers = new ArrayList<>(1);
        boolean canRestart = false;
        for (int i = units.starts()[unit]; i < units.starts()[unit + 1]; i++) {
            int machine = units.members()[i];
            canRestart |= !machines.hosts().isHeld(machine);
            servers.add(machines.server(machine, policy, takes.apply(machine)));
        }
        boolean cluster = units.clusters().has(unit);
        return new RingUnit(
                        cluster ? units.clusters().of(unit) : servers.getFirst().name(),
                        cluster,
                        servers,
                        units.windows().get(units.windowOf()[unit]),
                        kept.applyAsInt(unit),
                        canRestart)
                .sparing(machines.controllers());
    }

    /// The machines of the units at these positions.
    List<Dependencies.Place> places(BitSet positions) {
        return positions.stream()
                .mapToObj(position -> numbers[position])
                .flatMap(unit -> Arrays.stream(units.members(), units.starts()[unit], units.starts()[unit + 1])
                        .mapToObj(machine -> new Dependencies.Place(machine, unit)))
                .toList();
    }
}
