package io.hotfleet.planner.ahead;

import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.diagnostic.DiagnosticCode;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.UpdatePlan.Entry;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.ring.MonthFit;
import io.hotfleet.planner.ring.RolloutGates;
import io.hotfleet.planner.state.LiveContext;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;

/// Names the machines for which a plan has shortened a soak that the policy omits, or has no room for .NET.
@NullMarked
record SoakWarnings(LiveContext in) {

    /// @param timed the installations that have a time
    List<Diagnostic> of(List<Entry> timed) {
        Policy policy = in.policy();
        RolloutGates gates = in.gates(List.of());
        Map<String, Long> firstPilotDone = new HashMap<>();
        for (Entry entry : timed) {
            if (policy.omitsPilotSoak() && entry.ring().equals(policy.ringName(policy.lastPilotRing()))) {
                firstPilotDone.merge(entry.rollout(), Minutes.of(Objects.requireNonNull(entry.end())), Math::min);
            }
        }
        Set<String> shortened = new TreeSet<>();
        Set<String> untried = new TreeSet<>();
        Set<String> hurriedPartners = new TreeSet<>();
        Set<String> withoutOthers = new TreeSet<>();
        for (Entry entry : timed) {
            Member member = in.topology().find(entry.name()).orElseThrow();
            int unit = in.topology().unitNumberOf(member.number());
            long start = Minutes.of(Objects.requireNonNull(entry.start()));
            Long pilotDone = firstPilotDone.get(entry.rollout());
            if (pilotDone != null && !policy.isPilotRing(in.topology().ring(unit))) {
                boolean skipsPilots =
                        policy.hasDefaultRings() && gates.fitAt(start).cannotWait(unit, member, entry.restart());
                if (skipsPilots || start < pilotDone + MonthFit.SHORTEST_SOAK_MINUTES) {
                    untried.add(entry.name());
                } else if (start < pilotDone + Policy.PILOT_SOAK_MINUTES) {
                    shortened.add(entry.name());
                }
            }
            if (entry.restart() && policy.installsOtherUpdates() && !gates.hasRoomForOthers(unit, start)) {
                withoutOthers.add(entry.name());
            }
            boolean hasPartners = in.topology().isClustered(member.number())
                    || !in.topology()
                            .dependencies()
                            .serviceMap()
                            .servicesOf(member.number())
                            .isEmpty();
            if (hasPartners && gates.clusterSoak(policy, unit, entry.restart(), start) < policy.clusterSoak()) {
                hurriedPartners.add(entry.name());
            }
        }
        List<Diagnostic> found = new ArrayList<>();
        add(DiagnosticCode.PLAN_NO_SOAK_FITS, untried, found);
        add(DiagnosticCode.PLAN_OMITS_OTHER_UPDATES, withoutOthers, found);
        add(DiagnosticCode.PLAN_CLUSTER_SOAK_SHORTENED, hurriedPartners, found);
        add(DiagnosticCode.PLAN_SOAK_SHORTENED, shortened, found);
        return found;
    }

    private static void add(DiagnosticCode code, Set<String> machines, List<Diagnostic> found) {
        if (!machines.isEmpty()) {
            found.add(Diagnostic.of(code).about(machines));
        }
    }
}
