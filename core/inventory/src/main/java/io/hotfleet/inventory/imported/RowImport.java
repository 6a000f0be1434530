package io.hotfleet.inventory.imported;

import io.hotfleet.inventory.FleetInvalid;
import io.hotfleet.inventory.azure.GraphRows;
import io.hotfleet.inventory.azure.ResourceType;
import io.hotfleet.inventory.azure.VirtualMachineRows;
import io.hotfleet.inventory.document.Location;
import io.hotfleet.inventory.document.Row;
import io.hotfleet.inventory.document.Value;
import io.hotfleet.inventory.merge.InventoryFile;
import io.hotfleet.inventory.windows.ClusterRows;
import io.hotfleet.inventory.windows.HotFixRows;
import io.hotfleet.inventory.windows.PowerShellRows;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Hands each row of a file to what can read it; some of them must see all rows before they tell anything.
public final class RowImport {
    private static final Pattern RESOURCE = Pattern.compile("(?i)/(?:machines|virtualMachines)/([^/]+)");
    private static final List<String> NAMES =
            List.of("CsDNSHostName", "CsName", "PSComputerName", "ComputerName", "resourceName", "__SERVER");

    private final InventoryFile inventory;
    private final GraphRows graph;
    private final VirtualMachineRows virtualMachines;
    private final HotFixRows hotFixes;
    private final ClusterRows clusters;
    private final PowerShellRows powerShell;
    private FleetInvalid firstRefused;

    public RowImport(InventoryFile inventory) {
        this.inventory = inventory;
        this.graph = new GraphRows(inventory);
        this.virtualMachines = new VirtualMachineRows(inventory);
        this.hotFixes = new HotFixRows(inventory);
        this.clusters = new ClusterRows(inventory);
        this.powerShell = new PowerShellRows(inventory, hotFixes);
    }

    /// A row that cannot be accepted does not stop the others of its file.
    public void row(Row row) {
        inventory.tally().read();
        try {
            accept(row);
            inventory.tally().called(plain(row, "PSComputerName"));
        } catch (FleetInvalid e) {
            firstRefused = firstRefused == null ? e : firstRefused;
            inventory.tally().refused(machine(row), e.getMessage());
        }
    }

    /// Of which machine a row was to tell that cannot be accepted; empty where it does not say so.
    private static String machine(Row row) {
        Matcher resource = RESOURCE.matcher(plain(row, "id"));
        return resource.find()
                ? resource.group(1)
                : NAMES.stream()
                        .map(field -> plain(row, field))
                        .filter(name -> !name.isBlank())
                        .findFirst()
                        .orElse("");
    }

    private static String plain(Row row, String field) {
        return row.value(field) instanceof Value.Scalar(Location unused, String text) ? text : "";
    }

    private void accept(Row row) {
        RowKind kind = RowKind.of(row);
        if (kind == null) {
            throw row.place().invalid("is not recognised, accepted are " + RowKind.ACCEPTED);
        }
        switch (kind) {
            case DEVICE_GUARD -> powerShell.deviceGuard(row);
            case COMPUTER_INFO -> powerShell.computerInfo(row);
            case REGISTRY -> powerShell.registry(row);
            case AGENT -> powerShell.agent(row);
            case HOT_FIX -> hotFixes.row(row);
            case CLUSTER_NODE -> clusters.node(row);
            case CLUSTER_QUORUM -> clusters.quorum(row);
            case CLUSTER_GROUP -> clusters.group(row);
            case RESOURCE -> resource(row);
        }
    }

    /// A row without a type was cut down, and only machines are.
    private void resource(Row row) {
        ResourceType type = ResourceType.of(row);
        switch (type == null ? ResourceType.ARC_MACHINE : type) {
            case ARC_MACHINE -> graph.machine(row);
            case VIRTUAL_MACHINE -> virtualMachines.machine(row);
            case LICENCE -> graph.licence(row);
            case ARC_PATCH, VIRTUAL_PATCH -> graph.patch(row);
            case VIRTUAL_EXTENSION -> graph.extension(row);
            case OTHER -> inventory.tally().passedOver(ResourceType.name(row));
        }
    }

    /// @throws FleetInvalid with what is wrong with the first row, where no row could be accepted
    public void finish() {
        if (inventory.tally().refusedAll()) {
            throw firstRefused;
        }
        hotFixes.finish();
        clusters.finish();
    }
}
