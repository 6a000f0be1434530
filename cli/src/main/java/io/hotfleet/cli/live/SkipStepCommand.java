package io.hotfleet.cli.live;

import io.hotfleet.cli.connection.JsonApi;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `hotfleet machine skip-step`.
@NullMarked
@Command(name = "skip-step", description = "Let a machine's next update go without a step.")
final class SkipStepCommand extends MachineRepair {
    @Option(names = "--step", paramLabel = "NAME", required = true, description = "the step, as the policy names it")
    private String step = "";

    @Option(
            names = "--afterwards",
            description = "skip the step's clean-ups that are due instead, because you have done them")
    private boolean afterwards;

    /// A machine that has left the fleet can still be owed a clean-up.
    @Override
    String spelling(FleetApi fleet, String typed) {
        return afterwards ? typed : super.spelling(fleet, typed);
    }

    @Override
    int repair(Deployment deployment, FleetApi fleet, String machine) {
        Terminal.confirm(
                yes,
                (afterwards
                                ? "The script will not be asked again to undo the step %s for %s."
                                : "The next command will not wait for the step %s on %s.")
                        .formatted(step, machine));
        String phase = afterwards ? "afterwards" : "before";
        String path = "/machines/%s/steps/%s/skip".formatted(JsonApi.encode(machine), JsonApi.encode(step));
        fleet.patch().post(fleet.path(JsonApi.with(path, "phase", phase)), null);
        return print(
                object().put("machine", machine).put("step", step).put("phase", phase),
                () -> Terminal.field("Skipped", "%s (%s) for %s".formatted(step, phase, machine)));
    }
}
