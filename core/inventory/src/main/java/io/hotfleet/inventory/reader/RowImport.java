package io.hotfleet.inventory.reader;

import io.hotfleet.domain.message.InputText;
import io.hotfleet.domain.message.Message;
import io.hotfleet.inventory.FleetInvalid;
import io.hotfleet.inventory.azure.GraphRows;
import io.hotfleet.inventory.azure.ResourceType;
import io.hotfleet.inventory.azure.VirtualMachineRows;
import io.hotfleet.inventory.document.Headings;
import io.hotfleet.inventory.document.Location;
import io.hotfleet.inventory.document.Row;
import io.hotfleet.inventory.document.Value;
import io.hotfleet.inventory.fact.SourceField;
import io.hotfleet.inventory.imported.Dialect;
import io.hotfleet.inventory.imported.RowKind;
import io.hotfleet.inventory.imported.UnnamedRows;
import io.hotfleet.inventory.imported.UpdateHistoryRows;
import io.hotfleet.inventory.imported.WindowsUpdateRow;
import io.hotfleet.inventory.mapping.Column;
import io.hotfleet.inventory.mapping.ToolExport;
import io.hotfleet.inventory.merge.InventoryFile;
import io.hotfleet.inventory.propose.ColumnChoices;
import io.hotfleet.inventory.propose.KnownHeadings;
import io.hotfleet.inventory.propose.ObjectTable;
import io.hotfleet.inventory.propose.PlainRows;
import io.hotfleet.inventory.read.GuestRows;
import io.hotfleet.inventory.read.ToolRows;
import io.hotfleet.inventory.windows.ClusterRows;
import io.hotfleet.inventory.windows.HotFixRows;
import io.hotfleet.inventory.windows.PowerShellRows;
import io.hotfleet.windows.HostName;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Passes each row of an export to the reader for its kind. Some readers need all rows before they record anything.
public final class RowImport {
    private static final Pattern RESOURCE = Pattern.compile("(?i)/(?:machines|virtualMachines)/([^/]+)");
    private static final List<String> NAMES =
            List.of("CsDNSHostName", "CsName", "PSComputerName", "ComputerName", "resourceName", "__SERVER");
    private static final Map<String, String> RESOURCE_FIELDS = Map.of(
            "resourceId", "id", "resourceName", "name", "resourceType", "type", "machineProperties", "properties");

    private final InventoryFile inventory;
    private final GraphRows graph;
    private final VirtualMachineRows virtualMachines;
    private final HotFixRows hotFixes;
    private final ClusterRows clusters;
    private final PowerShellRows powerShell;
    private final ToolRows tools;
    private final PlainRows plainRows;
    private final UpdateHistoryRows history;
    private final UnnamedRows unnamed;
    private final ColumnChoices choices;
    private final ObjectTable table = new ObjectTable();
    private int agents;
    private Row onlyAgent;
    private FleetInvalid firstRefused;

    public RowImport(InventoryFile inventory, ColumnChoices choices) {
        this.inventory = inventory;
        this.choices = choices;
        this.graph = new GraphRows(inventory);
        this.virtualMachines = new VirtualMachineRows(inventory);
        this.hotFixes = new HotFixRows(inventory);
        this.clusters = new ClusterRows(inventory);
        this.powerShell = new PowerShellRows(inventory, hotFixes);
        this.tools = new ToolRows(inventory);
        this.plainRows = new PlainRows(inventory, choices);
        this.history = new UpdateHistoryRows(inventory, hotFixes);
        this.unnamed = new UnnamedRows(inventory.name());
    }

    /// A row that cannot be accepted does not stop the others of its file.
    public void row(Row row) {
        inventory.tally().read();
        attempt(row, this::dispatch);
    }

    private void attempt(Row row, Consumer<Row> reader) {
        try {
            reader.accept(row);
            inventory.tally().called(plain(row, "PSComputerName"));
        } catch (FleetInvalid e) {
            refuse(machine(row), e);
        }
    }

    private void refuse(String machine, FleetInvalid e) {
        firstRefused = firstRefused == null ? e : firstRefused;
        inventory.tally().refused(machine, e.reason());
    }

    private void dispatch(Row written) {
        Row row = isRenamedResource(written) ? written.withAliases(RESOURCE_FIELDS) : written;
        RowKind kind = RowKind.of(row);
        Optional<Dialect> dialect =
                kind == null || kind == RowKind.AGENT && !row.has("status") ? Dialect.of(row.keys()) : Optional.empty();
        if (dialect.isPresent()) {
            inventory.tally().remark(InputText.READ_AS_EXPORT.of(dialect.get().title()));
            row = dialect.get().translate(row);
            kind = RowKind.of(row);
        }
        if ((kind == null || kind == RowKind.AGENT) && !WindowsUpdateRow.hasStates(row.keys()) && readsAsTool(row)) {
            return;
        }
        // Other agents have a version too, and only that of Azure Arc has a resource or a status beside it.
        boolean plain = kind == null
                ? !WindowsUpdateRow.hasFields(row.keys())
                : kind == RowKind.AGENT && !row.has("resourceName") && !row.has("status");
        if (plain && (plainRows.read(row, table) || readsAsGuest(row))) {
            return;
        }
        if (kind == RowKind.AGENT) {
            agent(row);
        } else if (!(kind == null ? WindowsUpdateRow.hasFields(row.keys()) : RowKind.OF_ONE_MACHINE.contains(kind))
                || !unnamed.holds(row)) {
            accept(row);
        }
    }

    /// Update Manager's machine list has the fields of a resource under other names.
    private static boolean isRenamedResource(Row row) {
        return row.has("machineProperties")
                || row.has("resourceName") && !row.has("name") && (row.has("properties") || row.has("osSku"));
    }

    private boolean readsAsTool(Row row) {
        Map<String, String> fields = new HashMap<>();
        row.keys().forEach(field -> fields.put(Headings.key(field), field));
        Optional<ToolExport> tool = KnownHeadings.tool(fields.keySet());
        if (tool.isPresent()) {
            List<String> headings = List.copyOf(row.keys());
            int chosen = choices.take(headings, Column.Other.NAME);
            if (chosen >= 0) {
                fields.put(ToolRows.CHOSEN_NAME, headings.get(chosen));
            }
            ToolRows.Reading reading = tools.of(
                    tool.get(), key -> fields.containsKey(key) ? Objects.toString(row.text(fields.get(key)), "") : "");
            try {
                if (reading.register(row.place())) {
                    table.add(reading.name(), row, field -> tool.get().reads(Headings.key(field)));
                }
            } catch (FleetInvalid e) {
                refuse(reading.name(), e);
            }
        }
        return tool.isPresent();
    }

    /// The agent does not report its host, so a file with one row may be named after it. Several rows are several
    /// machines, each known by its resource.
    private void agent(Row row) {
        if (++agents == 1) {
            onlyAgent = row;
            return;
        }
        if (agents == 2) {
            attempt(onlyAgent, this::agentAmongOthers);
        }
        agentAmongOthers(row);
    }

    private void agentAmongOthers(Row row) {
        String machine = row.machineOr(row.text("resourceName"));
        if (machine == null) {
            throw withoutName(row);
        }
        accept(row.named(machine));
    }

    private static FleetInvalid withoutName(Row row) {
        return row.place().invalid("has no machine name, although other rows of the file have one");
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
        if ((kind == null && WindowsUpdateRow.hasFields(row.keys()))
                || (kind == RowKind.HOT_FIX && WindowsUpdateRow.deniesInstallation(row))) {
            history.row(row);
            if (kind == null && !WindowsUpdateRow.isOfTool(row.keys())) {
                plainRows.readAdded(row, List.of());
            }
            return;
        }
        if (kind == null) {
            throw row.place()
                    .invalid("is not recognised; use " + RowKind.ACCEPTED
                            + ", in English or German. Collect-HotfleetInventory.ps1 writes such files");
        }
        if (RowKind.OF_ONE_MACHINE.contains(kind)) {
            List<RowKind> commands = RowKind.ofCommands(row);
            commands.forEach(command -> accept(command, row));
            plainRows.readAdded(row, commands.stream().map(RowImport::origin).toList());
        } else {
            accept(kind, row);
        }
    }

    private static SourceField.Origin origin(RowKind command) {
        return SourceField.Origin.valueOf(command.name());
    }

    private void accept(RowKind kind, Row row) {
        switch (kind) {
            case DEVICE_GUARD -> powerShell.deviceGuard(row);
            case COMPUTER_INFO -> powerShell.computerInfo(row);
            case REGISTRY -> powerShell.registry(row);
            case AGENT -> powerShell.agent(row);
            case HOT_FIX -> hotFixes.row(row);
            case CLUSTER_NODE -> clusters.node(row);
            case CLUSTER_QUORUM -> clusters.quorum(row);
            case AVAILABILITY_GROUP -> clusters.availabilityGroup(row);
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
            case OTHER -> inventory.tally().passedOver(Message.verbatim(ResourceType.name(row)));
        }
    }

    /// @throws FleetInvalid with what is wrong with the first row, where no row could be accepted
    public void finish() {
        if (agents == 1) {
            attempt(onlyAgent, this::accept);
        }
        unnamed.release(row -> attempt(row, this::accept), row -> refuse("", withoutName(row)));
        if (inventory.tally().refusedAll()) {
            throw firstRefused;
        }
        table.review(choices, inventory);
        tools.finish();
        inventory.noteRejectedCells();
        history.finish();
        hotFixes.finish();
        clusters.finish();
    }

    /// Reads an object that only says where a guest runs, as the collector writes it. It adds no machine.
    ///
    /// @return false for any other object
    private boolean readsAsGuest(Row row) {
        String host = row.cell("ComputerName");
        if (!row.has("IsClustered") || !(row.has("Name") || row.has("VMName")) || !HostName.isValid(host)) {
            return false;
        }
        List<String> guest = Stream.of("GuestName", "Name", "VMName")
                .map(row::cell)
                .filter(name -> !name.isEmpty())
                .limit(1)
                .toList();
        GuestRows.placement(
                        host,
                        guest,
                        row.cell("IsClustered"),
                        row.cell("State"),
                        row.cell("ReplicationMode"),
                        row.place())
                .ifPresent(inventory::placement);
        inventory.tally().joined();
        return true;
    }
}
