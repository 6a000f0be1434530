package io.hotfleet.licensing.directory;

import io.hotfleet.postgres.Sql;
import io.hotfleet.rest.ProblemException;
import io.hotfleet.rest.ProblemType;
import io.vertx.mutiny.sqlclient.Pool;
import io.vertx.mutiny.sqlclient.Row;
import jakarta.inject.Singleton;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;

/// Limits failed sign-ins. An attempt is counted before the password is checked and refunded if it succeeds, so
/// simultaneous requests to several replicas cannot exceed a limit.
@Singleton
class Attempts {
    static final Duration WINDOW = Duration.ofMinutes(15);
    static final int PER_ACCOUNT_MAX = 5;
    static final int PER_ADDRESS_MAX = 30;
    private static final int IPV6_NETWORK_BYTES = 8;

    private static final String FORGET = """
            delete from sign_in_attempts where key in (
                select key from sign_in_attempts where ends_at <= $1 for update skip locked)""";
    private static final String COUNT = """
            insert into sign_in_attempts as known values ($1, 1, $2)
            on conflict (key) do update set attempts = least(known.attempts, $3) + 1
            returning attempts, ends_at""";
    private static final String REFUND =
            "update sign_in_attempts set attempts = least(attempts, $2) - 1 where key = $1 and attempts > 0";

    private final Pool pool;
    private final Clock clock;

    record Limit(String key, int max) {
        /// @param id the SID, so that all spellings of a name share the limit, or the name of an unknown user
        static Limit ofAccount(String id) {
            return new Limit(SessionStore.hash("account " + id), PER_ACCOUNT_MAX);
        }

        /// One IPv6 host can use any address of its network.
        static Limit ofAddress(String address) {
            String network = address;
            try {
                if (InetAddress.ofLiteral(address) instanceof Inet6Address ipv6) {
                    network = HexFormat.of().formatHex(ipv6.getAddress(), 0, IPV6_NETWORK_BYTES);
                }
            } catch (IllegalArgumentException e) {
                // A proxy may identify its client by something other than an IP address.
            }
            return new Limit(SessionStore.hash("address " + network), PER_ADDRESS_MAX);
        }
    }

    Attempts(Pool pool, Clock clock) {
        this.pool = pool;
        this.clock = clock;
    }

    /// @throws ProblemException if the limit has been reached
    void count(Limit limit) {
        Instant now = clock.instant();
        Row counted = Sql.run(pool, FORGET, Sql.time(now))
                .flatMap(_ -> Sql.list(pool, row -> row, COUNT, limit.key(), Sql.time(now.plus(WINDOW)), limit.max()))
                .await()
                .indefinitely()
                .getFirst();
        if (counted.getInteger(0) > limit.max()) {
            throw new ProblemException(
                    ProblemType.TOO_MANY_REQUESTS,
                    "Too many sign-ins have failed for this account or from this address.",
                    Duration.between(now, counted.getOffsetDateTime(1).toInstant())
                            .plusSeconds(1));
        }
    }

    void refund(Limit limit) {
        Sql.run(pool, REFUND, limit.key(), limit.max()).await().indefinitely();
    }
}
