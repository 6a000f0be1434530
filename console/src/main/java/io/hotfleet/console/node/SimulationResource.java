package io.hotfleet.console.node;

import io.hotfleet.console.node.Simulations.ClockMove;
import io.hotfleet.node.view.FleetView;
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
import java.net.URI;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.eclipse.microprofile.rest.client.inject.RestClient;
import org.jboss.resteasy.reactive.RestQuery;

/// The way to a node: simulated fleets, and an example for who has none.
@Path("/simulations")
@Produces(MediaType.TEXT_HTML)
@RunOnVirtualThread
class SimulationResource {
    private static final String EXAMPLE = "example";
    private static final String NODE = "web-2";

    private final Simulations simulations;
    private final Nodes nodes;

    SimulationResource(@RestClient Simulations simulations, @RestClient Nodes nodes) {
        this.simulations = simulations;
        this.nodes = nodes;
    }

    record SimulationList(Page<FleetView> page) implements TemplateInstance {}

    record NodeList(String fleet, Page<FleetView.Line> page) implements TemplateInstance {}

    @GET
    public TemplateInstance list(@RestQuery String after) {
        return new SimulationList(simulations.all(after));
    }

    @GET
    @Path("{fleet}")
    public TemplateInstance nodes(@PathParam("fleet") String fleet, @RestQuery String after) {
        return new NodeList(fleet, simulations.nodes(fleet, after));
    }

    /// The node of docs/node.md: August's hotpatch, a restart, October's baseline. A second time changes nothing.
    @POST
    public Response playExample() {
        simulations.put(
                EXAMPLE,
                Map.of(
                        "seed",
                        11,
                        "from",
                        "2025-07-09T02:00:00Z",
                        "clock",
                        Map.of("mode", "manual"),
                        "nodes",
                        List.of(Map.of("names", "web-[1-3]", "kb", "KB5062553"))));
        play("2025-08-12T18:00:00Z", "updates", Map.of("kb", "KB5064010"));
        play("2025-08-12T20:00:00Z", "restart", Map.of());
        play("2025-10-14T18:00:00Z", "updates", Map.of("kb", "KB5066835"));
        simulations.putForward(EXAMPLE, new ClockMove(Instant.parse("2025-10-15T00:00:00Z")));
        return Response.seeOther(
                        URI.create("/simulations/%s/nodes/%s?step=0&image=rasl2tp.sys".formatted(EXAMPLE, NODE)))
                .build();
    }

    private void play(String time, String input, Map<String, Object> body) {
        Instant at = Instant.parse(time);
        simulations.putForward(EXAMPLE, new ClockMove(at));
        nodes.send(EXAMPLE, NODE, input, EXAMPLE + "-" + at.getEpochSecond(), body);
    }
}
