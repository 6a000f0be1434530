package io.hotfleet.simulator.rehearsal;

import io.hotfleet.postgres.EntityTransaction;
import io.hotfleet.rest.ProblemException;
import io.hotfleet.rest.ProblemType;
import io.hotfleet.simulator.rehearsal.recovery.Ownership;
import io.hotfleet.simulator.rehearsal.recovery.StoredRequest;
import io.quarkus.runtime.annotations.RegisterForReflection;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import org.hibernate.exception.ConstraintViolationException;
import org.hibernate.reactive.mutiny.Mutiny;

/// Rehearsals in the database. Blocks: call it from virtual threads.
@ApplicationScoped
class RehearsalStore {
    private static final int ID_DIGITS = 12;
    private static final String SHOWN = """
            select r.id, r.createdAt, r.endedAt, r.state, r.reason, r.fleet, r.servers, r.from, r.to, r.requestHash,
              r.attempt, r.reports, r.rounds
            from Rehearsal r\s""";
    private static final String RUNNING = """
            update versioned Rehearsal r set r.state = 'RUNNING'
            where r.id = :id and r.attempt = :attempt and r.state = 'QUEUED'""";
    private static final String END = """
            update versioned Rehearsal r set r.state = :state, r.reason = :reason, r.endedAt = :endedAt,
              r.reports = :reports, r.rounds = :rounds, r.report = :report, r.request = null
            where r.id = :id and r.state in ('QUEUED', 'RUNNING') and (r.attempt = :attempt or :state = 'CANCELLED')""";

    private final Ownership ownership;

    RehearsalStore(Ownership ownership) {
        this.ownership = ownership;
    }

    /// A row of [#SHOWN].
    @RegisterForReflection(registerFullHierarchy = true)
    record Shown(
            String id,
            Instant createdAt,
            Instant endedAt,
            String state,
            String reason,
            String fleet,
            int servers,
            String from,
            String to,
            String requestHash,
            int attempt,
            long reports,
            long rounds) {
        StoredRehearsal stored() {
            return new StoredRehearsal(
                    id,
                    createdAt,
                    endedAt,
                    RehearsalState.stored(state, reason),
                    fleet,
                    servers,
                    from,
                    to,
                    requestHash,
                    attempt,
                    reports,
                    rounds);
        }
    }

    /// An id that no rehearsal has had.
    String newId() {
        return "r" + UUID.randomUUID().toString().replace("-", "").substring(0, ID_DIGITS);
    }

    /// @param key null where the caller gave none
    /// @return false where another rehearsal has the key
    boolean insert(StoredRehearsal rehearsal, String key, StoredRequest kept) {
        Rehearsal fresh = row(rehearsal, key);
        fresh.request = kept.archive();
        fresh.requestTooLarge = kept.tooLarge();
        return persist(fresh);
    }

    /// Inserts a rehearsal that ran elsewhere.
    ///
    /// @return false if another rehearsal has the key
    boolean insertFinished(StoredRehearsal rehearsal, String key, byte[] report) {
        Rehearsal fresh = row(rehearsal, key);
        fresh.endedAt = rehearsal.endedAt();
        fresh.report = report;
        return persist(fresh);
    }

    private Rehearsal row(StoredRehearsal rehearsal, String key) {
        Rehearsal fresh = new Rehearsal();
        fresh.id = rehearsal.id();
        fresh.createdAt = rehearsal.createdAt();
        fresh.state = rehearsal.state().name();
        fresh.fleet = rehearsal.fleet();
        fresh.servers = rehearsal.servers();
        fresh.from = rehearsal.from();
        fresh.to = rehearsal.to();
        fresh.idempotencyKey = key;
        fresh.requestHash = rehearsal.requestHash();
        fresh.attempt = rehearsal.attempt();
        fresh.owner = ownership.name();
        return fresh;
    }

    private static boolean persist(Rehearsal fresh) {
        try {
            EntityTransaction.inSession(session -> session.persist(fresh));
            return true;
        } catch (IllegalStateException e) {
            if (fresh.idempotencyKey != null && e.getCause() instanceof ConstraintViolationException) {
                return false;
            }
            throw e;
        }
    }

    /// @return false where it was ended, or taken over, meanwhile
    boolean running(StoredRehearsal rehearsal) {
        return changed(session -> session.createMutationQuery(RUNNING)
                .setParameter("id", rehearsal.id())
                .setParameter("attempt", rehearsal.attempt()));
    }

    /// Ends a rehearsal, once: a final state never changes. Who has lost it to another simulator can end it no
    /// more, but whoever is told to cancel it can.
    ///
    /// @param report null unless it is done
    /// @return false where it was ended, or taken over, meanwhile
    boolean end(StoredRehearsal ended, byte[] report) {
        String reason = ended.state() instanceof RehearsalState.Failed failed ? failed.reason() : null;
        return changed(session -> session.createMutationQuery(END)
                .setParameter("id", ended.id())
                .setParameter("state", ended.state().name())
                .setParameter("reason", reason)
                .setParameter("endedAt", ended.endedAt())
                .setParameter("reports", ended.reports())
                .setParameter("rounds", ended.rounds())
                .setParameter("report", report)
                .setParameter("attempt", ended.attempt()));
    }

    Optional<StoredRehearsal> find(String id) {
        return list(session -> shown(session, "where r.id = :id").setParameter("id", id)).stream()
                .findFirst();
    }

    /// @throws ProblemException where there is none
    StoredRehearsal require(String id) {
        return find(id).orElseThrow(() ->
                new ProblemException(ProblemType.REHEARSAL_NOT_FOUND, "There is no rehearsal '" + id + "'"));
    }

    Optional<StoredRehearsal> findByKey(String key) {
        return list(session -> shown(session, "where r.idempotencyKey = :key").setParameter("key", key)).stream()
                .findFirst();
    }

    /// The newest first.
    ///
    /// @param after empty for the first page
    List<StoredRehearsal> page(Optional<String> after, int limit) {
        String further =
                after.isEmpty() ? "" : "where r.number < (select l.number from Rehearsal l where l.id = :after) ";
        return list(session -> {
            Mutiny.SelectionQuery<Shown> query =
                    shown(session, further + "order by r.number desc").setMaxResults(limit);
            after.ifPresent(last -> query.setParameter("after", last));
            return query;
        });
    }

    Optional<byte[]> report(String id) {
        return EntityTransaction.inSession(session -> session.createSelectionQuery(
                        "select r.report from Rehearsal r where r.id = :id and r.state = 'DONE'", byte[].class)
                .setParameter("id", id)
                .getSingleResultOrNull()
                .map(Optional::ofNullable));
    }

    void delete(String id) {
        changed(session -> session.createMutationQuery("delete Rehearsal r where r.id = :id")
                .setParameter("id", id));
    }

    private static boolean changed(Function<Mutiny.Session, Mutiny.MutationQuery> change) {
        return EntityTransaction.inSession(session -> change.apply(session).executeUpdate()) == 1;
    }

    private static List<StoredRehearsal> list(Function<Mutiny.Session, Mutiny.SelectionQuery<Shown>> query) {
        return EntityTransaction.inSession(session -> query.apply(session).getResultList()).stream()
                .map(Shown::stored)
                .toList();
    }

    private static Mutiny.SelectionQuery<Shown> shown(Mutiny.Session session, String rest) {
        return session.createSelectionQuery(SHOWN + rest, Shown.class);
    }
}
