package io.hotfleet.rehearsal.scenario;

import io.hotfleet.domain.InvalidInput;
import io.hotfleet.domain.catalog.Catalogue;
import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.eligibility.Eligibility;
import io.hotfleet.domain.eligibility.Fact;
import io.hotfleet.domain.eligibility.Gate;
import io.hotfleet.inventory.Cluster;
import io.hotfleet.inventory.FactChanges;
import io.hotfleet.inventory.FileEvent;
import io.hotfleet.inventory.Fleet;
import io.hotfleet.inventory.FleetInvalid;
import io.hotfleet.inventory.Machine;
import io.hotfleet.inventory.MachineEvent;
import io.hotfleet.inventory.Scenario;
import io.hotfleet.inventory.document.Location;
import io.hotfleet.inventory.document.Value;
import io.hotfleet.node.view.NodeView;
import io.hotfleet.node.workflow.Fault;
import io.hotfleet.node.workflow.Step;
import io.hotfleet.planner.simulation.Hosting;
import io.hotfleet.rehearsal.scenario.ScenarioScript.Kind;
import io.hotfleet.rehearsal.simulation.FeatureUpgrade;
import io.hotfleet.rehearsal.simulation.PlannerInput;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Turns the events of a scenario's files into the script of its nodes. An error names the event's line.
record ScriptReader(Fleet fleet, Scenario scenario, Catalogue catalogue) {
    private static final int EVENTS_MAX = 1_000;
    private static final int PER_CENT = 100;

    /// The events of the files keep their positions in the script.
    ScenarioScript script(List<Hosting> hosts) {
        if (scenario.events().size() > EVENTS_MAX) {
            throw invalid(
                    scenario.events().get(EVENTS_MAX),
                    "exceeds a scenario's limit of " + EVENTS_MAX
                            + " events, in which each member of failsTogether counts as one");
        }
        List<ScenarioScript.Event> events =
                new ArrayList<>(scenario.events().stream().map(this::event).toList());

        // As in a rehearsal, a node that an export shows as down stays down, unless an event says when it is.
        Set<String> withOutage = scenario.events().stream()
                .filter(event -> event.action() instanceof FileEvent.Offline)
                .map(FileEvent::target)
                .collect(Collectors.toSet());
        List<String> down = fleet.clusters().stream()
                .flatMap(Cluster::down)
                .filter(node -> !withOutage.contains(node))
                .toList();
        if (!down.isEmpty()) {
            events.add(new ScenarioScript.Event(
                    scenario.start(), null, null, null, 0, down, Kind.OFFLINE, null, 0, Map.of()));
        }
        scenario.events().forEach(event -> events.addAll(effectsOnNode(event)));
        return new ScenarioScript(
                scenario.lastMinute(),
                events,
                PlannerInput.peers(fleet),
                hosts,
                PlannerInput.restartingSoftly(fleet),
                fleet.assumptions().softRestart(),
                true,
                reconnectScripts());
    }

    private Set<String> reconnectScripts() {
        Map<String, String> spellings = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        if (!scenario.reconnecting().scripts().isEmpty()) {
            fleet.machines().forEach(machine -> spellings.put(machine.name(), machine.name()));
        }
        Set<String> machines = new TreeSet<>();
        for (Scenario.Named named : scenario.reconnecting().scripts()) {
            String name = spellings.get(named.name());
            if (name == null) {
                throw new FleetInvalid("%s: reconnectScripts names %s, which is not a machine of the fleet%s"
                        .formatted(named.place(), named.name(), Value.suggestion(named.name(), spellings.values())));
            }
            machines.add(name);
        }
        return machines;
    }

    /// A node loses its entitlement or its connection to Arc with the fact, unless its product needs neither.
    private List<ScenarioScript.Event> effectsOnNode(FileEvent event) {
        if (!(event.action() instanceof FileEvent.Change(FactChanges facts))) {
            return List.of();
        }
        List<Gate> closed =
                Eligibility.decide(machine(event).facts().with(facts.values())).decidingFirst();
        List<String> target = List.of(event.target());
        List<ScenarioScript.Event> effects = new ArrayList<>();
        if (facts.values().containsKey(Fact.LICENCE) && closed.contains(Gate.LICENCE)) {
            effects.add(scripted(event, target, Kind.LICENCE_ENDS, Map.of()));
        }
        if ("disconnected".equals(facts.values().get(Fact.ARC)) && closed.contains(Gate.ARC)) {
            effects.add(scripted(event, target, Kind.FAULT, Fault.ARC_DISCONNECTED, 0, Map.of()));
        }
        return effects;
    }

    private ScenarioScript.Event event(FileEvent event) {
        List<String> target = List.of(event.target());
        return switch (event.action()) {
            case FileEvent.Offline(boolean shutdown) ->
                scripted(event, target, shutdown ? Kind.SHUTDOWN : Kind.OFFLINE, Map.of());
            case FileEvent.WitnessOffline() -> scripted(event, nodesOf(event.target()), Kind.WITNESS_OFFLINE, Map.of());
            case FileEvent.DomainOffline() -> throw new IllegalStateException("The merge expands this event");
            case FileEvent.Restart() -> scripted(event, target, Kind.RESTART, Map.of());
            case FileEvent.Change(FactChanges facts) -> scripted(event, target, Kind.FACTS, facts.json());
            case FileEvent.Install(String kb) ->
                scripted(event, target, Kind.INSTALL, Map.of("kb", released(event, kb)));
            case FileEvent.Upgrade(String version) ->
                scripted(event, target, Kind.INSTALL, Map.of("kb", upgrade(event, version)));
            case FileEvent.Fault stated -> {
                Fault fault = choice(field(event, "fault", stated.name()), Fault.class);
                if ((event.to() != null || minutes(event) > 0) && !fault.isLasting()) {
                    throw invalid(event, "has a fault that strikes once; use at in place of from and to");
                }
                yield scripted(event, target, Kind.FAULT, fault, value(event, stated, fault), Map.of());
            }
        };
    }

    private static ScenarioScript.Event scripted(
            FileEvent event, List<String> machines, Kind kind, Map<String, Object> facts) {
        return scripted(event, machines, kind, null, 0, facts);
    }

    private static ScenarioScript.Event scripted(
            FileEvent event,
            List<String> machines,
            Kind kind,
            @Nullable Fault fault,
            int value,
            Map<String, Object> facts) {
        return new ScenarioScript.Event(
                at(event),
                trigger(event, FileEvent.Phase.RESTARTING),
                trigger(event, FileEvent.Phase.INSTALLING),
                event.to(),
                minutes(event),
                machines,
                kind,
                fault,
                value,
                facts);
    }

    private static int value(FileEvent event, FileEvent.Fault stated, Fault fault) {
        if (stated.step() != null) {
            if (fault != Fault.POWER_LOSS || stated.value() != null) {
                throw invalid(event, "has a step, which applies only to the fault power-loss, in place of value");
            }
            return choice(field(event, "step", stated.step()), Step.class).number();
        }
        if (stated.value() == null) {
            if (fault.needsValue()) {
                throw invalid(event, "has no value, which the fault " + NodeView.word(fault) + " needs");
            }
            return 0;
        }
        Value value = field(event, "value", stated.value().longValue());
        return switch (fault) {
            case REPORT_LOST, REPORT_DUPLICATED, REPORT_REORDERED -> value.integer(1, PER_CENT);
            case SLOW_NODE -> value.integer(PER_CENT, Integer.MAX_VALUE);
            case CLOCK_SKEW -> value.integer(Integer.MIN_VALUE, Integer.MAX_VALUE);
            case POWER_LOSS -> value.integer(0, Step.values().length);
            default -> value.integer(0, Integer.MAX_VALUE);
        };
    }

    private String released(FileEvent event, String kb) {
        String product = machine(event).facts().product();
        Release release = catalogue
                .find(product, kb)
                .filter(found -> found.releaseDate() != null)
                .orElseThrow(
                        () -> invalid(event, "installs " + kb + ", which the catalogue does not list for " + product));
        if (release.appears().isAfter(Optional.ofNullable(at(event)).orElse(scenario.start()))) {
            throw invalid(
                    event,
                    "may install " + kb + " before its release; use at with a time from " + release.appears() + " on");
        }
        return kb;
    }

    /// The update that the new version brings with it.
    private String upgrade(FileEvent event, String version) {
        Instant at = at(event);
        if (at == null) {
            throw invalid(event, "is an upgrade, which needs at in place of whenRestarting");
        }
        Machine machine = machine(event);
        try {
            FeatureUpgrade.check(new MachineEvent.Upgrade(at, machine.name(), version), machine);
        } catch (InvalidInput e) {
            throw invalid(event, "is impossible: " + e.violations().getFirst().detail());
        }
        return FeatureUpgrade.brings(catalogue.releases(machine.facts().product()).stream(), at)
                .orElseThrow(() -> invalid(event, "is an upgrade in a month that the catalogue does not have"))
                .kb();
    }

    private Machine machine(FileEvent event) {
        return fleet.machines().stream()
                .filter(machine -> machine.name().equals(event.target()))
                .findFirst()
                .orElseThrow();
    }

    private List<String> nodesOf(String name) {
        return fleet.clusters().stream()
                .filter(cluster -> cluster.name().equals(name))
                .findFirst()
                .orElseThrow()
                .nodes();
    }

    private static @Nullable Instant at(FileEvent event) {
        return event.start() instanceof FileEvent.At(Instant time) ? time : null;
    }

    private static @Nullable String trigger(FileEvent event, FileEvent.Phase phase) {
        return event.start() instanceof FileEvent.When when && when.phase() == phase ? when.machine() : null;
    }

    private static long minutes(FileEvent event) {
        return event.start() instanceof FileEvent.When when && when.lasts() != null
                ? when.lasts().toMinutes()
                : 0;
    }

    private static FleetInvalid invalid(FileEvent event, String what) {
        return place(event, "the event").invalid(what);
    }

    private static Value field(FileEvent event, String name, Object content) {
        return new Value.Scalar(place(event, name), content);
    }

    private static Location place(FileEvent event, String what) {
        return new Location(
                event.place().file(), Objects.requireNonNull(event.place().line()), what);
    }

    private static <E extends Enum<E>> E choice(Value value, Class<E> type) {
        List<E> constants = List.of(type.getEnumConstants());
        List<String> words = constants.stream().map(NodeView::word).toList();
        // These words are hard to guess, so the error lists them all.
        return constants.get(words.indexOf(value.choice(words, words.size())));
    }
}
