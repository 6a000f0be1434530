package io.hotfleet.domain.cluster;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// How one machine, or the witness of one cluster, differs between two lists of placements.
///
/// @param field as in a fleet file, or [#WITNESS_PLACE]
@NullMarked
public record PlacementChange(
        String field,
        String member,
        @Nullable String from,
        @Nullable String to) {

    /// The member is a cluster.
    public static final String WITNESS_PLACE = "witnessPlace";

    public static List<PlacementChange> between(List<Placement> before, List<Placement> after) {
        if (before.equals(after)) {
            return List.of();
        }
        Map<String, Set<String>> earlier = places(before);
        Map<String, Set<String>> later = places(after);
        Set<String> keys = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        keys.addAll(later.keySet());
        keys.addAll(earlier.keySet());
        List<PlacementChange> changes = new ArrayList<>();
        for (String key : keys) {
            if (!Objects.equals(earlier.get(key), later.get(key))) {
                String[] fieldAndMember = key.split(" ", 2);
                changes.add(new PlacementChange(
                        fieldAndMember[0], fieldAndMember[1], text(earlier.get(key)), text(later.get(key))));
            }
        }
        return changes;
    }

    public boolean removes() {
        return to == null;
    }

    /// By field and member.
    private static Map<String, Set<String>> places(List<Placement> placements) {
        Map<String, Set<String>> places = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        for (Placement placement : placements) {
            String host = placement.host();
            add(places, placement.kind().field(), placement.machines(), placement.name());
            add(places, "migrates", placement.staying(), "false");
            add(places, WITNESS_PLACE, placement.witnesses(), placement.name());
            if (host != null && placement.kind() == Placement.Kind.FAILS_TOGETHER) {
                add(places, Placement.Kind.RUNS_ON.field(), placement.machines(), host);
                add(places, WITNESS_PLACE, placement.witnesses(), host);
            }
        }
        return places;
    }

    private static void add(Map<String, Set<String>> places, String field, List<String> members, String place) {
        members.forEach(member -> places.computeIfAbsent(
                        field + " " + member, absent -> new TreeSet<>(String.CASE_INSENSITIVE_ORDER))
                .add(place));
    }

    private static @Nullable String text(@Nullable Set<String> places) {
        return places == null ? null : String.join(",", places);
    }
}
