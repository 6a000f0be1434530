package io.hotfleet.simulator.scenario;

import io.hotfleet.node.memory.MemoryView;
import io.hotfleet.node.memory.MemoryView.Counters;
import io.hotfleet.node.workflow.Node;
import io.hotfleet.node.workflow.NodeState;
import io.hotfleet.rehearsal.scenario.EndedScenario;
import io.hotfleet.rehearsal.scenario.MachineLog;
import io.hotfleet.rehearsal.scenario.ScenarioJudge.Judgement;
import io.hotfleet.rehearsal.scenario.ScenarioStory;
import io.hotfleet.rehearsal.scenario.ScenarioTerms;
import io.hotfleet.report.scenario.NodeAtEnd;
import io.hotfleet.report.scenario.ScenarioVerdict;
import io.hotfleet.rest.FleetId;
import io.hotfleet.rest.ProblemException;
import io.hotfleet.rest.ProblemType;
import io.hotfleet.rest.client.CallRefused;
import io.hotfleet.simulator.fleet.AttachedFleets;
import io.hotfleet.simulator.fleet.FleetService.Present;
import io.hotfleet.simulator.fleet.ScenarioProgress;
import io.hotfleet.simulator.fleet.SimulatedFleet.Place;
import io.hotfleet.simulator.fleet.node.InputLog;
import io.hotfleet.simulator.fleet.node.NodeCache;
import io.hotfleet.simulator.fleet.node.NodeRequests;
import io.hotfleet.simulator.scenario.ScenarioStore.ScenarioEntry;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/// Reads the verdict of a scenario from the logs of its nodes. All methods block.
@ApplicationScoped
class ScenarioVerdicts {

    private static final String EVENT_KEY = "scenario event ";

    private final AttachedFleets fleets;
    private final ScenarioProgress progress;
    private final ScenarioStore store;
    private final ScenarioNotes notes;
    private final NodeCache nodes;
    private final InputLog inputs;

    ScenarioVerdicts(
            AttachedFleets fleets,
            ScenarioProgress progress,
            ScenarioStore store,
            ScenarioNotes notes,
            NodeCache nodes,
            InputLog inputs) {
        this.fleets = fleets;
        this.progress = progress;
        this.store = store;
        this.notes = notes;
        this.nodes = nodes;
        this.inputs = inputs;
    }

    ScenarioVerdict of(FleetId id) {
        Present present = fleets.find(id).orElseThrow(() -> noScenario(id));
        long number = present.fleet().number();
        return store.verdict(number).orElseGet(() -> {
            ScenarioRun run = store.run(number).orElseThrow(() -> noScenario(id));
            if (!progress.hasEnded(present)) {
                Judgement none = new Judgement(Map.of(), List.of(), List.of(), List.of(), List.of());
                return run.terms().verdict(id.value(), number, present.now(), none, List.of(), List.of());
            }
            // The clock may have moved to the end since it was read.
            Present end = new Present(
                    present.fleet(),
                    present.fleet().script().orElseThrow().until().getEpochSecond());
            store.finish(number, judge(end, run));
            return store.verdict(number).orElseThrow(() -> noScenario(id));
        });
    }

    /// A scenario is judged when its result is first requested, which may be in a list.
    ScenarioEntry withResult(ScenarioEntry entry) {
        if (!entry.finished()) {
            return entry;
        }
        try {
            ScenarioVerdict verdict = of(new FleetId(entry.fleet()));
            return new ScenarioEntry(entry.fleet(), verdict.run(), verdict.finished(), verdict.passed());
        } catch (ProblemException | CallRefused beingDeleted) {
            return entry;
        }
    }

    private ScenarioVerdict judge(Present end, ScenarioRun run) {
        Map<String, MachineLog> logs = new HashMap<>();
        SortedMap<String, Instant> touched = new TreeMap<>();
        for (int position = 0; position < end.fleet().size(); position++) {
            Place place = end.fleet().place(position);
            List<InputLog.Entry> entries =
                    inputs.entries(new InputLog.Key(end.fleet().number(), place.node()));
            for (InputLog.Entry entry : entries) {
                if (!NodeRequests.isCommand(entry)
                        && (entry.key() == null || !entry.key().startsWith(EVENT_KEY))) {
                    touched.putIfAbsent(
                            place.node(), Instant.ofEpochSecond(entry.logged().atSeconds()));
                }
            }
            logs.put(
                    place.node(),
                    nodes.now(
                            end,
                            place,
                            node -> MachineLog.of(
                                    node,
                                    NodeRequests.of(node, entries),
                                    NodeRequests.refusals(entries),
                                    NodeRequests.reconnections(entries),
                                    run.terms().end())));
        }
        EndedScenario ended = new EndedScenario(
                run.terms(),
                end.fleet().script().orElseThrow(),
                progress.occurrences(end),
                logs,
                (machine, fault) -> nodes.now(end, end.fleet().find(machine).orElseThrow(), node -> node.faults()
                        .containsKey(fault)));
        FleetId id = end.fleet().id();
        Judgement judgement = ended.judgement(
                run.eventPlaces(), run.warnings(), notes.of(id, run, touched), notes.missingUpdates(id));
        return run.terms()
                .verdict(
                        id.value(),
                        end.fleet().number(),
                        end.now(),
                        judgement,
                        ScenarioStory.of(ended),
                        nodesAtEnd(end, run.terms()));
    }

    private List<NodeAtEnd> nodesAtEnd(Present end, ScenarioTerms terms) {
        if (!ScenarioStory.fits(terms)) {
            return List.of();
        }
        return terms.machines().stream()
                .map(ScenarioTerms.Member::name)
                .map(name -> nodes.now(end, end.fleet().find(name).orElseThrow(), node -> stateOf(name, node)))
                .toList();
    }

    private static NodeAtEnd stateOf(String name, Node node) {
        Counters memory = MemoryView.counters(node.memory());
        boolean isUp = !(node.state() instanceof NodeState.Restarting);
        return new NodeAtEnd(name, isUp, node.running().newest(), node.vbs().fact(), memory.hooks(), memory.patchKib());
    }

    private static ProblemException noScenario(FleetId id) {
        return new ProblemException(ProblemType.FLEET_NOT_FOUND, "There is no scenario '%s'.".formatted(id));
    }
}
