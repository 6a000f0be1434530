package io.hotfleet.simulator.client;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.hotfleet.node.workflow.Journal.Cause;
import io.hotfleet.rest.FleetId;
import io.hotfleet.rest.client.Repeated;
import io.quarkus.rest.client.reactive.ClientQueryParam;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import java.time.Instant;
import java.util.List;
import org.eclipse.microprofile.rest.client.annotation.ClientHeaderParam;
import org.eclipse.microprofile.rest.client.inject.RegisterRestClient;

/// What live nodes ask of patch-service, and tell it.
@RegisterRestClient(configKey = "patch-service")
@Repeated(service = "patch-service")
@ClientHeaderParam(name = "Hotfleet-Capabilities", value = "uninstall")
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
    Taken report(@PathParam("fleet") FleetId fleet, List<LiveReport> reports);

    /// @param next to ask from later; more is there now if the page is full
    record CommandPage(List<OpenCommand> items, String next) {}

    enum Action {
        INSTALL,
        FIX,
        UNINSTALL
    }

    /// @param at not before this time
    /// @param kb null for a fix
    /// @param contents HOTPATCH or CUMULATIVE; null for a fix
    /// @param packageDigest SHA-256 of a hotpatch's package; null for anything else
    /// @param others further updates that share its restart
    record OpenCommand(
            long id,
            String machine,
            Instant at,
            Action action,
            String kb,
            @JsonProperty("package") String contents,
            String packageDigest,
            List<String> others) {

        public OpenCommand {
            others = others == null ? List.of() : others;
        }

        public OpenCommand(
                long id, String machine, Instant at, Action action, String kb, String contents, String packageDigest) {
            this(id, machine, at, action, kb, contents, packageDigest, null);
        }

        /// Whether `kb` is no release of Windows either.
        public boolean onlyOthers() {
            return action == Action.INSTALL && contents == null;
        }

        private static final String HOTPATCH = "HOTPATCH";

        public boolean hotpatches() {
            return HOTPATCH.equals(contents);
        }
    }

    /// @param stale reports whose number the service had already, or a later one
    record Taken(int received, int applied, int stale) {
        public static final Taken NONE = new Taken(0, 0, 0);

        public Taken plus(Taken other) {
            return new Taken(received + other.received, applied + other.applied, stale + other.stale);
        }
    }

    /// What a live node tells: where it stands, or how a command ended, with its memory in short.
    ///
    /// @param seq counts the machine's reports from 1
    /// @param command 0 where it answers none
    /// @param outcome INSTALLED, RESTARTED, FAILED or PROGRESS
    /// @param state a workflow state, of PROGRESS; why it failed, of FAILED; null else
    /// @param vbs running, configured or off; null from a machine that is down, which tells nothing of its memory
    /// @param cause of a restart without a command; null otherwise
    @JsonInclude(JsonInclude.Include.NON_NULL)
    record LiveReport(
            String machine,
            int seq,
            Instant at,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) long command,
            String kb,
            String outcome,
            String state,
            int installSeconds,
            int downSeconds,
            String vbs,
            int hooks,
            int patchKiB,
            int retainedKiB,
            Cause cause,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) List<OtherReport> others) {

        public LiveReport(
                String machine,
                int seq,
                Instant at,
                long command,
                String kb,
                String outcome,
                String state,
                int installSeconds,
                int downSeconds,
                String vbs,
                int hooks,
                int patchKiB,
                int retainedKiB,
                Cause cause) {
            this(
                    machine,
                    seq,
                    at,
                    command,
                    kb,
                    outcome,
                    state,
                    installSeconds,
                    downSeconds,
                    vbs,
                    hooks,
                    patchKiB,
                    retainedKiB,
                    cause,
                    List.of());
        }

        public LiveReport withoutCause() {
            return new LiveReport(
                    machine,
                    seq,
                    at,
                    command,
                    kb,
                    outcome,
                    state,
                    installSeconds,
                    downSeconds,
                    vbs,
                    hooks,
                    patchKiB,
                    retainedKiB,
                    null);
        }
    }

    record OtherReport(String kb, String outcome) {}
}
