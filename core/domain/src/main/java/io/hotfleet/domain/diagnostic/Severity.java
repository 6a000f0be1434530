package io.hotfleet.domain.diagnostic;

/// How much a [Diagnostic] affects the result.
public enum Severity {
    /// Some input could not be read, and the result does not include it.
    ERROR,
    /// The result rests on conflicting, incomplete or assumed data, or the fleet needs attention.
    WARNING,
    /// Nothing needs to be done.
    INFO
}
