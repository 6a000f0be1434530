package io.hotfleet.patch.agent;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.patch.fleet.FleetRow;
import io.hotfleet.patch.fleet.Fleets;
import io.hotfleet.patch.outcome.SummaryTables;
import io.hotfleet.patch.testing.Api;
import io.hotfleet.patch.testing.Signer;
import io.hotfleet.patch.testing.SpecBodies;
import io.hotfleet.planner.entitlement.Entitlements;
import io.hotfleet.planner.memory.InMemoryStoredFleet;
import io.hotfleet.planner.steps.FleetState;
import io.hotfleet.planner.steps.FleetStateContract;
import io.hotfleet.planner.steps.RandomRehearsal;
import io.hotfleet.planner.steps.StoredFleet;
import io.hotfleet.planner.summary.FleetSummary;
import io.hotfleet.planner.summary.Summarizer;
import io.hotfleet.planner.topology.FleetModel;
import io.hotfleet.postgres.Database;
import io.hotfleet.rest.FleetId;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.BiFunction;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The contract of all stores on PostgreSQL, and the proof that it agrees with the in-memory store step by step.
@QuarkusTest
@Tag("thorough")
class PostgresFleetStateTest extends FleetStateContract {
    private static final int BATCH_MAX = 1_000;

    @Inject
    Database database;

    @Inject
    Fleets fleets;

    @Inject
    ObjectMapper json;

    private final List<FleetId> created = new ArrayList<>();

    @AfterEach
    void deleteFleets() {
        created.forEach(id -> Api.call("DELETE", "fleets/" + id, null).ok());
        created.clear();
    }

    @ParameterizedTest(name = "seed {0}, {1} units, {2} months")
    @CsvSource({"1, 15, 5", "2, 15, 12", "3, 15, 5", "4, 15, 8", "6, 15, 8", "8, 15, 8", "9, 1800, 1", "10, 1200, 1"})
    void randomRehearsalEqualsTheOneInMemory(long seed, int units, int months) {
        RandomRehearsal.Trace stored = RandomRehearsal.run(seed, units, months, this::create);
        RandomRehearsal.Trace inMemory =
                RandomRehearsal.run(seed, units, months, spec -> InMemoryStoredFleet.create(spec, fleets.catalogue()));

        assertThat(stored.steps()).containsExactlyElementsOf(inMemory.steps());
        assertThat(stored.units()).isEqualTo(inMemory.units());
        assertThat(stored.summary()).isEqualTo(inMemory.summary());
    }

    @ParameterizedTest(name = "seed {0}")
    @ValueSource(longs = {1, 2, 3, 4})
    void randomRehearsalWithRelatedMachinesEqualsTheOneInMemory(long seed) {
        RandomRehearsal.Trace stored = RandomRehearsal.runRelated(seed, 12, 3, this::create);
        RandomRehearsal.Trace inMemory =
                RandomRehearsal.runRelated(seed, 12, 3, spec -> InMemoryStoredFleet.create(spec, fleets.catalogue()));

        assertThat(stored.steps()).containsExactlyElementsOf(inMemory.steps());
        assertThat(stored.units()).isEqualTo(inMemory.units());
        assertThat(stored.summary()).isEqualTo(inMemory.summary());
    }

    /// Registers the fleet over REST, as a rehearsal does.
    @Override
    protected StoredFleet create(StoredFleet.Spec spec) {
        FleetId id = new FleetId("contract-" + UUID.randomUUID());
        created.add(id);
        Api.put("fleets/" + id, json.valueToTree(spec.definition())).ok();
        putAll(id, "clusters", spec.clusters().stream().map(SpecBodies::body).toList());
        putAll(id, "groups", spec.groups().stream().map(SpecBodies::body).toList());
        putAll(id, "machines", spec.machines().stream().map(SpecBodies::body).toList());
        return new InPostgres(id, spec);
    }

    private static void putAll(FleetId id, String what, List<ObjectNode> bodies) {
        for (int from = 0; from < bodies.size(); from += BATCH_MAX) {
            Api.put("fleets/" + id + "/" + what, bodies.subList(from, Math.min(from + BATCH_MAX, bodies.size())))
                    .ok();
        }
    }

    private final class InPostgres implements StoredFleet {
        private final FleetId id;
        private final StoredFleet.Spec spec;

        InPostgres(FleetId id, StoredFleet.Spec spec) {
            this.id = id;
            this.spec = spec;
        }

        @Override
        public <T> T with(BiFunction<FleetState, FleetModel, T> work) {
            return database.byKeys(transaction -> {
                FleetRow row = fleets.lock(transaction, id);
                FleetModel model = fleets.known(transaction, row).model();
                return work.apply(new PostgresFleetState(transaction, row, model.topology()), model);
            });
        }

        @Override
        public void entitle(List<Entitlements.Entry> entries) {
            List<Map<String, Object>> items = entries.stream()
                    .map(entry -> Map.<String, Object>of(
                            "machine", name(entry.machine()),
                            "hotpatch", entry.entitlement().hotpatch(),
                            "gates", entry.entitlement().gates(),
                            "from", Minutes.instant(entry.entitlement().from()).toString()))
                    .toList();
            String until =
                    Minutes.instant(entries.getFirst().entitlement().until()).toString();
            String claims = Api.text(Map.of(
                    "iss", "hotfleet-licensing", "fleet", id.value(), "validUntil", until, "entitlements", items));
            Api.put("fleets/" + id + "/entitlements", Map.of("jws", Signer.sign(claims)))
                    .ok();
        }

        @Override
        public void requireFix(int machine) {
            Api.put("fleets/" + id + "/fixes", List.of(Map.of("machine", name(machine))))
                    .ok();
        }

        @Override
        public FleetSummary summary() {
            return database.snapshotByScans(transaction -> {
                FleetRow row = fleets.read(transaction, id);
                return Summarizer.summarize(
                        "fleet",
                        fleets.known(transaction, row).model(),
                        row.clock(),
                        new SummaryTables(transaction, row));
            });
        }

        private String name(int machine) {
            return spec.machines().get(machine - 1).name();
        }
    }
}
