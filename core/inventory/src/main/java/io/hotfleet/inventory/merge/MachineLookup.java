package io.hotfleet.inventory.merge;

import io.hotfleet.inventory.document.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/// Finds the machines that a reference means, such as a group's member or a witness's host. Case does not matter, and
/// a short name and a fully qualified one match in both directions.
@NullMarked
final class MachineLookup {
    private final NameIndex names;
    private final Map<String, Mentions> machines;
    private final Set<String> excluded;
    private final Unheard unheard;

    /// @param machines by their key in `names`
    /// @param excluded the keys of machines that the files name but that are not in the fleet
    MachineLookup(NameIndex names, Map<String, Mentions> machines, Set<String> excluded, Unheard unheard) {
        this.names = names;
        this.machines = machines;
        this.excluded = excluded;
        this.unheard = unheard;
    }

    /// The fleet's names of the machines; several if the name is ambiguous.
    List<String> find(String name) {
        List<Mentions> found = mentions(name);
        return found.size() == 1
                ? List.of(found.getFirst().displayName(names))
                : found.stream().map(one -> one.displayName(names)).toList();
    }

    /// Whether the files name a machine that is not in the fleet, or a file or row that may name it was unreadable.
    boolean isExcluded(String name) {
        return keys(name).stream().anyMatch(excluded::contains) || unheard.mayDescribe(name);
    }

    /// Whether the exported list of a cluster's nodes is all that is known of the machine.
    boolean isOnlyListedAsNode(String name) {
        return mentions(name).stream()
                .flatMap(one -> one.all().stream())
                .allMatch(one -> one.measured() && one.machine().cluster() != null);
    }

    /// Whether no table or export has the machine.
    boolean isOnlyInFleetFiles(String name) {
        return mentions(name).stream()
                .flatMap(one -> one.all().stream())
                .allMatch(one -> one.file().kind == InventoryFile.Kind.FLEET_FILE);
    }

    /// The machine's DNS domain in lower case; empty if no file specifies it.
    String domain(String name) {
        List<Mentions> found = names.hasDomains() ? mentions(name) : List.of();
        String key = found.isEmpty() ? "" : found.getFirst().key;
        return key.contains(".") ? key.substring(key.indexOf('.') + 1) : "";
    }

    /// The end of a message that names the machine with the nearest spelling; empty if none is near.
    String suggestion(String name) {
        return Value.suggestion(name, names());
    }

    /// The fleet's names of all machines.
    List<String> names() {
        return machines.values().stream().map(one -> one.displayName(names)).toList();
    }

    /// Runs for every row of some columns, so it uses no stream.
    private List<Mentions> mentions(String name) {
        List<Mentions> found = new ArrayList<>(1);
        for (String key : keys(name)) {
            Mentions machine = machines.get(key);
            if (machine != null) {
                found.add(machine);
            }
        }
        return found;
    }

    private List<String> keys(String name) {
        String lower = NameIndex.lower(name);
        int dot = lower.indexOf('.');
        if (dot < 0) {
            return names.candidates(lower);
        }
        // A key without a domain belongs to a machine whose domain no file specifies.
        boolean known = machines.containsKey(lower) || excluded.contains(lower);
        return List.of(known ? lower : lower.substring(0, dot));
    }
}
