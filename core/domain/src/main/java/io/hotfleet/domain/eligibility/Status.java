package io.hotfleet.domain.eligibility;

/// The verdict in one word.
public enum Status {
    ELIGIBLE,
    BLOCKED,
    UNKNOWN
}
