package io.hotfleet.rehearsal.scenario;

import io.hotfleet.domain.application.Applications;
import io.hotfleet.inventory.FleetInvalid;
import io.hotfleet.inventory.Scenario;
import io.hotfleet.inventory.document.Value;
import io.hotfleet.planner.outage.ApplicationLayout;
import io.hotfleet.planner.topology.Topology;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/// What a scenario's files state about their applications. It is stored as JSON with the other [ScenarioTerms].
///
/// @param doesNotReconnect the applications whose interrupted servers need a restart or a reconnect script
public record ApplicationTerms(ApplicationLayout layout, Set<String> doesNotReconnect) {

    static final ApplicationTerms NONE = new ApplicationTerms(ApplicationLayout.NONE, Set.of());

    /// @throws FleetInvalid if the scenario names an application that does not exist, or that nothing can interrupt
    static ApplicationTerms of(Scenario scenario, Topology topology) {
        Set<String> names = new TreeSet<>();
        for (Scenario.Named named : scenario.reconnecting().doesNotReconnect()) {
            names.add(interruptible(named, topology.applications()));
        }
        return new ApplicationTerms(ApplicationLayout.of(topology), names);
    }

    private static String interruptible(Scenario.Named named, Applications applications) {
        String name = applications
                .find(named.name())
                .orElseThrow(() -> new FleetInvalid("%s: doesNotReconnect names %s, which is no machine's application%s"
                        .formatted(named.place(), named.name(), Value.suggestion(named.name(), applications.names()))));
        if (applications.machinesOf(name).stream().map(applications::needsOf).allMatch(List::isEmpty)) {
            throw new FleetInvalid(
                    "%s: doesNotReconnect names %s, but nothing can interrupt that application; state with `needs` what its servers depend on"
                            .formatted(named.place(), name));
        }
        return name;
    }
}
