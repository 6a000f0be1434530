package io.hotfleet.console.fleet;

import io.hotfleet.api.BlockView;
import io.hotfleet.console.page.Address;
import io.hotfleet.console.page.Mistake;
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
import java.util.Objects;
import org.eclipse.microprofile.rest.client.inject.RestClient;
import org.jboss.resteasy.reactive.RestForm;
import org.jboss.resteasy.reactive.RestQuery;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The updates that a fleet must not install.
@NullMarked
@Path("/fleets/{fleet}/blocks")
@Produces(MediaType.TEXT_HTML)
@RunOnVirtualThread
class BlockResource {
    private static final String PAGE = "/fleets/{fleet}/blocks";

    private final Restraints restraints;
    private final Blocks blocks;

    BlockResource(@RestClient Restraints restraints, @RestClient Blocks blocks) {
        this.restraints = restraints;
        this.blocks = blocks;
    }

    /// @param kb fills the form; empty for none
    record BlockList(String fleet, List<BlockView> blocks, String kb) implements TemplateInstance {}

    @GET
    public TemplateInstance list(@PathParam("fleet") String fleet, @RestQuery @Nullable String kb) {
        return new BlockList(fleet, restraints.blocks(fleet).items(), Objects.toString(kb, ""));
    }

    @POST
    public Response block(
            @PathParam("fleet") String fleet,
            @RestForm @Nullable String kb,
            @RestForm @Nullable String reason,
            @RestForm boolean everywhere) {
        Rollouts.Reason why = new Rollouts.Reason(Address.required("/reason", reason));
        if (everywhere) {
            blocks.blockEverywhere(number(kb), why);
        } else {
            blocks.block(fleet, number(kb), why);
        }
        return Address.seeOther(PAGE, fleet);
    }

    @POST
    @Path("removal")
    public Response unblock(
            @PathParam("fleet") String fleet, @RestForm @Nullable String kb, @RestForm boolean everywhere) {
        if (everywhere) {
            blocks.unblockEverywhere(number(kb));
        } else {
            blocks.unblock(fleet, number(kb));
        }
        return Address.seeOther(PAGE, fleet);
    }

    private static String number(@Nullable String kb) {
        String digits = Address.required("/kb", kb).replaceFirst("(?i)^KB\\s*", "");
        if (!digits.matches("[0-9]+")) {
            throw new Mistake("/kb", Mistake.Kind.NOT_KB, digits);
        }
        return "KB" + digits;
    }
}
