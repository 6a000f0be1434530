package io.hotfleet.rest;

import org.jspecify.annotations.NullMarked;

/// The request of an endpoint that either makes a change or only previews it.
@NullMarked
public interface Previewable {
    /// Whether it changes nothing. It is then a read, which the audit trail does not record.
    boolean previewsOnly();
}
