package io.hotfleet.patch.inventory;

import io.hotfleet.api.ProtectionTotals;
import io.hotfleet.assessment.monthly.ProtectionAssessor;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.patch.planner.store.NodeTallies;
import io.hotfleet.planner.policy.FleetPlan;
import java.util.Map;
import java.util.TreeMap;

/// Counts the protected servers from a fleet's tallies, so that no machine is read.
public final class ProtectionCounter {

    private ProtectionCounter() {}

    public static ProtectionTotals count(
            Map<NodeTallies.Group, NodeTallies.Sums> tallies, FleetPlan plan, long minute) {
        Policy policy = plan.definition().policy();
        ProtectionAssessor assessor = new ProtectionAssessor(Minutes.instant(minute), plan.catalogue(), policy);
        Map<String, Long> counts = new TreeMap<>();
        long overdue = 0;
        for (Map.Entry<NodeTallies.Group, NodeTallies.Sums> tally : tallies.entrySet()) {
            String product = tally.getKey().product();
            String kb = tally.getKey().kb();
            NodeTallies.Sums sums = tally.getValue();
            counts.merge(assessor.of(product, kb, true).name(), sums.failed(), Long::sum);
            counts.merge(assessor.of(product, kb, false).name(), sums.machines() - sums.failed(), Long::sum);
            overdue += assessor.isOverdue(product, kb) ? sums.machines() : 0;
        }
        counts.values().removeIf(count -> count == 0);
        return new ProtectionTotals(counts, policy.hasDeadline() ? overdue : null);
    }
}
