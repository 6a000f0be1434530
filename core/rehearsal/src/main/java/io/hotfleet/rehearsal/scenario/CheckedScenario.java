package io.hotfleet.rehearsal.scenario;

import io.hotfleet.assessment.SimulatedStart;
import io.hotfleet.domain.catalog.Catalogue;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.UpdateFault;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.inventory.FileEvent;
import io.hotfleet.inventory.Fleet;
import io.hotfleet.inventory.FleetInvalid;
import io.hotfleet.inventory.Machine;
import io.hotfleet.inventory.Scenario;
import java.time.Instant;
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
                new ScriptReader(files, scenario, catalogue).script(terms.hosts()),
                terms,
                scenario.events().stream()
                        .map(event -> event.place().toString())
                        .toList(),
                warnings);
    }

    /// The same fleet with other events and faulty updates. If it ends later than its files say, no later month's
    /// updates appear.
    public CheckedScenario variant(List<FileEvent> events, List<String> faulty, Instant end, Catalogue catalogue) {
        ScenarioScript read = new ScriptReader(
                        start.fleet(), Scenario.of(start.fleet()).with(events), catalogue)
                .script(terms.hosts());
        return new CheckedScenario(
                start,
                new ScenarioScript(
                        end.minusSeconds(Minutes.seconds(1)),
                        read.events(),
                        read.peers(),
                        read.hosts(),
                        read.restartingSoftly(),
                        read.softRestart(),
                        true,
                        read.reconnectScripts()),
                new ScenarioTerms(
                        terms.start(),
                        end,
                        terms.lastMonth(),
                        terms.seed(),
                        terms.expect(),
                        terms.policy(),
                        terms.machines(),
                        terms.clusters(),
                        terms.layouts(),
                        terms.groups(),
                        terms.fixedBy(),
                        terms.hosts(),
                        faulty.stream()
                                .map(text -> ScenarioTerms.faultyTerm(
                                        new Scenario.Faulty(
                                                Scenario.of(start.fleet()).place(), text),
                                        start.fleet(),
                                        catalogue))
                                .toList(),
                        terms.applications()),
                List.of(),
                List.of());
    }
}
