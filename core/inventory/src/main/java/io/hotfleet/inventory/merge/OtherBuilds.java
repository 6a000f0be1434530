package io.hotfleet.inventory.merge;

import io.hotfleet.domain.eligibility.Facts;
import io.hotfleet.windows.WindowsBuild;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Machines that are said to be of a product that their build is none of.
final class OtherBuilds {
    private final Map<String, List<String>> byReason = new TreeMap<>();

    private final Unjudged unjudged;

    OtherBuilds(Unjudged unjudged) {
        this.unjudged = unjudged;
    }

    boolean has(String machine, Facts facts) {
        if (facts.build() == null) {
            return false;
        }
        int base = Integer.parseInt(facts.build().split("\\.")[0]);
        if (WindowsBuild.fits(facts.product(), base)) {
            return false;
        }
        String reason = "%s (build %s) is none of %s, as a file has it"
                .formatted(WindowsBuild.name(base), facts.build(), facts.product());
        byReason.computeIfAbsent(reason, unused -> new ArrayList<>()).add(machine);
        unjudged.machine(machine, reason);
        return true;
    }

    List<String> remarks() {
        List<String> remarks = new ArrayList<>();
        byReason.forEach((reason, machines) -> remarks.add("left out, " + reason + ": " + Merge.some(machines)));
        return remarks;
    }
}
