package io.hotfleet.planner.registry;

import io.hotfleet.domain.cluster.Placement;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A list of placements by machine. Names are compared without case, so the places are in lower case.
final class MachinePlaces {

    private final Map<Placement.Kind, Map<String, String>> places = new EnumMap<>(Placement.Kind.class);
    private final Set<String> staying = new HashSet<>();
    private final Map<String, Set<String>> failureDomains = new HashMap<>();

    MachinePlaces(List<Placement> placements) {
        for (Placement placement : placements) {
            if (placement.kind() == Placement.Kind.FAILS_TOGETHER) {
                Set<String> members = new TreeSet<>(placement.machines());
                members.addAll(placement.witnesses());
                Stream.ofNullable(placement.host()).forEach(members::add);
                failureDomains.put(placement.name(), members);
            } else {
                Map<String, String> placeOf = places.computeIfAbsent(placement.kind(), absent -> new HashMap<>());
                placement.machines().forEach(machine -> placeOf.put(lower(machine), lower(placement.name())));
                placement.staying().forEach(machine -> staying.add(lower(machine)));
            }
        }
    }

    @Nullable
    String of(Placement.Kind kind, String machine) {
        Map<String, String> placeOf = places.get(kind);
        return placeOf == null ? null : placeOf.get(lower(machine));
    }

    /// Whether it stays on its node when that restarts.
    boolean stays(String machine) {
        return !staying.isEmpty() && staying.contains(lower(machine));
    }

    /// The names of the entries of `failsTogether`.
    Set<String> failureDomains() {
        return failureDomains.keySet();
    }

    /// With its host, and the clusters whose witness is there.
    @Nullable
    Set<String> membersOf(String failureDomain) {
        return failureDomains.get(failureDomain);
    }

    private static String lower(String name) {
        return name.toLowerCase(Locale.ROOT);
    }
}
