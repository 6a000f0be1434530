package io.hotfleet.console.fleet;

import io.hotfleet.console.session.AsViewer;
import io.hotfleet.rest.Page;
import io.hotfleet.rest.client.Repeated;
import io.quarkus.rest.client.reactive.ClientQueryParam;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import java.time.Instant;
import java.time.YearMonth;
import java.util.List;
import java.util.Map;
import org.eclipse.microprofile.rest.client.annotation.RegisterClientHeaders;
import org.eclipse.microprofile.rest.client.inject.RegisterRestClient;

/// What patch-service tells of live fleets, and of what is being installed there.
@RegisterRestClient(configKey = "patch-service")
@RegisterClientHeaders(AsViewer.class)
@Repeated(service = "patch-service")
public interface Rollouts {
    @GET
    @Path("fleets")
    FleetPage fleets(@QueryParam("after") String after);

    @GET
    @Path("fleets/{fleet}/machines/{machine}")
    Reported machine(@PathParam("fleet") String fleet, @PathParam("machine") String machine);

    /// In order of month: a fleet that lives for decades has fewer than a page holds.
    @GET
    @Path("fleets/{fleet}/rollouts")
    @ClientQueryParam(name = "limit", value = "1000")
    RolloutPage rollouts(@PathParam("fleet") String fleet);

    @GET
    @Path("fleets/{fleet}/rollouts/{rollout}")
    Rollout rollout(@PathParam("fleet") String fleet, @PathParam("rollout") String rollout);

    @GET
    @Path("fleets/{fleet}/rollouts/{rollout}/units")
    UnitPage units(
            @PathParam("fleet") String fleet, @PathParam("rollout") String rollout, @QueryParam("after") String after);

    /// @param action pause | resume | abort; each may be repeated
    @POST
    @Path("fleets/{fleet}/rollouts/{rollout}/{action}")
    Rollout steer(
            @PathParam("fleet") String fleet, @PathParam("rollout") String rollout, @PathParam("action") String action);

    @GET
    @Path("fleets/{fleet}/status")
    Status status(@PathParam("fleet") String fleet);

    @GET
    @Path("fleets/{fleet}/clusters")
    ClusterPage clusters(@PathParam("fleet") String fleet, @QueryParam("after") String after);

    @GET
    @Path("fleets/{fleet}/machines")
    Page<Reported> machines(
            @PathParam("fleet") String fleet,
            @QueryParam("kb") String kb,
            @QueryParam("track") String track,
            @QueryParam("after") String after,
            @QueryParam("limit") Integer limit);

    @DELETE
    @Path("fleets/{fleet}/machines/{machine}")
    void takeOut(@PathParam("fleet") String fleet, @PathParam("machine") String machine);

    @GET
    @Path("fleets/{fleet}/rollouts/{rollout}/decisions")
    DecisionLog decisions(@PathParam("fleet") String fleet, @PathParam("rollout") String rollout);

    @GET
    @Path("fleets/{fleet}/policy")
    Policy policy(@PathParam("fleet") String fleet);

    record DecisionLog(List<Decision> decisions) {}

    /// @param reason null where there is nothing to explain
    record Decision(Instant at, String state, String reason) {}

    /// @param knownIssues null for `warn`
    record Policy(
            String outOfBand,
            String ifRestartNeeded,
            String knownIssues,
            int clusterSoakMinutes,
            List<RingPlan> rings) {}

    record RingPlan(String name, double sharePercent, int soakMinutes) {}

    /// @param kb null where nobody told
    record Installed(String product, String kb, int machines) {}

    record ClusteredRole(String type, int count) {}

    /// @param day null where it follows Patch Tuesday
    record Window(String day, int daysAfterPatchTuesday, String start, int hours, String zone) {}

    /// Machines; `lackingBaseline` are among those on track.
    record Status(
            int onTrack,
            int lackingBaseline,
            int offTrack,
            int unknownTrack,
            int offline,
            int machines,
            List<Installed> installed) {}

    /// @param next null on the last page
    record ClusterPage(List<Cluster> items, String next) {}

    /// @param window null without one
    /// @param votes of nodes and witness together
    /// @param updating the node that has a command to answer or a slot; null if none has
    record Cluster(
            String cluster,
            String witness,

            Window window,
            List<String> nodes,
            List<String> down,
            List<String> withoutVote,
            int votes,
            boolean serves,
            int quorumLosses,
            int quorumMargin,
            Map<String, List<ClusteredRole>> preferredOwners,
            String updating) {
        public Cluster {
            withoutVote = withoutVote == null ? List.of() : withoutVote;
        }

        public List<ClusteredRole> rolesOf(String node) {
            return preferredOwners.getOrDefault(node, List.of());
        }
    }

    record FleetPage(List<Fleet> items, String next) {}

    /// @param live false for one that belongs to a rehearsal
    /// @param at the fleet's own time
    record Fleet(String fleet, boolean live, String strategy, Instant at, int clusters, int machines) {}

    /// @param track on | off | unknown
    /// @param kb null where nobody told
    record Reported(
            String machine,
            String product,
            String kb,
            String baseline,
            String track,
            boolean hotpatch,
            List<String> gates,
            boolean online,
            int restarts,
            int hotpatches,
            int downSeconds) {}

    record RolloutPage(List<Rollout> items) {}

    /// @param state RUNNING | HELD | PAUSED | STOPPED | FINISHED | ABORTED
    /// @param kb of an out-of-band release; null for a month
    /// @param reason null where there is nothing to explain
    /// @param waitingFor null unless it is running or held
    record Rollout(
            String id,
            String product,
            YearMonth month,
            String kb,
            String state,
            String reason,
            Waiting waitingFor,
            Instant appeared,
            Instant started,
            Instant changed,
            int machines,
            int done,
            int failed,
            int unhealthy,
            int repaired,
            int heldUnits,
            List<Ring> rings) {
        public boolean ended() {
            return state.equals("FINISHED") || state.equals("ABORTED");
        }
    }

    /// @param until null if no time is known
    record Waiting(String code, String reason, Instant until) {}

    record Ring(
            int ring,
            int machines,
            int done,
            int failed,
            int givenUp,
            int openUnits,
            int heldUnits,
            int unhealthy,
            int repaired) {}

    /// @param kind FAILED | RESTARTED | ROLLED_BACK
    /// @param detail null where the machine gave none
    record Incident(String machine, Instant at, String kind, String kb, String detail) {}

    /// @param next null on the last page
    record UnitPage(List<Unit> items, String next) {}

    /// @param unit a cluster, or a machine that stands alone
    /// @param installing the machine that is at it; null if none is
    /// @param held what it waits for; null if it need not
    /// @param windows of the next five weeks; null where it may be updated at any time
    record Unit(
            String unit,
            boolean cluster,
            int ring,
            int machines,
            int done,
            int failed,
            int givenUp,
            int down,
            String installing,
            String held,
            List<Incident> incidents,
            List<Occurrence> windows) {}

    record Occurrence(Instant start, Instant end) {}
}
