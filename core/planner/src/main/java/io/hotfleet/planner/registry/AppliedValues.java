package io.hotfleet.planner.registry;

import io.hotfleet.domain.cluster.GroupLimits;
import io.hotfleet.domain.cluster.Placement;
import io.hotfleet.domain.fleet.GroupAnswers;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.PolicySetting;
import io.hotfleet.domain.fleet.TableChoices;
import io.hotfleet.planner.topology.Roster;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Checksums of what can be edited both in files and elsewhere. A fleet stores those that declarations have written, so
/// a live value with another checksum was edited elsewhere, whichever way that was done.
///
/// @param checksums by a field and the name of its owner, separated by a space
public record AppliedValues(Map<String, Integer> checksums) {
    static final String POLICY = "policy";
    public static final String PRESENCE = "machine";
    static final String RING = "ring";
    static final String WINDOW = "window";
    static final String WITNESS = "witness";
    static final String CLUSTER = "cluster";
    static final String MEMBERS = "machines";
    static final String LIMITS = "limits";
    static final String HOST = "runsOn";

    /// What an id of a conflict looks like.
    public static final String ID_SYNTAX =
            "(policy|machine|ring|window|witness|machines|cluster|limits|runsOn):\\P{C}{1,255}";

    /// The rings without their assigned machines, each of which has a key of its own.
    private static final String RINGS = POLICY + " " + PolicySetting.RINGS.key();

    public static String id(String field, String owner) {
        return field + ":" + owner;
    }

    public static AppliedValues of(Policy policy, Roster roster) {
        Map<String, Integer> all = new HashMap<>();
        BiConsumer<String, @Nullable Object> put = (key, value) -> {
            if (value != null) {
                all.put(key, value.toString().hashCode());
            }
        };
        for (PolicySetting<?> setting : PolicySetting.ALL) {
            // Placements are merged by machine, so moving one guest reverts nothing about the others.
            Object value = setting == PolicySetting.PLACEMENTS ? null : setting.inEffect(policy);
            put.accept(POLICY + " " + setting.key(), value == null ? null : text(value));
        }
        put.accept(
                RINGS,
                text(policy.rings().stream()
                        .map(ring -> ring.assigned() == null ? ring : ring.assigning(null))
                        .toList()));
        for (int ring = 0; ring < policy.rings().size(); ring++) {
            for (String name :
                    Objects.requireNonNullElse(policy.rings().get(ring).assigned(), List.<String>of())) {
                put.accept(RING + " " + name, policy.ringName(ring));
            }
        }
        for (Placement placement : policy.allPlacements()) {
            if (placement.kind() == Placement.Kind.RUNS_ON) {
                placement
                        .machines()
                        .forEach(guest ->
                                put.accept(HOST + " " + guest, placement.name().toLowerCase(Locale.ROOT)));
            }
        }
        roster.machines.forEach((name, machine) -> {
            put.accept(PRESENCE + " " + name, "");
            put.accept(WINDOW + " " + name, machine.window());
        });
        roster.clusters.forEach((name, cluster) -> {
            put.accept(WINDOW + " " + name, cluster.windowText());
            cluster.nodes().forEach(node -> put.accept(CLUSTER + " " + node, name));
            put.accept(WITNESS + " " + name, cluster.witness() + cluster.witnessHost());
        });
        roster.groups.forEach((name, group) -> {
            put.accept(MEMBERS + " " + name, new TreeSet<>(group.machines()));
            GroupLimits limits = group.limits().withoutDefaults();
            put.accept(
                    LIMITS + " " + name,
                    limits.isDefault()
                            ? null
                            : Arrays.asList(limits.maxUnavailable(), limits.minAvailable(), limits.proposed()));
        });
        return new AppliedValues(all);
    }

    /// Checksums are stored, so this text must not change.
    private static String text(Object value) {
        if (value instanceof TableChoices tables) {
            // No file reverts a declined group, so that edit can be no conflict.
            return tables.with(GroupAnswers.NONE).toString().replace(", held={}]", "]");
        }
        return value instanceof Map<?, ?> map
                ? new TreeMap<Object, Object>(map).toString()
                : value.toString().replace(", pilot=null]", "]");
    }

    /// A setting that no declaration has written counts as applied at its default.
    AppliedValues withDefaults() {
        Map<String, Integer> all = new HashMap<>(of(Policy.DEFAULT, new Roster()).checksums);
        all.putAll(checksums);
        return new AppliedValues(all);
    }

    /// The keys whose values differ.
    Set<String> differences(AppliedValues other) {
        return Stream.concat(checksums.keySet().stream(), other.checksums.keySet().stream())
                .filter(key -> !Objects.equals(checksums.get(key), other.checksums.get(key)))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /// Takes only what the declaration changes, so an edit that it leaves alone stays recognisable.
    AppliedValues following(AppliedValues before, AppliedValues after) {
        Map<String, Integer> all = new HashMap<>(checksums);
        before.differences(after).forEach(key -> all.compute(key, (same, old) -> after.checksums.get(key)));
        return new AppliedValues(all);
    }
}
