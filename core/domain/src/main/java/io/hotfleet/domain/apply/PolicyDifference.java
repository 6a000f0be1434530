package io.hotfleet.domain.apply;

import io.hotfleet.domain.fleet.FailureGate;
import io.hotfleet.domain.fleet.FleetProblem.Text;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.PolicyEntry;
import io.hotfleet.domain.fleet.PolicySetting;
import io.hotfleet.domain.fleet.TableChoices;
import io.hotfleet.domain.message.ChangeText;
import io.hotfleet.domain.message.Message;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// How the [PolicyEntry] values of two policies differ. It compares the values in effect, so stating a default is no
/// change.
public record PolicyDifference(Policy before, Policy after) {

    public List<Change> all() {
        return PolicySetting.ALL.stream()
                .flatMap(setting -> of(setting).stream())
                .toList();
    }

    public List<Change> of(PolicySetting<?> setting) {
        if (setting == PolicySetting.CLUSTER_SOAK) {
            return ofClusterSoak();
        }
        Map<PolicyEntry, Object> earlier = PolicyEntry.of(setting, setting.inEffect(before));
        Map<PolicyEntry, Object> later = PolicyEntry.of(setting, setting.inEffect(after));
        Set<PolicyEntry> entries = new LinkedHashSet<>(earlier.keySet());
        entries.addAll(later.keySet());
        List<Change> changes = new ArrayList<>();
        for (PolicyEntry entry : entries) {
            if (!Objects.equals(earlier.get(entry), later.get(entry))) {
                changes.addAll(of(entry, earlier.get(entry), later.get(entry)));
            }
        }
        return changes;
    }

    private List<Change> of(PolicyEntry entry, @Nullable Object from, @Nullable Object to) {
        if (entry.setting() == PolicySetting.RINGS) {
            return ofRings(entry, items(from), items(to));
        }
        if (from instanceof List<?> || to instanceof List<?> || entry.setting() == PolicySetting.TABLES) {
            return List.of(ofList(entry, items(from), items(to)));
        }
        return List.of(change(entry, from, to));
    }

    /// Only an omitted soak shrinks, so stating the default is a change here.
    private List<Change> ofClusterSoak() {
        if (Objects.equals(before.clusterSoakMinutes(), after.clusterSoakMinutes())) {
            return List.of();
        }
        PolicyEntry entry = new PolicyEntry(PolicySetting.CLUSTER_SOAK, null);
        return List.of(change(entry, before.clusterSoak(), after.clusterSoak(), soak(before), soak(after)));
    }

    private static Message soak(Policy policy) {
        Message minutes = ChangeWords.value(PolicySetting.CLUSTER_SOAK, policy.clusterSoak());
        return policy.clusterSoakMinutes() == null ? ChangeText.VALUE_UP_TO.of(minutes) : minutes;
    }

    /// Their order matters, so rings are compared one by one only if all keep their names and places.
    private List<Change> ofRings(PolicyEntry rings, List<?> from, List<?> to) {
        if (!before.ringNames().equals(after.ringNames())) {
            return List.of(change(rings, from, to));
        }
        List<Change> changes = new ArrayList<>();
        for (int ring = 0; ring < from.size(); ring++) {
            if (!from.get(ring).equals(to.get(ring))) {
                changes.add(
                        change(new PolicyEntry(rings.setting(), after.ringName(ring)), from.get(ring), to.get(ring)));
            }
        }
        return changes;
    }

    /// A list can have thousands of items, so those that stay are only counted.
    private static Change ofList(PolicyEntry entry, List<?> from, List<?> to) {
        List<?> removed = without(from, to);
        List<?> added = without(to, from);
        if (removed.isEmpty() && added.isEmpty()) {
            return new Change(
                    Change.Subject.POLICY, Change.Action.CHANGE, entry.setting().field(), null, null, 1, List.of());
        }
        int staying = from.size() - removed.size();
        Message fromWords = besides(removed, staying);
        Message toWords = besides(added, staying);
        return change(entry, fromWords, toWords, fromWords, toWords);
    }

    private static List<?> without(List<?> items, List<?> others) {
        Set<?> known = new HashSet<>(others);
        return items.stream().filter(item -> !known.contains(item)).toList();
    }

    private static Message besides(List<?> items, int staying) {
        if (staying == 0) {
            return ChangeWords.value(items);
        }
        Message unchanged = ChangeText.VALUE_UNCHANGED_ITEMS.of(staying);
        return items.isEmpty() ? unchanged : Message.joined("; ", List.of(ChangeWords.value(items), unchanged));
    }

    private static List<?> items(@Nullable Object value) {
        return switch (value) {
            case null -> List.of();
            case TableChoices tables -> tables.lines();
            default -> (List<?>) value;
        };
    }

    private static Change change(PolicyEntry entry, @Nullable Object from, @Nullable Object to) {
        return change(
                entry, from, to, ChangeWords.value(entry.setting(), from), ChangeWords.value(entry.setting(), to));
    }

    private static Change change(
            PolicyEntry entry, @Nullable Object from, @Nullable Object to, Message fromWords, Message toWords) {
        return new Change(
                Change.Subject.POLICY,
                Change.Action.CHANGE,
                entry.setting().field(),
                text(from, fromWords),
                text(to, toWords),
                1,
                entry.name() == null ? List.of() : List.of(entry.name()),
                Text.of(fromWords),
                Text.of(toWords));
    }

    /// A plain value is spelt as in JSON, and any other one in English.
    private static @Nullable String text(@Nullable Object value, Message words) {
        return switch (value) {
            case null -> null;
            case Enum<?> choice -> PolicySetting.word(choice);
            case FailureGate gate when gate.isAuto() -> "auto";
            case String plain -> plain;
            case Number number -> number.toString();
            case Boolean flag -> flag.toString();
            default -> words.toString();
        };
    }
}
