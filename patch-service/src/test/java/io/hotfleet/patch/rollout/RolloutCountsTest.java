package io.hotfleet.patch.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.patch.fleet.FleetRow;
import io.hotfleet.patch.fleet.Fleets;
import io.hotfleet.patch.fleet.KnownFleet;
import io.hotfleet.patch.fleet.LiveFleetTables;
import io.hotfleet.planner.progress.RolloutCount;
import io.hotfleet.planner.progress.RolloutCounts;
import io.hotfleet.planner.progress.UnitReader;
import io.hotfleet.planner.rollout.Rollout;
import io.hotfleet.planner.round.FleetMemory;
import io.hotfleet.planner.round.FleetRound;
import io.hotfleet.planner.state.LiveContext;
import io.hotfleet.planner.state.LiveFleet;
import io.hotfleet.postgres.Database;
import io.hotfleet.postgres.Transaction;
import io.hotfleet.rest.FleetId;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// What a leader remembers of its rollouts, beside a count of all machines; `-Dseed=17` replays one.
@QuarkusTest
@Tag("thorough")
class RolloutCountsTest extends LiveTest {
    private static final Duration TICK = Duration.ofSeconds(2);
    private static final int ROUNDS = 40;
    private static final String TWO_RINGS = """
            {"strategy": "CUMULATIVE", "clock": {"at": "2025-01-01T00:00:00Z", "factor": 86400}, "heartbeatSeconds": 30,
             "policy": {"rings": [{"name": "canary", "sharePercent": 30, "soakMinutes": 0},
                                  {"name": "broad", "sharePercent": 100, "soakMinutes": 0}]}}""";

    private final FleetMemory memory = new FleetMemory();
    private int compared;

    @Inject
    Database database;

    @Inject
    Fleets fleets;

    static LongStream seeds() {
        Long one = Long.getLong("seed");
        return one == null ? LongStream.range(0, 3) : LongStream.of(one);
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void whatIsRememberedIsWhatThereIs(long seed) {
        Random random = new Random(seed);
        fleet = new LiveFleetDriver(TWO_RINGS);
        int clusters = 0;

        for (int round = 0; round < ROUNDS; round++) {
            if (round % 8 == 0) {
                fleet.cluster("c" + ++clusters, 1 + random.nextInt(4), "null");
            }
            clock.move(TICK);
            database.byKeys(this::round);
            database.byKeys(this::compare);
            fleet.commands().forEach(command -> answer(command, random));
        }

        assertThat(compared).isGreaterThan(ROUNDS / 2);
    }

    private void answer(JsonNode command, Random random) {
        switch (random.nextInt(8)) {
            case 0 -> fleet.failed(command);
            case 1 -> fleet.gone(command.get("machine").asText());
            default -> fleet.done(command);
        }
    }

    private FleetRow round(Transaction transaction) {
        FleetRow row = fleets.lock(transaction, new FleetId(fleet.id()));
        LiveFleet live = LiveFleetTables.read(transaction, row.number());
        new FleetRound(
                        PostgresLiveState.context(
                                transaction, row, live, fleets.known(transaction, row), clock.instant()),
                        memory)
                .run(TICK);
        return row;
    }

    private FleetRow compare(Transaction transaction) {
        FleetRow row = fleets.lock(transaction, new FleetId(fleet.id()));
        KnownFleet known = fleets.known(transaction, row);
        LiveFleet live = LiveFleetTables.read(transaction, row.number());
        List<Rollout> stored =
                new RolloutTables(transaction, row.number()).all().get();
        List<Rollout> open =
                stored.stream().filter(rollout -> !rollout.state().ended()).toList();
        LiveContext in = PostgresLiveState.context(transaction, row, live, known, clock.instant());
        UnitReader reader = new UnitReader(in, in.gates(stored));
        RolloutCounts fresh = new RolloutCounts();
        fresh.count(reader, open);
        memory.counts().forgetIfOutdated(reader, List.of());
        memory.counts().count(reader, open);
        for (Rollout rollout : open) {
            RolloutCount all = fresh.of(rollout);
            RolloutCount remembered = memory.counts().of(rollout);
            assertThat(remembered.progress()).isEqualTo(all.progress());
            assertThat(remembered.verdict(reader, rollout)).isEqualTo(all.verdict(reader, rollout));
            compared++;
        }
        return row;
    }
}
