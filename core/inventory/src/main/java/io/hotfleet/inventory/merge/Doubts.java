package io.hotfleet.inventory.merge;

import io.hotfleet.domain.eligibility.Facts;
import io.hotfleet.inventory.Machine;
import io.hotfleet.inventory.fact.Passing;
import io.hotfleet.windows.MachineRole;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// What a person should look at again: facts of a machine that cannot all be true, and words that nobody knows.
final class Doubts {
    private Doubts() {}

    /// One line a reason.
    ///
    /// @param machines equal facts are one instance
    static List<String> of(List<Machine> machines) {
        Map<Facts, List<String>> byFacts = new IdentityHashMap<>();
        Map<String, List<String>> byReason = new TreeMap<>();
        for (Machine machine : machines) {
            for (String reason : byFacts.computeIfAbsent(machine.facts(), Doubts::reasons)) {
                byReason.computeIfAbsent(reason, unused -> new ArrayList<>()).add(machine.name());
            }
        }
        List<String> lines = new ArrayList<>();
        byReason.forEach((reason, names) -> lines.add(reason + ": " + Merge.some(names)));
        return lines;
    }

    private static List<String> reasons(Facts facts) {
        List<String> reasons = new ArrayList<>();
        boolean client = Passing.CLIENT.equals(facts.product());
        if (facts.edition() != null && Passing.isOfClients(facts.edition()) != client) {
            reasons.add("%s has no edition %s, so one of the two is wrong".formatted(facts.product(), facts.edition()));
        }
        if (!client && "arm64".equals(facts.architecture())) {
            reasons.add("Windows Server was released for x64 alone, and a file tells arm64");
        }
        if (client && "wsus".equals(facts.updateSource()) && !"off".equals(facts.policy())) {
            reasons.add("clients get hotpatches from Windows Update by an update policy, never from WSUS, which a file"
                    + " tells as their source: see that the policy takes quality updates from Windows Update");
        }
        if (facts.roles() != null) {
            facts.roles().stream()
                    .filter(role -> !MachineRole.isKnown(role))
                    .map(role -> "nobody knows the role " + role + ", so known issues of updates are not looked up for"
                            + " it; they are for " + String.join(", ", MachineRole.DECIDING))
                    .forEach(reasons::add);
        }
        return reasons;
    }

    /// Whether neither edition nor build tells the product, where nobody names it.
    static boolean isProductAssumed(Facts facts) {
        return facts.product().equals(Passing.PRODUCT) && (facts.edition() == null || facts.build() == null);
    }
}
