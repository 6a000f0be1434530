package io.hotfleet.simulator.rehearsal;

import org.jboss.resteasy.reactive.RestForm;
import org.jboss.resteasy.reactive.multipart.FileUpload;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// A rehearsal that ran elsewhere, as `multipart/form-data`.
@NullMarked
public final class FinishedRehearsalForm {
    /// Its JSON report.
    @RestForm
    public @Nullable FileUpload report;
}
