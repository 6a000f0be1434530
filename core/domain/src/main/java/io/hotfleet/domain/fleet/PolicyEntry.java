package io.hotfleet.domain.fleet;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// A part of a policy that changes on its own: a setting, or one of its named schedules, windows or freezes.
///
/// A machine's ring and place belong to that machine, so the rings are without their assigned machines here, and the
/// placements and applications have no entry.
///
/// @param name null for a whole setting
@NullMarked
public record PolicyEntry(
        PolicySetting<?> setting, @Nullable String name) {

    /// The entries of a setting that has this value.
    public static Map<PolicyEntry, Object> of(PolicySetting<?> setting, @Nullable Object value) {
        Map<PolicyEntry, Object> entries = new LinkedHashMap<>();
        if (value == null || setting.belongsToMachines()) {
            return entries;
        }
        if (value instanceof Map<?, ?> byName) {
            byName.forEach((name, one) -> entries.put(new PolicyEntry(setting, name.toString()), one));
        } else if (setting == PolicySetting.FREEZES) {
            ((List<?>) value).forEach(one -> entries.put(new PolicyEntry(setting, ((Freeze) one).name()), one));
        } else if (setting == PolicySetting.RINGS) {
            entries.put(
                    new PolicyEntry(setting, null),
                    ((List<?>) value)
                            .stream()
                                    .map(ring -> ((Policy.Ring) ring).assigning(null))
                                    .toList());
        } else {
            entries.put(new PolicyEntry(setting, null), value);
        }
        return entries;
    }

    /// Such as `deadline` or `freezes/year-end`.
    public String key() {
        return name == null ? setting.key() : setting.key() + "/" + name;
    }

    /// The policy with this entry as the source has it, or without it if the source lacks it.
    public Policy copy(Policy source, Policy policy) {
        Object value = name == null ? setting.setIn(source) : entriesWith(name, source, policy);
        return Policy.of(other -> other == setting ? value : other.setIn(policy));
    }

    private @Nullable Object entriesWith(String entry, Policy source, Policy policy) {
        Map<String, Object> entries = new LinkedHashMap<>();
        of(setting, setting.setIn(policy)).forEach((other, value) -> entries.put(other.name, value));
        entries.compute(entry, (same, old) -> of(setting, setting.setIn(source)).get(this));
        if (entries.isEmpty()) {
            return null;
        }
        return setting == PolicySetting.FREEZES ? new ArrayList<>(entries.values()) : new TreeMap<>(entries);
    }
}
