package io.hotfleet.planner.model;

import io.hotfleet.domain.catalog.Release;
import io.hotfleet.planner.policy.FleetDefinition;
import java.time.Instant;
import java.util.List;

class InMemoryStepsTest extends StepContract {
    @Override
    protected FleetUnderTest create(FleetDefinition definition, List<Release> releases, Instant start) {
        return MemoryFleetUnderTest.hurrying(definition, releases, start);
    }
}
