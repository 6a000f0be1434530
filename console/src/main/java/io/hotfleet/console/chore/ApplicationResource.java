package io.hotfleet.console.chore;

import static io.hotfleet.console.chore.ServiceChanges.optional;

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
import java.util.regex.Pattern;
import org.eclipse.microprofile.rest.client.inject.RestClient;

/// Saves the application and the needs that the form on a machine's page has, after a preview.
@Path("/fleets/{fleet}/machines/{machine}/application")
@Produces(MediaType.TEXT_HTML)
@RunOnVirtualThread
class ApplicationResource {
    private static final Pattern SEPARATOR = Pattern.compile("[,;\\h\\v]+");

    private final Edits edits;
    private final Confirmations confirmations;

    ApplicationResource(@RestClient Edits edits, Confirmations confirmations) {
        this.edits = edits;
        this.confirmations = confirmations;
    }

    @POST
    @Consumes(MediaType.APPLICATION_FORM_URLENCODED)
    public Response save(
            @PathParam("fleet") String fleet,
            @PathParam("machine") String machine,
            MultivaluedMap<String, String> submitted) {
        List<String> needs = SEPARATOR
                .splitAsStream(optional(submitted, "needs"))
                .filter(name -> !name.isEmpty())
                .toList();
        Edits.ApplicationEdit edit =
                new Edits.ApplicationEdit(List.of(machine), optional(submitted, "application"), needs);
        return confirmations.orSave(fleet, submitted, PreviewRequest.editMachines(edit), () -> {
            edits.setApplication(fleet, edit);
            return Address.seeOther("/fleets/{fleet}/machines/{machine}", fleet, machine);
        });
    }
}
