package io.hotfleet.planner.registry;

import io.hotfleet.domain.Assumptions;
import io.hotfleet.domain.fleet.DeclaredPolicy;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.PolicyEntry;
import io.hotfleet.domain.fleet.PolicySetting;
import io.hotfleet.domain.fleet.Window;
import io.hotfleet.planner.policy.FleetDefinition;
import io.hotfleet.planner.registry.ComparedValue.Role;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/// The settings of a declaration beside those of the live fleet.
///
/// @param files the live policy with everything that the declaration states
/// @param previous see [MemberStore#declared]
record ComparedPolicy(FleetDeclaration declared, FleetDefinition live, Policy files, DeclaredPolicy previous) {

    /// Stands for the schedule of a file whose `hotpatchWindow` is a choice.
    private static final String NO_SCHEDULE = "none";

    List<ComparedValue> values() {
        List<ComparedValue> values = new ArrayList<>();
        PolicySetting.ALL.stream().filter(this::isCompared).forEach(setting -> compare(setting, values));
        Assumptions defaults = Assumptions.DEFAULTS.ofLiveFleet();
        if (declared.assumptions() != null) {
            values.add(new ComparedValue(
                    ValueKey.ASSUMPTIONS,
                    declared.assumptions().equals(defaults) ? null : declared.assumptions(),
                    live.assumptions(),
                    !live.assumptions().ofLiveFleet().equals(defaults),
                    Role.OF_FILES));
        }
        return values;
    }

    /// The entries that the previous declaration stated, and that a deleted line resets.
    Map<ValueKey, Object> previousLines() {
        Map<ValueKey, Object> lines = new HashMap<>();
        Policy asApplied = previous.resettable().ofNewFleet();
        for (PolicySetting<?> setting : PolicySetting.ALL) {
            if (previous.resettable().states(setting)) {
                entries(setting, asApplied).forEach((entry, value) -> lines.put(ValueKey.of(entry), value));
            }
        }
        return lines;
    }

    /// Reading a table begins with the live fleet's choices, rings and order, and adds to them.
    private boolean isCompared(PolicySetting<?> setting) {
        boolean mayRepeatLive =
                declared.isPartial() && (setting == PolicySetting.RINGS || setting == PolicySetting.ORDER);
        return !mayRepeatLive && setting != PolicySetting.TABLES && setting != PolicySetting.COORDINATION;
    }

    private void compare(PolicySetting<?> setting, List<ComparedValue> values) {
        Map<PolicyEntry, Object> inEffect = entries(setting, live.policy());
        Map<PolicyEntry, Object> defaults = PolicyEntry.of(setting, setting.fallback());
        Map<PolicyEntry, Object> stated = stated(setting);
        Set<PolicyEntry> entries = new LinkedHashSet<>(stated.keySet());
        entries.addAll(PolicyEntry.of(setting, setting.statedIn(previous)).keySet());
        for (PolicyEntry entry : entries) {
            boolean isSet = !Objects.equals(inEffect.get(entry), defaults.get(entry));
            Object value =
                    inEffect.getOrDefault(entry, setting == PolicySetting.HOTPATCH_SCHEDULE ? NO_SCHEDULE : null);
            values.add(new ComparedValue(ValueKey.of(entry), stated.get(entry), value, isSet, Role.EDITABLE));
        }
    }

    /// The values are those of `files`, where they have the spelling of a policy.
    private Map<PolicyEntry, Object> stated(PolicySetting<?> setting) {
        if (setting == PolicySetting.HOTPATCH_SCHEDULE && declared.policy().decides(setting)) {
            return PolicyEntry.of(setting, Objects.requireNonNullElse(files.hotpatchSchedule(), NO_SCHEDULE));
        }
        Map<PolicyEntry, Object> stated = PolicyEntry.of(setting, setting.statedIn(declared.policy()));
        Map<PolicyEntry, Object> spelt = entries(setting, files);
        stated.replaceAll(spelt::getOrDefault);
        return stated;
    }

    /// A ring's window is resolved, because a table and a fleet file spell the same one differently.
    private static Map<PolicyEntry, Object> entries(PolicySetting<?> setting, Policy policy) {
        Map<PolicyEntry, Object> entries = PolicyEntry.of(setting, setting.inEffect(policy));
        if (setting == PolicySetting.RING_WINDOWS) {
            entries.replaceAll((entry, text) -> {
                Window window = Window.parse(text.toString());
                return window.name() == null ? window.resolve(policy) : window.name();
            });
        }
        return entries;
    }
}
