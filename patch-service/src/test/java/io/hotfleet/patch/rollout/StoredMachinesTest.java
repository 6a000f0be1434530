package io.hotfleet.patch.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.patch.fleet.Restores;
import io.hotfleet.patch.testing.Api;
import io.hotfleet.postgres.Statements;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// What the database has to remember about a machine for the rollout engine.
@QuarkusTest
class StoredMachinesTest extends OwnCatalogueTest {
    private static final String RINGS = "{\"rings\": [{\"sharePercent\": %d}, {\"sharePercent\": 100}]}";

    @Inject
    Restores restores;

    @Inject
    Statements sql;

    @Test
    void machinesKeepTheirRingsUntilTheSharesChange() {
        releases.january().february();
        inFebruary("'policy': " + RINGS.formatted(50));
        add("web", 20);

        for (String prefix : List.of("dns", "app", "rds")) {
            List<String> pilots = ring(0);
            List<String> others = ring(1);
            add(prefix, 5);
            assertThat(ring(0)).containsAll(pilots);
            assertThat(ring(1)).containsAll(others);
        }

        Api.put(fleet.path("/policy"), RINGS.formatted(20)).ok();
        settle(MINUTES);
        assertThat(ring(0)).hasSize(7);
        assertThat(ring(1)).hasSize(28);
    }

    @Test
    void aNewMachineReopensAFinishedRollout() {
        releases.january().february();
        inFebruary("").having(ImportedReleases.PRODUCT, "KB9000201");
        add("web", 1);
        assertThat(status(FEBRUARY)).isEqualTo("FINISHED");

        fleet.having(ImportedReleases.PRODUCT, ImportedReleases.BASELINE);
        add("new", 1);

        assertThat(status(FEBRUARY)).isEqualTo("HELD ENTITLEMENT_MISSING");
    }

    @Test
    void aPeerThatWasNeverSeenBlocksARestartButIsNoOutage() {
        releases.january().february();
        inFebruary("'strategy': 'CUMULATIVE', 'heartbeatSeconds': 600");
        List<String> nodes = List.of("c-1", "c-2");
        Api.put(fleet.path("/clusters"), List.of(Map.of("cluster", "c", "witness", "none", "nodes", nodes)))
                .ok();
        for (String node : nodes) {
            Map<String, String> machine = Map.of(
                    "machine",
                    node,
                    "cluster",
                    "c",
                    "product",
                    ImportedReleases.PRODUCT,
                    "kb",
                    ImportedReleases.BASELINE);
            Api.put(fleet.path("/machines"), List.of(machine)).ok();
        }
        settle(Duration.ofHours(1));
        fleet.beat("c-1");
        settle(MINUTES);
        assertThat(fleet.open()).isEmpty();
        assertThat(status(FEBRUARY)).isEqualTo("HELD NEVER_SEEN");
        assertThat(Api.get(fleet.path("/slots/c-1")).get("code").asText()).isEqualTo("NEVER_SEEN");

        fleet.beat("c-2");
        settle(MINUTES);

        assertThat(fleet.open()).containsExactly("c-1 KB9000202 restart");
        assertThat(Api.get(fleet.path("/clusters/c")).get("quorumLosses").asInt())
                .isZero();
    }

    @Test
    void afterARestoreAHotpatchWithoutABuildNumberIsBelieved() {
        releases.january().february();
        inFebruary("").machines(null, List.of("a")).entitled(List.of("a"));
        settle(Duration.ZERO);
        clock.move(MINUTES);
        restores.notice(UUID.randomUUID().toString());
        assertThat(Api.get(fleet.path("")).has("paused")).isTrue();

        fleet.report("a", Map.of("outcome", "ONLINE", "kb", "KB9000201", "state", "present; build 26100.33900"));
        settle(MINUTES);
        assertThat(Api.get(fleet.path("")).has("paused")).isTrue();
        Api.post(fleet.path("/resume"), "").ok();
        settle(MINUTES);

        assertThat(Api.get(fleet.path("")).has("paused")).isFalse();
        assertThat(fleet.machines().findValuesAsText("kb")).containsExactly("KB9000201");
        assertThat(fleet.open()).isEmpty();
    }

    private void add(String prefix, int count) {
        fleet.machines(
                null,
                IntStream.rangeClosed(1, count).mapToObj(i -> prefix + "-" + i).toList());
        settle(MINUTES);
    }

    private List<String> ring(int ring) {
        return Api.get(fleet.path("/rollouts/" + FEBRUARY + "/units"))
                .get("items")
                .valueStream()
                .filter(unit -> unit.get("ring").asInt() == ring)
                .map(unit -> unit.get("unit").asText())
                .toList();
    }
}
