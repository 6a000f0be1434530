package io.hotfleet.domain.catalog;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.hotfleet.domain.Product;

/// What a machine takes in a hotpatch month whose baseline it has missed.
public enum MissedBaseline {
    /// Baseline and hotpatch with one restart, and it is on track again.
    @JsonProperty("catch-up")
    CATCH_UP,
    /// Cumulative updates until the next baseline.
    @JsonProperty("cumulative")
    CUMULATIVE;

    /// As the vendor has it: clients catch up (Intune's text of May 2026), servers do not (Arc's text of October 2025).
    public static MissedBaseline of(String product) {
        return Product.isClient(product) ? CATCH_UP : CUMULATIVE;
    }
}
