package io.hotfleet.patch.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.patch.fleet.LiveFleets;
import io.hotfleet.patch.fleet.Restores;
import io.hotfleet.patch.testing.Api;
import io.hotfleet.rest.FleetId;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The wait for a related machine outlasts what patch-service keeps in memory, and a restore of its database.
@QuarkusTest
class RelatedMachinesRestoreTest extends LiveTest {
    private static final Duration MINUTES = Duration.ofMinutes(2);

    @Inject
    LiveFleets fleets;

    @Inject
    Restores restores;

    @ParameterizedTest
    @ValueSource(strings = {"witness", "group"})
    void aMachineStillWaitsAfterTheServiceRestarts(String relation) {
        JsonNode command = fsRestartsFirst(relation);

        restartService();
        settle(MINUTES);

        assertThat(commanded()).containsExactly("fs");
        assertThat(refusal()).contains("fs has not completed its restart", relation);
        fleet.done(command);
        settle(MINUTES);
        assertThat(commanded()).containsExactly("sql-1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"witness", "group"})
    void aMachineStillWaitsAfterARestoreEvenIfTheFleetIsResumed(String relation) {
        JsonNode command = fsRestartsFirst(relation);

        clock.move(Duration.ofSeconds(1));
        restores.notice(UUID.randomUUID().toString());
        restartService();
        List.of("sql-1", "sql-2")
                .forEach(node -> fleet.report(node, Map.of("outcome", "ONLINE", "state", "present; build 26100.2605")));
        Api.post(fleet.path("/resume"), "").ok();
        settle(MINUTES);

        assertThat(commanded()).isEmpty();
        assertThat(refusal()).contains("fs is in an unknown state after the restore", relation);
        fleet.done(command);
        settle(MINUTES);
        assertThat(commanded()).containsExactly("sql-1");
    }

    /// Returns the open command of `fs`, for which the cluster `sql` waits.
    private JsonNode fsRestartsFirst(String relation) {
        inJanuary("{}");
        boolean group = relation.equals("group");
        Map<String, Object> cluster = Map.of(
                "cluster",
                "sql",
                "witness",
                "file-share",
                "witnessHost",
                group ? "nas" : "fs",
                "nodes",
                List.of("sql-1", "sql-2"));
        Api.put(fleet.path("/clusters"), List.of(cluster)).ok();
        fleet.machines("sql", List.of("sql-1", "sql-2")).machines(null, List.of("fs"));
        if (group) {
            Api.put(fleet.path("/groups"), List.of(Map.of("group", "g", "machines", List.of("fs", "sql-1", "sql-2"))))
                    .ok();
        }
        settle(Duration.ZERO);
        assertThat(commanded()).containsExactly("fs");
        return fleet.commands().getFirst();
    }

    /// Discards the cached topology, and the leader's memory with its term.
    private void restartService() {
        int number = fleets.read(new FleetId(fleet.id()), in -> in.fleet());
        fleets.fleets().forget(number);
        term = terms.begin("restarted");
    }

    private List<String> commanded() {
        return fleet.open().stream().map(command -> command.split(" ", 2)[0]).toList();
    }

    private String refusal() {
        return Api.get(fleet.path("/slots/sql-1")).get("refusal").asText();
    }
}
