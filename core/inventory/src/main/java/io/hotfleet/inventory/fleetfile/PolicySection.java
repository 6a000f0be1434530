package io.hotfleet.inventory.fleetfile;

import io.hotfleet.domain.fleet.DeclaredPolicy;
import io.hotfleet.domain.fleet.FailureGate;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.PolicySetting;
import io.hotfleet.domain.fleet.SettingType;
import io.hotfleet.inventory.document.Headings;
import io.hotfleet.inventory.document.Value;
import io.hotfleet.inventory.merge.InventoryFile;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/// How the updates are to be rolled out.
final class PolicySection {

    static final List<String> FIELDS = PolicySetting.ALL.stream()
            .filter(setting -> !setting.isOwnSection() && setting.hasKeyInFiles())
            .map(PolicySetting::key)
            .toList();
    private static final List<String> GATE_FIELDS = List.of("number", "share");

    private static final Pattern AUTO = Pattern.compile("(?i)auto");

    private PolicySection() {}

    static void read(Value value, InventoryFile inventory, FileErrors errors) {
        errors.read(value, valid -> read(valid, inventory));
    }

    /// Reads a setting that is a section of its own.
    static void read(PolicySetting<?> section, Value value, InventoryFile inventory) {
        inventory
                .settings()
                .policy(DeclaredPolicy.of(
                        setting -> setting == section ? read(setting.type(), value, inventory) : null));
        inventory.settings().states(section, value.place());
    }

    private static void read(Value value, InventoryFile inventory) {
        for (PolicySetting<?> setting : PolicySetting.ALL) {
            if (setting.isOwnSection()
                    && value instanceof Value.Mapping mapping
                    && mapping.fields().containsKey(setting.key())) {
                throw mapping.fields()
                        .get(setting.key())
                        .place()
                        .invalid("is a section of its own; move it out of policy");
            }
        }
        Map<String, Value> fields = withHotpatchesApart(value.mapping(FIELDS).fields());
        DeclaredPolicy stated = DeclaredPolicy.of(setting -> {
            Value field = fields.get(setting.type() instanceof SettingType.WindowsByRing ? "rings" : setting.key());
            if (field == null) {
                return null;
            }
            Object read = read(setting.type(), field, inventory);
            if (read != null) {
                inventory.settings().states(setting, field.place());
            }
            return read;
        });
        Value steps = fields.get(PolicySetting.STEPS.key());
        if (steps != null && !stated.steps().isEmpty() && stated.installer() == Policy.Installer.EXTERNAL) {
            throw steps.place().invalid(SettingType.Steps.NEED_COMMANDS);
        }
        inventory.settings().policy(stated);
    }

    /// A schedule under `hotpatchWindow` is the setting `hotpatchSchedule`, which implies `keep`.
    private static Map<String, Value> withHotpatchesApart(Map<String, Value> written) {
        String windowKey = PolicySetting.HOTPATCH_WINDOW.key();
        String scheduleKey = PolicySetting.HOTPATCH_SCHEDULE.key();
        Map<String, Value> fields = new HashMap<>(written);
        Value window = fields.get(windowKey);
        if (window != null && !isHotpatchChoice(window) && !fields.containsKey(scheduleKey)) {
            fields.put(scheduleKey, fields.remove(windowKey));
        }
        Value schedule = fields.get(scheduleKey);
        if (schedule != null) {
            fields.putIfAbsent(
                    windowKey, new Value.Scalar(schedule.place(), PolicySetting.word(Policy.HotpatchWindow.KEEP)));
        }
        return fields;
    }

    private static boolean isHotpatchChoice(Value value) {
        return value instanceof Value.Scalar scalar
                && (!(scalar.content() instanceof String text)
                        || PolicySetting.HOTPATCH_WINDOW.type().resembles(text));
    }

    private static Object read(SettingType<?> type, Value value, InventoryFile inventory) {
        return switch (type) {
            case SettingType.Choice<?> choice -> choice.constant(value.choice(choice.words()));
            case SettingType.Flag() -> ClusterEntry.flag(value);
            case SettingType.Count(int max) -> value.integer(0, max);
            case SettingType.Minutes() -> Amounts.minutes(value);
            case SettingType.Texts texts ->
                value.list(texts.max(), "a list such as [" + texts.example() + "]").stream()
                        .map(item -> item.asWritten(texts.pattern(), texts.expected()))
                        .toList();
            case SettingType.Rings() -> RingEntries.rings(value, inventory);
            case SettingType.Orders() -> RingEntries.order(value);
            case SettingType.Placements() -> throw new IllegalArgumentException("placements have no key in a file");
            case SettingType.Applications() -> throw new IllegalArgumentException("applications have no key in a file");
            case SettingType.Gate() -> failureGate(value);
            case SettingType.Checks() -> HealthCheckEntries.read(value);
            case SettingType.Steps() -> StepEntries.read(value);
            case SettingType.Tables() -> TablesSection.read(value, inventory);
            case SettingType.Zone() -> WindowEntry.zone(value);
            case SettingType.Schedule() -> WindowEntry.written(value, inventory);
            case SettingType.Schedules() -> WindowEntry.schedules(value, inventory);
            case SettingType.WindowsByRing(String field) -> RingEntries.windows(value, field, inventory);
            case SettingType.Freezes() -> WindowEntry.freezes(value);
        };
    }

    private static FailureGate failureGate(Value value) {
        if (!(value instanceof Value.Mapping mapping)) {
            value.text(AUTO, "auto, or a limit such as {number: 0} or {share: 5%}");
            return FailureGate.AUTO;
        }
        if (Headings.among(mapping.fields().keySet(), "auto").isPresent()) {
            throw value.place()
                    .invalid("is either auto or a limit; write failureGate: auto, without a number or a share");
        }
        Map<String, Value> limits = value.mapping(GATE_FIELDS).fields();
        if (limits.isEmpty()) {
            throw value.place().invalid("is empty; give a number or a share, such as {number: 0} or {share: 5%}");
        }
        Value number = limits.get("number");
        Value share = limits.get("share");
        return new FailureGate(
                number == null ? null : number.integer(0, Integer.MAX_VALUE),
                share == null ? null : Amounts.percent(share));
    }
}
