package io.hotfleet.console.download;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.console.page.CsvDownload;
import io.hotfleet.rest.Limit;
import io.hotfleet.rest.Page;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Response;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.eclipse.microprofile.rest.client.inject.RestClient;
import org.jboss.resteasy.reactive.RestQuery;
import org.jspecify.annotations.Nullable;

/// Serves all pages of a list as one CSV file. Its columns are fields of the service's JSON, such as `paused/by`.
@Path("/downloads")
@Produces(CsvDownload.MEDIA_TYPE)
@RunOnVirtualThread
class DownloadResource {
    private static final String ROLLOUT =
            "fleet id product month updates/kb state reason started machines done failed unhealthy"
                    + " accepted skipped superseded";
    private static final Map<String, String> OF_FLEET = Map.of(
            "rollouts",
            ROLLOUT,
            "clusters",
            "cluster nodes down witness votes serves quorumMargin window/day window/daysAfterPatchTuesday"
                    + " window/start window/hours window/zone witnessHost storageSpacesDirect dynamicQuorum neverSeen window/schedule window/name",
            "groups",
            "group kind machines down unregistered neverSeen maxUnavailable minAvailable proposed",
            "holds",
            "hold reason ring cluster role since until machine",
            "blocks",
            "kb fleet reason by since",
            "slots",
            "machine holder granted until",
            "deliveries",
            "delivery webhook type subject at state attempts error");
    private static final Map<String, String> OF_ROLLOUT = Map.of(
            "units",
            "unit ring machines done failed givenUp down installing held",
            "concerns",
            "machine kind detail accepted",
            "failures",
            "machine cluster ring at kind kb detail repaired");

    private final Lists patch;
    private final Lists licensing;
    private final Lists simulator;

    DownloadResource(
            @RestClient PatchLists patch, @RestClient LicensingLists licensing, @RestClient SimulatorLists simulator) {
        this.patch = patch;
        this.licensing = licensing;
        this.simulator = simulator;
    }

    @GET
    @Path("fleets.csv")
    public Response fleets() {
        String columns = "fleet live simulated strategy machines clusters at paused/by paused/reason";
        return csv("fleets", columns, Map.of(), query -> patch.page("fleets", query));
    }

    @GET
    @Path("rollouts.csv")
    public Response rollouts(@RestQuery boolean all) {
        Map<String, String> filter = all ? Map.of() : Map.of("active", "true");
        return csv("rollouts", ROLLOUT, filter, query -> patch.page("rollouts", query));
    }

    @GET
    @Path("rehearsals.csv")
    public Response rehearsals() {
        String columns = "id fleet from to servers state createdAt";
        return csv("rehearsals", columns, Map.of(), query -> simulator.page("rehearsals", query));
    }

    @GET
    @Path("simulations.csv")
    public Response simulations() {
        return csv("simulations", "fleet size now", Map.of(), query -> simulator.page("fleets", query));
    }

    @GET
    @Path("simulations/{fleet}.csv")
    public Response nodes(@PathParam("fleet") String fleet) {
        String columns = "node product kb state since";
        return csv(fleet + "-nodes", columns, Map.of(), query -> simulator.ofFleet(fleet, "nodes", query));
    }

    @GET
    @Path("audit/{service}.csv")
    public Response audit(
            @PathParam("service") String service,
            @RestQuery @Nullable String fleet,
            @RestQuery @Nullable String caller) {
        Lists lists = known(
                Map.of("patch-service", patch, "licensing-service", licensing, "node-simulator", simulator), service);
        Map<String, String> filter = new HashMap<>(filter("fleet", fleet));
        filter.putAll(filter("caller", caller));
        String columns = "number event/at event/caller event/address event/stage event/operation hash";
        return csv(service + "-audit", columns, filter, query -> lists.page("audit", query));
    }

    @GET
    @Path("fleets/{fleet}/tokens.csv")
    public Response tokens(@PathParam("fleet") String fleet) {
        String columns = "id label expiresAt uses usesMax revokedAt";
        return csv(fleet + "-tokens", columns, Map.of(), query -> licensing.ofFleet(fleet, "onboarding-tokens", query));
    }

    /// @param state filters the deliveries
    @GET
    @Path("fleets/{fleet}/{list}.csv")
    public Response ofFleet(
            @PathParam("fleet") String fleet, @PathParam("list") String list, @RestQuery @Nullable String state) {
        return csv(
                fleet + "-" + list,
                known(OF_FLEET, list),
                filter("state", state),
                query -> patch.ofFleet(fleet, list, query));
    }

    @GET
    @Path("fleets/{fleet}/rollouts/{rollout}/{list}.csv")
    public Response ofRollout(
            @PathParam("fleet") String fleet, @PathParam("rollout") String rollout, @PathParam("list") String list) {
        return csv(
                String.join("-", fleet, rollout, list),
                known(OF_ROLLOUT, list),
                Map.of(),
                query -> patch.ofItem(fleet, "rollouts", rollout, list, query));
    }

    @GET
    @Path("fleets/{fleet}/machines/{machine}/updates.csv")
    public Response updates(@PathParam("fleet") String fleet, @PathParam("machine") String machine) {
        return csv(
                machine + "-updates",
                "at kb removed kind outcome reason detail installSeconds downSeconds track others othersFailed",
                Map.of(),
                query -> patch.ofItem(fleet, "machines", machine, "updates", query));
    }

    private static Response csv(
            String name,
            String columns,
            Map<String, String> filter,
            Function<Map<String, String>, Page<JsonNode>> list) {
        List<String> header = List.of(columns.split(" "));
        return CsvDownload.of(name, header, after -> {
            Map<String, String> query = new HashMap<>(filter);
            query.putAll(filter("after", after));
            query.put("limit", String.valueOf(Limit.MAX));
            return list.apply(query)
                    .map(item ->
                            header.stream().map(column -> text(item, column)).toList());
        });
    }

    /// The value at a path. Where the path crosses an array, the values of all items, separated by spaces.
    private static String text(JsonNode node, String path) {
        if (node.isArray()) {
            return node.valueStream().map(item -> text(item, path)).collect(Collectors.joining(" "));
        }
        if (path.isEmpty()) {
            return node.asText("");
        }
        String[] steps = path.split("/", 2);
        return text(node.path(steps[0]), steps.length > 1 ? steps[1] : "");
    }

    private static Map<String, String> filter(String name, @Nullable String value) {
        return value == null || value.isBlank() ? Map.of() : Map.of(name, value.strip());
    }

    private static <T> T known(Map<String, T> choices, String name) {
        return Optional.ofNullable(choices.get(name)).orElseThrow(NotFoundException::new);
    }
}
