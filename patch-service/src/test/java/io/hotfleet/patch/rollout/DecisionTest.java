package io.hotfleet.patch.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.patch.testing.Api;
import io.quarkus.test.junit.QuarkusTest;
import io.vertx.sqlclient.Pool;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// February's hotpatch has crashed its pilot. `DecisionPreviewTest` has what each option does.
@QuarkusTest
class DecisionTest extends LiveTest {

    private static final String HOTPATCH = "2025-02-windows-server-2025";

    @Inject
    Pool pool;

    @BeforeEach
    void crashThePilot() {
        List<String> names = List.of("a", "b", "c");
        fleet = new LiveFleetDriver("""
                {"clock": {"at": "2025-02-11T19:00:00Z"}, "policy": {"rings": [
                  {"name": "pilot", "machines": ["a"], "soakMinutes": 120}, {"name": "broad", "sharePercent": 100}]}}""");
        fleet.having("windows-server-2025", "KB5050009")
                .canUninstall(true)
                .machines(null, names)
                .entitled(names);
        settle(Duration.ofMinutes(2));
        fleet.done(fleet.commands().getFirst());
        fleet.report("a", Map.of("outcome", "RESTARTED", "cause", "STOP_ERROR"));
        settle(Duration.ofMinutes(2));
    }

    @Test
    void aStalePreviewChangesNothingAndAFreshOneIsCarriedOutOnce() {
        String stale = cumulative().path("digest").asText();
        fleet.machines(null, List.of("d")).entitled(List.of("d"));
        settle(Duration.ofMinutes(2));
        List<String> before = states();

        assertThat(decide(stale)).isEqualTo(409);
        assertThat(states()).isEqualTo(before);

        String fresh = cumulative().path("digest").asText();
        assertThat(List.of(decide(fresh), decide(fresh))).containsExactly(200, 409);
        assertThat(states()).isNotEqualTo(before);
        assertThat(Api.get(fleet.path("/decisions")).path("items")).isEmpty();
    }

    /// To the database, a connection that ends before its commit is the same as a service that is killed.
    @Test
    void aConnectionThatEndsAtAnyWriteLeavesNothingOfTheDecision() {
        assertThat(cumulative().path("steps")).hasSizeGreaterThan(1);
        String digest = cumulative().path("digest").asText();
        List<String> before = states();
        int write = 1;
        while (decideUnlessEndedAt(write, digest) != 200) {
            assertThat(states()).as("ended at write %d", write).isEqualTo(before);
            assertThat(cumulative().path("digest").asText()).isEqualTo(digest);
            assertThat(write++).isLessThan(20);
        }

        assertThat(write).as("the writes of the decision, and one more").isGreaterThan(2);
        assertThat(states()).isNotEqualTo(before);
    }

    private int decideUnlessEndedAt(int write, String digest) {
        sql("""
                create function end_at_write() returns trigger language plpgsql as $$
                declare writes int := coalesce(nullif(current_setting('test.writes', true), ''), '0')::int + 1;
                begin
                  perform set_config('test.writes', writes::text, true);
                  if writes = %d then perform pg_terminate_backend(pg_backend_pid()); end if;
                  return null;
                end $$;
                create trigger end_at_write after insert or update on rollout execute function end_at_write()""".formatted(write));
        try {
            return decide(digest);
        } finally {
            sql("drop function end_at_write cascade");
        }
    }

    private void sql(String statements) {
        pool.query(statements)
                .execute()
                .toCompletionStage()
                .toCompletableFuture()
                .join();
    }

    private JsonNode cumulative() {
        return Api.get(fleet.path("/decisions"))
                .at("/items/0/options")
                .valueStream()
                .filter(option -> option.path("choice").asText().equals("CUMULATIVE"))
                .findFirst()
                .orElseThrow();
    }

    private int decide(String digest) {
        return Api.post(fleet.path("/decisions/" + HOTPATCH + "?choice=CUMULATIVE&digest=" + digest), "")
                .status();
    }

    private List<String> states() {
        return Api.get(fleet.path("/rollouts"))
                .path("items")
                .valueStream()
                .map(rollout -> rollout.path("id").asText() + " "
                        + rollout.path("state").asText())
                .toList();
    }
}
