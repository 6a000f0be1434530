package io.hotfleet.simulator.fleet.node;

import io.hotfleet.node.view.MemoryForm;
import io.hotfleet.node.view.MemoryForm.HookView;
import io.hotfleet.node.view.MemoryForm.PageView;
import io.hotfleet.node.view.MemoryForm.RegionView;
import io.hotfleet.node.view.MemoryForm.SegmentView;
import io.hotfleet.node.view.MemoryForm.TargetView;
import io.hotfleet.node.view.NodeHistory;
import io.hotfleet.node.view.NodeHistory.EventView;
import io.hotfleet.node.view.NodeHistory.UpdateView;
import io.hotfleet.node.view.NodeSnapshot;
import io.hotfleet.node.view.NodeView;
import io.hotfleet.rest.FleetId;
import io.hotfleet.rest.PageRequest;
import io.hotfleet.rest.Parameters;
import io.hotfleet.simulator.fleet.node.ItemPage.Part;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.time.Instant;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jboss.resteasy.reactive.RestQuery;

@Path("/api/v1/fleets/{fleet}/nodes")
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "nodes", description = "The state and memory of simulated machines")
@RunOnVirtualThread
class NodeResource {
    private final NodeService nodes;

    NodeResource(NodeService nodes) {
        this.nodes = nodes;
    }

    /// Which node's, which part, as of when.
    static final class Question {
        @PathParam("fleet")
        FleetId fleet;

        @PathParam("id")
        String id;

        @RestQuery("at")
        @Parameter(description = "Show the node as it was at this time", example = "2025-08-12T18:00:00Z")
        Instant at;

        @BeanParam
        PageRequest page;

        @RestQuery
        @Parameter(description = "Return only the items of this image", example = "tcpip.sys")
        String image;

        Part part() {
            return new Part(fleet, id, at, page.cursor().orElse(null), page.limit());
        }

        boolean wants(String owner) {
            return image == null
                    || owner.equals(image)
                    || MemoryForm.image(owner).equals(image);
        }
    }

    @GET
    @Operation(
            summary = "List nodes in the order of the fleet's groups",
            description =
                    "Each request examines at most 1,000 nodes, so a filtered page may be short. Continue with `next`."
                            + " `kb` is the update that `state` is about, so a node that has removed an update lists it as `rolled-back`.")
    public NodeService.Lines list(
            @PathParam("fleet") FleetId fleet,
            @BeanParam PageRequest page,
            @RestQuery String product,
            @RestQuery
                    @Parameter(
                            description = "The state of the release that was last offered to the node",
                            example = "active")
                    String state,
            @RestQuery String kb) {
        Parameters.oneOf("state", state, NodeView.STATES);
        return nodes.list(
                fleet,
                page.cursor().orElse(null),
                page.limit(),
                line -> (product == null || product.equals(line.product()))
                        && (state == null || state.equals(line.state()))
                        && (kb == null || kb.equals(line.kb())));
    }

    @GET
    @Path("{id}")
    @Operation(summary = "Show a node's state, disk, VBS status, entitlement, faults and memory totals")
    @APIResponse(responseCode = "200", description = "The node")
    @APIResponse(responseCode = "404", description = "No such fleet or node")
    public NodeView get(@PathParam("fleet") FleetId fleet, @PathParam("id") String id, @RestQuery("at") Instant at) {
        return nodes.view(fleet, id, at);
    }

    @GET
    @Path("{id}/snapshot")
    @Operation(summary = "Show a node with its hooks, old code and updates, and the regions and pages of one image")
    public NodeSnapshot snapshot(
            @PathParam("fleet") FleetId fleet,
            @PathParam("id") String id,
            @RestQuery Instant at,
            @RestQuery String image) {
        return nodes.snapshot(fleet, id, at, image);
    }

    @GET
    @Path("{id}/memory")
    @Operation(
            summary = "List the regions of a node's memory with their protection and owner",
            description = "Sorted by address. `memory/pages` lists the pages that hotpatching changed.")
    public ItemPage<RegionView> memory(@BeanParam Question question) {
        return nodes.part(
                question.part(),
                node -> MemoryForm.regions(node).stream()
                        .filter(region -> question.wants(region.owner()))
                        .toList(),
                RegionView::address);
    }

    @GET
    @Path("{id}/memory/pages")
    @Operation(summary = "List the pages that hotpatching changed, with their page-table entries before and after")
    public ItemPage<PageView> pages(@BeanParam Question question) {
        return nodes.part(
                question.part(),
                node -> MemoryForm.pages(node).stream()
                        .filter(page -> question.wants(page.owner()))
                        .toList(),
                PageView::address);
    }

    @GET
    @Path("{id}/hooks")
    @Operation(summary = "List the redirected functions with their slot, addresses and state")
    public ItemPage<HookView> hooks(@BeanParam Question question) {
        return nodes.part(
                question.part(),
                node -> MemoryForm.hooks(node).stream()
                        .filter(hook -> question.wants(hook.image()))
                        .toList(),
                hook -> hook.image() + '+' + hook.function());
    }

    @GET
    @Path("{id}/call-targets")
    @Operation(summary = "List the changes that hotpatching made to the Control Flow Guard (CFG) call targets")
    public ItemPage<TargetView> callTargets(@BeanParam Question question) {
        return nodes.part(
                question.part(),
                node -> MemoryForm.callTargets(node).stream()
                        .filter(target -> question.wants(target.image()))
                        .toList(),
                target -> target.image() + '+' + target.function());
    }

    @GET
    @Path("{id}/retained")
    @Operation(summary = "List the old code that is still in memory, and the threads that are using it")
    public ItemPage<SegmentView> retained(@BeanParam Question question) {
        return nodes.part(
                question.part(),
                node -> MemoryForm.retained(node).stream()
                        .filter(segment -> question.wants(segment.image()))
                        .toList(),
                SegmentView::key);
    }

    @GET
    @Path("{id}/timeline")
    @Operation(summary = "List a node's events, oldest first", description = "Only the latest 1,000 events are kept.")
    public ItemPage<EventView> timeline(@BeanParam Question question) {
        return nodes.timedPart(question.part(), NodeHistory::timeline, EventView::number);
    }

    @GET
    @Path("{id}/updates")
    @Operation(summary = "List the installed updates, and whether each required a restart")
    public ItemPage<UpdateView> updates(@BeanParam Question question) {
        return nodes.part(question.part(), NodeHistory::updates, UpdateView::number);
    }
}
