package io.hotfleet.postgres.audit;

import io.hotfleet.domain.audit.AuditHead;
import io.hotfleet.postgres.Sql;
import io.hotfleet.rest.AuditEntry;
import io.hotfleet.rest.Page;
import io.hotfleet.rest.PageRequest;
import io.hotfleet.rest.ProblemException;
import io.smallrye.mutiny.Uni;
import io.vertx.mutiny.sqlclient.Pool;
import io.vertx.mutiny.sqlclient.Row;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.time.Instant;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jboss.resteasy.reactive.RestQuery;

@Path("/api/v1/audit")
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "audit", description = "The audit trail of changes")
class AuditResource {
    /// A page ends with the entry that passes it: one entry may tell of a thousand machines.
    private static final long PAGE_BYTES_MAX = 1 << 20;

    private static final String PAGE = """
            select number, hash, event, followed from (
                select *, sum(octet_length(event)) over w - octet_length(event) as bytes_before,
                    lead(number) over w is not null as followed
                from audit_entry
                where number > $1 and ($2::text is null or fleet_name = $2) and ($3::text is null or caller = $3)
                    and ($4::text is null or at >= $4) and ($5::text is null or at < $5)
                window w as (order by number) order by number limit $6) page
            where bytes_before < $7::bigint order by number""";
    private static final String HEAD = "select number, hash from audit_head";

    private final Pool pool;

    AuditResource(Pool pool) {
        this.pool = pool;
    }

    @GET
    @Operation(
            summary = "List the audit trail, oldest entry first",
            description = "In `event`, `request` is the ID that the two entries of a request share. `caller` is the"
                    + " token's name, `ISSUER#SUBJECT`, a service account, `onboarding-token:ID`, `azure-refresh`"
                    + " or `online-import`. `changes` has the state of each object just before and after the"
                    + " request, so it can include concurrent changes. Headers, queries and bodies are not stored."
                    + " `hash` is the hexadecimal SHA-256 of the previous entry's hash followed by `event` without"
                    + " white space. A page ends early when it reaches 1 MiB.")
    public Uni<Page<AuditEntry>> entries(
            @Parameter(description = "Return only entries for this fleet") @RestQuery String fleet,
            @Parameter(description = "Return only entries of this caller") @RestQuery String caller,
            @Parameter(description = "Return only entries at or after this time") @RestQuery Instant from,
            @Parameter(description = "Return only entries before this time") @RestQuery Instant until,
            @BeanParam PageRequest page) {
        long after = page.cursor().map(AuditResource::number).orElse(0L);
        return Sql.list(
                        pool,
                        row -> row,
                        PAGE,
                        after,
                        fleet,
                        caller,
                        text(from),
                        text(until),
                        page.limit(),
                        PAGE_BYTES_MAX)
                .map(AuditResource::page);
    }

    @GET
    @Path("head")
    @Operation(
            summary = "Get the number and hash of the latest entry",
            description = "Store them outside the database to prove later that no entry up to this one was rewritten.")
    public Uni<AuditHead> head() {
        return Sql.list(pool, row -> new AuditHead(row.getLong(0), row.getString(1)), HEAD)
                .map(List::getFirst);
    }

    private static Page<AuditEntry> page(List<Row> rows) {
        List<AuditEntry> entries = rows.stream()
                .map(row -> new AuditEntry(row.getLong(0), row.getString(1), Snapshot.parse(row.getString(2))))
                .toList();
        boolean more = !rows.isEmpty() && rows.getLast().getBoolean(3);
        return new Page<>(entries, more ? Long.toString(entries.getLast().number()) : null);
    }

    private static long number(String cursor) {
        if (!cursor.matches("[0-9]{1,18}")) {
            throw ProblemException.invalid("after", "'%s' is not the number of an entry".formatted(cursor));
        }
        return Long.parseLong(cursor);
    }

    private static String text(Instant time) {
        return time == null ? null : AuditedRequest.TIME.format(time);
    }
}
