package io.hotfleet.patch.inventory;

import io.hotfleet.api.ProtectionTotals;
import io.hotfleet.assessment.monthly.ProtectionAssessor;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.patch.planner.store.NodeTallies;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.policy.FleetPlan;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Counts the protected servers from a fleet's tallies, so that no machine is read.
public final class ProtectionCounter {
    private final ProtectionAssessor assessor;
    private final Map<String, Long> counts = new TreeMap<>();
    private long overdue;

    private ProtectionCounter(ProtectionAssessor assessor) {
        this.assessor = assessor;
    }

    public static ProtectionTotals count(
            Map<NodeTallies.Group, NodeTallies.Sums> tallies, FleetPlan plan, long minute) {
        Policy policy = plan.definition().policy();
        ProtectionCounter counter =
                new ProtectionCounter(new ProtectionAssessor(Minutes.instant(minute), plan.catalogue(), policy));
        tallies.forEach((group, sums) -> {
            long withoutVbs = sums.withoutVbs();
            long failedWithoutVbs = sums.failedWithoutVbs();
            counter.add(group.product(), group.kb(), sums.machines() - withoutVbs, sums.failed() - failedWithoutVbs);
            counter.add(
                    group.product(),
                    Node.Memory.ofVbs("off").inEffect(plan.catalogue(), group.product(), group.kb()),
                    withoutVbs,
                    failedWithoutVbs);
        });
        counter.counts.values().removeIf(count -> count == 0);
        return new ProtectionTotals(counter.counts, policy.hasDeadline() ? counter.overdue : null);
    }

    private void add(String product, @Nullable String inEffect, long machines, long failed) {
        counts.merge(assessor.of(product, inEffect, true).name(), failed, Long::sum);
        counts.merge(assessor.of(product, inEffect, false).name(), machines - failed, Long::sum);
        overdue += assessor.isOverdue(product, inEffect) ? machines : 0;
    }
}
