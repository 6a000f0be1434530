package io.hotfleet.console.policy;

import io.hotfleet.domain.Names;
import io.hotfleet.domain.fleet.FailureGate;
import io.hotfleet.domain.fleet.Freeze;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.PolicySetting;
import io.hotfleet.domain.fleet.SettingType;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The fields of the policy form, as text, so that a refused form can be shown again as it was entered.
///
/// @param settings the text of each [SettingField], by [PolicySetting#key]
record PolicyForm(
        String version,
        Map<String, String> settings,
        String failuresMax,
        String failuresPercent,
        boolean shortSoak,
        RingsForm rings,
        StepsForm steps) {

    private static final FailureGate NO_LIMIT = new FailureGate(null, null);

    static PolicyForm of(Policy policy, String version) {
        FailureGate gate = policy.failureLimit().orElse(NO_LIMIT);
        return new PolicyForm(
                version,
                shown().collect(Collectors.toMap(PolicySetting::key, setting -> SettingField.text(setting, policy))),
                plain(gate.number()),
                plain(gate.sharePercent()),
                policy.soakWarning().isPresent(),
                RingsForm.of(policy),
                StepsForm.of(policy));
    }

    /// With a further line in the field of a list.
    PolicyForm withLine(PolicySetting<List<String>> setting, String line) {
        Map<String, String> texts = new HashMap<>(settings);
        texts.merge(setting.key(), line, (lines, added) -> (lines + "\n" + added).strip());
        return new PolicyForm(version, texts, failuresMax, failuresPercent, shortSoak, rings, steps);
    }

    static PolicyForm of(Fields fields) {
        return new PolicyForm(
                fields.required("version"),
                // A browser does not send a checkbox that is cleared.
                shown().filter(setting -> fields.has(setting.key()) || setting.type() instanceof SettingType.Flag)
                        .map(PolicySetting::key)
                        .collect(Collectors.toMap(key -> key, fields::text)),
                fields.text("failuresMax"),
                fields.text("failuresPercent"),
                false,
                RingsForm.of(fields),
                StepsForm.of(fields));
    }

    /// @param part the name of a [PolicySetting.FormPart]
    public List<SettingField> fields(String part) {
        return shown().filter(setting -> setting.formPart() == PolicySetting.FormPart.valueOf(part))
                .map(setting -> SettingField.of(setting, settings.getOrDefault(setting.key(), "")))
                .toList();
    }

    /// The settings that the form does not have stay as they are.
    Policy appliedTo(Policy current) {
        FailureGate gate = new FailureGate(
                Fields.whole("/failuresMax", failuresMax).orElse(null),
                Fields.decimal("/failuresPercent", failuresPercent)
                        .map(BigDecimal::doubleValue)
                        .orElse(null));
        FailureGate withoutLimit = current.failureLimit().isPresent() ? null : current.failureGate();
        Map<String, String> renamed = rings.newNames(current);
        return Policy.of(setting -> settings.containsKey(setting.key())
                        ? SettingField.entered(setting, settings.get(setting.key()))
                        : setting.setIn(current))
                .with(PolicySetting.FAILURE_GATE, gate.equals(NO_LIMIT) ? withoutLimit : gate)
                .with(PolicySetting.EXTRA_WINDOWS, rings.enteredExtraWindows(current))
                .with(PolicySetting.RINGS, rings.enteredRings(current))
                .with(PolicySetting.STEPS, steps.entered(current))
                .with(PolicySetting.ORDER, rings.enteredOrder(current))
                .with(
                        PolicySetting.RING_WINDOWS,
                        current.ringWindows() == null
                                ? null
                                : current.ringWindows().entrySet().stream()
                                        .filter(window -> renamed.containsKey(window.getKey()))
                                        .collect(Collectors.toMap(
                                                window -> renamed.get(window.getKey()),
                                                Map.Entry::getValue,
                                                (first, _) -> first)))
                // The freeze of a deleted ring stays, so that the policy is refused until it is lifted.
                .with(
                        PolicySetting.FREEZES,
                        current.freezes() == null
                                ? null
                                : current.freezes().stream()
                                        .map(freeze -> new Freeze(
                                                freeze.name(),
                                                freeze.from(),
                                                freeze.to(),
                                                freeze.ring() == null
                                                        ? null
                                                        : Names.find(renamed.keySet(), freeze.ring())
                                                                .filter(old -> !old.equals(renamed.get(old)))
                                                                .map(renamed::get)
                                                                .orElse(freeze.ring()),
                                                freeze.reason()))
                                        .toList());
    }

    private static Stream<PolicySetting<?>> shown() {
        return PolicySetting.ALL.stream().filter(setting -> setting.formPart() != PolicySetting.FormPart.NONE);
    }

    static String plain(@Nullable Object value) {
        return switch (value) {
            case null -> "";
            case Enum<?> choice -> PolicySetting.word(choice);
            case Double share -> BigDecimal.valueOf(share).stripTrailingZeros().toPlainString();
            default -> value.toString();
        };
    }
}
