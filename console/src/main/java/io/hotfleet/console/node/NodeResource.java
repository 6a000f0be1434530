package io.hotfleet.console.node;

import io.hotfleet.console.node.Simulations.ClockMove;
import io.hotfleet.console.page.Address;
import io.hotfleet.node.view.FleetView;
import io.hotfleet.node.view.MemoryForm.HookView;
import io.hotfleet.node.view.MemoryForm.PageView;
import io.hotfleet.node.view.MemoryForm.SegmentView;
import io.hotfleet.node.view.NodeHistory.EventView;
import io.hotfleet.node.view.NodeHistory.UpdateView;
import io.hotfleet.node.view.NodeSnapshot;
import io.hotfleet.node.view.NodeView;
import io.quarkus.qute.TemplateInstance;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.BiFunction;
import org.eclipse.microprofile.rest.client.inject.RestClient;
import org.jboss.resteasy.reactive.RestForm;
import org.jboss.resteasy.reactive.RestQuery;

/// One node at one step of its time line, and what can be done to it at present.
@Path("/simulations/{fleet}/nodes/{node}")
@Produces(MediaType.TEXT_HTML)
@RunOnVirtualThread
class NodeResource {
    private static final String PAGE = "/simulations/{fleet}/nodes/{node}";
    private static final List<List<String>> WORKFLOW = List.of(
            List.of(
                    "offered",
                    "downloading",
                    "analysing",
                    "validating",
                    "loading",
                    "hooking",
                    "verifying",
                    "retiring",
                    "active"),
            List.of("partly-active", "restarting"),
            List.of("failed", "rolled-back"));
    /// Those that need no value.
    private static final List<String> FAULTS = List.of(
            "hook-fails",
            "digest-mismatch",
            "bad-signature",
            "corrupt-package",
            "wrong-base-image",
            "table-full",
            "hung-thread",
            "process-exits",
            "power-loss",
            "vbs-lost",
            "arc-disconnected",
            "disk-full",
            "partition");

    private final Simulations simulations;
    private final Nodes nodes;

    NodeResource(@RestClient Simulations simulations, @RestClient Nodes nodes) {
        this.simulations = simulations;
        this.nodes = nodes;
    }

    /// @param fleet null for a pod
    /// @param podFleet null for a node of a simulated fleet
    record Inside(
            FleetView fleet,
            String podFleet,
            NodeView node,
            TimeLine line,
            Focus focus,
            List<PageView> pages,
            List<SegmentView> retained,
            List<UpdateView> updates,
            List<List<String>> workflow,
            List<String> faults)
            implements TemplateInstance {}

    /// @param image null to have one chosen, as `function`
    record Look(TimeLine line, String image, String function) {}

    @GET
    public TemplateInstance show(
            @PathParam("fleet") String fleet,
            @PathParam("node") String node,
            @RestQuery Integer step,
            @RestQuery String image,
            @RestQuery String function) {
        FleetView simulation = simulations.one(fleet);
        List<EventView> events = nodes.timeline(fleet, node, simulation.now()).items();
        Look look = new Look(TimeLine.of(simulation.from(), simulation.now(), events, step), image, function);
        return page(simulation, null, look, (at, shown) -> nodes.snapshot(fleet, node, at, shown));
    }

    /// @param snapshots by instant and image
    static TemplateInstance page(
            FleetView simulation, String podFleet, Look look, BiFunction<Instant, String, NodeSnapshot> snapshots) {
        List<HookView> known = snapshots.apply(look.line().lastHooked(), null).hooks();
        String image = Address.orNull(look.image()) == null ? Focus.mostHooked(known) : look.image();
        NodeSnapshot shown = snapshots.apply(look.line().shown().at(), image);
        return new Inside(
                simulation,
                podFleet,
                shown.node(),
                look.line(),
                Focus.of(image, look.function(), shown, known),
                shown.pages(),
                shown.retained(),
                shown.updates(),
                WORKFLOW,
                FAULTS);
    }

    @POST
    @Path("{input:restart|withdrawal}")
    public Response order(
            @PathParam("fleet") String fleet, @PathParam("node") String node, @PathParam("input") String input) {
        return send(fleet, node, input, Map.of());
    }

    @POST
    @Path("updates")
    public Response offer(@PathParam("fleet") String fleet, @PathParam("node") String node, @RestForm String kb) {
        return send(fleet, node, "updates", Map.of("kb", Objects.toString(kb, "")));
    }

    @POST
    @Path("faults")
    public Response disturb(
            @PathParam("fleet") String fleet,
            @PathParam("node") String node,
            @RestForm String fault,
            @RestForm boolean heal) {
        return send(fleet, node, "faults", Map.of("fault", Objects.toString(fault, ""), "heal", heal));
    }

    /// From the time that the page showed, so that a second click on it changes nothing.
    @POST
    @Path("clock")
    public Response putForward(
            @PathParam("fleet") String fleet,
            @PathParam("node") String node,
            @RestForm Instant from,
            @RestForm int hours) {
        simulations.putForward(fleet, new ClockMove(from == null ? null : from.plus(Duration.ofHours(hours))));
        return Address.seeOther(PAGE, fleet, node);
    }

    private Response send(String fleet, String node, String input, Map<String, Object> body) {
        nodes.send(fleet, node, input, UUID.randomUUID().toString(), body);
        return Address.seeOther(PAGE, fleet, node);
    }
}
