package io.hotfleet.console.chore;

import static io.hotfleet.console.chore.ServiceChanges.optional;
import static io.hotfleet.console.chore.ServiceChanges.required;

import io.hotfleet.api.GroupView;
import io.hotfleet.api.MachineRow;
import io.hotfleet.console.fleet.FleetServices;
import io.hotfleet.console.fleet.Inventory;
import io.hotfleet.console.page.Address;
import io.hotfleet.console.page.Mistake;
import io.hotfleet.domain.Names;
import io.hotfleet.domain.cluster.GroupLimits;
import io.hotfleet.domain.cluster.MachineGroup;
import io.hotfleet.planner.action.PreviewRequest;
import io.quarkus.qute.TemplateInstance;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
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
import org.eclipse.microprofile.rest.client.inject.RestClient;
import org.jboss.resteasy.reactive.RestQuery;
import org.jspecify.annotations.Nullable;

/// Adds, changes, confirms and removes the groups of machines that back each other up.
@Path("/fleets/{fleet}/services/group")
@Produces(MediaType.TEXT_HTML)
@RunOnVirtualThread
class GroupResource {
    private static final String GENERAL = MachineGroup.Kind.GENERAL.word();

    private final Edits edits;
    private final FleetServices services;
    private final Inventory inventory;
    private final ServiceChanges changes;

    GroupResource(
            @RestClient Edits edits,
            @RestClient FleetServices services,
            @RestClient Inventory inventory,
            ServiceChanges changes) {
        this.edits = edits;
        this.services = services;
        this.inventory = inventory;
        this.changes = changes;
    }

    /// A limit that is empty has its default.
    record GroupForm(String group, String kind, String machines, String maxUnavailable, String minAvailable) {
        static final GroupForm EMPTY = new GroupForm("", GENERAL, "", "", "");

        static GroupForm of(GroupView group) {
            return new GroupForm(
                    group.group(),
                    group.kind(),
                    String.join(", ", group.machines()),
                    Objects.toString(group.maxUnavailable(), ""),
                    Objects.toString(group.minAvailable(), ""));
        }

        /// The form hides the limits of the other kinds, but still sends them.
        static GroupForm of(MultivaluedMap<String, String> submitted) {
            String kind = optional(submitted, "kind");
            return new GroupForm(
                    optional(submitted, "group"),
                    kind,
                    optional(submitted, "machines"),
                    kind.equals(GENERAL) ? optional(submitted, GroupLimits.MAX_UNAVAILABLE) : "",
                    kind.equals(GENERAL) ? optional(submitted, GroupLimits.MIN_AVAILABLE) : "");
        }
    }

    /// @param stored null for a new group
    record GroupPage(String fleet, @Nullable GroupView stored, GroupForm form, List<String> kinds)
            implements TemplateInstance {}

    @GET
    public TemplateInstance show(@PathParam("fleet") String fleet, @RestQuery @Nullable String name) {
        GroupView stored = name == null ? null : find(fleet, name).orElseThrow(NotFoundException::new);
        return new GroupPage(
                fleet, stored, stored == null ? GroupForm.EMPTY : GroupForm.of(stored), MachineGroup.Kind.words());
    }

    /// Whoever edits a proposed group has confirmed it.
    @POST
    @Consumes(MediaType.APPLICATION_FORM_URLENCODED)
    public Response save(@PathParam("fleet") String fleet, MultivaluedMap<String, String> submitted) {
        GroupForm form = GroupForm.of(submitted);
        if (!Names.isValid(required(submitted, "group"))) {
            throw new Mistake("/group", Mistake.Kind.NOT_ONE_LINE, form.group());
        }
        boolean isAdded = submitted.containsKey("added");
        Optional<GroupView> namesake = find(fleet, form.group());
        GroupView stored = isAdded ? null : namesake.orElse(null);
        if (isAdded && namesake.isPresent()) {
            throw new Mistake("/group", Mistake.Kind.NAME_TAKEN, namesake.get().group());
        }
        // An omitted limit would keep its stored value, so the defaults are stated.
        Edits.Group group = new Edits.Group(
                required(submitted, "group"),
                required(submitted, "kind"),
                members(fleet, form, stored),
                form.maxUnavailable().isEmpty() ? "1" : form.maxUnavailable(),
                form.minAvailable().isEmpty() ? "0" : form.minAvailable(),
                false);
        return put(fleet, submitted, group);
    }

    @POST
    @Path("confirmation")
    @Consumes(MediaType.APPLICATION_FORM_URLENCODED)
    public Response confirm(@PathParam("fleet") String fleet, MultivaluedMap<String, String> submitted) {
        GroupView stored = find(fleet, required(submitted, "group")).orElseThrow(NotFoundException::new);
        Edits.Group group = new Edits.Group(stored.group(), stored.kind(), stored.machines(), null, null, false);
        return put(fleet, submitted, group);
    }

    @POST
    @Path("removal")
    @Consumes(MediaType.APPLICATION_FORM_URLENCODED)
    public Response remove(@PathParam("fleet") String fleet, MultivaluedMap<String, String> submitted) {
        String group = required(submitted, "group");
        return changes.orSave(
                fleet, submitted, PreviewRequest.removeGroup(group), () -> edits.removeGroup(fleet, group));
    }

    /// A typed name as the fleet spells it, ignoring case as Windows does.
    static Optional<String> spelled(Inventory inventory, String fleet, String typed) {
        return inventory.machines(fleet, Map.of("search", typed, "limit", "1000")).items().stream()
                .map(MachineRow::machine)
                .filter(typed::equalsIgnoreCase)
                .findAny();
    }

    /// A misspelt member would protect nothing, so each new one is looked up.
    private List<String> members(String fleet, GroupForm form, @Nullable GroupView stored) {
        List<String> listed = stored == null ? List.of() : stored.machines();
        return Address.names(form.machines()).stream()
                .map(name -> listed.contains(name)
                        ? name
                        : spelled(inventory, fleet, name)
                                .orElseThrow(() -> new Mistake("/machines", Mistake.Kind.NO_SUCH_MACHINE, name)))
                .distinct()
                .toList();
    }

    private Response put(String fleet, MultivaluedMap<String, String> submitted, Edits.Group group) {
        return changes.orSave(
                fleet, submitted, PreviewRequest.setGroup(group), () -> edits.putGroups(fleet, List.of(group)));
    }

    private Optional<GroupView> find(String fleet, String name) {
        return services.named(fleet, name).items().stream()
                .flatMap(service -> service.groups().stream())
                .filter(group -> group.group().equalsIgnoreCase(name))
                .findAny();
    }
}
