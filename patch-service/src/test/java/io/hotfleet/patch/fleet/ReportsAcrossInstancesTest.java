package io.hotfleet.patch.fleet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.hotfleet.patch.catalog.Catalogues;
import io.hotfleet.patch.leadership.Terms;
import io.hotfleet.patch.packaging.PackagePublisher;
import io.hotfleet.patch.rollout.LiveTest;
import io.hotfleet.planner.cluster.ReportedVm;
import io.hotfleet.planner.registry.Membership;
import io.hotfleet.planner.registry.ReportedGuests;
import io.hotfleet.planner.topology.Topology;
import io.hotfleet.rest.FleetId;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// What one instance stores of a machine's report reaches the cached topology of another, on the same database.
@QuarkusTest
class ReportsAcrossInstancesTest extends LiveTest {
    private static final List<String> MACHINES = List.of("hv-1", "hv-2", "dc-1", "dc-2");

    @Inject
    LiveFleets leader;

    @Inject
    ObjectMapper json;

    @Inject
    Catalogues catalogues;

    @Inject
    PackagePublisher packages;

    @Inject
    FleetConfig config;

    @Inject
    LiveContexts contexts;

    @Inject
    Terms terms;

    private LiveFleets other;
    private FleetId id;

    @BeforeEach
    void create() {
        inJanuary("{'failureGate': {'number': 0, 'auto': true}}")
                .machines(null, MACHINES)
                .entitled(MACHINES);
        id = new FleetId(fleet.id());
        other = new LiveFleets(
                leader.database(), new Fleets(json, catalogues, packages, config, clock, contexts), clock);
        for (String controller : List.of("dc-1", "dc-2")) {
            other.run(
                    id,
                    in -> in.report(
                            Map.of(controller, new Membership.Reported(List.of("domain-controller"), null, null))));
        }
        other.run(id, in -> list(in, "hv-1", "dc-1"));
        other.run(id, in -> list(in, "hv-2", "dc-2"));
    }

    @Test
    void aHostBecomesHeldAndFreeThroughListsThatAnotherInstanceHasStored() {
        int revision = topology(leader).revision();
        other.run(id, in -> list(in, "hv-2"));
        other.run(id, in -> list(in, "hv-1", "dc-1", "dc-2"));

        assertThat(fleet.slot("hv-1").body().toString()).contains("domain-controllers");
        settle(Duration.ofMinutes(1));
        assertThat(obstacleOfFirstHost()).isEqualTo("HOST_HELD");

        other.run(id, in -> list(in, "hv-1", "dc-1"));
        term = terms.begin("a new leader");
        settle(Duration.ofMinutes(1));

        assertThat(obstacleOfFirstHost()).isNotEqualTo("HOST_HELD");
        assertThat(topology(leader).revision()).isEqualTo(revision);
    }

    @Test
    void aListThatWasRolledBackIsNotTakenForTheNextOne() {
        assertThatThrownBy(() -> leader.run(id, in -> {
                    list(in, "hv-1");
                    throw new IllegalStateException("the connection is lost");
                }))
                .hasMessageContaining("the connection is lost");
        other.run(id, in -> list(in, "hv-1", "dc-1", "dc-2"));

        assertThat(topology(leader).guestsOf(1)).containsExactly("dc-1", "dc-2");
    }

    private static void list(LiveTransaction in, String host, String... guests) {
        new ReportedGuests(in)
                .report(
                        in.members().machines(List.of(host)).get(host),
                        Stream.of(guests)
                                .map(name -> new ReportedVm(name, null, null, true, false, false))
                                .toList());
    }

    private Topology topology(LiveFleets instance) {
        return instance.read(id, in -> in.model().topology());
    }

    /// Empty if it has none.
    private String obstacleOfFirstHost() {
        return leader.read(id, in -> in.holds().held(List.of(1)).get().values().stream()
                .map(obstacle -> obstacle.code().name())
                .findFirst()
                .orElse(""));
    }
}
