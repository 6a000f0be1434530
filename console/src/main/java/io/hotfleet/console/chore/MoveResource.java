package io.hotfleet.console.chore;

import static io.hotfleet.console.chore.ServiceChanges.optional;
import static io.hotfleet.console.chore.ServiceChanges.required;

import io.hotfleet.api.ServicePage;
import io.hotfleet.api.ServiceView.ServiceMember;
import io.hotfleet.console.fleet.FleetServices;
import io.hotfleet.console.fleet.Inventory;
import io.hotfleet.console.page.Mistake;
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

    /// @param members those of the service that the link has named; empty for any machine
    record MovePage(String fleet, String machine, String host, List<ServiceMember> members, List<String> hosts)
            implements TemplateInstance {}

    @GET
    public TemplateInstance show(
            @PathParam("fleet") String fleet,
            @RestQuery @Nullable String service,
            @RestQuery @Nullable String machine,
            @RestQuery @Nullable String host) {
        ServicePage named = services.named(fleet, Objects.toString(service, ""));
        List<ServiceMember> members = named.items().stream()
                .filter(one -> one.service().equals(service))
                .flatMap(one -> one.members().stream())
                .filter(member -> !member.state().equals("unregistered"))
                .toList();
        return new MovePage(fleet, Objects.toString(machine, ""), Objects.toString(host, ""), members, named.hosts());
    }

    @POST
    @Consumes(MediaType.APPLICATION_FORM_URLENCODED)
    public Response save(@PathParam("fleet") String fleet, MultivaluedMap<String, String> submitted) {
        String typed = required(submitted, "machine");
        String machine = GroupResource.spelled(inventory, fleet, typed)
                .orElseThrow(() -> new Mistake("/machine", Mistake.Kind.NO_SUCH_MACHINE, typed));
        // A host that is not known yet has a field of its own, because a misspelt one would seem to remove a danger.
        String host = required(submitted, optional(submitted, "host").isEmpty() ? "newHost" : "host");
        Edits.Move move = new Edits.Move(List.of(machine), host);
        return changes.orSave(fleet, submitted, PreviewRequest.editMachines(move), () -> edits.move(fleet, move));
    }
}
