package io.hotfleet.domain.apply;

import io.hotfleet.domain.apply.Change.Action;
import io.hotfleet.domain.apply.Change.Subject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Groups equal differences of many machines or clusters into one [Change] each.
public final class Changes {

    /// A response groups further differences of a field without their values.
    private static final int VALUES_MAX = 200;

    private static final Comparator<Change> BY_SUBJECT =
            Comparator.comparing(Change::subject).thenComparing(Change::action);

    /// The keys have no names.
    private final Map<Change, List<String>> groups = new LinkedHashMap<>();

    /// Records that a machine, cluster or group is added, removed or extra.
    public void add(Subject subject, Action action, String name) {
        add(new Change(subject, action, null, null, null, 1, List.of(name)));
    }

    /// @param change has all of its names
    public void add(Change change) {
        groups.computeIfAbsent(key(change), absent -> new ArrayList<>()).addAll(change.names());
    }

    /// Records that a field differs, without its values.
    public void differs(Subject subject, String name, String field) {
        add(new Change(subject, Action.CHANGE, field, null, null, 1, List.of(name)));
    }

    /// Records a field unless both values are equal, and returns whether they differ.
    ///
    /// @param name null for the fleet and its policy
    public boolean compare(
            Subject subject,
            Action action,
            @Nullable String name,
            String field,
            @Nullable Object before,
            @Nullable Object after) {
        if (Objects.equals(before, after)) {
            return false;
        }
        add(new Change(subject, action, field, text(before), text(after), 1, name == null ? List.of() : List.of(name)));
        return true;
    }

    /// With every name and value, in order of subject and action.
    public List<Change> complete() {
        List<Change> changes = new ArrayList<>();
        groups.forEach((key, names) -> changes.add(key.of(Math.max(1, names.size()), List.copyOf(names))));
        changes.sort(BY_SUBJECT);
        return changes;
    }

    /// [#complete] and [#shortened].
    public List<Change> toList() {
        return shortened(complete());
    }

    /// For a response, whose size must not grow with the fleet.
    public static List<Change> shortened(List<Change> complete) {
        Changes fewer = new Changes();
        for (Change change : complete) {
            boolean losesValues =
                    fewer.groups.size() >= VALUES_MAX && !change.names().isEmpty();
            fewer.add(
                    losesValues
                            ? new Change(
                                    change.subject(), change.action(), change.field(), null, null, 1, change.names())
                            : change);
        }
        return fewer.complete().stream()
                .map(change -> change.of(
                        change.count(),
                        change.names().stream().limit(Change.NAMES_MAX).toList()))
                .toList();
    }

    /// The differences that two services found, in order of subject and action. Both know the fleet's machines, so a
    /// difference that both report is listed once, with the larger count.
    public static List<Change> merged(List<Change> first, List<Change> second) {
        Map<Change, Change> all = new LinkedHashMap<>();
        Stream.concat(first.stream(), second.stream())
                .forEach(change ->
                        all.merge(key(change), change, (one, other) -> other.count() > one.count() ? other : one));
        return all.values().stream().sorted(BY_SUBJECT).toList();
    }

    private static Change key(Change change) {
        return change.of(0, List.of());
    }

    private static @Nullable String text(@Nullable Object value) {
        return value == null || value.toString().isEmpty() ? null : value.toString();
    }
}
