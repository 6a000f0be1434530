package io.hotfleet.simulator.fleet.agent;

import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.inventory.FactChanges;
import io.hotfleet.node.protocol.UpdateReport;
import io.hotfleet.node.workflow.NodeState;
import io.hotfleet.planner.simulation.FleetDowntimes;
import io.hotfleet.planner.simulation.Hosting;
import io.hotfleet.planner.simulation.UpdateWork;
import io.hotfleet.rehearsal.scenario.ScenarioScript.Event;
import io.hotfleet.rehearsal.scenario.ScenarioScript.Kind;
import io.hotfleet.rehearsal.scenario.ScenarioScript.Occurrence;
import io.hotfleet.simulator.client.LiveFeed;
import io.hotfleet.simulator.fleet.FleetService.Present;
import io.hotfleet.simulator.fleet.ScenarioProgress;
import io.hotfleet.simulator.fleet.node.FactInputs;
import io.hotfleet.simulator.fleet.node.InputForm;
import io.hotfleet.simulator.fleet.node.InputLog;
import io.hotfleet.simulator.fleet.sharding.Shard;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.eclipse.microprofile.rest.client.inject.RestClient;
import org.jspecify.annotations.NullMarked;

/// Carries out the events of a scenario when their time has come. An event becomes an input in the logs of its nodes,
/// under a key, so carrying it out again changes nothing.
@NullMarked
@ApplicationScoped
class ScriptedEvents {

    private final ScenarioProgress scenario;
    private final InputLog log;
    private final NodeFacts facts;
    private final LiveFeed feed;
    private final GuestPower guests;

    ScriptedEvents(
            ScenarioProgress scenario, InputLog log, NodeFacts facts, GuestPower guests, @RestClient LiveFeed feed) {
        this.guests = guests;
        this.scenario = scenario;
        this.log = log;
        this.facts = facts;
        this.feed = feed;
    }

    /// The beginning or the end of an event.
    private record Moment(long atSeconds, boolean begins, Occurrence occurrence) {}

    /// Carries out what has happened to a share's nodes after `sinceSeconds`.
    void carryOut(Present present, Shard share, long sinceSeconds) {
        long fleet = present.fleet().number();
        for (Moment moment : moments(present)) {
            if (moment.atSeconds() <= sinceSeconds || moment.atSeconds() > present.nowSeconds()) {
                continue;
            }
            Event event = moment.occurrence().event();
            List<String> own = event.machines().stream()
                    .filter(node -> share.has(fleet, node))
                    .toList();
            List<InputForm> inputs = moment.begins() ? beginning(event) : ending(event);
            for (int i = 0; i < inputs.size(); i++) {
                String key = "scenario event %d %s %d"
                        .formatted(moment.occurrence().number(), moment.begins() ? "begins" : "ends", i);
                for (String node : event.machines()) {
                    if (share.has(fleet, node) || present.fleet().isShared(node)) {
                        append(present, node, moment.atSeconds(), inputs.get(i), key);
                    }
                }
            }
            if (event.kind() == Kind.FACTS
                    && moment.begins()
                    && !event.declaredFacts().isEmpty()) {
                facts.change(present, own, event.declaredFacts());
            } else if (event.kind() == Kind.WITNESS_OFFLINE
                    && own.contains(event.machines().getFirst())) {
                reportWitness(present, event.machines().getFirst(), moment.atSeconds());
            }
        }
    }

    private void append(Present present, String node, long atSeconds, InputForm input, String key) {
        InputForm paced = input;
        if (input.type() == InputForm.Type.OFFER) {
            Release release = present.fleet()
                    .releases()
                    .require(present.fleet().find(node).orElseThrow().product(), input.kb());
            paced = input.taking(
                    present.fleet().durations().of(node, UpdateWork.byHand(release, !release.patchesInMemory())));
            scenario.installing(present, node, atSeconds);
        }
        log.append(new InputLog.Key(present.fleet().number(), node), atSeconds, paced, key, true);
    }

    /// Reports the witnesses that have gone down or come up with their hosts after `sinceSeconds`.
    void reportHostedWitnesses(Present present, Shard share, long sinceSeconds) {
        FleetDowntimes downtimes = guests.downtimes(present, present.fleet().hosts());
        for (Hosting hosting : present.fleet().hosts()) {
            for (List<String> cluster : hosting.witnessed()) {
                if (share.has(present.fleet().number(), cluster.getFirst())) {
                    GuestPower.edges(downtimes.stops(hosting)).stream()
                            .filter(at -> at > sinceSeconds && at <= present.nowSeconds())
                            .forEach(at -> reportWitness(present, cluster.getFirst(), at));
                }
            }
        }
    }

    /// When the next event begins or ends, as far as that is known.
    long next(Present present) {
        return moments(present).stream()
                .mapToLong(Moment::atSeconds)
                .filter(at -> at > present.nowSeconds())
                .min()
                .orElse(NodeState.NEVER);
    }

    private void reportWitness(Present present, String node, long atSeconds) {
        boolean isDown =
                guests.downtimes(present, present.fleet().hosts()).lacksWitness(node, Minutes.notBefore(atSeconds));
        String code = isDown ? "WITNESS_OFFLINE" : "WITNESS_ONLINE";
        int seq = log.nextReport(new InputLog.Key(present.fleet().number(), node), code, true)
                .orElseThrow();
        feed.report(
                present.fleet().id(),
                List.of(UpdateReport.notice(
                        node, seq, Instant.ofEpochSecond(atSeconds), UpdateReport.Outcome.PROGRESS, null, code)));
    }

    /// In order of time, and ends before beginnings.
    private List<Moment> moments(Present present) {
        return scenario.scheduled(present).stream()
                .flatMap(one ->
                        Stream.of(new Moment(one.fromSeconds(), true, one), new Moment(one.toSeconds(), false, one)))
                .sorted(Comparator.comparingLong(Moment::atSeconds).thenComparing(Moment::begins))
                .toList();
    }

    private static List<InputForm> beginning(Event event) {
        return switch (event.kind()) {
            case OFFLINE -> List.of(InputForm.of(InputForm.Type.OFFLINE));
            case SHUTDOWN -> List.of(InputForm.of(InputForm.Type.SHUTDOWN));
            case RESTART -> List.of(InputForm.of(InputForm.Type.RESTART));
            case FAULT -> List.of(InputForm.fault(event.fault(), event.value()));
            case HEAL -> List.of(InputForm.heal(event.fault()));
            case INSTALL -> List.of(InputForm.offer(event.installedKb()));
            case LICENCE_ENDS -> List.of(InputForm.of(InputForm.Type.ENTITLEMENT));
            case FACTS -> FactInputs.of(FactChanges.fromJson(event.facts()).values());
            case WITNESS_OFFLINE -> List.of();
        };
    }

    private static List<InputForm> ending(Event event) {
        return switch (event.kind()) {
            case OFFLINE, SHUTDOWN -> List.of(InputForm.of(InputForm.Type.ONLINE));
            case FAULT -> List.of(InputForm.heal(event.fault()));
            case RESTART, HEAL, INSTALL, FACTS, WITNESS_OFFLINE, LICENCE_ENDS -> List.of();
        };
    }
}
