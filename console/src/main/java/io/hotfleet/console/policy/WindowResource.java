package io.hotfleet.console.policy;

import io.hotfleet.api.ClusterView;
import io.hotfleet.api.MachineRow;
import io.hotfleet.console.fleet.Inventory;
import io.hotfleet.console.fleet.Rollouts;
import io.hotfleet.console.page.Address;
import io.hotfleet.console.preview.Confirmations;
import io.hotfleet.domain.fleet.Window;
import io.hotfleet.planner.action.PreviewRequest;
import io.hotfleet.rest.Page;
import io.quarkus.qute.TemplateInstance;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.MultivaluedMap;
import jakarta.ws.rs.core.Response;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import org.eclipse.microprofile.rest.client.inject.RestClient;
import org.jboss.resteasy.reactive.RestQuery;
import org.jboss.resteasy.reactive.RestResponse;
import org.jspecify.annotations.Nullable;

/// Shows and changes the maintenance windows of clusters and standalone machines.
@Path("/fleets/{fleet}/windows")
@Produces(MediaType.TEXT_HTML)
@RunOnVirtualThread
class WindowResource {
    private static final String UNIT = "{kind:clusters|machines}/{name}";

    private final Policies policies;
    private final Rollouts rollouts;
    private final Inventory inventory;
    private final Confirmations confirmations;

    WindowResource(
            @RestClient Policies policies,
            @RestClient Rollouts rollouts,
            @RestClient Inventory inventory,
            Confirmations confirmations) {
        this.confirmations = confirmations;
        this.policies = policies;
        this.rollouts = rollouts;
        this.inventory = inventory;
    }

    record WindowList(String fleet, Page<ClusterView> clusters, boolean saved) implements TemplateInstance {}

    record WindowPage(
            String fleet, String name, WindowForm form, List<String> days, List<String> zones, List<Instant> openings)
            implements TemplateInstance {}

    @GET
    public TemplateInstance list(
            @PathParam("fleet") String fleet, @RestQuery @Nullable String after, @RestQuery boolean saved) {
        return new WindowList(fleet, rollouts.clusters(fleet, after), saved);
    }

    /// Leads to the window that applies to a machine: its own, or that of its cluster.
    @GET
    @Path("lookup")
    public Response lookUp(@PathParam("fleet") String fleet, @RestQuery @Nullable String machine) {
        MachineRow row =
                inventory.machine(fleet, Address.required("machine", machine)).machine();
        String cluster = row.cluster();
        return cluster == null
                ? Address.seeOther("/fleets/{fleet}/windows/machines/{name}", fleet, row.machine())
                : Address.seeOther("/fleets/{fleet}/windows/clusters/{name}", fleet, cluster);
    }

    @GET
    @Path(UNIT)
    public TemplateInstance show(
            @PathParam("fleet") String fleet,
            @PathParam("kind") String kind,
            @PathParam("name") String name,
            @RestQuery @Nullable String text) {
        if (kind.equals("clusters")) {
            try (RestResponse<ClusterView> cluster = policies.cluster(fleet, name)) {
                return page(
                        fleet,
                        name,
                        WindowForm.of(
                                        cluster.getEntity().window(),
                                        version(cluster),
                                        openings(fleet).policy().zoneId())
                                .proposing(text));
            }
        }
        try (RestResponse<Window> window = policies.windowOf(fleet, name)) {
            return page(
                    fleet,
                    name,
                    WindowForm.of(
                                    window.getEntity(),
                                    version(window),
                                    openings(fleet).policy().zoneId())
                            .proposing(text));
        }
    }

    @POST
    @Path(UNIT)
    @Consumes(MediaType.APPLICATION_FORM_URLENCODED)
    public Response save(
            @PathParam("fleet") String fleet,
            @PathParam("kind") String kind,
            @PathParam("name") String name,
            MultivaluedMap<String, String> submitted) {
        WindowForm form = WindowForm.of(new Fields(submitted));
        Optional<Window> entered = form.window();
        if (submitted.containsKey("preview")) {
            return Response.ok(page(fleet, name, form).render(), MediaType.TEXT_HTML_TYPE.withCharset("UTF-8"))
                    .build();
        }
        // Only a text can replace every kind of schedule. Invalid fields are sent as they are, so that the
        // error names them.
        Optional<Window> wanted =
                entered.map(window -> openings(fleet).of(form.written()).isEmpty()
                        ? window
                        : Window.parse(form.written()).asText());
        return confirm(fleet, kind, name, wanted, form, submitted);
    }

    private Response confirm(
            String fleet,
            String kind,
            String name,
            Optional<Window> wanted,
            WindowForm form,
            MultivaluedMap<String, String> submitted) {
        PreviewRequest change = PreviewRequest.setWindow(kind.equals("clusters"), name, wanted.orElse(null));
        return confirmations.orSave(fleet, submitted, change, () -> {
            wanted.ifPresentOrElse(
                    window -> policies.putWindow(fleet, kind, name, form.version(), window),
                    () -> policies.removeWindow(fleet, kind, name, form.version()));
            return Address.seeSaved("/fleets/{fleet}/windows", fleet);
        });
    }

    private static String version(RestResponse<?> response) {
        return response.getHeaderString(HttpHeaders.ETAG);
    }

    private Openings openings(String fleet) {
        try (var policy = policies.policy(fleet)) {
            return new Openings(policy.getEntity(), policies.fleet(fleet).at());
        }
    }

    private TemplateInstance page(String fleet, String name, WindowForm form) {
        List<String> zones = ZoneId.getAvailableZoneIds().stream()
                .filter(zone -> zone.matches("UTC|(Africa|America|Asia|Atlantic|Australia|Europe|Indian|Pacific)/.*"))
                .sorted()
                .toList();
        return new WindowPage(
                fleet, name, form, Window.DAYS, zones, openings(fleet).of(form.written()));
    }
}
