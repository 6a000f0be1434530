package io.hotfleet.console.chore;

import static io.hotfleet.console.chore.ServiceChanges.optional;
import static io.hotfleet.console.chore.ServiceChanges.required;

import io.hotfleet.api.ClusterView;
import io.hotfleet.api.MachineRow;
import io.hotfleet.console.fleet.FleetServices;
import io.hotfleet.console.fleet.Inventory;
import io.hotfleet.console.page.Address;
import io.hotfleet.console.page.Mistake;
import io.hotfleet.planner.action.PreviewRequest;
import io.hotfleet.planner.topology.StatedCluster;
import io.hotfleet.windows.HostName;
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
import java.util.stream.Stream;
import org.eclipse.microprofile.rest.client.inject.RestClient;
import org.jboss.resteasy.reactive.RestQuery;
import org.jspecify.annotations.Nullable;

/// Records the witness of a cluster, after a preview.
@Path("/fleets/{fleet}/services/witness")
@Produces(MediaType.TEXT_HTML)
@RunOnVirtualThread
class WitnessResource {
    static final List<String> WITNESSES = List.of("unknown", "none", "disk", "file-share", "cloud");

    private final Edits edits;
    private final FleetServices services;
    private final Inventory inventory;
    private final ServiceChanges changes;

    WitnessResource(
            @RestClient Edits edits,
            @RestClient FleetServices services,
            @RestClient Inventory inventory,
            ServiceChanges changes) {
        this.inventory = inventory;
        this.edits = edits;
        this.services = services;
        this.changes = changes;
    }

    record WitnessPage(String fleet, String cluster, Edits.Witness form, boolean outside, List<String> witnesses)
            implements TemplateInstance {}

    @GET
    public TemplateInstance show(@PathParam("fleet") String fleet, @RestQuery @Nullable String cluster) {
        String name = Address.required("/cluster", cluster);
        ClusterView stored = services.named(fleet, name).items().stream()
                .flatMap(service -> Stream.ofNullable(service.cluster()))
                .filter(one -> one.cluster().equalsIgnoreCase(name))
                .findAny()
                .orElseThrow(NotFoundException::new);
        Edits.Witness form = new Edits.Witness(stored.witness(), Objects.toString(stored.witnessHost(), ""));
        return new WitnessPage(fleet, stored.cluster(), form, "unregistered".equals(stored.witnessState()), WITNESSES);
    }

    @POST
    @Consumes(MediaType.APPLICATION_FORM_URLENCODED)
    public Response save(@PathParam("fleet") String fleet, MultivaluedMap<String, String> submitted) {
        String cluster = required(submitted, "cluster");
        String kind = required(submitted, "witness");
        // The form hides the host of a witness that has none, but still sends it.
        String host = StatedCluster.isHosted(kind) ? HostName.ofShare(optional(submitted, "host")) : "";
        // A misspelt host would restart together with a node.
        if (!host.isEmpty() && !submitted.containsKey("outside")) {
            host = machineNamed(fleet, host);
        }
        Edits.Witness witness = new Edits.Witness(kind, host);
        return changes.orSave(
                fleet,
                submitted,
                PreviewRequest.setWitness(cluster, witness),
                () -> edits.witness(fleet, cluster, witness));
    }

    /// A path often has a fully qualified name where the fleet has a short one.
    private String machineNamed(String fleet, String host) {
        List<String> similar =
                inventory.machines(fleet, Map.of("search", HostName.stem(host), "limit", "1000")).items().stream()
                        .map(MachineRow::machine)
                        .filter(machine -> HostName.mayBeOne(machine, host))
                        .toList();
        return similar.stream()
                .filter(host::equalsIgnoreCase)
                .findAny()
                .or(() ->
                        Optional.of(similar).filter(names -> names.size() == 1).map(List::getFirst))
                .orElseThrow(() -> new Mistake("/host", Mistake.Kind.UNKNOWN_WITNESS_HOST, host));
    }
}
