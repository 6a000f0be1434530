package io.hotfleet.patch.hold;

import io.hotfleet.api.BlockView;
import io.hotfleet.postgres.audit.Audited;
import io.hotfleet.rest.CurrentCaller;
import io.hotfleet.rest.Page;
import io.hotfleet.rest.PageRequest;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.validation.constraints.NotNull;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.NullMarked;

@NullMarked
@Path("/api/v1/blocks")
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "Blocks", description = "Updates that must not be installed")
@RunOnVirtualThread
class BlockResource {
    private final BlockService blocks;
    private final CurrentCaller caller;

    BlockResource(BlockService blocks, CurrentCaller caller) {
        this.blocks = blocks;
        this.caller = caller;
    }

    @GET
    @Operation(summary = "List the updates that are blocked for all fleets")
    public Page<BlockView> list(@BeanParam PageRequest page) {
        return BlockViews.page(blocks.ofAllFleets(), page);
    }

    @PUT
    @Audited("release-block")
    @Path("{kb}")
    @Consumes(MediaType.APPLICATION_JSON)
    @Operation(
            summary = "Block an update for all fleets",
            description =
                    "No further command or slot is issued for it, and commands whose installer has not begun are withdrawn."
                            + " Machines that have the update keep it; only a hotpatch can be removed, by an undo of its rollout.")
    public BlockView block(@PathParam("kb") String kb, @NotNull BlockBody body) {
        return blocks.blockForAllFleets(kb, body.by(caller.get()));
    }

    @DELETE
    @Audited("release-block")
    @Path("{kb}")
    @Operation(summary = "Unblock an update for all fleets", description = "Blocks in individual fleets remain.")
    public void unblock(@PathParam("kb") String kb) {
        blocks.unblockForAllFleets(kb);
    }
}
