package io.hotfleet.domain.apply;

import io.hotfleet.domain.Assumptions;
import io.hotfleet.domain.cluster.PlacementChange;
import io.hotfleet.domain.fleet.FailureGate;
import io.hotfleet.domain.fleet.FleetProblem;
import io.hotfleet.domain.fleet.Freeze;
import io.hotfleet.domain.fleet.HealthCheck;
import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.PolicySetting;
import io.hotfleet.domain.fleet.SettingType;
import io.hotfleet.domain.fleet.TableChoices;
import io.hotfleet.domain.fleet.Window;
import io.hotfleet.domain.message.ChangeText;
import io.hotfleet.domain.message.CommonText;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.time.Minutes;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Settings and their changes as a person reads them.
public final class ChangeWords {
    private static final int NAMES_MAX = 10;
    private static final int PLACEMENTS_MAX = 5;

    private ChangeWords() {}

    /// Empty if the subject is added or removed as a whole.
    public static Optional<Message> of(Change change, Review review) {
        String field = change.field();
        if (field == null) {
            return Optional.empty();
        }
        FleetProblem.Text setting =
                change.subject() == Change.Subject.POLICY ? review.settings().get(field) : null;
        if (setting != null) {
            return Optional.of(setting.words());
        }
        // The stored text of the choices about tables is for programs.
        boolean isUnreadable = field.equals(PolicySetting.TABLES.field());
        if ((isUnreadable && change.action() != Change.Action.KEEP) || (change.from() == null && change.to() == null)) {
            return Optional.of(label(field));
        }
        return Optional.of(
                change.action() == Change.Action.KEEP
                        ? ChangeText.SETTING_STAYS.of(label(field), stored(field, change.from()))
                        : ChangeText.SETTING_BECOMES.of(
                                label(field), stored(field, change.from()), stored(field, change.to())));
    }

    public static Message of(PolicySetting<?> setting, Policy before, Policy after) {
        if (setting == PolicySetting.RINGS && haveSameNames(before.rings(), after.rings())) {
            return ofRings(before.rings(), after.rings());
        }
        if (setting == PolicySetting.PLACEMENTS) {
            return ofPlacements(PlacementChange.between(before.allPlacements(), after.allPlacements()));
        }
        if (setting == PolicySetting.TABLES) {
            return ofTables(
                    Objects.requireNonNullElse(before.tables(), TableChoices.NONE)
                            .lines(),
                    Objects.requireNonNullElse(after.tables(), TableChoices.NONE)
                            .lines());
        }
        return ChangeText.SETTING_BECOMES.of(setting.label(), value(setting, before), value(setting, after));
    }

    private static boolean haveSameNames(List<Policy.Ring> before, List<Policy.Ring> after) {
        return before.stream()
                .map(Policy.Ring::name)
                .toList()
                .equals(after.stream().map(Policy.Ring::name).toList());
    }

    /// Names only the members that lose a place, if there are any, because that is what a person confirms.
    private static Message ofPlacements(List<PlacementChange> changes) {
        List<PlacementChange> removals =
                changes.stream().filter(PlacementChange::removes).toList();
        List<PlacementChange> all = removals.isEmpty() ? changes : removals;
        List<Message> shown = new ArrayList<>();
        for (PlacementChange change : all.subList(0, Math.min(all.size(), PLACEMENTS_MAX))) {
            String field = change.field();
            shown.add(CommonText.BRACKETED.of(
                    change.member(),
                    ChangeText.SETTING_BECOMES.of(
                            label(field), stored(field, change.from()), stored(field, change.to()))));
        }
        if (all.size() > shown.size()) {
            shown.add(CommonText.AND_MORE.of(all.size() - shown.size()));
        }
        return Message.joined(", ", shown);
    }

    /// Omits the choices that stay.
    private static Message ofTables(List<String> before, List<String> after) {
        List<String> removed =
                before.stream().filter(choice -> !after.contains(choice)).toList();
        List<String> added =
                after.stream().filter(choice -> !before.contains(choice)).toList();
        return removed.isEmpty() && added.isEmpty()
                ? ChangeText.TABLE_FINDINGS_DIFFER.of()
                : ChangeText.SETTING_BECOMES.of(PolicySetting.TABLES.label(), value(removed), value(added));
    }

    /// Omits the rings that differ only in their assigned machines, which have their own changes.
    private static Message ofRings(List<Policy.Ring> before, List<Policy.Ring> after) {
        List<Integer> changed = IntStream.range(0, before.size())
                .filter(index -> !ring(before.get(index).assigning(List.of()))
                        .equals(ring(after.get(index).assigning(List.of()))))
                .boxed()
                .toList();
        return changed.isEmpty()
                ? ChangeText.RING_MEMBERS_DIFFER.of()
                : ChangeText.SETTING_BECOMES.of(
                        PolicySetting.RINGS.label(),
                        value(changed.stream().map(before::get).toList()),
                        value(changed.stream().map(after::get).toList()));
    }

    /// Empty unless the change sets a window.
    public static Optional<Message> openings(Change change, Instant now) {
        return Optional.ofNullable(change.to())
                .filter(to -> "window".equals(change.field()))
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

    private static Message stored(String field, @Nullable String text) {
        if (text == null) {
            return ChangeText.VALUE_NONE.of();
        }
        return switch (field) {
            case "tables" -> ChangeText.VALUE_AS_SAVED.of();
            case "window" -> Window.of(MaintenanceWindow.parse(text)).words();
            case "ring",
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

    private static Message label(String field) {
        return PolicySetting.ALL.stream()
                .filter(setting -> setting.field().equals(field))
                .map(PolicySetting::label)
                .findAny()
                .orElseGet(() -> ChangeText.field(field));
    }

    private static Message value(PolicySetting<?> setting, Policy policy) {
        Object value = setting.inEffect(policy);
        return value(
                value instanceof Integer minutes && setting.type() instanceof SettingType.Minutes
                        ? Duration.ofMinutes(minutes)
                        : value);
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
            case Policy.Ring ring -> ring(ring);
            case Policy.Order order -> ChangeText.ONE_BEFORE_OTHER.of(names(order.first()), names(order.then()));
            case HealthCheck check ->
                CommonText.BRACKETED.of(check.name(), present(check.role(), check.tcp(), check.http(), check.status()));
            case Freeze freeze ->
                CommonText.BRACKETED.of(
                        freeze.name(), present(freeze.from() + " – " + freeze.to(), freeze.ring(), freeze.reason()));
            default -> CommonText.VERBATIM.of(value);
        };
    }

    private static Message ring(Policy.Ring ring) {
        return CommonText.BRACKETED.of(
                Objects.toString(ring.name(), "–"),
                present(
                        ring.machines().isEmpty() ? null : names(ring.machines()),
                        ring.roles().isEmpty() ? null : names(ring.roles()),
                        ring.assigned() == null
                                ? null
                                : ChangeText.RING_ASSIGNED.of(ring.assigned().size()),
                        ring.sharePercent() == 0 ? null : ChangeText.RING_SHARE.of(number(ring.sharePercent())),
                        ring.perRole() == null ? null : ChangeText.RING_PER_ROLE.of(ring.perRole()),
                        ring.refusesPilots() ? ChangeText.RING_NO_PILOTS.of() : null,
                        ring.batchPercent() == null
                                ? null
                                : ChangeText.RING_BATCH.of(
                                        number(ring.batchPercent()),
                                        Duration.ofMinutes(Objects.requireNonNullElse(ring.batchSoakMinutes(), 0))),
                        ring.soak() == 0 ? null : ChangeText.RING_SOAK_SETTING.of(Duration.ofMinutes(ring.soak()))));
    }

    private static BigDecimal number(double share) {
        return BigDecimal.valueOf(share).stripTrailingZeros();
    }

    private static Message present(@Nullable Object... parts) {
        return Message.joined(
                ", ", Arrays.stream(parts).filter(Objects::nonNull).toList());
    }
}
