package io.hotfleet.console.chore;

import io.hotfleet.console.page.Address;
import io.hotfleet.console.preview.Confirmations;
import io.hotfleet.planner.action.PreviewRequest;
import io.quarkus.qute.TemplateInstance;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.MultivaluedMap;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Locale;
import org.eclipse.microprofile.rest.client.inject.RestClient;
import org.jboss.resteasy.reactive.RestQuery;
import org.jspecify.annotations.Nullable;

/// Records or dismisses the cluster or product that machines report, after a preview.
@Path("/fleets/{fleet}/claims/{decision:record|dismiss}")
@Produces(MediaType.TEXT_HTML)
@RunOnVirtualThread
class ClaimResource {

    private final Edits edits;
    private final Confirmations confirmations;

    ClaimResource(@RestClient Edits edits, Confirmations confirmations) {
        this.edits = edits;
        this.confirmations = confirmations;
    }

    record ClaimPage(String fleet, String decision, List<String> machines, List<String> witnesses)
            implements TemplateInstance {}

    @GET
    public TemplateInstance ask(
            @PathParam("fleet") String fleet,
            @PathParam("decision") String decision,
            @RestQuery @Nullable String machines) {
        return new ClaimPage(fleet, decision, Address.names(machines), WitnessResource.WITNESSES);
    }

    @POST
    @Consumes(MediaType.APPLICATION_FORM_URLENCODED)
    public Response save(
            @PathParam("fleet") String fleet,
            @PathParam("decision") String decision,
            MultivaluedMap<String, String> submitted) {
        List<String> machines = submitted.getOrDefault("machine", List.of());
        String window = Address.orNull(submitted.getFirst("window"));
        Edits.ClaimEdit edit = new Edits.ClaimEdit(
                machines,
                decision.toUpperCase(Locale.ROOT),
                Address.orNull(submitted.getFirst("witness")),
                window == null ? null : Address.window("/window", window).asText());
        return confirmations.orSave(fleet, submitted, PreviewRequest.editMachines(edit), () -> {
            edits.decide(fleet, edit);
            return Address.seeSaved("/fleets/{fleet}/machines", fleet);
        });
    }
}
