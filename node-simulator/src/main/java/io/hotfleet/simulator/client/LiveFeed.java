package io.hotfleet.simulator.client;

import io.hotfleet.node.protocol.UpdateCommand;
import io.hotfleet.node.protocol.UpdateReport;
import io.hotfleet.rest.FleetId;
import io.hotfleet.rest.client.Repeated;
import io.quarkus.rest.client.reactive.ClientQueryParam;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.eclipse.microprofile.rest.client.annotation.ClientHeaderParam;
import org.eclipse.microprofile.rest.client.inject.RegisterRestClient;

/// What live nodes ask of patch-service, and tell it.
@RegisterRestClient(configKey = "patch-service")
@Repeated(service = "patch-service")
@ClientHeaderParam(name = "Hotfleet-Capabilities", value = "uninstall, uninstall-cumulative")
public interface LiveFeed {
    int PAGE = 1_000;
    int REPORTS_MAX = 1_000;

    /// A page of the commands of a live fleet that are not answered yet.
    ///
    /// @param after null for the first page
    @GET
    @Path("fleets/{fleet}/changes")
    @ClientQueryParam(name = "limit", value = "1000")
    CommandPage open(@PathParam("fleet") FleetId fleet, @QueryParam("after") String after);

    /// @param reports up to [#REPORTS_MAX]
    @POST
    @Path("fleets/{fleet}/reports")
    Taken report(@PathParam("fleet") FleetId fleet, List<UpdateReport> reports);

    @GET
    @Path("fleets/{fleet}/halted-commands")
    Halted halted(@PathParam("fleet") FleetId fleet);

    /// @param commands the ids of those that a block, hold or freeze stops before their next step
    /// @param superseded by id, what the node is offered instead
    /// @param peersDown by id, a machine that the node needs in order to restart
    /// @param refused by id, why the engine refuses the restart
    /// @param late those of them whose window is over
    /// @param installed those whose update lacks only its restart
    record Halted(
            Set<Long> commands,
            Map<Long, List<String>> superseded,
            Map<Long, String> peersDown,
            Map<Long, String> refused,
            Set<Long> withdrawn,
            Set<Long> late,
            Set<Long> installed) {
        public static final Halted NONE =
                new Halted(Set.of(), Map.of(), Map.of(), Map.of(), Set.of(), Set.of(), Set.of());

        public Halted withRefused(Map<Long, String> others) {
            return new Halted(commands, superseded, peersDown, others, withdrawn, late, installed);
        }
    }

    /// @param next to ask from later; more is there now if the page is full
    record CommandPage(List<UpdateCommand> items, String next) {}

    /// @param stale reports whose number the service had already, or a later one
    record Taken(int received, int applied, int stale) {
        public static final Taken NONE = new Taken(0, 0, 0);

        public Taken plus(Taken other) {
            return new Taken(received + other.received, applied + other.applied, stale + other.stale);
        }
    }
}
