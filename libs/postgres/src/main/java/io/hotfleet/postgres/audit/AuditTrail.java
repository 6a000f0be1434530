package io.hotfleet.postgres.audit;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hotfleet.domain.audit.AuditHead;
import io.hotfleet.postgres.Sql;
import io.hotfleet.postgres.Transaction;
import io.hotfleet.postgres.audit.AuditedRequest.Stage;
import io.hotfleet.rest.AuditEntry;
import io.hotfleet.rest.CurrentCaller;
import io.hotfleet.rest.Page;
import io.hotfleet.rest.ProblemException;
import io.quarkus.logging.Log;
import io.quarkus.vertx.http.runtime.CurrentVertxRequest;
import io.smallrye.mutiny.Uni;
import io.vertx.ext.web.RoutingContext;
import io.vertx.mutiny.sqlclient.Pool;
import io.vertx.mutiny.sqlclient.Row;
import io.vertx.mutiny.sqlclient.SqlClient;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;

/// Appends to the trail, and reads it. An entry's hash is the SHA-256 of the hash before it and of its own event.
@Singleton
public class AuditTrail {
    private static final String APPEND = """
            with head as (
                update audit_head set number = number + 1, hash = encode(sha256(convert_to(hash || $1, 'UTF8')), 'hex')
                returning number, hash)
            insert into audit_entry (number, hash, event) select number, hash, $1 from head""";
    private static final String STATE = "select key, shown::text from audited_state($1, $2, $3, $4)";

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
    /// On Kubernetes, a service's name is the last part of its account's.
    private static final String BY_HAND = """
            select count(*) from audit_entry
            where fleet_name = $1 and caller !~ '(^|:)(licensing-service|patch-service|node-simulator)$'
                and event::json ->> 'stage' = 'DONE'""";

    private static final String HEAD = "select number, hash from audit_head";

    private final Pool pool;
    private final Clock clock;
    private final CurrentVertxRequest current;
    private final CurrentCaller caller;

    AuditTrail(Pool pool, Clock clock, CurrentVertxRequest current, CurrentCaller caller) {
        this.pool = pool;
        this.clock = clock;
        this.current = current;
        this.caller = caller;
    }

    /// The one that is being answered.
    public AuditedRequest request() {
        RoutingContext call = current.getCurrent();
        return new AuditedRequest(
                UUID.randomUUID(),
                clock.instant().truncatedTo(ChronoUnit.MILLIS),
                caller.get().subject(),
                call.request().remoteAddress().hostAddress(),
                call.request().method() + " " + call.normalizedPath());
    }

    /// Records a change within its own transaction, if it changes anything. For endpoints that everybody may ask:
    /// a stranger must not be able to fill the trail.
    public <T> Uni<T> within(
            SqlClient transaction, AuditedRequest request, AuditTarget target, Supplier<Uni<T>> change) {
        Recording recording = new Recording(transaction, request, target);
        return recording.state().flatMap(before -> change.get().call(() -> recording.doneIfChanged(before)));
    }

    /// Records a change that the service makes on its own, in transactions of its own. As for an endpoint, the request
    /// is recorded first, so that no change can be missing from the trail.
    public <T> Uni<T> around(AuditedRequest request, AuditTarget target, Supplier<Uni<T>> change) {
        Recording recording = new Recording(pool, request, target);
        return recording
                .begin()
                .flatMap(before -> change.get().onItemOrFailure().call((_, failure) -> recording.end(before, failure)));
    }

    /// Records an event that the service has noticed by itself. Call it last in the transaction, because the trail
    /// stays locked until the commit.
    public void note(Transaction transaction, AuditedRequest request, AuditTarget target) {
        ObjectNode event = request.event(clock.instant(), Stage.DONE, target);
        event.putArray("changes");
        transaction.rows(APPEND, event.toString());
    }

    /// Each filter may be null.
    Uni<Page<AuditEntry>> entries(long after, String fleet, String caller, Instant from, Instant until, int limit) {
        return Sql.list(pool, row -> row, PAGE, after, fleet, caller, text(from), text(until), limit, PAGE_BYTES_MAX)
                .map(AuditTrail::page);
    }

    Uni<Long> countByHand(String fleet) {
        return Sql.list(pool, row -> row.getLong(0), BY_HAND, fleet).map(List::getFirst);
    }

    Uni<AuditHead> head() {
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

    private static String text(Instant time) {
        return time == null ? null : AuditedRequest.TIME.format(time);
    }

    Recording recording(AuditTarget target) {
        return new Recording(pool, request(), target);
    }

    /// The entries of one request.
    final class Recording {
        private final SqlClient client;
        private final AuditedRequest request;
        private final AuditTarget target;

        private Recording(SqlClient client, AuditedRequest request, AuditTarget target) {
            this.client = client;
            this.request = request;
            this.target = target;
        }

        /// @return the state before
        Uni<Snapshot> begin() {
            return append(event(Stage.REQUESTED)).flatMap(_ -> state());
        }

        /// Never fails: what has happened is answered, and the trail has the request.
        ///
        /// @param failure null where there was none
        Uni<Boolean> end(Snapshot before, Throwable failure) {
            return end(before, failure, Optional.empty());
        }

        /// @param difference see [DifferenceSource]
        Uni<Boolean> end(Snapshot before, Throwable failure, Optional<JsonNode> difference) {
            ObjectNode event = event(failure == null ? Stage.DONE : Stage.FAILED);
            difference.ifPresent(changes -> event.set("difference", changes));
            if (failure instanceof ProblemException refused) {
                event.put("status", refused.type().status());
            }
            return state().flatMap(after -> append(event.set("changes", before.changesTo(after))))
                    .onFailure()
                    .recoverWithItem(this::lost);
        }

        private boolean lost(Throwable why) {
            Log.warnf(why, "Writing the outcome of request %s to the audit trail failed", request.id());
            return false;
        }

        private Uni<Boolean> doneIfChanged(Snapshot before) {
            return state().map(before::changesTo).flatMap(this::doneIfAny);
        }

        private Uni<Boolean> doneIfAny(ArrayNode changes) {
            return changes.isEmpty()
                    ? Uni.createFrom().item(false)
                    : append(event(Stage.DONE).set("changes", changes));
        }

        private ObjectNode event(Stage stage) {
            return request.event(clock.instant(), stage, target);
        }

        private Uni<Boolean> append(ObjectNode event) {
            return Sql.run(client, APPEND, event.toString()).map(rows -> rows.rowCount() > 0);
        }

        private Uni<Snapshot> state() {
            String[] keys = target.keys().toArray(String[]::new);
            return Sql.run(client, STATE, target.kind(), target.fleet(), keys, Sql.time(request.began()))
                    .map(Snapshot::of);
        }
    }
}
