package io.hotfleet.access;

import java.util.Locale;

/// What a caller may do; [Operations] says which role each operation needs.
public enum Role {
    /// Everything, also what all fleets share: the catalogue, its packages, the number of simulators.
    ADMIN,
    /// Changes fleets, and reads all that a viewer reads.
    OPERATOR,
    /// Reads.
    VIEWER,
    /// Reports for nodes and reads what they are told to do; nothing else.
    NODE,
    /// Fetches and answers the items of the steps that its token names; nothing else.
    STEP;

    /// Whether who has this role may do what the other one is enough for.
    public boolean includes(Role other) {
        return switch (this) {
            case ADMIN -> true;
            case OPERATOR -> other == OPERATOR || other == VIEWER;
            case VIEWER, NODE, STEP -> other == this;
        };
    }

    /// As tokens and people spell it.
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
