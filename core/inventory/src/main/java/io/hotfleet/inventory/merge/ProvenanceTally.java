package io.hotfleet.inventory.merge;

import io.hotfleet.domain.apply.GroupProposal;
import io.hotfleet.domain.eligibility.Fact;
import io.hotfleet.domain.eligibility.Facts;
import io.hotfleet.domain.eligibility.Gate;
import io.hotfleet.domain.eligibility.HotpatchAnswer;
import io.hotfleet.domain.eligibility.Route;
import io.hotfleet.domain.eligibility.Target;
import io.hotfleet.inventory.Provenance;
import io.hotfleet.inventory.RowOutcomes;
import io.hotfleet.inventory.VSphereGuest;
import io.hotfleet.inventory.fact.FactSheet;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/// Collects the [Provenance] of a fleet while its machines are merged.
@NullMarked
final class ProvenanceTally {
    /// Machines that share this are counted together, because a fleet may have a million of them.
    private record Origin(
            List<FactSheet> stated, FactSheet defaults, Facts facts, boolean described, boolean productAssumed) {}

    private final Map<Origin, Integer> machinesByOrigin = new HashMap<>();
    private final Map<String, Target> inAzure = new HashMap<>();
    private final Map<String, VSphereGuest> inVSphere = new HashMap<>();
    private final Set<String> withoutUpdates = new HashSet<>();

    /// @param described whether only fleet files describe the machine, so that omitted facts have passing values
    void addFacts(
            String machine,
            List<FactMerge.Statement> statements,
            Defaults.Block defaults,
            Facts facts,
            boolean described,
            boolean productAssumed) {
        if (!described && isKbAssumed(facts)) {
            withoutUpdates.add(machine);
        }
        boolean omittedFactsPass =
                (described && defaults.passesOmitted()) || defaults.hotpatching() == HotpatchAnswer.YES;
        if (omittedFactsPass || productAssumed || isKbAssumed(facts)) {
            List<FactSheet> stated = omittedFactsPass
                    ? statements.stream().map(FactMerge.Statement::facts).toList()
                    : List.of();
            Origin origin = new Origin(stated, defaults.facts(), facts, described, productAssumed);
            machinesByOrigin.merge(origin, 1, Integer::sum);
        }
    }

    void addResource(String machine, Mentions mentions) {
        Resource only = null;
        for (Mentions.Mention mention : mentions.all()) {
            Resource resource = mention.resource();
            if (resource != null && resource.parent() != null) {
                if (only != null && only.key() != resource.key()) {
                    return;
                }
                only = resource;
            }
        }
        if (only != null) {
            inAzure.put(machine, new Target(machine, only.parent(), only.name()));
        }
    }

    /// A later file wins.
    void addVSphereGuests(InventoryFile file, MachineLookup lookup) {
        file.columns.vSphereGuests.forEach((name, guest) -> {
            List<String> found = lookup.find(name);
            if (found.size() == 1) {
                inVSphere.put(found.getFirst(), guest);
            }
        });
    }

    Provenance provenance(List<InventoryFile> files, Provenance.Stated stated, List<GroupProposal> proposals) {
        Map<Fact, Integer> byFact = new EnumMap<>(Fact.class);
        int machines = 0;
        for (Map.Entry<Origin, Integer> group : machinesByOrigin.entrySet()) {
            Set<Fact> assumed = assumed(group.getKey());
            assumed.forEach(fact -> byFact.merge(fact, group.getValue(), Integer::sum));
            machines += assumed.isEmpty() ? 0 : group.getValue();
        }
        Map<String, RowOutcomes> rows = new HashMap<>();
        files.stream().filter(file -> !file.isFleetFile()).forEach(file -> rows.put(file.name, file.tally.outcomes()));
        rows.values().removeIf(RowOutcomes.NONE::equals);
        return new Provenance(machines, byFact, inAzure, inVSphere, withoutUpdates, stated, proposals, rows);
    }

    /// Only facts that one of the machine's gates reads are counted.
    private static Set<Fact> assumed(Origin origin) {
        Facts facts = origin.facts();
        Set<Fact> assumed = EnumSet.noneOf(Fact.class);
        if (!origin.stated().isEmpty()) {
            FactSheet known = origin.stated().stream()
                    .reduce(FactSheet.EMPTY, (earlier, later) -> later.over(earlier))
                    .over(origin.defaults());
            Route.of(facts).gates().stream().map(Gate::fact).forEach(assumed::add);
            assumed.add(Fact.PRODUCT);
            if (!origin.described()) {
                assumed.retainAll(HotpatchAnswer.YES
                        .facts(facts.product(), /* azureEdition= */ false)
                        .keySet());
            }
            assumed.removeIf(fact -> known.get(fact) != null || facts.isUnknown(fact));
            if (facts.build() != null) {
                assumed.remove(Fact.OS_BUILD);
            }
        }
        if (origin.productAssumed()) {
            assumed.add(Fact.PRODUCT);
        }
        if (isKbAssumed(facts) && !facts.isProductOpen()) {
            assumed.add(Fact.KB);
        }
        return assumed;
    }

    private static boolean isKbAssumed(Facts facts) {
        return facts.kb() == null && facts.installed() == null;
    }
}
