package io.hotfleet.planner.cluster;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_DEFAULT;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// A virtual machine as its host reports it, with what is remembered from earlier lists. It is stored as JSON.
///
/// @param computerName the name that the guest has given its host; null if it is unknown, as `hardwareId`
/// @param clustered whether it is a clustered role, which moves away before its node restarts
/// @param staysOff whether it is known to be set to stay off when its host starts
/// @param dismissed whether an operator has said that it is not the machine which it seems to be
/// @param copy whether it has been stopped while that machine was sending heartbeats, and has not run since
/// @param sinceMs the real time of the list that first showed this state, or has confirmed it against another host
/// @param ranMs of a stopped one, the `sinceMs` that it had while it was running; 0 if it was never listed as running
/// @param unlistedMs the real time of the first list that has omitted it; 0 while it is listed
@NullMarked
public record ReportedVm(
        String name,
        @Nullable String computerName,
        @Nullable String hardwareId,
        boolean running,
        boolean clustered,
        @JsonInclude(NON_DEFAULT) boolean staysOff,
        boolean dismissed,
        @JsonInclude(NON_DEFAULT) boolean copy,
        long sinceMs,
        @JsonInclude(NON_DEFAULT) long ranMs,
        @JsonInclude(NON_DEFAULT) long unlistedMs) {
    public static final int PER_HOST_MAX = 2_048;

    /// An entry of a host's list.
    public ReportedVm(
            String name,
            @Nullable String computerName,
            @Nullable String hardwareId,
            boolean running,
            boolean clustered,
            boolean staysOff) {
        this(name, computerName, hardwareId, running, clustered, staysOff, false, false, 0, 0, 0);
    }

    public boolean isSameAs(ReportedVm other) {
        return name.equals(other.name)
                && (hardwareId == null || other.hardwareId == null || hardwareId.equals(other.hardwareId));
    }

    /// Whether its host's last list has it.
    public boolean listed() {
        return unlistedMs == 0;
    }

    /// Whether it can stand for a machine of the fleet. A running one that its host no longer lists is remembered only
    /// while that host's restart may hide it.
    public boolean mayBeGuest() {
        return (listed() || running) && !dismissed && !copy;
    }

    /// Only what its host has stated.
    public ReportedVm asEntry() {
        return new ReportedVm(name, computerName, hardwareId, running, clustered, staysOff);
    }

    /// Keeps what is remembered, and the identity that a stopped guest no longer states.
    public ReportedVm after(ReportedVm earlier) {
        long lastRun = earlier.running ? earlier.sinceMs : earlier.ranMs;
        return new ReportedVm(
                name,
                computerName == null ? earlier.computerName : computerName,
                hardwareId == null ? earlier.hardwareId : hardwareId,
                running,
                clustered,
                staysOff,
                earlier.dismissed,
                earlier.copy && !running,
                running == earlier.running ? earlier.sinceMs : sinceMs,
                running ? 0 : lastRun,
                0);
    }

    public ReportedVm listedAt(long realMs) {
        return noted(dismissed, copy, realMs, unlistedMs);
    }

    public ReportedVm omittedAt(long realMs) {
        return listed() ? noted(dismissed, copy, sinceMs, realMs) : this;
    }

    public ReportedVm asDismissed() {
        return noted(true, copy, sinceMs, unlistedMs);
    }

    public ReportedVm asCopy() {
        return noted(dismissed, true, sinceMs, unlistedMs);
    }

    private ReportedVm noted(boolean isDismissed, boolean isCopy, long since, long unlisted) {
        return new ReportedVm(
                name,
                computerName,
                hardwareId,
                running,
                clustered,
                staysOff,
                isDismissed,
                isCopy,
                since,
                ranMs,
                unlisted);
    }
}
