package io.hotfleet.inventory.fleetfile;

import io.hotfleet.domain.fleet.SettingType;
import io.hotfleet.domain.fleet.UpdateStep;
import io.hotfleet.inventory.document.Value;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/// Reads `policy.steps`.
@NullMarked
final class StepEntries {
    private static final List<String> FIELDS = List.of("name", "roles", "takes", "keep", "ifUnanswered");
    private static final SettingType.Choice<UpdateStep.IfUnanswered> IF_UNANSWERED =
            new SettingType.Choice<>(List.of(UpdateStep.IfUnanswered.values()));
    private static final Pattern LINE = Pattern.compile(".+");

    private StepEntries() {}

    static List<UpdateStep> read(Value value) {
        return value.checkedList(
                UpdateStep.STEPS_MAX,
                "a list of steps such as [{name: snapshot, keep: 2d}]",
                item -> step(item.mapping(FIELDS)),
                UpdateStep::fault);
    }

    private static UpdateStep step(Value.Mapping entry) {
        Value roles = entry.fields().get("roles");
        Value takes = entry.fields().get("takes");
        Value keep = entry.fields().get("keep");
        Value ifUnanswered = entry.fields().get("ifUnanswered");
        return new UpdateStep(
                entry.require("name", "a name such as snapshot").asWritten(UpdateStep.NAME, UpdateStep.NAME_ACCEPTED),
                roles == null ? null : roles(roles),
                takes == null ? null : Amounts.minutes(takes),
                keep == null ? null : Amounts.minutes(keep),
                ifUnanswered == null ? null : IF_UNANSWERED.constant(ifUnanswered.choice(IF_UNANSWERED.words())));
    }

    private static List<String> roles(Value value) {
        return value.list(UpdateStep.ROLES_MAX, "a list of roles such as [app, web]").stream()
                .map(role -> role.asWritten(LINE, "a role such as web"))
                .toList();
    }
}
