package io.hotfleet.patch.fleet;

import io.hotfleet.planner.topology.Names;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Number and product by name, of one live fleet's machines up to some number: no number changes or is given twice.
/// A later product is stored in the node's row. Some 30 bytes a machine. For many threads.
final class MachineDirectory {
    private final int fleet;
    private final Names names = new Names();

    /// The numbers of each product's machines, without those that have left.
    private final Map<String, BitSet> products = new LinkedHashMap<>();

    private long usedMs;

    MachineDirectory(int fleet, long nowMs) {
        this.fleet = fleet;
        this.usedMs = nowMs;
    }

    int fleet() {
        return fleet;
    }

    synchronized int last() {
        return names.last();
    }

    synchronized long usedMs() {
        return usedMs;
    }

    /// In order of number; what somebody else has added meanwhile is passed over.
    synchronized void add(NamedMachine machine) {
        if (machine.number() > names.last()) {
            names.add(machine.number(), machine.name());
            products.computeIfAbsent(machine.product(), _ -> new BitSet()).set(machine.number());
        }
    }

    /// All of them, or nothing.
    synchronized Optional<List<NamedMachine>> find(Collection<String> asked, long nowMs) {
        usedMs = nowMs;
        List<NamedMachine> found = new ArrayList<>(asked.size());
        for (String name : asked) {
            int number = names.find(name);
            products.forEach((product, numbers) -> {
                if (numbers.get(number)) {
                    found.add(new NamedMachine(fleet, number, name, product));
                }
            });
        }
        return found.size() == asked.size() ? Optional.of(found) : Optional.empty();
    }

    synchronized void remove(String name) {
        remove(names.find(name));
    }

    synchronized void remove(int number) {
        products.values().forEach(numbers -> numbers.clear(number));
    }
}
