package io.hotfleet.planner.topology;

import io.hotfleet.planner.cluster.ReportedVm;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// What a machine has reported about its own hardware, and about the virtual machines on it.
///
/// @param id its SMBIOS id; null if it is unknown
@NullMarked
public record ReportedHardware(@Nullable String id, List<ReportedVm> vms) {
    public static final ReportedHardware UNKNOWN = new ReportedHardware(null, List.of());
}
