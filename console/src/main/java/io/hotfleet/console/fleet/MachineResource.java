package io.hotfleet.console.fleet;

import io.hotfleet.api.AgentCondition;
import io.hotfleet.api.MachineDetails;
import io.hotfleet.api.MachinePlacement;
import io.hotfleet.api.MachineRow;
import io.hotfleet.api.MachineSteps;
import io.hotfleet.api.MachineView;
import io.hotfleet.api.OfferedUpdate;
import io.hotfleet.api.ReportedUpdate;
import io.hotfleet.api.SlotOutlook;
import io.hotfleet.console.node.Pods;
import io.hotfleet.console.page.Address;
import io.hotfleet.domain.fleet.ServerStatus;
import io.hotfleet.report.check.Explanation;
import io.hotfleet.rest.Page;
import io.quarkus.qute.TemplateInstance;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.List;
import org.eclipse.microprofile.rest.client.inject.RestClient;
import org.jboss.resteasy.reactive.RestForm;
import org.jboss.resteasy.reactive.RestQuery;

/// Why is this machine not patched?
@Path("/fleets/{fleet}/machines/{machine}")
@Produces(MediaType.TEXT_HTML)
@RunOnVirtualThread
class MachineResource {
    private final Inventory inventory;
    private final Rollouts rollouts;
    private final Outcomes outcomes;
    private final Pods pods;
    private final Restraints restraints;

    MachineResource(
            @RestClient Inventory inventory,
            @RestClient Rollouts rollouts,
            @RestClient Outcomes outcomes,
            @RestClient Restraints restraints,
            Pods pods) {
        this.restraints = restraints;
        this.outcomes = outcomes;
        this.pods = pods;
        this.inventory = inventory;
        this.rollouts = rollouts;
    }

    /// @param outlook why it could not be restarted now
    record Machine(
            String fleet,
            ServerStatus status,
            String factsState,
            MachineRow row,
            Explanation why,
            List<WorkCard.Instruction> steps,
            MachineView reported,
            Page<ReportedUpdate> updates,
            boolean pod,
            SlotOutlook outlook,
            List<OfferedUpdate> offered,
            MachineSteps updateSteps,
            MachinePlacement placement)
            implements TemplateInstance {}

    record Removal(String fleet, MachineRow row) implements TemplateInstance {}

    @GET
    public TemplateInstance show(
            @PathParam("fleet") String fleet, @PathParam("machine") String machine, @RestQuery String after) {
        MachineDetails details = inventory.machine(fleet, machine);
        String name = details.machine().machine();
        return new Machine(
                fleet,
                details.machine().shownStatus(),
                details.factsState(),
                details.machine(),
                details.explanation(),
                WorkCard.nextSteps(details.explanation()),
                rollouts.machine(fleet, name),
                outcomes.updates(fleet, name, after),
                pods.run(fleet),
                restraints.outlook(fleet, name),
                details.offered(),
                restraints.steps(fleet, name),
                rollouts.placement(fleet, name));
    }

    /// A pod asks for no token: whoever may see its machine at patch-service may look into it.
    @GET
    @Path("inside")
    public TemplateInstance inside(
            @PathParam("fleet") String fleet,
            @PathParam("machine") String machine,
            @RestQuery Integer step,
            @RestQuery String image,
            @RestQuery String function) {
        return pods.inside(fleet, rollouts.machine(fleet, machine).machine(), step, image, function);
    }

    @POST
    @Path("accept")
    public Response acceptRoles(
            @PathParam("fleet") String fleet, @PathParam("machine") String machine, @RestForm List<String> role) {
        inventory.accept(fleet, machine, new AgentCondition.AcceptedRoles(role));
        return Address.seeOther("/fleets/{fleet}/machines/{machine}", fleet, machine);
    }

    @POST
    @Path("skipped-steps")
    public Response skipStep(
            @PathParam("fleet") String fleet,
            @PathParam("machine") String machine,
            @RestForm String step,
            @RestForm String phase) {
        restraints.skipStep(fleet, machine, Address.required("step", step), Address.required("phase", phase));
        return Address.seeOther("/fleets/{fleet}/machines/{machine}", fleet, machine);
    }

    @GET
    @Path("removal")
    public TemplateInstance confirm(@PathParam("fleet") String fleet, @PathParam("machine") String machine) {
        return new Removal(fleet, inventory.machine(fleet, machine).machine());
    }

    @POST
    @Path("removal")
    public Response takeOut(@PathParam("fleet") String fleet, @PathParam("machine") String machine) {
        rollouts.takeOut(fleet, machine);
        return Address.seeOther("/fleets/{fleet}/machines", fleet);
    }
}
