package io.hotfleet.cli.live;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hotfleet.api.AgentCondition;
import io.hotfleet.api.MachineDetails;
import io.hotfleet.cli.connection.JsonApi;
import io.hotfleet.stack.Failure;
import io.hotfleet.stack.Service;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// The commands that let one machine's agent continue.
abstract class MachineRepair extends LiveCommand {
    @Parameters(
            paramLabel = "[FLEET] MACHINE",
            hideParamSyntax = true,
            arity = "1..2",
            description = "the fleet (default: the only one), and the machine")
    private List<String> arguments = List.of();

    @Mixin
    private FleetOption option = new FleetOption();

    @Option(
            names = {"-y", "--yes"},
            description = "do not ask for confirmation")
    boolean yes;

    @Override
    final int run(Deployment deployment) {
        FleetApi fleet = deployment.fleet(option.orFirstOfTwo(arguments));
        return repair(deployment, fleet, spelling(fleet, arguments.getLast()));
    }

    String spelling(FleetApi fleet, String typed) {
        return MachineCommand.Show.spelling(fleet, typed);
    }

    abstract int repair(Deployment deployment, FleetApi fleet, String machine);

    @Command(name = "reset", description = "Reset a machine's key and hardware ID, so that it can enrol again.")
    static final class Reset extends MachineRepair {
        @Override
        int repair(Deployment deployment, FleetApi fleet, String machine) {
            Terminal.confirm(yes, "%s gets no updates until it enrols again with a new token.".formatted(machine));
            deployment
                    .connection()
                    .api(Service.LICENSING)
                    .post(fleet.path("/machines/" + JsonApi.encode(machine) + "/reset"), null);
            return print(
                    object().put("machine", machine),
                    () -> Terminal.line(
                            "%s is reset. Install its agent from a new package: hotfleet agent package %s --machines 1"
                                    .formatted(machine, fleet.name())));
        }
    }

    @Command(name = "accept", description = "Accept that clustered roles stay offline after a node's drain.")
    static final class Accept extends MachineRepair {
        @Override
        int repair(Deployment deployment, FleetApi fleet, String machine) {
            AgentCondition condition = fleet.get("/inventory/" + JsonApi.encode(machine), MachineDetails.class)
                    .machine()
                    .condition();
            if (condition == null || condition.offlineRoles().isEmpty()) {
                throw Failure.badInput("the agent of %s reports no offline role".formatted(machine));
            }
            String roles = String.join(", ", condition.offlineRoles());
            Terminal.confirm(yes, "The next node may restart although these roles are offline: %s.".formatted(roles));
            ObjectNode body = object();
            condition.offlineRoles().forEach(body.putArray("acceptedRoles")::add);
            return print(
                    fleet.patch().post(fleet.path("/machines/" + JsonApi.encode(machine) + "/agent/accept"), body),
                    () -> Terminal.field("Accepted", roles));
        }
    }
}
