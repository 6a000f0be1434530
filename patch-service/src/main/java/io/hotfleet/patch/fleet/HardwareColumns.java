package io.hotfleet.patch.fleet;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.hotfleet.planner.cluster.ReportedVm;
import io.hotfleet.planner.topology.ReportedHardware;
import io.hotfleet.postgres.StoredJson;
import io.quarkus.runtime.annotations.RegisterForReflection;
import io.vertx.sqlclient.Row;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The columns `hardware_id` and `vms` of the table `machine`. An emptied host has an empty list, and a machine that is
/// no host has none.
@NullMarked
final class HardwareColumns {
    private static final ObjectMapper JSON = new ObjectMapper();

    @RegisterForReflection(targets = {StoredVms.class, ReportedVm.class})
    record StoredVms(List<ReportedVm> vms) {}

    private HardwareColumns() {}

    static ReportedHardware read(Row machine) {
        String column = machine.getString("vms");
        return new ReportedHardware(machine.getString("hardware_id"), vms(column), column != null);
    }

    static List<ReportedVm> vms(@Nullable String column) {
        return column == null
                ? List.of()
                : StoredJson.read(JSON, column, StoredVms.class).vms();
    }

    static @Nullable String vms(ReportedHardware hardware) {
        return hardware.isHost()
                ? JSON.valueToTree(new StoredVms(hardware.vms())).toString()
                : null;
    }
}
