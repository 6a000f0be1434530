package io.hotfleet.console.fleet;

import io.hotfleet.api.FleetView;
import io.hotfleet.api.MachinePage;
import io.hotfleet.console.page.Address;
import io.hotfleet.console.page.Trouble;
import io.hotfleet.rest.Page;
import io.quarkus.qute.TemplateInstance;
import io.quarkus.runtime.annotations.RegisterForReflection;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.eclipse.microprofile.rest.client.inject.RestClient;
import org.jboss.resteasy.reactive.RestQuery;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Finds machines in all live fleets. With only one fleet, that is its machine list.
@NullMarked
@Path("/machines")
@Produces(MediaType.TEXT_HTML)
@RunOnVirtualThread
class MachineSearchResource {
    private static final String MATCHES_PER_FLEET = "10";

    private final Rollouts rollouts;
    private final Inventory inventory;

    MachineSearchResource(@RestClient Rollouts rollouts, @RestClient Inventory inventory) {
        this.rollouts = rollouts;
        this.inventory = inventory;
    }

    public record Matches(String fleet, MachinePage page) {}

    @RegisterForReflection(registerFullHierarchy = true)
    record MachineSearch(
            @Nullable String search, Page<FleetView> fleets, List<Matches> found, boolean isFix, boolean isFixUnknown)
            implements TemplateInstance {}

    @GET
    public Response show(@RestQuery @Nullable String search, @RestQuery @Nullable String after) {
        Page<FleetView> page = rollouts.fleets(after);
        List<FleetView> live = page.items();
        String wanted = Address.orNull(search);
        if (wanted == null && after == null && page.next() == null && live.size() == 1) {
            return Address.seeOther("/fleets/{fleet}/machines", live.getFirst().fleet());
        }
        Map<String, String> query =
                MachineFilter.forService(Map.of("search", Objects.toString(wanted, ""), "limit", MATCHES_PER_FLEET));
        List<Matches> answers = wanted == null ? List.of() : find(live, query);
        boolean isFix = query.containsKey("lacks");
        return Response.ok(new MachineSearch(
                        wanted,
                        new Page<>(live, page.next()),
                        answers.stream().filter(one -> one.page().total() > 0).toList(),
                        isFix,
                        isFix && answers.isEmpty()))
                .build();
    }

    /// Omits a fleet that has been deleted meanwhile, or does not know the KB or CVE.
    private List<Matches> find(List<FleetView> fleets, Map<String, String> query) {
        return fleets.stream()
                .map(FleetView::fleet)
                .flatMap(fleet ->
                        Trouble.unlessMissing(() -> new Matches(fleet, inventory.machines(fleet, query))).stream())
                .toList();
    }
}
