package io.hotfleet.rehearsal.scenario;

import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.ScenarioText;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.node.workflow.Fault;
import io.hotfleet.planner.ahead.MissingUpdate;
import io.hotfleet.planner.cluster.Outage;
import io.hotfleet.rehearsal.scenario.ScenarioJudge.Judgement;
import io.hotfleet.rehearsal.scenario.ScenarioScript.Occurrence;
import io.hotfleet.report.scenario.ScenarioVerdict.Finding;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;

/// What a scenario has left behind, whether it ran in memory or on the services.
///
/// @param occurrences the events that have begun
/// @param logs of every machine, by its name
/// @param stillWaits whether a fault that strikes once has yet to strike a machine
public record EndedScenario(
        ScenarioTerms terms,
        ScenarioScript script,
        List<Occurrence> occurrences,
        Map<String, MachineLog> logs,
        BiPredicate<String, Fault> stillWaits) {
    /// The note about a rollout that is held or stopped, or has finished without some machines.
    public static Finding rolloutNote(String id, String state, Instant changed, Message reason) {
        return Finding.of(null, changed, List.of(), ScenarioText.SCENARIO_ROLLOUT_SINCE.of(id, reason, state, changed));
    }

    public ScenarioOutages outages() {
        return new ScenarioOutages(terms, logs, witnessFailures());
    }

    /// @param eventPlaces see [CheckedScenario], also for `warnings`
    /// @param remarks notes about changes by hand and about rollouts
    public Judgement judgement(
            List<String> eventPlaces, List<String> warnings, List<Finding> remarks, List<MissingUpdate> missing) {
        Judgement figures = ScenarioJudge.judge(terms, logs, witnessFailures(), missing);
        List<Finding> failures = new ArrayList<>(figures.failures());
        Set<Integer> begun = occurrences.stream().map(Occurrence::number).collect(Collectors.toSet());
        Set<Message> named = new HashSet<>();
        for (int number = 0; number < eventPlaces.size(); number++) {
            ScenarioScript.Event event = script.events().get(number);
            whyMissed(event, begun.contains(number), eventPlaces.get(number))
                    .filter(named::add)
                    .ifPresent(why -> failures.add(Finding.of(null, event.at(), event.machines(), why)));
        }
        List<Finding> notes = new ArrayList<>(remarks);
        warnings.forEach(warning -> notes.add(Finding.of(null, null, List.of(), Message.english(warning))));
        notes.addAll(partitionNote());
        notes.addAll(figures.notes());
        notes.addAll(new MissedHotpatches(terms, logs).notes());
        return new Judgement(figures.figures(), failures, notes, figures.clusters(), figures.applications());
    }

    private List<Finding> partitionNote() {
        List<String> nodes = occurrences.stream()
                .map(Occurrence::event)
                .filter(event -> event.fault() == Fault.PARTITION)
                .flatMap(event -> event.machines().stream())
                .distinct()
                .filter(node -> terms.clusters().stream()
                        .anyMatch(cluster -> cluster.nodes().contains(node)))
                .toList();
        return nodes.isEmpty()
                ? List.of()
                : List.of(
                        Finding.of(null, null, nodes, ScenarioText.SCENARIO_PARTITION.of(ScenarioJudge.names(nodes))));
    }

    private List<Outage> witnessFailures() {
        return occurrences.stream()
                .filter(occurrence -> occurrence.event().kind() == ScenarioScript.Kind.WITNESS_OFFLINE)
                .flatMap(occurrence -> terms.clusters().stream()
                        .filter(cluster ->
                                cluster.nodes().equals(occurrence.event().machines()))
                        .map(cluster -> Outage.ofWitness(
                                cluster.name(),
                                Minutes.notBefore(occurrence.fromSeconds()),
                                Minutes.notBefore(occurrence.toSeconds()))))
                .toList();
    }

    private Optional<Message> whyMissed(ScenarioScript.Event event, boolean begun, String place) {
        if (!begun && event.whenInstalling() != null) {
            return Optional.of(ScenarioText.SCENARIO_EVENT_NO_INSTALLATION.of(place, event.whenInstalling()));
        }
        if (!begun) {
            return Optional.of(
                    event.whenRestarting() == null
                            ? ScenarioText.SCENARIO_EVENT_OUTSIDE.of(place)
                            : ScenarioText.SCENARIO_EVENT_UNTRIGGERED.of(place, event.whenRestarting()));
        }
        Fault fault = event.fault();
        String machine = event.machines().getFirst();
        return fault != null && !fault.isLasting() && stillWaits.test(machine, fault)
                ? Optional.of(ScenarioText.SCENARIO_FAULT_UNUSED.of(place, machine))
                : Optional.empty();
    }
}
