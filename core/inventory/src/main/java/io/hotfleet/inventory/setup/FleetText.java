package io.hotfleet.inventory.setup;

import com.fasterxml.jackson.databind.node.TextNode;
import io.hotfleet.domain.Assumptions;
import io.hotfleet.domain.cluster.GroupLimits;
import io.hotfleet.domain.cluster.MachineGroup;
import io.hotfleet.domain.cluster.MemberCount;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.time.Durations;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Builds the YAML of a fleet file, with one line for each entry of a list.
public final class FleetText {
    private static final Pattern PLAIN =
            Pattern.compile("(?!(?i:true|false|null|yes|no|on|off|y|n)$)[A-Za-z][A-Za-z0-9._/-]*|[0-9.]+[%smhd]");
    /// What a YAML parser refuses or takes for the end of a line, and what a reader of the file would overlook.
    private static final Pattern UNPRINTABLE = Pattern.compile("[\\p{Cc}\\p{Cs}\\p{Z}\\ufeff\\ufffe\\uffff&&[^ ]]");

    private static final int SINGLE_SERVERS_MAX = 20_000;
    private static final int ITEMS_A_LINE = 100;

    private final StringBuilder text = new StringBuilder();

    /// A mapping of alternating keys and values, without the values that are null.
    public static Map<String, Object> fields(@Nullable Object... pairs) {
        Map<String, Object> fields = new LinkedHashMap<>();
        for (int i = 0; i < pairs.length; i += 2) {
            Object value = pairs[i + 1];
            if (value != null) {
                fields.put(String.valueOf(pairs[i]), value);
            }
        }
        return fields;
    }

    public void comment(String line) {
        text.append("# ")
                .append(line.replaceAll("[\\p{Cc}\\p{Cs}\\p{Cn}\\p{Zl}\\p{Zp}]", " "))
                .append('\n');
    }

    /// Writes nothing for null, or for an empty list or mapping.
    public void section(String name, @Nullable Object value) {
        if (value != null && !List.of().equals(value) && !Map.of().equals(value)) {
            block("", name, value);
        }
    }

    /// Writes every section that a policy has a part in.
    public void policy(Policy policy) {
        PolicyText.sections(policy).forEach(this::section);
    }

    /// In a large fleet, servers with the same fields share an entry, which keeps the file within its size limit.
    public void servers(List<Map<String, Object>> servers) {
        if (servers.size() <= SINGLE_SERVERS_MAX) {
            section("servers", servers);
            return;
        }
        Map<Map<String, Object>, List<Object>> namesByFields = new LinkedHashMap<>();
        for (Map<String, Object> server : servers) {
            Map<String, Object> shared = new LinkedHashMap<>(server);
            Object name = shared.put("name", "");
            namesByFields.computeIfAbsent(shared, absent -> new ArrayList<>()).add(name);
        }
        List<Map<String, Object>> entries = new ArrayList<>();
        namesByFields.forEach((shared, names) -> {
            entries.add(new LinkedHashMap<>(shared));
            entries.getLast().put("name", names);
        });
        section("servers", entries);
    }

    public void groups(Collection<MachineGroup> groups) {
        section(
                "neverTogether",
                groups.stream()
                        .map(group -> fields(
                                "name",
                                group.name(),
                                "kind",
                                group.kind().word(),
                                "machines",
                                group.machines(),
                                GroupLimits.MAX_UNAVAILABLE,
                                MemberCount.written(group.limits().maxUnavailable()),
                                GroupLimits.MIN_AVAILABLE,
                                MemberCount.written(group.limits().minAvailable()),
                                GroupLimits.PROPOSED,
                                group.limits().proposed()))
                        .toList());
    }

    public void assumptions(Assumptions assumed) {
        if (!assumed.equals(Assumptions.DEFAULTS)) {
            Map<String, String> interruptions = new TreeMap<>();
            assumed.roleInterruptionSeconds()
                    .forEach((role, seconds) -> interruptions.put(role, Durations.spelled(seconds)));
            section(
                    "assumptions",
                    fields(
                            "hotpatchInstall",
                            written(assumed.hotpatchInstall()),
                            "cumulativeInstall",
                            written(assumed.cumulativeInstall()),
                            "restart",
                            written(assumed.restart()),
                            "drainPerRole",
                            written(assumed.drainPerRole()),
                            "storageResync",
                            assumed.storageResync() == null ? null : written(assumed.storageResync()),
                            "roleInterruption",
                            interruptions.isEmpty() ? null : interruptions));
        }
    }

    @Override
    public String toString() {
        return text.toString();
    }

    private static Object written(Assumptions.Span span) {
        return span.fixed() ? fields("fixed", Durations.spelled(span.seconds())) : Durations.spelled(span.seconds());
    }

    private void block(String indent, Object key, Object value) {
        text.append(indent).append(flow(key)).append(':');
        if (value instanceof Map<?, ?> map && indent.isEmpty()) {
            text.append('\n');
            map.forEach((name, inner) -> block("  ", name, inner));
        } else if (value instanceof List<?> items && !items.isEmpty()) {
            text.append('\n');
            items.forEach(item ->
                    text.append(indent).append("  - ").append(flow(item)).append('\n'));
        } else {
            text.append(' ').append(flow(value)).append('\n');
        }
    }

    private static String separator(int item) {
        return item % ITEMS_A_LINE == 0 ? ",\n        " : ", ";
    }

    private static String flow(Object value) {
        return switch (value) {
            case Map<?, ?> map ->
                map.entrySet().stream()
                        .map(field -> flow(field.getKey()) + ": " + flow(field.getValue()))
                        .collect(Collectors.joining(", ", "{", "}"));
            case List<?> items ->
                IntStream.range(0, items.size())
                        .mapToObj(i -> (i == 0 ? "" : separator(i)) + flow(items.get(i)))
                        .collect(Collectors.joining("", "[", "]"));
            case String word
            when !PLAIN.matcher(word).matches() ->
                UNPRINTABLE.matcher(TextNode.valueOf(word).toString()).replaceAll(found -> "\\\\u%04x"
                        .formatted((int) found.group().charAt(0)));
            default -> value.toString();
        };
    }
}
