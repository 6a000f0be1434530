package io.hotfleet.licensing.directory;

import io.hotfleet.access.ConsoleSession;
import io.hotfleet.postgres.Sql;
import io.vertx.mutiny.sqlclient.Pool;
import jakarta.inject.Singleton;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.jose4j.jwe.ContentEncryptionAlgorithmIdentifiers;
import org.jose4j.jwe.JsonWebEncryption;
import org.jose4j.jwe.KeyManagementAlgorithmIdentifiers;
import org.jose4j.keys.AesKey;
import org.jose4j.lang.HashUtil;
import org.jose4j.lang.JoseException;
import org.jspecify.annotations.NullMarked;

/// Keeps the token of somebody who has signed in with it, so that the browser does not have to. The token is encrypted
/// with the session's secret, so the database and its backups sign nobody in. The services still check the token with
/// each call, so revoking it ends the session too. Its methods block.
@Singleton
@NullMarked
class TokenSessions {
    private static final String PRUNE = """
            delete from token_session where id in (
                select id from token_session where ends_at <= $1 or id in (
                    select id from token_session where name = $2 order by ends_at desc offset $3)
                for update skip locked)""";
    private static final String ADD = "insert into token_session (id, name, sealed, ends_at) values ($1, $2, $3, $4)";
    private static final String FIND = "select sealed, ends_at from token_session where id = $1 and ends_at > $2";
    private static final String REMOVE = "delete from token_session where id = $1";

    private final Pool pool;
    private final Clock clock;
    private final SessionIds ids;

    TokenSessions(Pool pool, Clock clock, SessionIds ids) {
        this.pool = pool;
        this.clock = clock;
        this.ids = ids;
    }

    ConsoleSession begin(String token, String name) {
        String secret = Sessions.newSecret();
        Instant now = clock.instant();
        Instant end = now.plus(SessionStore.LIFETIME);
        Sql.run(pool, PRUNE, Sql.time(now), name, SessionStore.PER_USER_MAX - 1)
                .flatMap(_ -> Sql.run(pool, ADD, ids.of(secret), name, seal(token, secret), Sql.time(end)))
                .await()
                .indefinitely();
        return new ConsoleSession(secret);
    }

    Optional<ConsoleSession.Token> token(String secret) {
        Instant now = clock.instant();
        return Sql.list(pool, row -> row, FIND, ids.of(secret), Sql.time(now)).await().indefinitely().stream()
                .findFirst()
                .map(row -> new ConsoleSession.Token(
                        unseal(row.getString(0), secret),
                        Duration.between(now, row.getOffsetDateTime(1).toInstant())
                                .toSeconds()));
    }

    void end(String secret) {
        Sql.run(pool, REMOVE, ids.of(secret)).await().indefinitely();
    }

    private static String seal(String token, String secret) {
        JsonWebEncryption sealed = encryption(secret);
        sealed.setAlgorithmHeaderValue(KeyManagementAlgorithmIdentifiers.DIRECT);
        sealed.setEncryptionMethodHeaderParameter(ContentEncryptionAlgorithmIdentifiers.AES_256_GCM);
        sealed.setPayload(token);
        try {
            return sealed.getCompactSerialization();
        } catch (JoseException e) {
            throw new IllegalStateException("A session's token could not be encrypted", e);
        }
    }

    private static String unseal(String text, String secret) {
        JsonWebEncryption sealed = encryption(secret);
        try {
            sealed.setCompactSerialization(text);
            return sealed.getPayload();
        } catch (JoseException e) {
            throw new IllegalStateException("A session's token could not be decrypted", e);
        }
    }

    /// The prefix makes the key differ from the row's id, which can be the hash of the secret alone.
    private static JsonWebEncryption encryption(String secret) {
        JsonWebEncryption encryption = new JsonWebEncryption();
        byte[] input = ("key " + secret).getBytes(StandardCharsets.UTF_8);
        encryption.setKey(new AesKey(HashUtil.getMessageDigest("SHA-256").digest(input)));
        return encryption;
    }
}
