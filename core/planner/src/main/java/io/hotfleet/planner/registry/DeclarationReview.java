package io.hotfleet.planner.registry;

import io.hotfleet.domain.apply.Change;
import io.hotfleet.domain.apply.ChangeWords;
import io.hotfleet.domain.apply.Review;
import io.hotfleet.domain.fleet.FleetProblem.Text;
import io.hotfleet.domain.message.ChangeText;
import io.hotfleet.domain.message.CommonText;
import io.hotfleet.domain.message.Message;
import io.hotfleet.planner.restart.FleetHold;
import io.hotfleet.planner.topology.Roster;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Finds what a person should confirm before a declaration is applied.
///
/// @param before the fleet's policy and members without the declaration
record DeclarationReview(
        FleetSettings before,
        FleetSettings after,
        List<FleetHold> holds,
        Successions successions,
        List<ThreeWayMerge.Conflict> conflicts,
        boolean isPartial) {

    /// Of each field, and of those that stay and those that do not.
    private static final int CONFLICTS_MAX = 100;
    /// The further edits of a field that are overwritten share one risk.
    private static final int RISKS_MAX = 5;

    Review review(List<Change> difference) {
        LostProtections lost = new LostProtections(
                before,
                after,
                holds.stream().map(hold -> successions.moved(hold).orElse(hold)).toList(),
                successions::present);
        List<Text> risks = before.roster().machines.isEmpty()
                ? List.of()
                : Stream.of(lost.all(), releasedBySuccessors(), newRings(), overwrittenEdits())
                        .flatMap(List::stream)
                        .map(Text::of)
                        .toList();
        Roster members = after.roster();
        return new Review(
                risks,
                members.machines.size(),
                (int) members.clusters.values().stream()
                        .filter(cluster -> !cluster.nodes().isEmpty())
                        .count(),
                null,
                listedConflicts(),
                lost.leavingMembers().stream()
                        .filter(machine -> !successions.hasSuccessor(machine))
                        .toList(),
                FleetDifference.fingerprint(difference, risks));
    }

    /// Without pruning, a machine stays in the fleet although its hold moves to its successor.
    private List<Message> releasedBySuccessors() {
        return holds.stream()
                .filter(hold -> successions.moved(hold).isPresent())
                .filter(hold -> after.topology().find(hold.subject()).isPresent())
                .map(hold -> ChangeText.HOLD_LOSES.of(hold.hold(), ChangeWords.names(List.of(hold.subject()))))
                .map(loss -> CommonText.EXPLAINED.of(ChangeText.NOTE_HOLD_EMPTIED.of(), loss))
                .toList();
    }

    private List<Review.Conflict> listedConflicts() {
        return Stream.of(byField(conflict -> !conflict.stays()), byField(ThreeWayMerge.Conflict::stays))
                .flatMap(fields -> fields.values().stream())
                .flatMap(some -> some.stream().limit(CONFLICTS_MAX))
                .map(conflict -> new Review.Conflict(
                        conflict.value().key().id(), Text.of(conflict.value().words()), conflict.stays()))
                .sorted(Comparator.comparing(Review.Conflict::id))
                .toList();
    }

    private List<Message> overwrittenEdits() {
        List<Message> edits = new ArrayList<>();
        byField(conflict -> conflict.isEdit() && !conflict.stays()).forEach((field, some) -> {
            if (field.equals(ValueKey.POLICY) || some.size() <= RISKS_MAX) {
                some.forEach(conflict -> edits.add(conflict.value().words()));
            } else {
                List<String> owners = some.stream()
                        .map(conflict -> conflict.value().key().owner())
                        .toList();
                edits.add(CommonText.BRACKETED.of(ChangeText.field(field), ChangeWords.names(owners)));
            }
        });
        return edits.stream()
                .map(edit -> CommonText.EXPLAINED.of(ChangeText.NOTE_EDIT_REVERTED.of(), edit))
                .toList();
    }

    private Map<String, List<ThreeWayMerge.Conflict>> byField(Predicate<ThreeWayMerge.Conflict> wanted) {
        return conflicts.stream()
                .filter(wanted)
                .collect(Collectors.groupingBy(
                        conflict -> conflict.value().key().field(), TreeMap::new, Collectors.toList()));
    }

    /// The ring for a table's new patch group is only a proposal, because the group may mean "do not patch".
    private List<Message> newRings() {
        List<String> names = after.policy().ringNames();
        return IntStream.range(1, isPartial ? names.size() : 0)
                .filter(ring -> !before.policy().ringNames().contains(names.get(ring)))
                .mapToObj(ring -> ChangeText.NOTE_NEW_RING.of(
                        names.get(ring),
                        names.get(ring - 1),
                        ChangeWords.names(Objects.requireNonNullElse(
                                after.policy().rings().get(ring).assigned(), List.of()))))
                .toList();
    }
}
