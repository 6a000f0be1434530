package io.hotfleet.planner.memory;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.domain.catalog.Catalogue;
import io.hotfleet.domain.catalog.ShippedReleases;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.state.WorkingSet;
import io.hotfleet.planner.steps.FleetStateContract;
import io.hotfleet.planner.steps.RandomRehearsal;
import io.hotfleet.planner.steps.StepResult;
import io.hotfleet.planner.steps.StoredFleet;
import io.hotfleet.planner.summary.FleetSummary;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("thorough")
class InMemoryFleetStateTest extends FleetStateContract {
    private static final Catalogue CATALOGUE = ShippedReleases.catalogue();

    @Override
    protected StoredFleet create(StoredFleet.Spec spec) {
        return InMemoryStoredFleet.create(spec, CATALOGUE);
    }

    static LongStream seeds() {
        return LongStream.rangeClosed(1, 40);
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void randomRehearsalKeepsTheGuaranteesAndCountsEveryRestart(long seed) {
        RandomRehearsal.Trace trace = RandomRehearsal.run(seed, 20, 8, this::create);

        assertThat(trace.steps().getLast().cursor()).isPositive();
        assertThat(trace.summary().restarts())
                .isEqualTo(trace.units().stream()
                        .flatMap(unit -> unit.nodes().stream())
                        .mapToInt(Node::restarts)
                        .sum());
        assertThat(trace.summary().clusters().stream()
                        .mapToInt(FleetSummary.Cluster::restarts)
                        .sum())
                .isEqualTo(trace.units().stream()
                        .filter(unit -> unit.unit().cluster())
                        .flatMap(unit -> unit.nodes().stream())
                        .mapToInt(Node::restarts)
                        .sum());
    }

    @ParameterizedTest(name = "seed {0}")
    @ValueSource(longs = {1, 2})
    void largeFleetIsDecidedInBoundedSteps(long seed) {
        RandomRehearsal.Trace trace = RandomRehearsal.run(seed, 2_500, 2, this::create);

        assertThat(trace.steps())
                .anyMatch(StepResult::more)
                .allMatch(step -> step.commands().size() <= WorkingSet.UNITS_MAX);
    }

    @Test
    void randomRehearsalsIncludeRemovals() {
        assertThat(seeds().anyMatch(seed -> RandomRehearsal.run(seed, 20, 8, this::create).steps().stream()
                        .flatMap(step -> step.commands().stream())
                        .anyMatch(command -> command.action() == Command.Action.UNINSTALL)))
                .isTrue();
    }
}
