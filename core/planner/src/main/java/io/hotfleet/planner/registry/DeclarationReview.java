package io.hotfleet.planner.registry;

import io.hotfleet.domain.InvalidInput;
import io.hotfleet.domain.apply.ChangeWords;
import io.hotfleet.domain.apply.Review;
import io.hotfleet.domain.fleet.DeclaredPolicy;
import io.hotfleet.domain.fleet.FleetProblem.Text;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.PolicySetting;
import io.hotfleet.domain.message.ChangeText;
import io.hotfleet.domain.message.CommonText;
import io.hotfleet.domain.message.Message;
import io.hotfleet.planner.restart.FleetHold;
import io.hotfleet.planner.state.FleetTransaction;
import io.hotfleet.planner.topology.Roster;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/// Finds what a person should confirm before a declaration is applied.
///
/// @param roster the fleet's members before the declaration
/// @param applied what earlier declarations have written
public record DeclarationReview(ResultingFleet fleet, Roster roster, List<FleetHold> holds, AppliedValues applied) {
    /// Of each field. The risks cover all.
    private static final int CONFLICTS_MAX = 100;

    /// @param stored empty if no declaration has stored any; its members then count as applied
    public static DeclarationReview of(FleetTransaction in, ResultingFleet fleet, Optional<AppliedValues> stored) {
        Roster roster = in.members().roster();
        Policy live = fleet.before().plan().definition().policy();
        return new DeclarationReview(
                fleet,
                roster,
                List.copyOf(in.holds().all()),
                stored.map(AppliedValues::withDefaults)
                        .orElseGet(() -> AppliedValues.of(
                                in.members()
                                        .declared()
                                        .orElse(DeclaredPolicy.NONE)
                                        .appliedTo(live, DeclaredPolicy.NONE),
                                roster)));
    }

    public static DeclarationReview ofNewFleet(ResultingFleet fleet) {
        return new DeclarationReview(
                fleet,
                new Roster(),
                List.of(),
                AppliedValues.of(fleet.plan().definition().policy(), new Roster()));
    }

    /// What to store once the declaration is applied.
    public AppliedValues written() {
        return applied.following(AppliedValues.of(before(), roster), AppliedValues.of(after(), fleet.roster()));
    }

    public Review review() {
        Map<String, Text> settings = new TreeMap<>();
        for (PolicySetting<?> setting : PolicySetting.ALL) {
            if (!Objects.equals(setting.inEffect(before()), setting.inEffect(after()))) {
                settings.put(setting.field(), Text.of(ChangeWords.of(setting, before(), after())));
            }
        }
        List<Text> risks = new ArrayList<>();
        List<Review.Conflict> conflicts = new ArrayList<>();
        if (!roster.machines.isEmpty()) {
            new LostProtections(
                            FleetSettings.of(fleet.before(), roster),
                            FleetSettings.of(fleet.model(), fleet.roster()),
                            holds)
                    .all()
                    .forEach(lost -> risks.add(Text.of(lost)));
            reverted().forEach((field, names) -> {
                names.stream().limit(CONFLICTS_MAX).forEach(name -> conflicts.add(conflict(field, name, false)));
                for (List<String> some : field.equals(AppliedValues.POLICY)
                        ? names.stream().map(List::of).toList()
                        : List.of(names)) {
                    risks.add(Text.of(
                            CommonText.EXPLAINED.of(ChangeText.NOTE_EDIT_REVERTED.of(), reversal(field, some))));
                }
            });
            fleet.declared().keptEdits().stream()
                    .sorted()
                    .map(id -> id.split(":", 2))
                    .forEach(id -> conflicts.add(conflict(id[0], id[1], true)));
        }
        Roster members = fleet.roster();
        return new Review(
                risks,
                settings,
                members.machines.size(),
                (int) members.clusters.values().stream()
                        .filter(cluster -> !cluster.nodes().isEmpty())
                        .count(),
                null,
                conflicts);
    }

    /// By field, the owners of the values that were edited elsewhere, and that the declaration changes.
    private Map<String, List<String>> reverted() {
        AppliedValues live = AppliedValues.of(before(), roster);
        Set<String> keys = live.differences(applied);
        keys.retainAll(live.differences(AppliedValues.of(after(), fleet.roster())));
        Map<String, List<String>> owners = new TreeMap<>();
        for (String key : keys) {
            String field = key.substring(0, key.indexOf(' '));
            String name = key.substring(field.length() + 1);
            boolean returnsOrLeaves = keys.contains(AppliedValues.PRESENCE + " " + name);
            if (!returnsOrLeaves || (field.equals(AppliedValues.PRESENCE) && !roster.machines.containsKey(name))) {
                owners.computeIfAbsent(field, absent -> new ArrayList<>()).add(name);
            }
        }
        return owners;
    }

    private Message reversal(String field, List<String> names) {
        return switch (field) {
            case AppliedValues.POLICY -> ChangeWords.of(setting(names.getFirst()), before(), after());
            case AppliedValues.PRESENCE -> ChangeText.RETIRED_RETURN.of(ChangeWords.names(names));
            default -> CommonText.BRACKETED.of(ChangeText.field(field), ChangeWords.names(names));
        };
    }

    private Review.Conflict conflict(String field, String owner, boolean kept) {
        Message subject =
                switch (field) {
                    case AppliedValues.POLICY -> setting(owner).label();
                    case AppliedValues.PRESENCE -> ChangeText.RETIREMENT_OF.of(owner);
                    default -> reversal(field, List.of(owner));
                };
        return new Review.Conflict(AppliedValues.id(field, owner), Text.of(subject), kept);
    }

    private static PolicySetting<?> setting(String key) {
        return PolicySetting.ALL.stream()
                .filter(setting -> setting.key().equals(key))
                .findAny()
                .orElseThrow(
                        () -> new InvalidInput("/keepEdits", "'%s' is not a setting of the policy".formatted(key)));
    }

    private Policy before() {
        return fleet.before().plan().definition().policy();
    }

    private Policy after() {
        return fleet.plan().definition().policy();
    }
}
