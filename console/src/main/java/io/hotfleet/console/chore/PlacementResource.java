package io.hotfleet.console.chore;

import io.hotfleet.console.page.Address;
import io.hotfleet.console.preview.Confirmations;
import io.hotfleet.planner.action.PreviewRequest;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.MultivaluedMap;
import jakarta.ws.rs.core.Response;
import java.util.List;
import org.eclipse.microprofile.rest.client.inject.RestClient;

/// Records or dismisses the host that reports a machine as its guest, after a preview.
@Path("/fleets/{fleet}/machines/{machine}/placement")
@Produces(MediaType.TEXT_HTML)
@RunOnVirtualThread
class PlacementResource {
    private final Edits edits;
    private final Confirmations confirmations;

    PlacementResource(@RestClient Edits edits, Confirmations confirmations) {
        this.edits = edits;
        this.confirmations = confirmations;
    }

    @POST
    @Consumes(MediaType.APPLICATION_FORM_URLENCODED)
    public Response save(
            @PathParam("fleet") String fleet,
            @PathParam("machine") String machine,
            MultivaluedMap<String, String> submitted) {
        Edits.PlacementEdit edit = new Edits.PlacementEdit(
                List.of(machine),
                Address.required("/decision", submitted.getFirst("decision")),
                submitted.getFirst("host"));
        return confirmations.orSave(fleet, submitted, PreviewRequest.editMachines(edit), () -> {
            edits.place(fleet, edit);
            return Address.seeOther("/fleets/{fleet}/machines/{machine}", fleet, machine);
        });
    }
}
