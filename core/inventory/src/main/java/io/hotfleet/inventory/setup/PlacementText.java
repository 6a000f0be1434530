package io.hotfleet.inventory.setup;

import io.hotfleet.domain.cluster.Placement;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/// Placements as a fleet file states them: on each server, and under `failsTogether`.
public final class PlacementText {

    private final List<Placement> placements;
    private final Map<String, Map<String, Object>> byMachine = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

    public PlacementText(List<Placement> placements) {
        this.placements = placements;
        for (Placement placement : placements) {
            if (placement.kind() != Placement.Kind.FAILS_TOGETHER) {
                placement
                        .machines()
                        .forEach(machine -> put(machine, placement.kind().field(), placement.name()));
                placement.staying().forEach(machine -> put(machine, "migrates", false));
            }
        }
    }

    private void put(String machine, String field, Object value) {
        byMachine.computeIfAbsent(machine, absent -> new LinkedHashMap<>()).put(field, value);
    }

    public Map<String, Object> fieldsOf(String machine) {
        return byMachine.getOrDefault(machine, Map.of());
    }

    /// The entries, with only the machines and the witnesses that the file has.
    public List<Map<String, Object>> failsTogether(Set<String> machines, Set<String> clustersWithWitness) {
        List<Map<String, Object>> entries = new ArrayList<>();
        for (Placement placement : placements) {
            List<String> members =
                    placement.machines().stream().filter(machines::contains).toList();
            List<String> witnesses = placement.witnesses().stream()
                    .filter(clustersWithWitness::contains)
                    .toList();
            if (placement.kind() == Placement.Kind.FAILS_TOGETHER && !(members.isEmpty() && witnesses.isEmpty())) {
                entries.add(FleetText.fields(
                        "name",
                        placement.name(),
                        "host",
                        placement.host(),
                        "machines",
                        members.isEmpty() ? null : members,
                        "witnesses",
                        witnesses.isEmpty() ? null : witnesses));
            }
        }
        return entries;
    }
}
