package io.hotfleet.simulator.fleet.node;

import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.rest.FleetId;
import io.hotfleet.simulator.fleet.FleetService;
import io.hotfleet.simulator.fleet.node.InputLog.Entry;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Two simulators on one database, each with its own copy of the logs. One takes a turn in the middle of the other's.
@QuarkusTest
class LogCopyTest {
    private static final String PATH = "/api/v1/fleets/copied";
    private static final Instant START = Instant.parse("2025-02-11T18:00:00Z");

    @Inject
    FleetService fleets;

    @Inject
    InputLog log;

    private long fleet;
    private LogCopy first;
    private LogCopy second;

    @BeforeEach
    void createFleet() {
        given().contentType("application/json")
                .body(Map.of("from", START.toString(), "nodes", List.of(Map.of("names", "n-[1-2]"))))
                .put(PATH)
                .then()
                .statusCode(201);
        fleet = fleets.require(new FleetId("copied")).fleet().number();
        first = new LogCopy(fleet);
        second = new LogCopy(fleet);
    }

    @AfterEach
    void deleteFleet() {
        given().delete(PATH).then().statusCode(204);
    }

    @Test
    void aTurnReadsTheLogsOnceAndTheNextSeesWhatOthersHaveAdded() {
        turn(first, () -> {
            append("n-1", "own");
            turn(second, () -> {
                append("n-1", "other");
                append("n-2", "other");
            });

            assertThat(keys("n-1")).containsExactly("own");
            assertThat(log.after(node("n-2"), 0)).isEmpty();
            assertThat(log.find(node("n-1"), "own")).isPresent();
            assertThat(log.find(node("n-1"), "other")).isEmpty();
        });

        turn(first, () -> {
            assertThat(keys("n-1")).containsExactly("own", "other");
            assertThat(log.after(node("n-1"), 1))
                    .containsExactly(log.find(node("n-1"), "other").orElseThrow());
            assertThat(keys("n-2")).containsExactly("other");
        });
    }

    @Test
    void anInputThatBothAddIsLoggedOnce() {
        turn(first, () -> {
            turn(second, () -> append("n-1", "both"));
            append("n-1", "both");

            assertThat(keys("n-1")).containsExactly("both");
        });

        assertThat(keys("n-1")).containsExactly("both");
    }

    @Test
    void anOwnInputFollowsThoseThatOthersAddedBeforeIt() {
        turn(first, () -> {
            turn(second, () -> append("n-1", "other"));
            append("n-1", "own");

            assertThat(keys("n-1")).containsExactly("other", "own");
        });
    }

    /// Otherwise it would seem to have had no effect, and would never be reported.
    @Test
    void anInputThatWaitsForItsReportIsInTheCopy() {
        turn(first, () -> {
            turn(second, () -> append("n-2", "other"));

            assertThat(log.unreported(fleet, 10)).hasSize(1);
            assertThat(keys("n-2")).containsExactly("other");
        });
    }

    @Test
    void logsThatOutgrowTheCopyAreReadFromTheDatabase() {
        List.of("a", "b", "c", "d").forEach(key -> append("n-1", key));
        append("n-2", "e");
        LogCopy small = new LogCopy(fleet, 2);

        turn(small, () -> {
            assertThat(keys("n-1")).containsExactly("a", "b", "c", "d");
            assertThat(log.find(node("n-2"), "e")).isPresent();
        });

        assertThat(small.lengths()).isEmpty();
    }

    private void turn(LogCopy simulator, Runnable work) {
        log.withCopy(simulator, () -> {
            work.run();
            return true;
        });
    }

    private void append(String node, String key) {
        log.append(node(node), START.getEpochSecond(), InputForm.of(InputForm.Type.RESTART), key, true);
    }

    private List<String> keys(String node) {
        return log.entries(node(node)).stream().map(Entry::key).toList();
    }

    private InputLog.Key node(String name) {
        return new InputLog.Key(fleet, name);
    }
}
