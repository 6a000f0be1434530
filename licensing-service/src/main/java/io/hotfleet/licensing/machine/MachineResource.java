package io.hotfleet.licensing.machine;

import io.hotfleet.licensing.fleet.Fleet;
import io.hotfleet.licensing.fleet.FleetStore;
import io.hotfleet.licensing.fleet.MachineId;
import io.hotfleet.licensing.licence.LicenceStore;
import io.hotfleet.postgres.audit.Audited;
import io.hotfleet.rest.FleetId;
import io.hotfleet.rest.Page;
import io.hotfleet.rest.PageRequest;
import io.smallrye.mutiny.Uni;
import io.vertx.mutiny.sqlclient.SqlClient;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.PATCH;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

@Path("/api/v1/fleets/{fleet}/machines")
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "machines", description = "Machines and their facts")
class MachineResource {
    private static final String NDJSON = "application/x-ndjson";
    private final Machines machines;
    private final MachineStore store;
    private final FleetStore fleets;
    private final LicenceStore licences;
    private final Clock clock;

    MachineResource(Machines machines, MachineStore store, FleetStore fleets, LicenceStore licences, Clock clock) {
        this.machines = machines;
        this.store = store;
        this.fleets = fleets;
        this.licences = licences;
        this.clock = clock;
    }

    @PUT
    @Audited("machine")
    @Consumes({MediaType.APPLICATION_JSON, NDJSON})
    @Operation(
            summary = "Create or replace up to 1,000 machines",
            description = "The body is a JSON array or NDJSON. Ineligible machines are accepted too. The facts apply"
                    + " from now. Sending a machine's"
                    + " present facts again changes nothing. Machines are identified by name, so a known name with"
                    + " a new hardware ID means new hardware. A hardware ID that belongs to another machine rejects"
                    + " the whole batch; swapping two IDs takes two calls.")
    public Uni<Counts> put(@PathParam("fleet") FleetId fleet, List<MachineBody> body) {
        return machines.put(fleet, MachineBody.told(body));
    }

    @PATCH
    @Audited("machine")
    @Consumes({MediaType.APPLICATION_JSON, NDJSON})
    @Operation(
            summary = "Change individual facts of up to 1,000 machines",
            description = "Only the specified facts change. Each change applies from the minute in its `at`, or from"
                    + " now if that is omitted. A change for an earlier minute leaves later changes in place.")
    public Uni<Counts> patch(@PathParam("fleet") FleetId fleet, List<ChangeBody> body) {
        return machines.patch(fleet, body.stream().map(ChangeBody::change).toList());
    }

    @GET
    @Operation(
            summary = "List a fleet's machines with their current facts and gates",
            description = "Filter by `status` (ELIGIBLE, BLOCKED or UNKNOWN), by a `gate` that does not pass, or by"
                    + " `product`, `cluster`, `remedy`, `role` or a `prefix` of the name. `sort` and `order` set"
                    + " the order; unknown values sort lowest.")
    public Uni<Page<MachineView>> list(
            @PathParam("fleet") FleetId id, @BeanParam PageRequest requested, @BeanParam MachineFilter filter) {
        PageRequest paging = requested.largestByDefault();
        return store.snapshot(
                client -> fleets.require(client, id).flatMap(fleet -> page(client, fleet, paging, filter)));
    }

    @GET
    @Path("{machine}")
    @Operation(summary = "Get a machine's current facts and gates, and the history of its facts")
    public Uni<MachineView.History> get(@PathParam("fleet") FleetId id, @PathParam("machine") MachineId machine) {
        return store.snapshot(client -> fleets.require(client, id).flatMap(fleet -> history(client, fleet, machine)));
    }

    private Uni<MachineView.History> history(SqlClient client, Fleet fleet, MachineId name) {
        return store.find(client, fleet.id(), List.of(name))
                .flatMap(found -> views(client, fleet, found).map(views -> views.stream()
                        .findFirst()
                        .map(view -> new MachineView.History(
                                view, found.getFirst().timeline().spans()))
                        .orElseThrow(() -> new MachineNotFound(fleet.id(), List.of(name)))));
    }

    private Uni<Page<MachineView>> page(SqlClient client, Fleet fleet, PageRequest paging, MachineFilter filter) {
        Instant present = fleet.present(clock);
        Listing listing = filter.listing(present);
        Uni<List<Machine>> found = filter.isEmpty()
                ? store.page(client, fleet.id(), paging)
                : store.page(
                        client,
                        fleet.id(),
                        paging,
                        listing,
                        timeline -> filter.accepts(timeline.at(present).facts()));
        return found.flatMap(machines -> views(client, fleet, machines))
                .map(views -> Page.of(views, paging.limit(), listing::cursor));
    }

    private Uni<List<MachineView>> views(SqlClient client, Fleet fleet, List<Machine> machines) {
        Instant present = fleet.present(clock);
        List<MachineId> names = machines.stream().map(Machine::id).toList();
        return licences.find(client, fleet.id(), names).map(states -> machines.stream()
                .map(machine -> MachineView.of(machine, Optional.ofNullable(states.get(machine.id())), present))
                .toList());
    }
}
