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

    /// Further differences of a field are grouped without their values.
    private static final int VALUES_MAX = 200;

    private final Map<Key, List<String>> groups = new LinkedHashMap<>();

    private record Key(
            Subject subject,
            Action action,
            @Nullable String field,
            @Nullable String from,
            @Nullable String to) {}

    /// Records that a machine or cluster is added, removed or extra.
    public void add(Subject subject, Action action, String name) {
        names(new Key(subject, action, null, null, null)).add(name);
    }

    /// Records that a field differs, without its values.
    public void differs(Subject subject, String name, String field) {
        names(new Key(subject, Action.CHANGE, field, null, null)).add(name);
    }

    /// Records a field unless both values are equal, and returns whether they differ.
    ///
    /// @param name null for the fleet and its policy
    public boolean compare(
            Subject subject,
            Action action,
            @Nullable String name,
            String field,
            @Nullable Object live,
            @Nullable Object declared) {
        if (Objects.equals(live, declared)) {
            return false;
        }
        Key key = new Key(subject, action, field, text(live), text(declared));
        boolean full = name != null && groups.size() >= VALUES_MAX && !groups.containsKey(key);
        List<String> names = names(full ? new Key(subject, action, field, null, null) : key);
        if (name != null) {
            names.add(name);
        }
        return true;
    }

    public List<Change> toList() {
        List<Change> changes = new ArrayList<>();
        groups.forEach((key, names) -> changes.add(new Change(
                key.subject(),
                key.action(),
                key.field(),
                key.from(),
                key.to(),
                Math.max(1, names.size()),
                names.stream().limit(Change.NAMES_MAX).toList())));
        return merged(changes, List.of());
    }

    /// The differences that two services found, in order of subject and action. Both know the fleet's machines, so a
    /// difference that both report is listed once, with the larger count.
    public static List<Change> merged(List<Change> first, List<Change> second) {
        Map<Key, Change> all = new LinkedHashMap<>();
        Stream.concat(first.stream(), second.stream())
                .forEach(change -> all.merge(
                        new Key(change.subject(), change.action(), change.field(), change.from(), change.to()),
                        change,
                        (one, other) -> other.count() > one.count() ? other : one));
        return all.values().stream()
                .sorted(Comparator.comparing(Change::subject).thenComparing(Change::action))
                .toList();
    }

    private List<String> names(Key key) {
        return groups.computeIfAbsent(key, absent -> new ArrayList<>());
    }

    private static @Nullable String text(@Nullable Object value) {
        return value == null || value.toString().isEmpty() ? null : value.toString();
    }
}
