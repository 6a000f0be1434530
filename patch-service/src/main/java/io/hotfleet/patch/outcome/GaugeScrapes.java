package io.hotfleet.patch.outcome;

import io.hotfleet.patch.fleet.FleetNotFound;
import io.hotfleet.patch.fleet.LiveFleetTables;
import io.hotfleet.patch.fleet.LiveFleets;
import io.hotfleet.patch.problem.ProblemLists;
import io.hotfleet.patch.rollout.Concerns;
import io.hotfleet.planner.problem.Problem;
import io.hotfleet.rest.FleetId;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.prometheus.PrometheusMeterRegistry;
import io.quarkus.logging.Log;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/// Writes [FleetGauges] in Prometheus' text format.
@Singleton
@NullMarked
record GaugeScrapes(LiveFleets fleets, ProblemLists lists) {
    String of(FleetId fleet) {
        return text(registry -> register(fleet, registry));
    }

    String ofRealFleets() {
        List<FleetId> real = fleets.database().snapshot(LiveFleetTables::realFleets);
        return text(registry -> real.forEach(fleet -> registerUnlessDeleted(fleet, registry)));
    }

    @SuppressWarnings("deprecation") // it is the registry that Quarkus brings
    private static String text(Consumer<MeterRegistry> gauges) {
        PrometheusMeterRegistry registry = new PrometheusMeterRegistry(_ -> null);
        gauges.accept(registry);
        return registry.scrape();
    }

    private void registerUnlessDeleted(FleetId fleet, MeterRegistry registry) {
        try {
            register(fleet, registry);
        } catch (FleetNotFound e) {
            Log.debugf("Fleet %s was deleted during a scrape", fleet);
        }
    }

    private void register(FleetId fleet, MeterRegistry registry) {
        Concerns concerns = fleets.read(fleet, in -> Concerns.recent(in, null));
        List<Problem> problems = fleets.read(fleet, lists::current);
        fleets.scan(fleet, in -> new FleetGauges(in).register(concerns, problems, registry));
    }
}
