package io.hotfleet.inventory;

import io.hotfleet.domain.Assumptions;
import io.hotfleet.domain.Assumptions.Span;
import io.hotfleet.domain.fleet.ClusteredRole;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.PolicySetting;
import io.hotfleet.domain.time.Durations;
import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/// The assumptions and the policy of a report, spelt as in a fleet file: durations as texts such as `8m`.
public final class AssumptionsUsed {

    private AssumptionsUsed() {}

    public static Map<String, Object> of(Assumptions used) {
        Map<String, Object> spelt = new LinkedHashMap<>();
        spelt.put("hotpatchInstall", span(used.hotpatchInstall()));
        spelt.put("cumulativeInstall", span(used.cumulativeInstall()));
        spelt.put("restart", span(used.restart()));
        if (used.storageResync() != null) {
            spelt.put("storageResync", span(used.storageResync()));
        }
        if (used.softRestart() != null) {
            spelt.put("softRestart", span(used.softRestart()));
        }
        spelt.put("drainPerRole", span(used.drainPerRole()));
        spelt.put("roleInterruption", interruptions(used.roleInterruptionSeconds()));
        spelt.put("otherRestartsPerYear", used.otherRestartsPerYear());
        return spelt;
    }

    public static Map<String, Object> of(Policy used) {
        Map<String, Object> spelt = new LinkedHashMap<>();
        spelt.put("outOfBand", PolicySetting.word(used.outOfBand()));
        spelt.put("ifRestartNeeded", PolicySetting.word(used.ifRestartNeeded()));
        spelt.put("knownIssues", PolicySetting.word(PolicySetting.KNOWN_ISSUES.inEffect(used)));
        if (used.missedBaseline() != null) {
            spelt.put("missedBaseline", PolicySetting.word(used.missedBaseline()));
        }
        spelt.put("clusterSoak", Durations.spelled(used.clusterSoak() * 60));
        for (PolicySetting<Integer> deadline : List.of(PolicySetting.DEADLINE, PolicySetting.EXPLOITED_DEADLINE)) {
            Optional.ofNullable(deadline.setIn(used))
                    .ifPresent(minutes -> spelt.put(deadline.key(), Durations.spelled(minutes * 60)));
        }
        if (used.hotpatchWindow() != null) {
            spelt.put("hotpatchWindow", PolicySetting.word(used.hotpatchWindow()));
        }
        if (used.whenLate() != null) {
            spelt.put("whenLate", PolicySetting.word(used.whenLate()));
        }
        spelt.put("rings", used.rings().stream().map(AssumptionsUsed::ring).toList());
        if (!used.orders().isEmpty()) {
            spelt.put(
                    "order",
                    used.orders().stream()
                            .map(order -> new TreeMap<>(Map.of("first", order.first(), "then", order.then())))
                            .toList());
        }
        return spelt;
    }

    private static Map<String, Object> ring(Policy.Ring ring) {
        Map<String, Object> spelt = new LinkedHashMap<>();
        spelt.put("name", ring.name());
        spelt.put("machines", ring.machines().isEmpty() ? null : ring.machines());
        spelt.put("roles", ring.roles().isEmpty() ? null : ring.roles());
        spelt.put("share", ring.sharePercent() == 0 ? null : percent(ring.sharePercent()));
        spelt.put("perRole", ring.perRole());
        spelt.put("pilot", ring.pilot());
        spelt.put("soak", Durations.spelled(ring.soak() * 60));
        spelt.put("batch", ring.batchPercent() == null ? null : percent(ring.batchPercent()));
        spelt.put(
                "batchSoak", ring.batchSoakMinutes() == null ? null : Durations.spelled(ring.batchSoakMinutes() * 60));
        spelt.values().removeIf(Objects::isNull);
        return spelt;
    }

    private static String percent(double share) {
        return BigDecimal.valueOf(share).stripTrailingZeros().toPlainString() + "%";
    }

    private static Map<String, String> interruptions(Map<String, Integer> secondsByType) {
        Map<String, Integer> left = new TreeMap<>(secondsByType);
        Map<String, String> spelt = new LinkedHashMap<>();
        for (String type : ClusteredRole.TYPES) {
            Integer seconds = left.remove(type);
            if (seconds != null) {
                spelt.put(type, Durations.spelled(seconds));
            }
        }
        left.forEach((type, seconds) -> spelt.put(type, Durations.spelled(seconds)));
        return spelt;
    }

    private static Object span(Span span) {
        String duration = Durations.spelled(span.seconds());
        return span.fixed() ? Map.of("fixed", duration) : duration;
    }
}
