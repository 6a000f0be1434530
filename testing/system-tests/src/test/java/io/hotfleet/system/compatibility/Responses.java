package io.hotfleet.system.compatibility;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;

/// Compares a response with a recorded one. Both are `{"status", "mediaType", "body"}`; a command's status is its exit
/// code. Fields may be added, and an absent field equals null.
final class Responses {
    /// Programs branch on these values, so they are part of a response's shape.
    private static final Set<String> DECISIVE = Set.of("/status", "/mediaType", "/body/type", "/body/errors[]/pointer");
    /// Sentences for people.
    private static final Pattern WORDING =
            Pattern.compile(".*/(title|detail|held|note|warnings|text|actions\\[]/(label|purpose))");

    /// What follows the shipped release data, which every build may extend.
    private static final String CATALOGUE_DIGEST = "/body/catalogue";

    /// A later build may know more months, and offer more actions.
    private static final Set<String> ALWAYS_GROWING = Set.of("/body/months", "/body/actions");

    private Responses() {}

    /// The fields with their JSON types, and which of them every entry of a list has. Other values are left out,
    /// because correcting a wrong result is no break.
    ///
    /// @param alsoDecisive further paths whose value counts, or for an array its length
    static SortedSet<String> shape(JsonNode response, List<String> alsoDecisive) {
        SortedSet<String> lines = new TreeSet<>();
        shape("", List.of(response), alsoDecisive, lines);
        return lines;
    }

    /// @param values all that have this path; there can be several below an array
    private static void shape(String path, List<JsonNode> values, List<String> alsoDecisive, Set<String> lines) {
        Map<String, List<JsonNode>> fields = new HashMap<>();
        List<JsonNode> items = new ArrayList<>();
        for (JsonNode value : values) {
            if (DECISIVE.contains(path) || alsoDecisive.contains(path)) {
                lines.add(path + (value.isArray() ? " has length " + value.size() : " = " + value.asText()));
            } else if (!path.isEmpty()) {
                lines.add(path + ": " + value.getNodeType().name().toLowerCase(Locale.ROOT));
            }
            value.propertyStream().filter(field -> !field.getValue().isNull()).forEach(field -> fields.computeIfAbsent(
                            field.getKey(), _ -> new ArrayList<>())
                    .add(field.getValue()));
            if (value.isArray()) {
                value.valueStream().filter(item -> !item.isNull()).forEach(items::add);
            }
        }
        fields.forEach((name, present) -> {
            if (path.contains("[]") && present.size() == values.size()) {
                lines.add(path + "/" + name + " in every entry");
            }
            shape(path + "/" + name, present, alsoDecisive, lines);
        });
        if (!items.isEmpty()) {
            shape(path + "[]", items, alsoDecisive, lines);
        }
    }

    /// Every recorded value that is different now.
    ///
    /// @param ignored paths of values that depend on the time or the process
    /// @param growing paths of arrays that may have further items, anywhere
    static List<String> changed(JsonNode recorded, JsonNode today, List<String> ignored, List<String> growing) {
        return changed("", recorded, today, ignored, growing);
    }

    private static List<String> changed(
            String path, JsonNode recorded, JsonNode today, List<String> ignored, List<String> growing) {
        List<String> changes = new ArrayList<>();
        if (ignored.contains(path)
                || path.equals(CATALOGUE_DIGEST)
                || WORDING.matcher(path).matches()) {
            return changes;
        }
        if (recorded.isObject()) {
            recorded.forEachEntry((field, value) ->
                    changes.addAll(changed(path + "/" + field, value, today.path(field), ignored, growing)));
        } else if (recorded.isArray() && (growing.contains(path) || ALWAYS_GROWING.contains(path))) {
            recorded.valueStream()
                    .filter(item -> today.valueStream()
                            .noneMatch(other -> changed(path + "[]", item, other, ignored, growing)
                                    .isEmpty()))
                    .forEach(item -> changes.add(path + " lacks " + item));
        } else if (recorded.isArray() && recorded.size() == today.size()) {
            for (int i = 0; i < recorded.size(); i++) {
                changes.addAll(changed(path + "[]", recorded.path(i), today.path(i), ignored, growing));
            }
        } else if (!equal(recorded, today) && !isLaterDelivery(path, recorded, today)) {
            changes.add("%s was %s, is %s".formatted(path, recorded, today.isMissingNode() ? "absent" : today));
        }
        return changes;
    }

    /// Once a recording is some days old, a reminder of its problems is due as soon as the service starts.
    private static boolean isLaterDelivery(String path, JsonNode recorded, JsonNode today) {
        return path.endsWith("/lastDelivered")
                && recorded.isTextual()
                && today.isTextual()
                && Instant.parse(today.asText()).isAfter(Instant.parse(recorded.asText()));
    }

    private static boolean equal(JsonNode recorded, JsonNode today) {
        if (recorded.isNumber() && today.isNumber()) {
            return recorded.decimalValue().compareTo(today.decimalValue()) == 0;
        }
        return recorded.equals(today) || (recorded.isNull() && today.isMissingNode());
    }
}
