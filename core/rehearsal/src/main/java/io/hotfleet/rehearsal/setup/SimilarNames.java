package io.hotfleet.rehearsal.setup;

import io.hotfleet.domain.apply.GroupProposal;
import io.hotfleet.inventory.Fleet;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Preselects the groups that rest on similar names alone, if the engine's plans show that they cost no window.
final class SimilarNames {
    /// Each takes the plans of a year. The groups that are still in doubt afterwards are only offered.
    private static final int TRIALS_MAX = 3;

    private SimilarNames() {}

    /// Returns all proposals of the fleet.
    static List<GroupProposal> judged(ScheduleCheck without, FleetSetup.Context context) {
        Fleet fleet = without.fleet();
        List<GroupProposal> proposals = fleet.provenance().proposedGroups();
        List<GroupProposal> tried = new ArrayList<>(proposals);
        tried.removeIf(one -> !one.lacksAnswer() || one.evidence() != GroupProposal.Evidence.NAMES);
        Set<GroupProposal> costly = new HashSet<>();
        Set<GroupProposal> free = new HashSet<>();
        for (int trial = 0; trial < TRIALS_MAX && !tried.isEmpty() && free.isEmpty(); trial++) {
            Set<String> delayed = new ScheduleCheck(with(fleet, tried), context)
                    .costsAgainst(() -> without)
                    .flatMap(cost -> cost.servers().stream())
                    .collect(Collectors.toSet());
            if (without.isInterrupted()) {
                break;
            }
            if (delayed.isEmpty()) {
                free.addAll(tried);
            } else {
                costly.addAll(causes(tried, delayed));
                tried.removeAll(costly);
            }
        }
        return proposals.stream()
                .map(one -> free.contains(one) ? one.preselecting() : one)
                .map(one -> costly.contains(one) ? one.costingAWindow() : one)
                .toList();
    }

    private static Fleet with(Fleet fleet, List<GroupProposal> added) {
        return new Fleet(
                fleet.name(),
                fleet.machines(),
                fleet.clusters(),
                Stream.concat(fleet.groups().stream(), added.stream().map(GroupProposal::group))
                        .toList(),
                fleet.failsTogether(),
                fleet.assumptions(),
                fleet.statedPolicy(),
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
