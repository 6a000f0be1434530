package io.hotfleet.api;

import java.util.List;

/// A fleet's machines by their [MachineSecurity].
///
/// @param unattended machines that lack a security update which Hotfleet will not install, and which nobody withheld
/// @param updates up to 50 missing security updates, the one for the most machines first
public record SecurityCounts(
        long upToDate,
        long missing,
        long unknown,
        long restartPending,
        long unattended,
        List<MissingUpdateCount> updates) {
    public static final int UPDATES_MAX = 50;

    /// @param update as on the machine that has been offered it longest
    public record MissingUpdateCount(OfferedUpdate update, long machines) {}
}
