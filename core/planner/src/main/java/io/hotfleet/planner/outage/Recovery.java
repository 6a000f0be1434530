package io.hotfleet.planner.outage;

/// When an interrupted server serves again.
public enum Recovery {
    /// As soon as the servers that it needs do.
    BY_ITSELF,
    /// With its restart or reconnect script if one follows in that night, and otherwise by itself. A plan assumes this
    /// of a server that has a script.
    WITH_SCRIPT,
    /// Only with its next restart or reconnect script.
    NEVER_BY_ITSELF;

    long minuteAfter(UnmetNeed interruption) {
        return switch (this) {
            case BY_ITSELF -> interruption.to();
            case WITH_SCRIPT -> interruption.isRenewedThatNight() ? interruption.renewed() : interruption.to();
            case NEVER_BY_ITSELF -> interruption.renewed();
        };
    }
}
