package io.hotfleet.planner.registry;

import java.util.Map;
import java.util.Set;

/// What the user has decided in the preview of a declaration.
///
/// @param kept the ids of the conflicts in which the live value stays, although the files have changed
/// @param overwritten those in which the files win, although they have not changed
/// @param successors by the name of a machine, the one that takes its place; see [Successions]
public record EditChoices(Set<String> kept, Set<String> overwritten, Map<String, String> successors) {

    public static final EditChoices NONE = new EditChoices(Set.of(), Set.of(), Map.of());

    boolean keeps(ValueKey key) {
        return key.isAmong(kept);
    }

    boolean overwrites(ValueKey key) {
        return key.isAmong(overwritten) && !keeps(key);
    }
}
