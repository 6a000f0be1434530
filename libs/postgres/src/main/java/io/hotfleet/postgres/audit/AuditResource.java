package io.hotfleet.postgres.audit;

import io.hotfleet.domain.audit.AuditHead;
import io.hotfleet.rest.AuditEntry;
import io.hotfleet.rest.Page;
import io.hotfleet.rest.PageRequest;
import io.hotfleet.rest.ProblemException;
import io.smallrye.mutiny.Uni;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.time.Instant;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jboss.resteasy.reactive.RestQuery;

@Path("/api/v1/audit")
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "audit", description = "The audit trail of changes")
class AuditResource {

    private final AuditTrail trail;

    AuditResource(AuditTrail trail) {
        this.trail = trail;
    }

    @GET
    @Operation(
            summary = "List the audit trail, oldest entry first",
            description = "In `event`, `request` is the ID that the two entries of a request share. `caller` is the"
                    + " token's name, `ISSUER#SUBJECT`, a service account, `onboarding-token:ID`, `azure-refresh`"
                    + " or `online-import`. `changes` has the state of each object just before and after the"
                    + " request, so it can include concurrent changes. If the request changed a fleet's policy or"
                    + " members, `difference` lists what its preview lists as `changes`, with all names. Headers, queries and bodies are not stored."
                    + " `hash` is the hexadecimal SHA-256 of the previous entry's hash followed by `event` without"
                    + " white space. A page ends early when it reaches 1 MiB.")
    public Uni<Page<AuditEntry>> entries(
            @Parameter(description = "Return only entries for this fleet") @RestQuery String fleet,
            @Parameter(description = "Return only entries of this caller") @RestQuery String caller,
            @Parameter(description = "Return only entries at or after this time") @RestQuery Instant from,
            @Parameter(description = "Return only entries before this time") @RestQuery Instant until,
            @BeanParam PageRequest page) {
        long after = page.cursor().map(AuditResource::number).orElse(0L);
        return trail.entries(after, fleet, caller, from, until, page.limit());
    }

    @GET
    @Path("head")
    @Operation(
            summary = "Get the number and hash of the latest entry",
            description = "Store them outside the database to prove later that no entry up to this one was rewritten.")
    public Uni<AuditHead> head() {
        return trail.head();
    }

    @GET
    @Path("count")
    @Operation(
            summary = "Count the changes of a fleet that were not requested by a service",
            description = "node-simulator compares two counts to see whether a scenario was changed by hand.")
    public Uni<Long> count(@Parameter(description = "The fleet's name") @RestQuery String fleet) {
        return trail.countByHand(fleet);
    }

    private static long number(String cursor) {
        if (!cursor.matches("[0-9]{1,18}")) {
            throw ProblemException.invalid("after", "'%s' is not the number of an entry".formatted(cursor));
        }
        return Long.parseLong(cursor);
    }
}
