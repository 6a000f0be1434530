package io.hotfleet.inventory.merge;

import io.hotfleet.domain.Names;
import io.hotfleet.domain.fleet.TableSubject;
import io.hotfleet.domain.fleet.TableSubject.Kind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/// The subjects that are left out, or those that are kept, so that no row searches a list.
@NullMarked
final class SubjectIndex {
    private final List<TableSubject> all;
    private final Map<Kind, List<String>> names = new EnumMap<>(Kind.class);
    /// By the [Names#key] of their names.
    private final Map<Kind, NavigableMap<String, List<TableSubject>>> byKey = new EnumMap<>(Kind.class);

    SubjectIndex(List<TableSubject> subjects) {
        this.all = subjects;
        for (TableSubject subject : subjects) {
            names.computeIfAbsent(subject.kind(), unused -> new ArrayList<>()).add(subject.name());
            byKey.computeIfAbsent(subject.kind(), unused -> new TreeMap<>())
                    .computeIfAbsent(Names.key(subject.name()), unused -> new ArrayList<>())
                    .add(subject);
        }
    }

    List<TableSubject> all() {
        return all;
    }

    List<String> names(Kind kind) {
        return names.getOrDefault(kind, List.of());
    }

    /// Those that differ from the subject at most in case and spacing.
    List<TableSubject> find(TableSubject subject) {
        Map<String, List<TableSubject>> ofKind = byKey.get(subject.kind());
        return ofKind == null ? List.of() : ofKind.getOrDefault(Names.key(subject.name()), List.of());
    }

    boolean hasCellsUnder(String heading) {
        return hasCellsUnder(byKey.getOrDefault(Kind.CELL, Collections.emptyNavigableMap()), heading);
    }

    static boolean hasCellsUnder(NavigableMap<String, ?> byCell, String heading) {
        if (byCell.isEmpty()) {
            return false;
        }
        String beginning = Names.key(heading + ":");
        String next = byCell.ceilingKey(beginning);
        return next != null && next.startsWith(beginning);
    }
}
