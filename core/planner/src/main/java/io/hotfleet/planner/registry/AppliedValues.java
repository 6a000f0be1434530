package io.hotfleet.planner.registry;

import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.planner.topology.Topology;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/// What files stated when they were last applied. Against that, a [ThreeWayMerge] recognises both a changed file and
/// an edit that was made elsewhere.
///
/// @param checksums of the values, by [ValueKey#stored]
/// @param lines the keys that a fleet file stated, so that they return to their defaults if it no longer does
public record AppliedValues(Map<String, Integer> checksums, Set<String> lines) {

    /// For a fleet to which no files have been applied.
    public static final AppliedValues NONE = new AppliedValues(Map.of(), Set.of());

    /// Those of some declared machines that were applied earlier, have been retired since, and stay so.
    public Set<String> retired(Collection<String> declared, Topology fleet, EditChoices choices) {
        return declared.stream()
                .filter(name -> fleet.find(name).isEmpty())
                .map(name -> new ValueKey(ValueKey.PRESENCE, name))
                .filter(key -> checksums.containsKey(key.stored()) && !choices.overwrites(key))
                .map(ValueKey::owner)
                .collect(Collectors.toSet());
    }

    /// Checksums are stored, so this text must not change.
    static int checksum(Object value) {
        String text =
                switch (value) {
                    case MaintenanceWindow window -> window.name() == null ? window.text() : window.name();
                    case String plain -> plain;
                    default -> value.toString().replace(", pilot=null]", "]");
                };
        return text.hashCode();
    }
}
