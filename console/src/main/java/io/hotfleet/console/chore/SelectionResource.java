package io.hotfleet.console.chore;

import io.hotfleet.console.fleet.Rollouts;
import io.hotfleet.console.page.Address;
import io.hotfleet.console.preview.Confirmations;
import io.hotfleet.domain.apply.ChangePreview;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.planner.action.PreviewRequest;
import io.quarkus.qute.TemplateInstance;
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
import java.util.Objects;
import java.util.stream.IntStream;
import org.eclipse.microprofile.rest.client.inject.RestClient;
import org.jboss.resteasy.reactive.RestForm;
import org.jspecify.annotations.Nullable;

/// What can be done to the machines that were selected in the list.
@Path("/fleets/{fleet}/selection")
@Produces(MediaType.TEXT_HTML)
@RunOnVirtualThread
class SelectionResource {
    private final Edits edits;
    private final Rollouts rollouts;
    private final Confirmations confirmations;

    SelectionResource(@RestClient Edits edits, @RestClient Rollouts rollouts, Confirmations confirmations) {
        this.confirmations = confirmations;
        this.edits = edits;
        this.rollouts = rollouts;
    }

    record Selection(
            String fleet,
            String chore,
            List<String> machines,
            List<String> rings,
            @Nullable ChangePreview effect) implements TemplateInstance {}

    /// A POST, because a page of names may not fit into an address.
    @POST
    @Path("{chore:ring|window|skip|retire}/preview")
    public TemplateInstance ask(
            @PathParam("fleet") String fleet, @PathParam("chore") String chore, @RestForm List<String> machine) {
        ChangePreview effect = chore.equals("retire") && !machine.isEmpty()
                ? confirmations
                        .effect(fleet, PreviewRequest.removeMachines(machine))
                        .orElse(null)
                : null;
        return new Selection(fleet, chore, machine, rings(edits.policy(fleet)), effect);
    }

    @POST
    @Path("{chore:ring|window|skip|retire}")
    @Consumes(MediaType.APPLICATION_FORM_URLENCODED)
    public Response save(
            @PathParam("fleet") String fleet,
            @PathParam("chore") String chore,
            MultivaluedMap<String, String> submitted) {
        List<String> machines = submitted.getOrDefault("machine", List.of());
        String value = Objects.toString(submitted.getFirst("value"), "");
        return switch (chore) {
            case "ring" ->
                move(fleet, submitted, new Edits.MachineEdit(machines, Address.required("/value", value), null));
            case "window" ->
                move(
                        fleet,
                        submitted,
                        new Edits.MachineEdit(
                                machines, null, Address.window("/value", value).asText()));
            case "skip" -> {
                Edits.MachineEdit skip = new Edits.MachineEdit(
                        machines,
                        null,
                        null,
                        Address.required("/value", value),
                        submitted.containsKey("letRingsContinue"));
                yield afterPreview(fleet, submitted, skip, Address.seeOther("/fleets/{fleet}/holds", fleet));
            }
            default -> {
                machines.forEach(name -> rollouts.takeOut(fleet, name));
                yield Address.seeSaved("/fleets/{fleet}/machines", fleet);
            }
        };
    }

    private Response move(String fleet, MultivaluedMap<String, String> submitted, Edits.MachineEdit edit) {
        return afterPreview(fleet, submitted, edit, Address.seeSaved("/fleets/{fleet}/machines", fleet));
    }

    private Response afterPreview(
            String fleet, MultivaluedMap<String, String> submitted, Edits.MachineEdit edit, Response saved) {
        return confirmations.orSave(fleet, submitted, PreviewRequest.editMachines(edit), () -> {
            edits.edit(fleet, edit);
            return saved;
        });
    }

    static List<String> rings(Policy policy) {
        return IntStream.range(0, policy.rings().size())
                .mapToObj(policy::ringName)
                .toList();
    }
}
