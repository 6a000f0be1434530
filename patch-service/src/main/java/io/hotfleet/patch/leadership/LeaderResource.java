package io.hotfleet.patch.leadership;

import io.hotfleet.postgres.Database;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.time.Instant;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

@Path("/api/v1/leader")
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "Leader", description = "The instance that schedules the live fleets")
@RunOnVirtualThread
class LeaderResource {
    private final Terms terms;
    private final Leadership leadership;
    private final Database database;

    LeaderResource(Terms terms, Leadership leadership, Database database) {
        this.database = database;
        this.terms = terms;
        this.leadership = leadership;
    }

    /// @param leader who began the term last; null before the first
    /// @param instance who answers, `leads` whether it is the leader, `by` how leaders are elected
    record LeaderView(
            String leader,
            long term,
            Instant since,
            String instance,
            boolean leads,
            String by,
            int unscheduledFleets) {}

    @GET
    @Operation(
            summary = "Return the current leader",
            description =
                    "The term grows with each change of leader. The database rejects writes from an earlier term. `unscheduledFleets` counts the real fleets that have had no successful round for five minutes.")
    public LeaderView leader() {
        Terms.Term now = terms.current();
        return new LeaderView(
                now.holder(),
                now.number(),
                now.since(),
                leadership.identity(),
                leadership.leads(),
                leadership.by(),
                database.byKeys(UnscheduledFleets::all).size());
    }
}
