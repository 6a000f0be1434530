package io.hotfleet.planner.topology;

import io.hotfleet.planner.cluster.ReportedVm;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// What a machine has reported about its own hardware, and about the virtual machines on it.
///
/// @param id its SMBIOS id; null if it is unknown
/// @param isHost whether it has listed a virtual machine, now or earlier
@NullMarked
public record ReportedHardware(@Nullable String id, List<ReportedVm> vms, boolean isHost) {
    public static final ReportedHardware UNKNOWN = new ReportedHardware(null, List.of(), false);

    public ReportedHardware withId(String now) {
        return new ReportedHardware(now, vms, isHost);
    }

    /// An emptied host stays one, because guests can move back to it.
    public ReportedHardware listing(List<ReportedVm> now) {
        return new ReportedHardware(id, List.copyOf(now), isHost || !now.isEmpty());
    }

    /// After the machine has reported the removal of its role `hyper-v`.
    public ReportedHardware withoutHypervisor() {
        return new ReportedHardware(id, vms, !vms.isEmpty());
    }
}
