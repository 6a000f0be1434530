package io.hotfleet.console.administration;

import io.hotfleet.domain.apply.Change;
import io.hotfleet.rest.AuditEntry;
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

    /// The names in the route, apart from the fleet.
    public String subject() {
        List<String> parts = belowFleet();
        return String.join(
                ", ",
                IntStream.range(0, parts.size())
                        .filter(n -> !isFixed(parts, n))
                        .mapToObj(parts::get)
                        .filter(part -> !NO_IDS.contains(part) && !StoredValue.isGeneratedId(part))
                        .toList());
    }

    /// The first values that differ.
    public List<StoredValue> values() {
        return entry.event()
                .path("changes")
                .valueStream()
                .flatMap(StoredValue::in)
                .limit(VALUES_MAX)
                .toList();
    }

    /// Whether the entry's heading leaves it open what has this value.
    public boolean names(StoredValue value) {
        return Stream.of("", subject(), entry.field("fleet")).noneMatch(value.subject()::equals);
    }

    /// A preview of files is a request to apply them that stores nothing.
    boolean isPreview() {
        return kind().equals("POST.apply")
                && entry.field("stage").equals("DONE")
                && difference.isEmpty()
                && entry.event().path("changes").isEmpty();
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
