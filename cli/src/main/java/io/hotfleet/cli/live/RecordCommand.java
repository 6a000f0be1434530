package io.hotfleet.cli.live;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hotfleet.planner.action.PreviewRequest;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `hotfleet machine record`.
@Command(name = "record", description = "Record the cluster or the version of Windows that machines report.")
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

    @Option(names = "--dismiss", description = "state instead that they are not nodes of the cluster that they report")
    private boolean dismiss;

    @Option(names = "--dry-run", description = DryRun.DESCRIPTION)
    private boolean dryRun;

    @Option(
            names = {"-y", "--yes"},
            description = "do not ask for confirmation")
    private boolean yes;

    @Override
    int run(Deployment deployment) {
        FleetApi fleet = deployment.fleet(name);
        ObjectNode edit = object().put("claims", dismiss ? "DISMISS" : "RECORD").put("witness", witness);
        machines.stream()
                .map(machine -> MachineCommand.Show.spelling(fleet, machine))
                .forEach(edit.putArray("machines")::add);
        if (window != null) {
            edit.putObject("window").put("schedule", window);
        }
        DryRun preview = new DryRun(this, fleet, PreviewRequest.editMachines(edit));
        if (dryRun) {
            return preview.print();
        }
        if (!json) {
            preview.printFirst();
        }
        Terminal.confirm(
                yes, dismiss ? "The machines may then restart together." : "This records what the machines report.");
        fleet.patch().post(fleet.path("/machine-edits"), edit);
        return print(
                edit,
                () -> Terminal.line(dismiss ? "Dismissed." : "Recorded. Make the same change in the fleet's files."));
    }
}
