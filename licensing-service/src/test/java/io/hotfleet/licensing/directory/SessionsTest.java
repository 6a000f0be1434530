package io.hotfleet.licensing.directory;

import static io.hotfleet.licensing.Rest.json;
import static io.hotfleet.licensing.Rest.problem;
import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hotfleet.licensing.MovableClock;
import io.hotfleet.licensing.Rest;
import io.hotfleet.licensing.directory.Attempts.Limit;
import io.hotfleet.postgres.audit.AuditTrail;
import io.hotfleet.postgres.audit.AuditedRequest;
import io.hotfleet.rest.ProblemException;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.response.Response;
import io.vertx.mutiny.sqlclient.Pool;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// What the database holds of sessions and attempts. This service has no directory.
@QuarkusTest
class SessionsTest {
    @Inject
    Attempts attempts;

    @Inject
    SessionStore store;

    @Inject
    Pool pool;

    @Inject
    AuditTrail trail;

    @Inject
    Clock clock;

    @AfterEach
    void resetClock() {
        MovableClock.reset();
    }

    @Test
    void simultaneousAttemptsCannotExceedTheLimitWhichEndsWithItsWindow() {
        Limit limit = Limit.ofAccount("guessed");

        assertThat(IntStream.range(0, 40).parallel().filter(_ -> admits(limit))).hasSize(Attempts.PER_ACCOUNT_MAX);
        MovableClock.advance(Attempts.WINDOW.minusSeconds(1));
        assertThatThrownBy(() -> attempts.count(limit))
                .isInstanceOfSatisfying(
                        ProblemException.class, e -> assertThat(e.retryAfter()).hasSeconds(2));
        MovableClock.advance(Duration.ofSeconds(1));
        assertThat(admits(limit)).isTrue();
    }

    @Test
    void successfulAttemptsDoNotCount() {
        Limit limit = Limit.ofAccount("busy");
        for (int i = 0; i < 2 * Attempts.PER_ACCOUNT_MAX; i++) {
            assertThat(admits(limit)).isTrue();
            attempts.refund(limit);
        }
    }

    @Test
    void aSessionEndsAfterItsLifetimeOrWhenTheUserHasTooMany() {
        Account anna = new Account("CN=anna", "S-1-5-21-7", "anna", 0, 0, 1, List.of("S-1-5-32-544"), false);
        Instant start = MovableClock.START;
        for (int i = 0; i <= SessionStore.PER_USER_MAX; i++) {
            store.add("hfs_" + i, anna, new AuditedRequest(UUID.randomUUID(), start.plusSeconds(i), "anna", "", ""));
        }

        assertThat(store.find("hfs_0", start)).isEmpty();
        assertThat(store.find("hfs_1", start.plus(SessionStore.LIFETIME))).isPresent();
        assertThat(store.find("hfs_1", start.plus(SessionStore.LIFETIME).plusSeconds(1)))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "january"})
    void aRestoreEndsTheSessionsOfItsBackup(String earlierRestore) {
        SessionIds before = new SessionIds(() -> Optional.of(earlierRestore).filter(id -> !id.isEmpty()));
        SessionIds after = new SessionIds(() -> Optional.of("february"));
        Account ben = new Account("CN=ben", "S-1-5-21-8", "ben", 0, 0, 1, List.of("S-1-5-32-544"), false);
        Instant now = clock.instant();
        new SessionStore(pool, trail, before)
                .add("hfs_ben", ben, new AuditedRequest(UUID.randomUUID(), now, "ben", "", ""));
        String secret = new TokenSessions(pool, clock, before)
                .begin("a.restored.signature", "ben")
                .secret();

        assertThat(new SessionStore(pool, trail, before).find("hfs_ben", now)).isPresent();
        assertThat(new TokenSessions(pool, clock, before).token(secret)).isPresent();
        assertThat(new SessionStore(pool, trail, after).find("hfs_ben", now)).isEmpty();
        assertThat(new TokenSessions(pool, clock, after).token(secret)).isEmpty();
    }

    @Test
    void aSessionReturnsItsTokenUntilItIsEndedOrExpires() {
        String ended = beginWith("a.ended.signature");
        String expiring = beginWith("a.expiring.signature");
        assertThat(ended).startsWith("Bearer hfs_").doesNotContain("ended");
        assertThat(exchange(ended).<String>path("accessToken")).isEqualTo("a.ended.signature");

        given().header("Authorization", ended)
                .delete("/api/v1/sessions/current")
                .then()
                .statusCode(204);

        assertThat(exchange(ended).statusCode()).isEqualTo(401);
        assertThat(exchange(expiring).statusCode()).isEqualTo(200);
        MovableClock.advance(SessionStore.LIFETIME);
        assertThat(exchange(expiring).statusCode()).isEqualTo(401);
    }

    private static String beginWith(String token) {
        return "Bearer "
                + given().header("Authorization", "Bearer " + token)
                        .post("/api/v1/sign-ins")
                        .<String>path("secret");
    }

    private static Response exchange(String secret) {
        return given().header("Authorization", secret).post("/api/v1/sessions/current/token");
    }

    @Test
    void aSignInWithATokenIsAuditedOnce() {
        long before = Rest.get("/api/v1/audit/head").getLong("number");

        for (String token : List.of("a.claims.signature", "a.claims.signature==", "a.other.signature")) {
            given().header("Authorization", "Bearer " + token)
                    .post("/api/v1/sign-ins")
                    .then()
                    .statusCode(200);
        }

        assertThat(Rest.get("/api/v1/audit?after=" + before).<String>getList("items.event.operation"))
                .containsExactly("POST /api/v1/sign-ins", "POST /api/v1/sign-ins");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{\"user\": \"anna\", \"password\": \"\"}",
                "{\"user\": \"anna\"}",
                "{\"user\": \"anna\", \"password\": \"\\u0000\"}",
                "{\"user\": \" \", \"password\": \"secret\"}"
            })
    void incompleteCredentialsAreInvalid(String body) {
        problem(json(body).post("/api/v1/sessions").then(), 400);
    }

    @Test
    void withoutADirectoryNobodySignsIn() {
        String body = "{\"user\": \"anna\", \"password\": \"secret\"}";

        assertThat(problem(json(body).post("/api/v1/sessions").then(), 401).getString("detail"))
                .contains("not configured");
        problem(given().post("/api/v1/sessions/current/token").then(), 401);
    }

    private boolean admits(Limit limit) {
        try {
            attempts.count(limit);
            return true;
        } catch (ProblemException e) {
            return false;
        }
    }
}
