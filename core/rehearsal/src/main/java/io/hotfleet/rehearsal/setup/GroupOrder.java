package io.hotfleet.rehearsal.setup;

import io.hotfleet.domain.InvalidInput;
import java.util.List;

/// The user's order of the patch groups.
///
/// @param groups empty for the suggested order
/// @param ownRings whether each group gets a ring, even if that costs servers their window
public record GroupOrder(List<String> groups, boolean ownRings) {

    public static final GroupOrder SUGGESTED = new GroupOrder(List.of(), false);

    /// From the options `--rings` and `--group-order`.
    ///
    /// @throws InvalidInput if both are given
    public static GroupOrder of(List<String> rings, List<String> groupOrder) {
        if (!rings.isEmpty() && !groupOrder.isEmpty()) {
            throw new InvalidInput("/groupOrder", "cannot be combined with rings, which also gives the order");
        }
        return rings.isEmpty() ? new GroupOrder(groupOrder, false) : new GroupOrder(rings, true);
    }

    /// The field of the request that states it.
    String pointer() {
        return ownRings ? "/rings" : "/groupOrder";
    }
}
