package io.hotfleet.domain.pricing;

/// What a price is taken of.
public enum Meter {
    NONE,
    SERVER_MONTH,
    CORE_MONTH,
    /// Of each server that is connected over Azure Arc, whatever its licence.
    ARC_SERVER_MONTH
}
