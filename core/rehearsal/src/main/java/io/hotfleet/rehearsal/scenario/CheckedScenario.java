package io.hotfleet.rehearsal.scenario;

import io.hotfleet.assessment.SimulatedStart;
import io.hotfleet.domain.catalog.Catalogue;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.UpdateFault;
import io.hotfleet.inventory.Fleet;
import io.hotfleet.inventory.FleetInvalid;
import io.hotfleet.inventory.Machine;
import io.hotfleet.inventory.Scenario;
import java.util.ArrayList;
import java.util.List;

/// A scenario whose files can be run, in memory or on the services.
///
/// @param eventPlaces the file and line of each event, by its position in the script
/// @param warnings about the files
public record CheckedScenario(
        SimulatedStart start,
        ScenarioScript script,
        ScenarioTerms terms,
        List<String> eventPlaces,
        List<String> warnings) {
    /// @throws FleetInvalid with the line of what cannot be run
    public static CheckedScenario of(Fleet files, Catalogue catalogue) {
        Scenario scenario = Scenario.of(files);
        SimulatedStart start = SimulatedStart.of(files, catalogue, scenario.from());
        ScenarioTerms terms = ScenarioTerms.of(start.fleet(), start.assessment().rings(scenario.seed()), catalogue);
        List<String> warnings = new ArrayList<>();
        for (Scenario.Faulty faulty : scenario.faulty()) {
            UpdateFault fault = UpdateFault.parse("faulty", faulty.text());
            boolean released = terms.fixedBy().keySet().stream()
                    .flatMap(product -> catalogue.find(product, fault.kb()).stream())
                    .anyMatch(release ->
                            release.releaseDate() != null && release.appears().isBefore(scenario.end()));
            if (!released) {
                throw new FleetInvalid(
                        "%s: the faulty update %s is not released for the fleet's products before the scenario ends"
                                .formatted(faulty.place(), fault.kb()));
            }
            List<String> spared = start.fleet().machines().stream()
                    .filter(machine -> fault.affects(machine.facts().roles())
                            && SimulatedStart.has(machine.facts(), fault.kb(), catalogue))
                    .map(Machine::name)
                    .toList();
            if (!spared.isEmpty()) {
                warnings.add(SimulatedStart.sparedWarning(
                        fault.kb(), ScenarioJudge.names(spared).toString()));
            }
        }
        if (files.statedPolicy().ofNewFleet().installer() == Policy.Installer.EXTERNAL) {
            warnings.add(SimulatedStart.NO_COMMANDS);
        }
        return new CheckedScenario(
                start,
                new ScriptReader(files, scenario, catalogue).script(),
                terms,
                scenario.events().stream()
                        .map(event -> event.place().toString())
                        .toList(),
                warnings);
    }
}
