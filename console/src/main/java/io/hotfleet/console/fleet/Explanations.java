package io.hotfleet.console.fleet;

import io.hotfleet.console.session.AsViewer;
import io.hotfleet.rest.client.Repeated;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import java.time.Instant;
import java.util.List;
import org.eclipse.microprofile.rest.client.annotation.RegisterClientHeaders;
import org.eclipse.microprofile.rest.client.inject.RegisterRestClient;

/// What node-simulator makes of all that the others know of one machine.
@RegisterRestClient(configKey = "node-simulator")
@RegisterClientHeaders(AsViewer.class)
@Repeated(service = "node-simulator")
public interface Explanations {
    @GET
    @Path("fleets/{fleet}/machines/{machine}/explain")
    Explanation explain(@PathParam("fleet") String fleet, @PathParam("machine") String machine);

    /// @param cluster null for one that stands alone
    /// @param status ELIGIBLE | BLOCKED | UNKNOWN
    /// @param next null where nothing is to be done
    /// @param knownIssues null where nobody knows what is installed
    record Explanation(
            String machine,
            String cluster,
            String product,
            Instant at,
            String status,
            String verdict,
            List<Fact> facts,
            Track track,
            List<Gate> gates,
            Next next,
            List<KnownIssue> knownIssues,
            List<String> remarks) {}

    record Fact(String fact, String value, List<Told> told) {}

    record Told(String place, String value, boolean counts) {}

    /// @param answer on | off | unknown | none
    record Track(String answer, String kb, List<Installed> history) {}

    /// @param effect KEEPS | BREAKS | SETS
    /// @param decides whether the track follows from it
    record Installed(String kb, String released, String kind, String effect, boolean decides) {}

    /// @param answer FAIL | UNKNOWN
    /// @param found null where nobody told, as wanted
    /// @param command null where there is none
    record Gate(
            String gate, String answer, String meaning, String found, String wanted, boolean restart, String command) {}

    /// @param command null where there is none
    record Next(String step, boolean restart, String cost, String command) {}

    record KnownIssue(String kb, String symptom, List<Cure> fixedBy) {}

    record Cure(String kb) {}
}
