package io.hotfleet.simulator.scenario;

import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.ScenarioText;
import io.hotfleet.planner.ahead.MissingUpdate;
import io.hotfleet.rehearsal.scenario.EndedScenario;
import io.hotfleet.rehearsal.scenario.ScenarioJudge;
import io.hotfleet.report.scenario.ScenarioVerdict.Finding;
import io.hotfleet.rest.FleetId;
import io.hotfleet.simulator.client.ScenarioRecords;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.eclipse.microprofile.rest.client.inject.RestClient;

/// What a verdict mentions beside its figures: changes by hand, troubled rollouts, and why updates are missing.
@ApplicationScoped
class ScenarioNotes {
    private final ScenarioRecords.OfPatch patch;
    private final ScenarioRecords.OfLicensing licensing;

    ScenarioNotes(@RestClient ScenarioRecords.OfPatch patch, @RestClient ScenarioRecords.OfLicensing licensing) {
        this.patch = patch;
        this.licensing = licensing;
    }

    Map<String, Long> changesByHand(FleetId fleet) {
        return new TreeMap<>(Map.of(
                "patch-service", patch.changesByHand(fleet), "licensing-service", licensing.changesByHand(fleet)));
    }

    /// @param touched the nodes that got an input by hand, each with the time of the first
    List<Finding> of(FleetId fleet, ScenarioRun run, SortedMap<String, Instant> touched) {
        List<Finding> notes = new ArrayList<>();
        if (!touched.isEmpty()) {
            Instant first = Collections.min(touched.values());
            List<String> nodes = List.copyOf(touched.keySet());
            Message text = ScenarioText.SCENARIO_NODES_BY_HAND.of(first, ScenarioJudge.names(nodes), nodes.size());
            notes.add(Finding.of(null, first, nodes, text));
        }
        changesByHand(fleet).forEach((service, count) -> {
            long since = count - run.changesByHand().getOrDefault(service, count);
            if (since > 0) {
                notes.add(Finding.of(null, null, List.of(), ScenarioText.SCENARIO_FLEET_BY_HAND.of(service, since)));
            }
        });
        patch.rollouts(fleet).items().stream()
                .filter(rollout -> rollout.reason() != null)
                .sorted(Comparator.comparing(ScenarioRecords.Rollout::id))
                .forEach(rollout -> notes.add(EndedScenario.rolloutNote(
                        rollout.id(),
                        rollout.state(),
                        rollout.changed(),
                        Message.beside(Objects.requireNonNull(rollout.reason()), rollout.message()))));
        return notes;
    }

    List<MissingUpdate> missingUpdates(FleetId fleet) {
        return patch.missingUpdates(fleet).items();
    }
}
