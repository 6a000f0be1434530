package io.hotfleet.licensing.onboarding;

import io.hotfleet.access.Onboarding.RevokedKey;
import io.hotfleet.postgres.Sql;
import io.smallrye.mutiny.Uni;
import io.vertx.mutiny.sqlclient.Pool;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// The keys that were deleted while their tokens may still be valid. A trigger records them, by the database's clock.
@NullMarked
@Singleton
record RevokedKeys(Pool pool, OnboardingConfig config) {
    private static final int LISTED_MAX = 10_000;

    /// Covers the tolerance with which a token's expiry is checked, and a token that was issued during the revocation.
    private static final Duration MARGIN = Duration.ofMinutes(2);

    /// A machine that has enrolled again with the same key is not listed.
    private static final String CURRENT = """
            with expired as (delete from revoked_key where revoked_at < now() - $1::bigint * interval '1 second')
            select fleet, machine, thumbprint from revoked_key r
            where not exists (
                select from machine_key k where (k.fleet, k.machine, k.thumbprint) = (r.fleet, r.machine, r.thumbprint))
            order by by_itself desc, revoked_at desc limit $2""";

    Uni<List<RevokedKey>> current() {
        return Sql.list(
                pool,
                row -> new RevokedKey(row.getString(0), row.getString(1), row.getString(2)),
                CURRENT,
                config.nodeTokenValidity().plus(MARGIN).toSeconds(),
                LISTED_MAX);
    }
}
