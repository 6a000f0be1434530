package io.hotfleet.planner.ahead;

import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.diagnostic.DiagnosticCode;
import io.hotfleet.domain.fleet.UpdatePlan.Entry;
import io.hotfleet.planner.entitlement.Entitlement;
import io.hotfleet.planner.machine.Mark;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.memory.InMemoryLiveFleet;
import io.hotfleet.planner.memory.VirtualTime;
import io.hotfleet.planner.policy.Offer;
import io.hotfleet.planner.selection.SourceEvidence;
import io.hotfleet.planner.state.LiveContext;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/// Lets the machines of a plan whose eligibility is unknown search for updates. The plan takes the side that costs
/// a restart: in a hotpatch month, their sources offer only the cumulative update.
@NullMarked
final class ComingSearches {
    private final InMemoryLiveFleet fleet;
    private final List<Member> inDoubt;
    private final Set<String> searched = new HashSet<>();

    ComingSearches(InMemoryLiveFleet fleet) {
        this.fleet = fleet;
        LiveContext in = fleet.context();
        this.inDoubt = in.topology()
                .machines()
                .filter(member -> {
                    Entitlement entitlement = in.model().entitlements().latest(member.number(), in.minute());
                    return entitlement != null && entitlement.unknown();
                })
                .toList();
    }

    void schedule(VirtualTime time) {
        LiveContext in = fleet.context();
        Map<String, List<Member>> byProduct = inDoubt.stream().collect(Collectors.groupingBy(Member::product));
        for (Map.Entry<String, List<Member>> product : byProduct.entrySet()) {
            for (Offer offer : in.plan().offers(product.getKey())) {
                if (offer instanceof Offer.Regular month
                        && month.hotpatch() != null
                        && month.cumulative() != null
                        && RunAhead.patchTuesday(month.month().plusMonths(1)) > in.minute()) {
                    long minute =
                            Math.max(in.minute() + 1, month.hotpatch().appears() + SourceEvidence.PATIENCE_MINUTES);
                    time.changeAt(
                            minute,
                            () -> search(
                                    product.getValue(),
                                    month.cumulative().release().kb()));
                }
            }
        }
    }

    /// Empty unless a machine's planned restart rests on that assumption.
    Optional<Diagnostic> warning(List<Entry> entries) {
        Set<String> names = inDoubt.stream().map(Member::name).collect(Collectors.toSet());
        List<String> restarting = entries.stream()
                .filter(entry -> entry.start() != null
                        && entry.restart()
                        && names.contains(entry.name())
                        && searched.contains(entry.kb()))
                .map(Entry::name)
                .distinct()
                .toList();
        return restarting.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        Diagnostic.of(DiagnosticCode.PLAN_ELIGIBILITY_UNKNOWN).about(restarting));
    }

    private void search(List<Member> machines, String cumulative) {
        searched.add(cumulative);
        for (Member member : machines) {
            if (!fleet.node(member.number()).marks().has(Mark.Kind.HOTPATCH_OFFERED)) {
                fleet.search(member, List.of(cumulative));
            }
        }
    }
}
