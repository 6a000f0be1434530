package io.hotfleet.patch.inventory;

import io.hotfleet.assessment.monthly.PatchMonth;
import io.hotfleet.assessment.monthly.ProtectionAssessor;
import io.hotfleet.domain.fleet.Protection;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.patch.fleet.LiveTransaction;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.policy.FleetPlan;
import io.hotfleet.planner.progress.ServerStates;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Who is protected according to the monthly report. The history is read only for an update that says nothing by
/// itself, such as a hotpatch for one component.
final class ReportedProtection implements ServerStates.ProtectionRule {
    private static final String EARLIER_UPDATES = """
            select machine, kb_before from history
            where fleet = $1 and at >= $2 and kb_after is not null and kb_before <> ''
              and machine in (select machine from node where fleet = $1 and kb = $3)
            order by machine, seq""";

    private final LiveTransaction in;
    private final FleetPlan plan;
    private final ProtectionAssessor assessor;
    private final int monthBegan;

    /// By the present update, and then by machine.
    private final Map<String, Map<Integer, List<String>>> earlier = new HashMap<>();

    ReportedProtection(LiveTransaction in, FleetPlan plan) {
        Instant now = Minutes.instant(in.minute());
        this.in = in;
        this.plan = plan;
        this.assessor =
                new ProtectionAssessor(now, plan.catalogue(), plan.definition().policy());
        this.monthBegan = (int) Minutes.of(PatchMonth.at(now).start());
    }

    @Override
    public Protection of(Member member, @Nullable String kb) {
        Protection own = assessor.of(member.product(), kb, false);
        if (own != Protection.UNKNOWN
                || kb == null
                || plan.catalogue().find(member.product(), kb).isEmpty()) {
            return own;
        }
        List<String> before = earlier.computeIfAbsent(kb, this::read).getOrDefault(member.number(), List.of());
        return assessor.staysProtected(member.product(), before, kb) ? Protection.PROTECTED : own;
    }

    private Map<Integer, List<String>> read(String kb) {
        Map<Integer, List<String>> found = new HashMap<>();
        in.sql().rows(EARLIER_UPDATES, in.fleet(), monthBegan, kb).forEach(row -> found.computeIfAbsent(
                        row.getInteger(0), _ -> new ArrayList<>())
                .add(row.getString(1)));
        return found;
    }
}
