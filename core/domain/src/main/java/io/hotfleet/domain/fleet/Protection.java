package io.hotfleet.domain.fleet;

import org.jspecify.annotations.NullMarked;

/// Whether a server has the month's Windows security update, and if not, why. Each server has exactly one state.
@NullMarked
public enum Protection {
    /// As in the monthly report.
    PROTECTED,
    WAITING,
    /// It lacks the update, and its latest installation or removal failed.
    FAILED,
    /// It lacks the update, and so does the catalogue.
    NO_UPDATE,
    UNKNOWN
}
