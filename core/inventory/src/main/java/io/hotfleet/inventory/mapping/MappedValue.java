package io.hotfleet.inventory.mapping;

import io.hotfleet.domain.apply.TableMapping.Origin;

/// What a [Mapping] makes of one cell, in every row that has it.
///
/// @param text what is read in place of the cell, or the cell itself
/// @param origin [Origin#KNOWN] unless an edit decides
public record MappedValue(String text, Effect effect, Origin origin) {
    public enum Effect {
        READ,
        /// An edit says that its rows stay in the fleet.
        KEPT,
        /// It names a doubtful cluster.
        KEPT_APART,
        LEFT_OUT
    }

    public boolean isEdited() {
        return origin != Origin.KNOWN;
    }
}
