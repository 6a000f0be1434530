package io.hotfleet.domain.apply;

import io.hotfleet.domain.Assumptions;
import io.hotfleet.domain.fleet.FailureGate;
import io.hotfleet.domain.fleet.Freeze;
import io.hotfleet.domain.fleet.HealthCheck;
import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.PolicySetting;
import io.hotfleet.domain.fleet.SettingType;
import io.hotfleet.domain.fleet.UpdateStep;
import io.hotfleet.domain.fleet.Window;
import io.hotfleet.domain.message.ChangeText;
import io.hotfleet.domain.message.CommonText;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.StepText;
import io.hotfleet.domain.time.Minutes;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Settings and their changes as a person reads them.
public final class ChangeWords {
    private static final int NAMES_MAX = 10;

    private ChangeWords() {}

    /// Empty unless the change sets a window.
    public static Optional<Message> openings(Change change, Instant now) {
        return Optional.ofNullable(change.to())
                .filter(to -> "window".equals(change.field()) && change.action().writes())
                .map(to -> openings(MaintenanceWindow.parse(to), now));
    }

    public static Message openings(MaintenanceWindow window, Instant now) {
        Message next = ChangeText.NEXT_THREE_OPENINGS.of(Message.joined(
                "; ",
                window.openings(now, 3).stream().map(ZonedDateTime::toInstant).toList()));
        MaintenanceWindow.Span span = window.at(Minutes.of(now));
        return Minutes.instant(span.start()).isBefore(now)
                ? ChangeText.OPEN_NOW.of(Minutes.instant(span.end()), next)
                : next;
    }

    /// The first few, and the number of the others.
    public static Message names(Collection<String> names) {
        return names(names, NAMES_MAX);
    }

    public static Message names(Collection<String> names, int most) {
        Message shown = Message.verbatim(names.stream().limit(most).collect(Collectors.joining(", ")));
        return names.size() > most ? CommonText.SPACED.of(shown, CommonText.AND_MORE.of(names.size() - most)) : shown;
    }

    /// The value of a field as a [Change] spells it.
    public static Message stored(String field, @Nullable String text) {
        if (text == null) {
            return ChangeText.VALUE_NONE.of();
        }
        return switch (field) {
            case "window" -> Window.of(MaintenanceWindow.parse(text)).words();
            case "application" -> Message.verbatim(text);
            case "ring",
                    "needs",
                    "roles",
                    "machines",
                    "witnessHost",
                    "withoutVote",
                    "runsOn",
                    "site",
                    "rack",
                    "failsTogether",
                    "witnessPlace" -> names(List.of(text.split(",", -1)));
            default -> ChangeText.value(text);
        };
    }

    public static Message label(String field) {
        return PolicySetting.ALL.stream()
                .filter(setting -> setting.field().equals(field))
                .map(PolicySetting::label)
                .findAny()
                .orElseGet(() -> ChangeText.field(field));
    }

    /// The value of a setting, or of one of its entries.
    public static Message value(PolicySetting<?> setting, @Nullable Object value) {
        if (value instanceof Integer minutes && setting.type() instanceof SettingType.Minutes) {
            return value(Duration.ofMinutes(minutes));
        }
        // The entry has the name.
        if (value instanceof Policy.Ring ring) {
            return ring(ring);
        }
        return value instanceof Freeze freeze ? freeze(freeze) : value(value);
    }

    /// The value of a setting or an assumption.
    public static Message value(@Nullable Object value) {
        return switch (value) {
            case null -> ChangeText.VALUE_NONE.of();
            case Policy.OutOfBand choice when choice == Policy.OutOfBand.NONE -> ChangeText.VALUE_OUT_OF_BAND_NONE.of();
            case Enum<?> choice -> ChangeText.value(PolicySetting.word(choice));
            case Boolean flag -> ChangeText.value(flag.toString());
            case Collection<?> items ->
                items.isEmpty()
                        ? ChangeText.VALUE_NONE.of()
                        : Message.joined(
                                "; ", items.stream().map(ChangeWords::value).toList());
            case Map<?, ?> map -> value(map.entrySet());
            case Map.Entry<?, ?> entry -> CommonText.BRACKETED.of(entry.getKey(), entry.getValue());
            case Assumptions.Span span ->
                CommonText.SPACED.of(span.fixed() ? "=" : "≈", Duration.ofSeconds(span.seconds()));
            case FailureGate gate ->
                gate.isAuto()
                        ? ChangeText.VALUE_AUTO.of()
                        : present(
                                gate.number(),
                                gate.sharePercent() == null
                                        ? null
                                        : CommonText.SPACED.of(number(gate.sharePercent()), "%"));
            case Policy.Ring ring -> CommonText.BRACKETED.of(Objects.toString(ring.name(), "–"), ring(ring));
            case Policy.Order order -> ChangeText.ONE_BEFORE_OTHER.of(names(order.first()), names(order.then()));
            case HealthCheck check ->
                CommonText.BRACKETED.of(check.name(), present(check.role(), check.tcp(), check.http(), check.status()));
            case UpdateStep step -> CommonText.BRACKETED.of(step.name(), step(step));
            case Freeze freeze -> CommonText.BRACKETED.of(freeze.name(), freeze(freeze));
            default -> CommonText.VERBATIM.of(value);
        };
    }

    private static Message ring(Policy.Ring ring) {
        boolean choosesMachines = !ring.machines().isEmpty()
                || !ring.roles().isEmpty()
                || ring.sharePercent() != 0
                || ring.perRole() != null;
        return present(
                choosesMachines ? null : ChangeText.RING_ASSIGNED_ONLY.of(),
                ring.machines().isEmpty() ? null : names(ring.machines()),
                ring.roles().isEmpty() ? null : names(ring.roles()),
                ring.sharePercent() == 0 ? null : ChangeText.RING_SHARE.of(number(ring.sharePercent())),
                ring.perRole() == null ? null : ChangeText.RING_PER_ROLE.of(ring.perRole()),
                ring.refusesPilots() ? ChangeText.RING_NO_PILOTS.of() : null,
                ring.batchPercent() == null
                        ? null
                        : ChangeText.RING_BATCH.of(
                                number(ring.batchPercent()),
                                Duration.ofMinutes(Objects.requireNonNullElse(ring.batchSoakMinutes(), 0))),
                ring.soak() == 0 ? null : ChangeText.RING_SOAK_SETTING.of(soak(ring)));
    }

    private static Message step(UpdateStep step) {
        return present(
                step.roles().isEmpty() ? null : names(step.roles()),
                StepText.STEP_TAKES.of(Duration.ofMinutes(step.takesMinutes())),
                step.keepMinutes() == 0 ? null : StepText.STEP_KEEPS.of(Duration.ofMinutes(step.keepMinutes())),
                step.continuesUnanswered() ? StepText.STEP_CONTINUES.of() : null);
    }

    private static Message freeze(Freeze freeze) {
        return present(freeze.from() + " – " + freeze.to(), freeze.ring(), freeze.reason());
    }

    private static Message soak(Policy.Ring ring) {
        Message time = value(Duration.ofMinutes(ring.soak()));
        return ring.soakMinutes() == null ? ChangeText.VALUE_UP_TO.of(time) : time;
    }

    private static BigDecimal number(double share) {
        return BigDecimal.valueOf(share).stripTrailingZeros();
    }

    private static Message present(@Nullable Object... parts) {
        return Message.joined(
                ", ", Arrays.stream(parts).filter(Objects::nonNull).toList());
    }
}
