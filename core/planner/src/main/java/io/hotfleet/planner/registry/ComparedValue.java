package io.hotfleet.planner.registry;

import io.hotfleet.domain.Assumptions;
import io.hotfleet.domain.apply.ChangeWords;
import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.domain.fleet.PolicySetting;
import io.hotfleet.domain.fleet.Window;
import io.hotfleet.domain.message.ChangeText;
import io.hotfleet.domain.message.CommonText;
import io.hotfleet.domain.message.Message;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// One value as the files state it, and as the live fleet has it.
///
/// @param stated null if the files omit it
/// @param live the value in effect; null if there is none
/// @param isSet whether the live value is its owner's own, and not a default
record ComparedValue(
        ValueKey key, @Nullable Object stated, @Nullable Object live, boolean isSet, Role role) {

    /// What it means if the two values differ.
    enum Role {
        /// It can also be edited elsewhere, so a difference may be a conflict.
        EDITABLE,
        /// An edit stays like any other, but is not listed, because it only follows from one that is.
        DERIVED,
        /// Only files set it, so a stated value wins. An omitted one that stays is listed.
        OF_FILES,
        /// The same, but nothing is listed.
        UNLISTED
    }

    boolean agrees() {
        if (stated instanceof MaintenanceWindow one && live instanceof MaintenanceWindow other && one.name() != null) {
            return one.name().equals(other.name());
        }
        return Objects.equals(stated, live);
    }

    /// Such as `Ring (app-1): test (the files: prod)`.
    Message words() {
        return ChangeText.EDIT_AND_FILES.of(label(), words(live), words(stated));
    }

    private Message label() {
        if (!key.field().equals(ValueKey.POLICY)) {
            return CommonText.BRACKETED.of(ChangeText.field(key.field()), key.owner());
        }
        String[] settingAndEntry = key.owner().split("/", 2);
        Message label = setting().map(PolicySetting::label).orElseGet(() -> ChangeText.field(key.owner()));
        return settingAndEntry.length == 1 ? label : CommonText.BRACKETED.of(label, settingAndEntry[1]);
    }

    private Message words(@Nullable Object value) {
        if (key.field().equals(ValueKey.PRESENCE)) {
            return (value == null ? ChangeText.VALUE_RETIRED : ChangeText.VALUE_IN_FLEET).of();
        }
        return switch (value) {
            case null -> ChangeText.VALUE_NONE.of();
            case MaintenanceWindow window -> Window.of(window).words();
            case Assumptions assumed -> ChangeWords.value(FleetDifference.assumptions(assumed));
            case Set<?> names ->
                ChangeWords.names(names.stream().map(String::valueOf).toList());
            default ->
                setting()
                        .map(setting -> ChangeWords.value(setting, value))
                        .orElseGet(() -> ChangeWords.stored(key.field(), value.toString()));
        };
    }

    private Optional<PolicySetting<?>> setting() {
        String name = key.owner().split("/", 2)[0];
        return PolicySetting.ALL.stream()
                .filter(setting ->
                        key.field().equals(ValueKey.POLICY) && setting.key().equals(name))
                .findAny();
    }
}
