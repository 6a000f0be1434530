package io.hotfleet.console.rehearsal;

import org.jboss.resteasy.reactive.RestForm;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The choices beside "Try on simulated servers". [PracticeMonths] has the defaults of the months.
@NullMarked
public final class PracticeForm {
    @RestForm
    public @Nullable String firstMonth;

    /// Whether an update of `faultyMonth` crashes the servers.
    @RestForm
    public boolean faulty;

    @RestForm
    public @Nullable String faultyMonth;
}
