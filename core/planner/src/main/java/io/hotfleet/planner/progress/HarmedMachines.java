package io.hotfleet.planner.progress;

import io.hotfleet.planner.cluster.Dependencies;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.restart.RelatedMachines;
import io.hotfleet.planner.ring.HarmedMachine;
import io.hotfleet.planner.rollout.Rollout;
import io.hotfleet.planner.topology.Topology;
import io.hotfleet.planner.unit.Unit;
import io.hotfleet.planner.unit.UnitSnapshot;
import io.hotfleet.planner.wait.Evidence;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/// Keeps the [HarmedMachine]s of one rollout up to date. An entry ends with the machine's evidence, or with an undo. If
/// the machine has left the fleet, it stays until an operator accepts the harm.
@NullMarked
public record HarmedMachines(UnitReader reader, Rollout rollout) {
    /// By the number of the machine.
    ///
    /// @param unhealthy all units that may have evidence
    public Map<Integer, HarmedMachine> among(IntStream unhealthy) {
        if (rollout.state().undoes()) {
            return Map.of();
        }
        Map<Integer, HarmedMachine> found = new HashMap<>(rollout.clearance().harmed());
        found.keySet().removeIf(machine -> reader.in().topology().unitNumberOf(machine) != 0);
        add(unhealthy, found);
        return Map.copyOf(found);
    }

    /// The stored entries, and those of some further units.
    public Map<Integer, HarmedMachine> including(List<Integer> units) {
        Map<Integer, HarmedMachine> found = new HashMap<>(rollout.clearance().harmed());
        if (!rollout.state().undoes() && MachineConcern.isRecent(rollout, reader.minute())) {
            add(units.stream().mapToInt(Integer::intValue), found);
        }
        return Map.copyOf(found);
    }

    private void add(IntStream units, Map<Integer, HarmedMachine> found) {
        Topology topology = reader.in().topology();
        IntStream related = units.filter(unit -> topology.dependencies().hasUnit(unit)
                || topology.unit(unit).cluster()
                || wasRecorded(topology.unit(unit)));
        for (UnitProgress unit : reader.progress(related, rollout)) {
            for (Member member : unit.members()) {
                unit.evidence(member).stream()
                        .filter(evidence -> evidence.blocksPeers()
                                && unit.offer() != null
                                && unit.offer().has(evidence.kb()))
                        .findFirst()
                        .map(evidence -> entry(unit.facts().snapshot().unit(), member, evidence))
                        .filter(entry -> !entry.partners().isEmpty())
                        .ifPresent(entry -> found.put(member.number(), entry));
            }
        }
    }

    private boolean wasRecorded(Unit unit) {
        return unit.members().stream()
                .anyMatch(member -> rollout.clearance().harmed().containsKey(member.number()));
    }

    private HarmedMachine entry(Unit unit, Member member, Evidence evidence) {
        HarmedMachine before = rollout.clearance().harmed().get(member.number());
        Set<Integer> partners = new HashSet<>(before == null ? Set.of() : before.partners());
        unit.members().forEach(peer -> partners.add(peer.number()));
        Dependencies dependencies = reader.in().topology().dependencies();
        Set<Integer> firsts = dependencies.firsts(member.number()).stream()
                .flatMap(List::stream)
                .collect(Collectors.toSet());
        new RelatedMachines(dependencies, this::snapshot)
                .failingWith(unit, member).stream()
                        .filter(place -> !firsts.contains(place.unit()))
                        .forEach(place -> partners.add(place.machine()));
        partners.remove(member.number());
        return new HarmedMachine(member.name(), before == null ? evidence.what() : before.what(), Set.copyOf(partners));
    }

    private UnitSnapshot snapshot(int unit) {
        return reader.in().state().load(new int[] {unit}).getFirst();
    }
}
