package io.hotfleet.licensing.directory;

import io.hotfleet.postgres.Sql;
import io.hotfleet.postgres.audit.AuditTarget;
import io.hotfleet.postgres.audit.AuditTrail;
import io.hotfleet.postgres.audit.AuditedRequest;
import io.smallrye.mutiny.Uni;
import io.vertx.mutiny.sqlclient.Pool;
import jakarta.inject.Singleton;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.jose4j.lang.HashUtil;
import org.jspecify.annotations.Nullable;

/// Stores sessions under the hash of their secret, so that the database and its backups sign nobody in.
@Singleton
class SessionStore {
    static final Duration LIFETIME = Duration.ofHours(12);

    /// A further sign-in ends the user's oldest session.
    static final int PER_USER_MAX = 20;

    private static final String ADD = """
            insert into user_session (id, name, sid, granted, password_set, checked_at, ends_at)
            values ($1, $2, $3, $4, $5, $6, $7) on conflict do nothing""";
    private static final String PRUNE = """
            delete from user_session where id in (
                select id from user_session where ends_at <= $1 or id in (
                    select id from user_session where name = $2 and sid is not distinct from $3 and id <> $5
                    order by ends_at desc offset $4)
                for update skip locked)""";
    private static final String FIND = """
            select name, sid, granted, password_set, checked_at, ends_at from user_session
            where id = $1 and sid is not null and ends_at > $2""";
    private static final String CHECKED =
            "update user_session set name = $2, granted = $3, checked_at = $4 where id = $1";
    private static final String REMOVE = "delete from user_session where id = $1 and sid is not null";

    private final Pool pool;
    private final AuditTrail trail;
    private final SessionIds ids;

    /// @param checkedAt when the directory last confirmed the account and its groups
    record Session(String name, String sid, List<String> groups, long passwordSet, Instant checkedAt, Instant end) {}

    SessionStore(Pool pool, AuditTrail trail, SessionIds ids) {
        this.pool = pool;
        this.trail = trail;
        this.ids = ids;
    }

    static String hash(String text) {
        return HexFormat.of()
                .formatHex(HashUtil.getMessageDigest("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8)));
    }

    void add(String secret, Account account, AuditedRequest request) {
        add(ids.of(secret), account.name(), account.sid(), account.groups(), account.passwordSet(), request);
    }

    /// Only audits the sign-in, once for each token and address, so that a viewer cannot fill the audit trail.
    ///
    /// @return whether it is new
    boolean addToken(String token, List<String> roles, AuditedRequest request) {
        return add(hash(token + " " + request.address()), request.caller(), null, roles, 0, request);
    }

    private boolean add(
            String id,
            String name,
            @Nullable String sid,
            List<String> granted,
            long passwordSet,
            AuditedRequest request) {
        Instant now = request.began();
        Object[] row = {
            id, name, sid, granted.toArray(String[]::new), passwordSet, Sql.time(now), Sql.time(now.plus(LIFETIME))
        };
        AuditTarget target = new AuditTarget("session", null, List.of(id));
        return await(Sql.run(pool, PRUNE, Sql.time(now), name, sid, PER_USER_MAX - 1, id)
                                .flatMap(_ -> pool.withTransaction(client ->
                                        trail.within(client, request, target, () -> Sql.run(client, ADD, row)))))
                        .rowCount()
                > 0;
    }

    Optional<Session> find(String secret, Instant now) {
        return await(Sql.list(
                        pool,
                        row -> new Session(
                                row.getString(0),
                                row.getString(1),
                                List.of(row.getArrayOfStrings(2)),
                                row.getLong(3),
                                row.getOffsetDateTime(4).toInstant(),
                                row.getOffsetDateTime(5).toInstant()),
                        FIND,
                        ids.of(secret),
                        Sql.time(now)))
                .stream()
                .findFirst();
    }

    void checked(String secret, Session session) {
        String[] groups = session.groups().toArray(String[]::new);
        await(Sql.run(pool, CHECKED, ids.of(secret), session.name(), groups, Sql.time(session.checkedAt())));
    }

    void remove(String secret) {
        await(Sql.run(pool, REMOVE, ids.of(secret)));
    }

    private static <T> T await(Uni<T> result) {
        return result.await().indefinitely();
    }
}
