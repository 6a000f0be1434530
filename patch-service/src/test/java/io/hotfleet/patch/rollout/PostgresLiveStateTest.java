package io.hotfleet.patch.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.domain.catalog.Release;
import io.hotfleet.planner.model.ApplicationHistory;
import io.hotfleet.planner.model.FleetUnderTest;
import io.hotfleet.planner.model.History;
import io.hotfleet.planner.model.HostHistory;
import io.hotfleet.planner.model.LiveStateContract;
import io.hotfleet.planner.model.MemoryFleetUnderTest;
import io.hotfleet.planner.policy.FleetDefinition;
import io.quarkus.test.junit.QuarkusTest;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/// The contract of all live stores on PostgreSQL, and the model test's histories over REST. `-Dseed=17,25` runs
/// those histories, and `-Dhotfleet.all-seeds` runs 300.
@QuarkusTest
@Tag("seeds")
@Tag("thorough")
class PostgresLiveStateTest extends LiveStateContract {
    private RestFleetUnderTest fleet;

    @Override
    protected FleetUnderTest create(FleetDefinition definition, List<Release> releases, Instant start) {
        fleet = new RestFleetUnderTest(definition, releases, start);
        return fleet;
    }

    @AfterEach
    void deleteFleet() {
        fleet.delete();
    }

    static LongStream seeds() {
        String chosen = System.getProperty("seed");
        return chosen != null
                ? Arrays.stream(chosen.split(",")).mapToLong(Long::parseLong)
                : LongStream.range(0, Boolean.getBoolean("hotfleet.all-seeds") ? 300 : Integer.getInteger("seeds", 3));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void aHistoryGivesTheSameCommandsAsInMemory(long seed) {
        traceOfBoth(History.of(seed));
    }

    /// A seed's history changes with the generator, so this takes the first one that has the event.
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            has waited for the slot of a retired machine | BEGIN REMOVE_MACHINE
            loses its baseline                           | RUN UNDO_BY_KB
            approvals are no longer required             | RUN CHANGE_POLICY
            the file is refused                          | APPLY
            is WITHDRAWN                                 | BEGIN PASS STOPS
            prune the cluster                            | RUN PRUNED_CLUSTER
            """)
    void aRareHistoryGivesTheSameCommandsAsInMemory(String event, String causes) {
        traceOfBoth(LongStream.range(0, 500)
                .mapToObj(seed -> History.of(seed, List.of(causes.split(" "))))
                .filter(history ->
                        history.trace(MemoryFleetUnderTest::hurrying).stream().anyMatch(line -> line.contains(event)))
                .findFirst()
                .orElseThrow());
    }

    private void traceOfBoth(History history) {
        List<String> expected = history.trace(MemoryFleetUnderTest::withOwnClock);
        List<String> stored = history.trace(this::create);

        int first = Arrays.mismatch(expected.toArray(), stored.toArray());
        assertThat(first)
                .as(() -> "the first line that differs; in memory:%n%s%non PostgreSQL:%n%s"
                        .formatted(around(expected, first), around(stored, first)))
                .isEqualTo(-1);
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void aVirtualEstateRestartsAsInMemory(long seed) {
        assertThat(new HostHistory(seed).trace(this::create))
                .isEqualTo(new HostHistory(seed).trace(MemoryFleetUnderTest::new));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void anApplicationReconnectsAsInMemory(long seed) {
        assertThat(new ApplicationHistory(seed).trace(this::create))
                .isEqualTo(new ApplicationHistory(seed).trace(MemoryFleetUnderTest::hurrying));
    }

    private static String around(List<String> lines, int line) {
        return lines.stream().skip(Math.max(0, line - 12)).limit(16).collect(Collectors.joining("\n"));
    }
}
