package io.hotfleet.console.administration;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.domain.apply.Change;
import io.hotfleet.rest.AuditEntry;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// An entry of an audit trail as a person reads it.
///
/// @param difference as the change's preview has shown it; empty if the entry has none
@NullMarked
public record AuditLine(String service, AuditEntry entry, List<Change> difference) {
    private static final int VALUES_MAX = 40;
    /// Parts of a route that stand where others have an id.
    private static final Set<String> NO_IDS = Set.of("accept", "dismissals");

    /// A stored value that the request has changed. Either side is empty if it had none.
    public record Value(String name, String before, String after) {}

    /// The method and the fixed parts of the route, such as `PUT.holds`, which have a text `operation.KIND`.
    public String kind() {
        List<String> parts = belowFleet();
        Stream<String> fixed =
                IntStream.range(0, parts.size()).filter(n -> isFixed(parts, n)).mapToObj(parts::get);
        return String.join(
                ".",
                Stream.concat(Stream.of(entry.field("operation").split(" ", 2)[0]), fixed)
                        .toList());
    }

    /// The names and ids in the route, apart from the fleet.
    public String subject() {
        List<String> parts = belowFleet();
        return String.join(
                ", ",
                IntStream.range(0, parts.size())
                        .filter(n -> !isFixed(parts, n))
                        .mapToObj(parts::get)
                        .filter(part -> !NO_IDS.contains(part))
                        .toList());
    }

    /// The first values that differ.
    public List<Value> values() {
        List<Value> values = new ArrayList<>();
        for (JsonNode change : entry.event().path("changes")) {
            compare(change.path("key").asText(), change.path("before"), change.path("after"), values);
        }
        return values;
    }

    private static void compare(String name, JsonNode before, JsonNode after, List<Value> found) {
        if (found.size() == VALUES_MAX || text(before).equals(text(after))) {
            return;
        }
        if (before.isObject() || after.isObject()) {
            Stream.of(before, after)
                    .flatMap(side -> side.propertyStream().map(field -> field.getKey()))
                    .distinct()
                    .forEach(field -> compare(name + " › " + field, before.path(field), after.path(field), found));
        } else {
            found.add(new Value(name, text(before), text(after)));
        }
    }

    private static String text(JsonNode value) {
        return value.isContainerNode() ? value.toString() : value.asText("");
    }

    /// A route alternates between a collection and one of its members.
    private static boolean isFixed(List<String> parts, int position) {
        return position % 2 == 0 && parts.get(position).matches("[a-z-]+");
    }

    private List<String> belowFleet() {
        String path = entry.field("operation").replaceFirst("^\\S+ (/api/v1)?(/fleets/[^/]+)?", "");
        return Stream.of(path.split("/", -1)).filter(part -> !part.isEmpty()).toList();
    }
}
