package io.hotfleet.console.chore;

import static io.hotfleet.console.chore.ServiceChanges.optional;
import static io.hotfleet.console.chore.ServiceChanges.required;

import io.hotfleet.api.ServicePage;
import io.hotfleet.api.ServiceView.ServiceMember;
import io.hotfleet.console.fleet.FleetServices;
import io.hotfleet.console.fleet.Inventory;
import io.hotfleet.console.page.Address;
import io.hotfleet.console.page.Refusal;
import io.hotfleet.console.page.Rejection;
import io.hotfleet.planner.action.PreviewRequest;
import io.hotfleet.rest.ProblemException;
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
import java.util.Objects;
import org.eclipse.microprofile.rest.client.inject.RestClient;
import org.jboss.resteasy.reactive.RestQuery;
import org.jspecify.annotations.Nullable;

/// Records that a guest has moved to another host, after a preview.
@Path("/fleets/{fleet}/services/move")
@Produces(MediaType.TEXT_HTML)
@RunOnVirtualThread
class MoveResource {
    private final Edits edits;
    private final FleetServices services;
    private final Inventory inventory;
    private final ServiceChanges changes;

    MoveResource(
            @RestClient Edits edits,
            @RestClient FleetServices services,
            @RestClient Inventory inventory,
            ServiceChanges changes) {
        this.edits = edits;
        this.services = services;
        this.inventory = inventory;
        this.changes = changes;
    }

    /// A host that is not known yet has a field of its own, because a misspelt one would seem to remove a danger.
    ///
    /// @param service whose members are offered; empty for any machine
    record MoveForm(String service, String machine, String host, String newHost) {}

    record MovePage(String fleet, MoveForm form, List<ServiceMember> members, List<String> hosts, Rejection error)
            implements TemplateInstance {}

    @GET
    public TemplateInstance show(
            @PathParam("fleet") String fleet,
            @RestQuery @Nullable String service,
            @RestQuery @Nullable String machine,
            @RestQuery @Nullable String host) {
        MoveForm form = new MoveForm(
                Objects.toString(service, ""), Objects.toString(machine, ""), Objects.toString(host, ""), "");
        return page(fleet, form, Rejection.NONE);
    }

    @POST
    @Consumes(MediaType.APPLICATION_FORM_URLENCODED)
    public Response save(@PathParam("fleet") String fleet, MultivaluedMap<String, String> submitted) {
        MoveForm form = new MoveForm(
                optional(submitted, "service"),
                optional(submitted, "machine"),
                optional(submitted, "host"),
                optional(submitted, "newHost"));
        return Refusal.orForm(
                () -> {
                    String machine = GroupResource.spelled(inventory, fleet, required(submitted, "machine"))
                            .orElseThrow(() -> ProblemException.invalid(
                                    "/machine", form.machine() + " is not a machine of the fleet"));
                    String host = Address.required("/runsOn", form.host().isEmpty() ? form.newHost() : form.host());
                    Edits.Move move = new Edits.Move(List.of(machine), host);
                    return changes.orSave(
                            fleet, submitted, PreviewRequest.editMachines(move), () -> edits.move(fleet, move));
                },
                error -> page(fleet, form, error));
    }

    private MovePage page(String fleet, MoveForm form, Rejection error) {
        ServicePage named = services.named(fleet, form.service());
        List<ServiceMember> members = named.items().stream()
                .filter(service -> service.service().equals(form.service()))
                .flatMap(service -> service.members().stream())
                .filter(member -> !member.state().equals("unregistered"))
                .toList();
        return new MovePage(fleet, form, members, named.hosts(), error);
    }
}
