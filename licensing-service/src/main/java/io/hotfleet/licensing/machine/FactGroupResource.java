package io.hotfleet.licensing.machine;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.hotfleet.domain.eligibility.Facts;
import io.hotfleet.domain.eligibility.Span;
import io.hotfleet.licensing.fleet.FleetStore;
import io.hotfleet.rest.FleetId;
import io.hotfleet.rest.Page;
import io.hotfleet.rest.PageRequest;
import io.smallrye.mutiny.Uni;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jboss.resteasy.reactive.RestQuery;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

@Path("/api/v1/fleets/{fleet}/fact-groups")
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "machines")
@NullMarked
class FactGroupResource {

    private static final int PAGE_MACHINES = 5_000;

    private final FleetStore fleets;
    private final MachineStore machines;
    private final Clock clock;

    FactGroupResource(FleetStore fleets, MachineStore machines, Clock clock) {
        this.fleets = fleets;
        this.machines = machines;
        this.clock = clock;
    }

    /// Machines that have had the same facts since the same minute.
    ///
    /// @param clusters by machine, for those whose cluster is known
    /// @param hardwareIds by machine, for those that have connected
    record FactGroup(
            Facts facts,
            Instant since,
            List<String> machines,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, String> clusters,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, String> hardwareIds) {}

    @GET
    @Operation(
            summary = "List the machines, grouped by their current facts",
            description = "A page covers 5,000 machines. patch-service reads this for its machine list whenever"
                    + " `entitlements/revision` has changed.")
    public Uni<Page<FactGroup>> list(@PathParam("fleet") FleetId id, @RestQuery @Nullable String after) {
        PageRequest paging = PageRequest.of(after, PAGE_MACHINES);
        return machines.snapshot(client -> fleets.require(client, id)
                .flatMap(fleet -> machines.page(client, id, paging).map(found -> groups(found, fleet.present(clock)))));
    }

    private static Page<FactGroup> groups(List<Machine> found, Instant present) {
        Page<Machine> page =
                Page.of(found, PAGE_MACHINES, machine -> machine.id().value());
        Map<Span, FactGroup> groups = new LinkedHashMap<>();
        for (Machine machine : page.items()) {
            FactGroup group = groups.computeIfAbsent(
                    machine.timeline().at(present),
                    span -> new FactGroup(
                            span.facts(), span.since(), new ArrayList<>(), new TreeMap<>(), new TreeMap<>()));
            group.machines().add(machine.id().value());
            if (machine.hardwareId() != null) {
                group.hardwareIds().put(machine.id().value(), machine.hardwareId());
            }
            if (machine.cluster() != null) {
                group.clusters().put(machine.id().value(), machine.cluster());
            }
        }
        return new Page<>(List.copyOf(groups.values()), page.next());
    }
}
