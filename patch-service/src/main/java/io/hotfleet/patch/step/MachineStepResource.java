package io.hotfleet.patch.step;

import io.hotfleet.api.MachineSteps;
import io.hotfleet.patch.fleet.LiveFleets;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.step.StepSkips;
import io.hotfleet.postgres.audit.Audited;
import io.hotfleet.rest.CurrentCaller;
import io.hotfleet.rest.FleetId;
import io.hotfleet.rest.ProblemException;
import io.hotfleet.rest.ProblemType;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.Pattern;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.util.List;
import java.util.Objects;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jboss.resteasy.reactive.RestQuery;

@Path("/api/v1/fleets/{fleet}/machines/{machine}/steps")
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "Steps", description = "Work that outside scripts do before and after a machine's update")
@RunOnVirtualThread
class MachineStepResource {
    private static final int STEPS_MAX = 1_000;

    private final LiveFleets fleets;
    private final CurrentCaller caller;

    MachineStepResource(LiveFleets fleets, CurrentCaller caller) {
        this.fleets = fleets;
        this.caller = caller;
    }

    @GET
    @Operation(summary = "List a machine's latest steps with their answers, the newest first")
    public MachineSteps list(
            @PathParam("fleet") FleetId fleet,
            @PathParam("machine") String machine,
            @RestQuery @DefaultValue("100") @Min(1) @Max(STEPS_MAX) int limit) {
        return fleets.read(fleet, in -> {
            Member member = in.known()
                    .topology()
                    .find(machine)
                    .orElseThrow(() -> new ProblemException(
                            ProblemType.MACHINE_NOT_FOUND, "The fleet has no machine '%s'.".formatted(machine)));
            Node node = Objects.requireNonNull(
                    in.members().nodes(List.of(member.number())).get(member.number()));
            return MachineSteps.of(
                    in.plan().definition().policy().stepsFor(member.roles()),
                    in.steps().latest(member.number(), limit),
                    node.marks(),
                    in.minute());
        });
    }

    @POST
    @Audited("step")
    @Path("{step}/skip")
    @Operation(
            summary = "Skip a step for a machine",
            description = "With the phase `before`, the machine's withheld or next command does not wait for the step."
                    + " With `afterwards`, every clean-up of the step that is due for the machine counts as done.")
    public void skip(
            @PathParam("fleet") FleetId fleet,
            @PathParam("machine") String machine,
            @PathParam("step") String step,
            @RestQuery @DefaultValue("before") @Pattern(regexp = StepResource.PHASE) String phase) {
        String user = caller.get().subject();
        fleets.run(fleet, in -> {
            StepSkips skips = new StepSkips(in.context(), user);
            if (phase.equals("before")) {
                skips.skipBefore(machine, step);
            } else {
                skips.skipAfterwards(machine, step);
            }
        });
    }
}
