package io.hotfleet.inventory.setup;

import static io.hotfleet.inventory.setup.FleetText.fields;

import io.hotfleet.domain.fleet.FailureGate;
import io.hotfleet.domain.fleet.Freeze;
import io.hotfleet.domain.fleet.GroupAnswers;
import io.hotfleet.domain.fleet.HealthCheck;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.PolicySetting;
import io.hotfleet.domain.fleet.SettingType;
import io.hotfleet.domain.fleet.TableChoices;
import io.hotfleet.domain.fleet.TableFindings;
import io.hotfleet.domain.fleet.UpdateStep;
import io.hotfleet.domain.time.Durations;
import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// A policy as the sections of a fleet file, from which it is read back unchanged.
@NullMarked
final class PolicyText {
    private PolicyText() {}

    static Map<String, Object> sections(Policy policy) {
        Map<String, Object> sections = new LinkedHashMap<>();
        Map<String, Object> settings = new LinkedHashMap<>();
        for (PolicySetting<?> setting : PolicySetting.ALL) {
            Object value = setting.setIn(policy);
            if (value == null
                    || setting.scope() == PolicySetting.Scope.REST_ONLY
                    || isUnstatedDefault(setting, value)) {
                continue;
            }
            Object written =
                    switch (setting.type()) {
                        case SettingType.WindowsByRing onEachRing -> null;
                        case SettingType.Placements onEachServer -> null;
                        case SettingType.Applications onEachServer -> null;
                        case SettingType.Rings() when policy.hasDefaultRings() && !namesRings(policy) -> null;
                        case SettingType.Rings() ->
                            IntStream.range(0, policy.rings().size())
                                    .mapToObj(ring -> ring(policy, ring))
                                    .toList();
                        case SettingType.Minutes() -> minutes((Integer) value);
                        default -> written(value);
                    };
            (setting.isOwnSection() ? sections : settings).putAll(fields(key(setting, value), written));
        }
        sections.put("policy", settings);
        return sections;
    }

    /// These have a value even in a policy that omits them, so their default does not show that anybody has stated it.
    private static boolean isUnstatedDefault(PolicySetting<?> setting, Object value) {
        return (setting == PolicySetting.OUT_OF_BAND || setting == PolicySetting.IF_RESTART_NEEDED)
                && value.equals(setting.fallback());
    }

    /// A file states these windows on its rings.
    private static boolean namesRings(Policy policy) {
        return !policy.allRingWindows().isEmpty() || !policy.allExtraWindows().isEmpty();
    }

    /// The schedule of hotpatches replaces `hotpatchWindow: keep`, unless its name reads like a choice.
    private static String key(PolicySetting<?> setting, Object value) {
        boolean replacesChoice = setting == PolicySetting.HOTPATCH_SCHEDULE
                && !PolicySetting.HOTPATCH_WINDOW.type().resembles(value.toString());
        return (replacesChoice ? PolicySetting.HOTPATCH_WINDOW : setting).key();
    }

    private static Map<String, Object> ring(Policy policy, int number) {
        Policy.Ring ring = policy.rings().get(number);
        Map<String, Object> written = fields(
                "name",
                policy.ringName(number),
                "share",
                ring.sharePercent() == 0 ? null : percent(ring.sharePercent()),
                "soak",
                number != policy.lastPilotRing() && ring.soak() == 0 ? null : minutes(ring.soakMinutes()),
                "perRole",
                ring.perRole(),
                "pilot",
                ring.pilot(),
                "batch",
                percent(ring.batchPercent()),
                "batchSoak",
                minutes(ring.batchSoakMinutes()));
        for (PolicySetting<?> setting : PolicySetting.ALL) {
            if (setting.type() instanceof SettingType.WindowsByRing(String field)
                    && setting.setIn(policy) instanceof Map<?, ?> windows) {
                written.putAll(fields(field, windows.get(policy.ringName(number))));
            }
        }
        written.putAll(fields(
                "machines",
                ring.machines().isEmpty() ? null : ring.machines(),
                "roles",
                ring.roles().isEmpty() ? null : ring.roles(),
                "assigned",
                ring.assigned()));
        return written;
    }

    private static Object written(Object value) {
        return switch (value) {
            case Enum<?> choice -> PolicySetting.word(choice);
            case List<?> items -> items.stream().map(PolicyText::written).toList();
            case FailureGate gate when gate.isAuto() -> "auto";
            case FailureGate gate ->
                fields(
                        "number",
                        gate.number(),
                        "share",
                        percent(gate.withSomeLimit().sharePercent()));
            case TableChoices tables -> {
                Map<String, Object> lists = fields(
                        "columns",
                        tables.columns(),
                        "leaveOut",
                        tables.leaveOut(),
                        "keep",
                        tables.keep(),
                        "values",
                        tables.values(),
                        "rings",
                        written(tables.rings()),
                        "proposals",
                        tables.proposals() == null ? null : written(tables.proposals()),
                        "groups",
                        TableFindings.of(tables).groups().entrySet().stream()
                                .map(group -> fields("name", group.getKey(), "machines", group.getValue()))
                                .toList());
                lists.values().removeIf(List.of()::equals);
                // An empty section would be omitted.
                yield lists.isEmpty() ? fields("leaveOut", List.of()) : lists;
            }
            case GroupAnswers answers -> {
                Map<String, Object> lists = fields("accepted", answers.accepted(), "declined", answers.declined());
                lists.values().removeIf(List.of()::equals);
                yield lists;
            }
            case TableChoices.OtherRing other ->
                fields("group", other.group(), "window", other.window(), "ring", other.ring());
            case Policy.Order order -> fields("first", order.first(), "then", order.then());
            case HealthCheck check ->
                fields(
                        "name",
                        check.name(),
                        "role",
                        check.role(),
                        "tcp",
                        check.tcp(),
                        "http",
                        check.http(),
                        "status",
                        check.status());
            case UpdateStep step ->
                fields(
                        "name",
                        step.name(),
                        "roles",
                        step.roles().isEmpty() ? null : step.roles(),
                        "takes",
                        step.takesMinutes() == UpdateStep.TAKES_MINUTES_DEFAULT ? null : minutes(step.takesMinutes()),
                        "keep",
                        step.keepMinutes() == 0 ? null : minutes(step.keepMinutes()),
                        "ifUnanswered",
                        step.continuesUnanswered() ? written(step.ifUnanswered()) : null);
            case Freeze freeze ->
                fields(
                        "name",
                        freeze.name(),
                        "from",
                        freeze.from(),
                        "to",
                        freeze.to(),
                        "ring",
                        freeze.ring(),
                        "reason",
                        freeze.reason());
            default -> value;
        };
    }

    private static @Nullable String percent(@Nullable Double share) {
        return share == null
                ? null
                : BigDecimal.valueOf(share).stripTrailingZeros().toPlainString() + "%";
    }

    private static @Nullable String minutes(@Nullable Integer minutes) {
        return minutes == null ? null : Durations.spelledMinutes(minutes);
    }
}
