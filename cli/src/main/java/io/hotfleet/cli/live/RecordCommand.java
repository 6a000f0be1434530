package io.hotfleet.cli.live;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hotfleet.api.MachinePlacement;
import io.hotfleet.cli.connection.JsonApi;
import io.hotfleet.planner.action.PreviewRequest;
import io.hotfleet.stack.Failure;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `hotfleet machine record`.
@Command(
        name = "record",
        description = "Record the cluster or the version of Windows that machines report, or their host.")
final class RecordCommand extends LiveCommand {

    @Parameters(index = "0", paramLabel = "FLEET", description = "the fleet")
    private String name = "";

    @Parameters(index = "1..*", arity = "1..*", split = ",", paramLabel = "MACHINE", description = "the machines")
    private List<String> machines = List.of();

    @Option(
            names = "--witness",
            paramLabel = "KIND",
            description = "for a new cluster: none, disk, file-share or cloud")
    private @Nullable String witness;

    @Option(
            names = "--window",
            paramLabel = "SCHEDULE",
            description = "for a new cluster whose nodes have different windows")
    private @Nullable String window;

    @Option(
            names = "--host",
            paramLabel = "HOST",
            description = "record that they run on this host, which reports them")
    private @Nullable String host;

    @Option(
            names = "--dismiss",
            description = "state instead that they are not nodes of the cluster that they report, or that --host has"
                    + " only copies of them")
    private boolean dismiss;

    @Option(names = "--dry-run", description = DryRun.DESCRIPTION)
    private boolean dryRun;

    @Option(
            names = {"-y", "--yes"},
            description = "do not ask for confirmation")
    private boolean yes;

    @Override
    int run(Deployment deployment) {
        if (host != null && (witness != null || window != null)) {
            throw Failure.badInput("--witness and --window apply to a cluster, so they cannot be used with --host");
        }
        FleetApi fleet = deployment.fleet(name);
        List<String> spelt = machines.stream()
                .map(machine -> MachineCommand.Show.spelling(fleet, machine))
                .toList();
        ObjectNode edit = host == null ? claimEdit() : placementEdit(fleet, host, spelt);
        spelt.forEach(edit.putArray("machines")::add);
        DryRun preview = new DryRun(this, fleet, PreviewRequest.editMachines(edit));
        if (dryRun) {
            return preview.print();
        }
        if (!json) {
            preview.printFirst();
        }
        Terminal.confirm(yes, consequence());
        fleet.patch().post(fleet.path("/machine-edits"), edit);
        return print(
                edit,
                () -> Terminal.line(dismiss ? "Dismissed." : "Recorded. Make the same change in the fleet's files."));
    }

    private ObjectNode claimEdit() {
        ObjectNode edit = object().put("claims", decision()).put("witness", witness);
        if (window != null) {
            edit.putObject("window").put("schedule", window);
        }
        return edit;
    }

    /// patch-service ignores a machine that the host does not report, which would look like a success.
    private ObjectNode placementEdit(FleetApi fleet, String typedHost, List<String> guests) {
        String reporter = MachineCommand.Show.spelling(fleet, typedHost);
        List<String> reported =
                fleet
                        .get("/machines/" + JsonApi.encode(reporter) + "/placement", MachinePlacement.class)
                        .guests()
                        .stream()
                        .filter(MachinePlacement.PlacedMachine::reported)
                        .map(MachinePlacement.PlacedMachine::name)
                        .toList();
        for (String guest : guests) {
            if (!reported.contains(guest)) {
                throw Failure.badInput(
                        "%s does not report %s, or that report is already dismissed; 'hotfleet machine show %s %2$s' lists its hosts"
                                .formatted(reporter, guest, name));
            }
        }
        return object().put("placements", decision()).put("host", reporter);
    }

    private String decision() {
        return dismiss ? "DISMISS" : "RECORD";
    }

    private String consequence() {
        if (host == null) {
            return dismiss ? "The machines may then restart together." : "This records what the machines report.";
        }
        return dismiss ? "The host may then restart without regard to them." : "This records what the host reports.";
    }
}
