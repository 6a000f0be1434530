package io.hotfleet.planner.cluster;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// A virtual machine as its host reports it. It is stored as JSON.
///
/// @param computerName the name that the guest has given its host; null if it is unknown, as `hardwareId`
/// @param clustered whether it is a clustered role, which moves away before its node restarts
/// @param dismissed whether an operator has said that it is not the machine which it seems to be
/// @param sinceMs the real time of the list that first showed this state, or has confirmed it against another host
@NullMarked
public record ReportedVm(
        String name,
        @Nullable String computerName,
        @Nullable String hardwareId,
        boolean running,
        boolean clustered,
        boolean dismissed,
        long sinceMs) {
    public static final int PER_HOST_MAX = 2_048;

    public ReportedVm(
            String name,
            @Nullable String computerName,
            @Nullable String hardwareId,
            boolean running,
            boolean clustered,
            boolean dismissed) {
        this(name, computerName, hardwareId, running, clustered, dismissed, 0);
    }

    public boolean isSameAs(ReportedVm other) {
        return name.equals(other.name)
                && (hardwareId == null || other.hardwareId == null || hardwareId.equals(other.hardwareId));
    }

    /// Keeps the dismissal, and the identity that a stopped guest no longer states.
    public ReportedVm after(ReportedVm earlier) {
        return new ReportedVm(
                name,
                computerName == null ? earlier.computerName : computerName,
                hardwareId == null ? earlier.hardwareId : hardwareId,
                running,
                clustered,
                earlier.dismissed,
                running == earlier.running ? earlier.sinceMs : sinceMs);
    }

    public ReportedVm listedAt(long realMs) {
        return new ReportedVm(name, computerName, hardwareId, running, clustered, dismissed, realMs);
    }

    public ReportedVm asDismissed() {
        return new ReportedVm(name, computerName, hardwareId, running, clustered, true, sinceMs);
    }
}
