package io.hotfleet.planner.topology;

import io.hotfleet.domain.catalog.UpdateSource;
import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.domain.track.Standing;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// A machine as it is registered.
///
/// @param told its product and what is known about its installed updates
/// @param roles in any spelling that [MachineRole] accepts
/// @param cluster null for a stand-alone machine
/// @param window of a stand-alone machine; null for any time
/// @param source where it looks for updates; null if unknown
/// @param domain its fact `domain`; null if unknown
@NullMarked
public record MachineSpec(
        String name,
        Standing.Told told,
        List<String> roles,
        @Nullable String cluster,
        @Nullable MaintenanceWindow window,
        @Nullable UpdateSource source,
        @Nullable String domain) {
    public MachineSpec(
            String name,
            Standing.Told told,
            List<String> roles,
            @Nullable String cluster,
            @Nullable MaintenanceWindow window,
            @Nullable UpdateSource source) {
        this(name, told, roles, cluster, window, source, null);
    }

    public MachineSpec in(@Nullable String nowCluster, @Nullable MaintenanceWindow nowWindow) {
        return new MachineSpec(name, told, roles, nowCluster, nowWindow, source, domain);
    }

    public MachineSpec withDomain(@Nullable String known) {
        return new MachineSpec(name, told, roles, cluster, window, source, known);
    }
}
