package io.hotfleet.refresh;

import io.hotfleet.domain.eligibility.Facts;
import io.hotfleet.inventory.FactChanges;
import io.hotfleet.inventory.Machine;
import io.hotfleet.simulator.client.Licensing.FactChange;
import io.hotfleet.simulator.client.Licensing.KnownMachine;
import io.hotfleet.simulator.client.Licensing.MachineFacts;
import io.hotfleet.windows.HostNames;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/// What one look at Azure changes in a live fleet. What only a machine can tell, such as VBS, stays as it was told.
///
/// @param ambiguous machines of Azure that are passed over, as their names do not tell which of the fleet they are
record Refresh(List<MachineFacts> added, List<FactChange> changed, List<String> ambiguous) {
    private static final String UNKNOWN = "unknown";
    /// Nobody but Azure knows these, so they become unknown when it no longer tells them.
    private static final Map<String, Function<Facts, Object>> AZURES_OWN = Map.of(
            "arc",
            Facts::arc,
            "subscription",
            Facts::subscription,
            "licence",
            Facts::licence,
            "optIn",
            Facts::optIn,
            "patchMode",
            Facts::patchMode,
            "extension",
            Facts::extension,
            "image",
            Facts::image);
    private static final Map<String, Function<Facts, Object>> SHARED = Map.of(
            "edition",
            Facts::edition,
            "platform",
            Facts::platform,
            "installOption",
            Facts::installOption,
            "firmware",
            Facts::firmware,
            "cores",
            Facts::cores);
    private static final Map<String, Function<Facts, Object>> OF_THE_BUILD =
            Map.of("product", Facts::product, "build", Facts::build, "osBuild", Facts::osBuild);

    static Refresh of(List<Machine> inAzure, List<KnownMachine> inFleet) {
        Map<String, KnownMachine> unseen = new TreeMap<>();
        inFleet.forEach(known -> unseen.put(known.machine(), known));
        HostNames fleetNames = new HostNames(unseen.keySet());
        HostNames azureNames = new HostNames(inAzure.stream().map(Machine::name).toList());
        Refresh refresh = new Refresh(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        for (Machine machine : inAzure) {
            List<String> candidates = fleetNames.candidates(machine.name()).stream()
                    .filter(name -> azureNames.candidates(name).contains(machine.name()))
                    .toList();
            if (candidates.isEmpty()) {
                refresh.added.add(new MachineFacts(machine.name(), null, machine.facts()));
            } else if (candidates.size() == 1
                    && azureNames.find(candidates.getFirst()).isPresent()) {
                KnownMachine known = unseen.remove(candidates.getFirst());
                refresh.change(known, told(machine.facts(), known));
            } else {
                refresh.ambiguous.add(machine.name());
            }
        }
        unseen.values().forEach(known -> refresh.change(known, Map.of()));
        return refresh;
    }

    private static Map<String, Object> told(Facts facts, KnownMachine known) {
        Map<String, Function<Facts, Object>> taken = new HashMap<>(AZURES_OWN);
        taken.putAll(SHARED);
        // Azure's build lags behind that which the machine itself reports.
        if (Arrays.compare(numbers(facts.build()), numbers(known.facts().get("build"))) > 0) {
            taken.putAll(OF_THE_BUILD);
        }
        Map<String, Object> told = new HashMap<>();
        taken.forEach((fact, read) -> told.computeIfAbsent(fact, _ -> read.apply(facts)));
        return told;
    }

    private static int[] numbers(Object build) {
        return build == null
                ? new int[0]
                : Stream.of(build.toString().split("\\."))
                        .mapToInt(Integer::parseInt)
                        .toArray();
    }

    private void change(KnownMachine known, Map<String, Object> told) {
        Map<String, Object> changes = new TreeMap<>(told);
        AZURES_OWN.keySet().forEach(fact -> changes.putIfAbsent(fact, UNKNOWN));
        changes.entrySet().removeIf(fact -> fact.getValue().equals(known.facts().getOrDefault(fact.getKey(), UNKNOWN)));
        if (!changes.isEmpty()) {
            changed.add(new FactChange(known.machine(), null, FactChanges.fromJson(changes)));
        }
    }
}
