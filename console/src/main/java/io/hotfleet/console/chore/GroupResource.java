package io.hotfleet.console.chore;

import io.hotfleet.api.ClusterView;
import io.hotfleet.api.GroupView;
import io.hotfleet.api.MachineRow;
import io.hotfleet.console.fleet.Inventory;
import io.hotfleet.console.fleet.Rollouts;
import io.hotfleet.console.page.Address;
import io.hotfleet.console.page.Refusal;
import io.hotfleet.console.page.Rejection;
import io.hotfleet.console.preview.Confirmations;
import io.hotfleet.domain.cluster.MachineGroup;
import io.hotfleet.planner.action.PreviewRequest;
import io.hotfleet.rest.Page;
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
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.eclipse.microprofile.rest.client.inject.RestClient;
import org.jboss.resteasy.reactive.RestQuery;
import org.jspecify.annotations.Nullable;

/// Edits the groups of machines that never restart together, and the witnesses of clusters.
@Path("/fleets/{fleet}/groups")
@Produces(MediaType.TEXT_HTML)
@RunOnVirtualThread
class GroupResource {
    private static final Edits.Group EMPTY = new Edits.Group("", "general", List.of());

    static final List<String> WITNESSES = List.of("none", "disk", "file-share", "cloud");

    private final Edits edits;
    private final Rollouts rollouts;
    private final Inventory inventory;
    private final Confirmations confirmations;

    GroupResource(
            @RestClient Edits edits,
            @RestClient Rollouts rollouts,
            @RestClient Inventory inventory,
            Confirmations confirmations) {
        this.confirmations = confirmations;
        this.edits = edits;
        this.rollouts = rollouts;
        this.inventory = inventory;
    }

    /// @param form the group that is being edited
    record Groups(
            String fleet,
            List<GroupView> groups,
            Page<ClusterView> clusters,
            Edits.Group form,
            List<String> kinds,
            List<String> witnesses,
            Rejection error)
            implements TemplateInstance {}

    @GET
    public TemplateInstance show(
            @PathParam("fleet") String fleet,
            @RestQuery @Nullable String edit,
            @RestQuery @Nullable String after,
            @RestQuery boolean saved) {
        return page(
                fleet,
                after,
                rollouts.groups(fleet).items().stream()
                        .filter(group -> group.group().equals(edit))
                        .map(group -> new Edits.Group(group.group(), group.kind(), group.machines()))
                        .findAny()
                        .orElse(EMPTY),
                Rejection.NONE);
    }

    /// A misspelt member would protect nothing, so each one is looked up.
    @POST
    @Consumes(MediaType.APPLICATION_FORM_URLENCODED)
    public Response save(@PathParam("fleet") String fleet, MultivaluedMap<String, String> submitted) {
        Edits.Group form = new Edits.Group(
                required(submitted, "group"),
                required(submitted, "kind"),
                Address.names(submitted.getFirst("machines")));
        return orForm(fleet, form, () -> {
            Edits.Group group = new Edits.Group(
                    form.group(),
                    form.kind(),
                    form.machines().stream()
                            .map(name -> spelled(inventory, fleet, name)
                                    .orElseThrow(() -> ProblemException.invalid(
                                            "/machines", name + " is not a machine of the fleet")))
                            .distinct()
                            .toList());
            return change(
                    fleet, submitted, PreviewRequest.setGroup(group), () -> edits.putGroups(fleet, List.of(group)));
        });
    }

    @POST
    @Path("removal")
    @Consumes(MediaType.APPLICATION_FORM_URLENCODED)
    public Response remove(@PathParam("fleet") String fleet, MultivaluedMap<String, String> submitted) {
        return orForm(fleet, EMPTY, () -> {
            String group = required(submitted, "group");
            return change(fleet, submitted, PreviewRequest.removeGroup(group), () -> edits.removeGroup(fleet, group));
        });
    }

    @POST
    @Path("witness")
    @Consumes(MediaType.APPLICATION_FORM_URLENCODED)
    public Response witness(@PathParam("fleet") String fleet, MultivaluedMap<String, String> submitted) {
        return orForm(fleet, EMPTY, () -> {
            String cluster = required(submitted, "cluster");
            Edits.Witness witness = new Edits.Witness(
                    required(submitted, "witness"),
                    Objects.toString(submitted.getFirst("host"), "").strip());
            return change(
                    fleet,
                    submitted,
                    PreviewRequest.setWitness(cluster, witness),
                    () -> edits.witness(fleet, cluster, witness));
        });
    }

    /// A typed name as the fleet spells it, ignoring case as Windows does.
    static Optional<String> spelled(Inventory inventory, String fleet, String typed) {
        return inventory.machines(fleet, Map.of("search", typed, "limit", "1000")).items().stream()
                .map(MachineRow::machine)
                .filter(typed::equalsIgnoreCase)
                .findAny();
    }

    private static String required(MultivaluedMap<String, String> submitted, String field) {
        return Address.required("/" + field, submitted.getFirst(field));
    }

    private Response change(
            String fleet, MultivaluedMap<String, String> submitted, PreviewRequest change, Runnable write) {
        return confirmations.orSave(fleet, submitted, change, () -> {
            write.run();
            return Address.seeSaved("/fleets/{fleet}/groups", fleet);
        });
    }

    private Response orForm(String fleet, Edits.Group form, Supplier<Response> change) {
        return Refusal.orForm(change, error -> page(fleet, null, form, error));
    }

    private Groups page(String fleet, @Nullable String after, Edits.Group form, Rejection error) {
        return new Groups(
                fleet,
                rollouts.groups(fleet).items(),
                rollouts.clusters(fleet, after),
                form,
                MachineGroup.Kind.words(),
                WITNESSES,
                error);
    }
}
