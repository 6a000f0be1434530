package io.hotfleet.console.administration;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.console.page.Texts;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// A stored value that a request has changed. Only a field with a text `stored.FIELD`, or a machine's fact, is shown.
/// The others, such as hashes and counters, mean nothing to a reader, and are in the download.
///
/// @param subject what has the value; empty if its key is a generated id
/// @param field in camel case
@NullMarked
public record StoredValue(String subject, String field, boolean fact, Side before, Side after) {
    private static final Pattern GENERATED_ID = Pattern.compile("r?[0-9a-f]{12}|[0-9a-f-]{36}|[0-9a-f]{64}");
    /// licensing-service counts machines by the hash of their facts, so the old and new facts have different keys.
    private static final Pattern HASH_OF_FACTS = Pattern.compile("[0-9a-f]{32}");

    private static final Pattern PART_OF_ROLLOUT = Pattern.compile("/(expedite|undo|approval|acknowledged)$");
    private static final Pattern TIME = Pattern.compile("\\d{4}-\\d\\d-\\d\\dT[\\d:.]{8,}(Z|[+-]\\d\\d:\\d\\d)");

    /// The old or the new value.
    ///
    /// @param items several for a list, and none if there is no value
    public record Side(List<String> items, boolean flag) {
        static Side of(JsonNode value) {
            Stream<JsonNode> items = value.isArray() ? value.valueStream() : Stream.of(value);
            return new Side(
                    items.map(item -> item.asText(""))
                            .filter(text -> !text.isEmpty())
                            .toList(),
                    value.isBoolean());
        }

        public @Nullable Instant time() {
            return items.size() == 1 && TIME.matcher(items.getFirst()).matches()
                    ? OffsetDateTime.parse(items.getFirst()).toInstant()
                    : null;
        }
    }

    static boolean isGeneratedId(String name) {
        return GENERATED_ID.matcher(name).matches();
    }

    /// @param change an item of an entry's `changes`
    static Stream<StoredValue> in(JsonNode change) {
        String key = change.path("key").asText();
        if (HASH_OF_FACTS.matcher(key).matches()) {
            return Stream.empty();
        }
        String subject = isGeneratedId(key)
                ? ""
                : PART_OF_ROLLOUT.matcher(key).replaceFirst("").replace("/", ", ");
        return differences(subject, false, change.path("before"), change.path("after"));
    }

    private static Stream<StoredValue> differences(String subject, boolean facts, JsonNode before, JsonNode after) {
        return Stream.of(before, after)
                .flatMap(side -> side.propertyStream().map(field -> field.getKey()))
                .distinct()
                .flatMap(name -> {
                    JsonNode old = before.path(name);
                    JsonNode current = after.path(name);
                    if (old.isObject() || current.isObject()) {
                        return differences(subject, name.equals("facts"), old, current);
                    }
                    return Stream.of(new StoredValue(subject, camelCase(name), facts, Side.of(old), Side.of(current)))
                            .filter(StoredValue::isShown);
                });
    }

    private boolean isShown() {
        boolean isUnsetFlag = before.items().isEmpty() && after.equals(new Side(List.of("false"), true));
        return !before.equals(after) && !isUnsetFlag && Texts.known(fact ? "meaning" : "stored", field);
    }

    private static String camelCase(String column) {
        return Pattern.compile("_([a-z])").matcher(column).replaceAll(next -> next.group(1)
                .toUpperCase(Locale.ROOT));
    }
}
