package io.hotfleet.rehearsal.setup;

import io.hotfleet.domain.Assumptions;
import io.hotfleet.domain.apply.GroupProposal;
import io.hotfleet.domain.fleet.PolicySetting;
import io.hotfleet.inventory.Fleet;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/// Preselects the groups that rest on similar names alone, if the engine's plan shows that they cost no window.
final class SimilarNames {
    /// Each takes a plan. The groups that are still in doubt afterwards are only offered.
    private static final int TRIALS_MAX = 3;

    private SimilarNames() {}

    /// Returns all proposals of the fleet.
    ///
    /// @param plans empty if no plan can be made
    static List<GroupProposal> judged(Fleet fleet, Function<Fleet, Optional<ScheduleCheck>> plans) {
        List<GroupProposal> proposals = fleet.provenance().proposedGroups();
        List<GroupProposal> tried = new ArrayList<>(proposals);
        tried.removeIf(one -> !one.lacksAnswer() || one.evidence() != GroupProposal.Evidence.NAMES);
        Optional<ScheduleCheck> without =
                tried.isEmpty() ? Optional.empty() : plans.apply(inLongestMonth(fleet, List.of()));
        Set<GroupProposal> costly = new HashSet<>();
        Set<GroupProposal> free = new HashSet<>();
        for (int trial = 0; trial < TRIALS_MAX && !tried.isEmpty() && free.isEmpty(); trial++) {
            Optional<Set<String>> delayed = without.flatMap(
                    before -> plans.apply(inLongestMonth(fleet, tried)).map(after -> after.laterThanIn(before)));
            if (delayed.isEmpty()) {
                break;
            }
            if (delayed.get().isEmpty()) {
                free.addAll(tried);
            } else {
                costly.addAll(causes(tried, delayed.get()));
                tried.removeAll(costly);
            }
        }
        return proposals.stream()
                .map(one -> free.contains(one) ? one.preselecting() : one)
                .map(one -> costly.contains(one) ? one.costingAWindow() : one)
                .toList();
    }

    /// The coming month may have no update of .NET, so every installation is made as long as if it had one.
    private static Fleet inLongestMonth(Fleet fleet, List<GroupProposal> added) {
        Assumptions usual = fleet.assumptions();
        int seconds =
                usual.cumulativeInstall().seconds() + usual.furtherInstall().seconds();
        return new Fleet(
                fleet.name(),
                fleet.machines(),
                fleet.clusters(),
                Stream.concat(fleet.groups().stream(), added.stream().map(GroupProposal::group))
                        .toList(),
                fleet.failsTogether(),
                usual.with(Map.of("cumulativeInstall", new Assumptions.Span(seconds, false))),
                fleet.statedPolicy().with(PolicySetting.OTHER_UPDATES, null),
                fleet.events(),
                fleet.diagnostics(),
                fleet.inputMessages(),
                fleet.leftOut(),
                fleet.provenance(),
                fleet.scenario());
    }

    /// If no group delays its own members, they end so late that they delay other rings.
    private static List<GroupProposal> causes(List<GroupProposal> tried, Set<String> delayed) {
        List<GroupProposal> direct = tried.stream()
                .filter(one -> !Collections.disjoint(delayed, one.machines()))
                .toList();
        return direct.isEmpty() ? List.copyOf(tried) : direct;
    }
}
