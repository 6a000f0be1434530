package io.hotfleet.simulator.fleet.agent;

import io.hotfleet.domain.eligibility.Fact;
import io.hotfleet.domain.simulation.Downtime;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.inventory.FactChanges;
import io.hotfleet.node.protocol.UpdateCommand;
import io.hotfleet.node.protocol.UpdateReport;
import io.hotfleet.node.protocol.UpdateReport.Outcome;
import io.hotfleet.node.signal.FaultPeriod;
import io.hotfleet.node.workflow.Fault;
import io.hotfleet.node.workflow.Node;
import io.hotfleet.node.workflow.NodeState;
import io.hotfleet.planner.machine.ReportMeaning;
import io.hotfleet.planner.round.NextChange;
import io.hotfleet.rest.client.CallRefused;
import io.hotfleet.simulator.client.Batches;
import io.hotfleet.simulator.client.LiveFeed;
import io.hotfleet.simulator.fleet.FleetService.Present;
import io.hotfleet.simulator.fleet.ScenarioProgress;
import io.hotfleet.simulator.fleet.SimulatedFleet.Place;
import io.hotfleet.simulator.fleet.node.InputForm;
import io.hotfleet.simulator.fleet.node.InputLog;
import io.hotfleet.simulator.fleet.node.InputLog.Unreported;
import io.hotfleet.simulator.fleet.node.NodeCache;
import io.hotfleet.simulator.fleet.sharding.Shard;
import io.quarkus.logging.Log;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.eclipse.microprofile.rest.client.inject.RestClient;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Looks at the nodes of an attached fleet to which something has happened, and reports what no command asks about:
/// their [Presence], their VBS, their cluster membership and their connection to Arc. The other nodes cost nothing.
@NullMarked
@ApplicationScoped
class NodeWatch {

    private static final long MINUTE_SECONDS = 60;

    private final NodeCache nodes;
    private final NodeLinks links;
    private final InputLog log;
    private final NodeFacts facts;
    private final ScenarioProgress scenario;
    private final LiveFeed feed;

    NodeWatch(
            NodeCache nodes,
            NodeLinks links,
            InputLog log,
            NodeFacts facts,
            ScenarioProgress scenario,
            @RestClient LiveFeed feed) {
        this.nodes = nodes;
        this.links = links;
        this.log = log;
        this.facts = facts;
        this.scenario = scenario;
        this.feed = feed;
    }

    Turn turn(Present present, Shard share) {
        return new Turn(present, share);
    }

    /// One exchange of one share.
    final class Turn implements UpdateAgent.Attention {

        private final Present present;
        private final long fleet;
        private final Map<String, Long> due;
        private final Map<String, NodeLinks.Link> awake = new TreeMap<>();
        private final Set<String> commanded = new HashSet<>();
        private final List<UpdateReport> reports = new ArrayList<>();

        private Turn(Present present, Shard share) {
            this.present = present;
            this.fleet = present.fleet().number();
            this.due = links.due(fleet);
            due.keySet()
                    .removeIf(node -> !share.has(fleet, node)
                            || present.fleet().find(node).isEmpty());
        }

        @Override
        public void begin(List<UpdateCommand> open, List<Unreported> inputs) {
            open.forEach(command -> commanded.add(command.machine()));
            SortedSet<String> names = new TreeSet<>(commanded);
            names.addAll(due.keySet());
            names.removeIf(node -> !isDue(node));
            // A node that is due only later, for a crash or to free old code, still hears a new command.
            names.addAll(links.silentAbout(fleet, open));
            open.stream()
                    .filter(command -> command.at().getEpochSecond() >= present.nowSeconds() - MINUTE_SECONDS)
                    .forEach(command -> names.add(command.machine()));
            inputs.forEach(input -> names.add(input.key().node()));
            names.removeIf(node -> present.fleet().find(node).isEmpty());
            Map<String, List<InputForm>> fresh = inputs.stream()
                    .collect(Collectors.groupingBy(
                            input -> input.key().node(),
                            Collectors.mapping(input -> input.logged().input(), Collectors.toList())));
            Map<String, NodeLinks.Link> before = links.wake(fleet, names, present.nowSeconds());
            if (!before.isEmpty()) {
                // During a takeover, the other simulator may have reported downtimes that it has only just begun.
                log.catchUp(fleet);
            }
            before.forEach((name, link) -> awake.put(
                    name,
                    nodes.now(
                            present,
                            place(name),
                            node -> look(name, node, link, fresh.getOrDefault(name, List.of())))));
            Batches.of(reports, LiveFeed.REPORTS_MAX).forEach(this::deliver);
            awake.forEach((name, link) -> {
                if (!link.equals(before.get(name))) {
                    links.save(fleet, name, link);
                }
            });
        }

        @Override
        public boolean hears(String node) {
            NodeLinks.Link link = awake.get(node);
            return link != null && !link.presence().away();
        }

        @Override
        public boolean isDue(String node) {
            return due.getOrDefault(node, 0L) <= present.nowSeconds();
        }

        /// Returns when one of the share's nodes has something to do next.
        long end() {
            awake.forEach(this::reportMembership);
            Map<String, Long> next = new TreeMap<>();
            awake.forEach(
                    (name, link) -> next.put(name, nodes.now(present, place(name), node -> next(name, node, link))));
            links.sleep(fleet, next);
            due.putAll(next);
            return due.values().stream()
                    .filter(at -> at != 0)
                    .min(Long::compare)
                    .orElse(NodeState.NEVER);
        }

        /// After the results, so that a stopped Cluster service follows the installation that caused it.
        private void reportMembership(String name, NodeLinks.Link link) {
            boolean outside = nodes.now(present, place(name), this::isOutside);
            if (!link.presence().away() && outside != link.outside()) {
                String state = outside ? ReportMeaning.OUTSIDE_CLUSTER : ReportMeaning.REPORTING;
                UpdateReport report = nodes.now(
                        present,
                        place(name),
                        node -> NodePresence.state(Outcome.PROGRESS, state, name, number(name), present.now(), node));
                deliver(List.of(report));
                links.save(fleet, name, new NodeLinks.Link(link.presence(), link.vbs(), outside));
            }
        }

        private boolean isOutside(Node node) {
            return FaultPeriod.absences(node).stream()
                    .anyMatch(down -> down.reason() == Downtime.Reason.CLUSTER_SERVICE
                            && down.fromSeconds() <= present.nowSeconds()
                            && present.nowSeconds() < down.toSeconds());
        }

        private NodeLinks.Link look(String name, Node node, NodeLinks.Link link, List<InputForm> inputs) {
            Presence.News news = link.presence()
                    .since(
                            node.journal().downtimes(),
                            node.faults().containsKey(Fault.PARTITION),
                            present.nowSeconds());
            for (Presence.Change change : news.changes()) {
                Instant at = Instant.ofEpochSecond(change.atSeconds());
                reports.add(
                        change.cause() == null
                                ? NodePresence.online(name, number(name), at, node)
                                : UpdateReport.notice(name, number(name), at, Outcome.OFFLINE, change.cause(), null));
            }
            if (news.after().away()) {
                return new NodeLinks.Link(news.after(), link.vbs(), link.outside());
            }

            if (inputs.stream().anyMatch(input -> input.concerns(Fault.ARC_DISCONNECTED))) {
                change(
                        name,
                        Fact.ARC,
                        node.faults().containsKey(Fault.ARC_DISCONNECTED) ? "disconnected" : "connected");
            }
            String vbs = ReportDraft.vbs(node);
            String known = Objects.requireNonNullElse(
                    link.vbs(), present.fleet().firstVbs(place(name)).fact());
            // After VBS is switched on, licensing-service may have what a file has declared in advance.
            if (vbs.equals(known)
                    && inputs.stream().noneMatch(input -> input.type() == InputForm.Type.VBS && input.on())) {
                if (news.changes().isEmpty() && !commanded.contains(name) && due.containsKey(name)) {
                    // It may have freed old code.
                    state(Outcome.PROGRESS, null, name, node);
                }
                return new NodeLinks.Link(news.after(), link.vbs(), link.outside());
            }
            change(name, Fact.VBS, vbs);
            if (!node.installation().newest().equals(node.installation().release())) {
                // Its hotpatch may have gone or returned with VBS.
                state(Outcome.ONLINE, "present", name, node);
            } else if (news.changes().isEmpty()) {
                state(Outcome.ONLINE, null, name, node);
            }
            return new NodeLinks.Link(news.after(), vbs, link.outside());
        }

        private void state(Outcome outcome, @Nullable String statement, String name, Node node) {
            reports.add(NodePresence.state(outcome, statement, name, number(name), present.now(), node));
        }

        /// Returns 0 if only an input or a command can change the node.
        private long next(String name, Node node, NodeLinks.Link link) {
            node.journal().downtimes().stream()
                    .filter(down -> down.reason().isRestart())
                    .findFirst()
                    .ifPresent(first -> scenario.restarted(present, name, first.fromSeconds()));
            long now = present.nowSeconds();
            if (node.state() instanceof NodeState.Restarting && !link.presence().away()) {
                // Its command has only just taken it down.
                return now + 1;
            }
            if (ReportDraft.isUnderWay(node.state()) || node.willCrash()) {
                return node.nextDueSeconds();
            }
            boolean mayBeLost = commanded.contains(name) && LossyChannel.losesReports(node.faults());
            // The result is repeated, with pauses that double.
            return mayBeLost && present.fleet().script().isPresent()
                    ? now + Math.max(MINUTE_SECONDS, now - node.state().sinceSeconds())
                    : nextQuietChange(node);
        }

        /// When the node leaves its cluster, or has freed old code. A scenario reports the latter once a day, in a step
        /// that it takes anyway.
        private long nextQuietChange(Node node) {
            long freed = Minutes.notBefore(node.memory().nextReleaseSeconds());
            long reported = present.fleet()
                    .script()
                    .map(script -> Math.min(NextChange.dailyVerdict(freed - 1), Minutes.of(script.until())))
                    .orElse(freed);
            return Stream.concat(
                            Stream.of(Minutes.seconds(reported)).filter(_ -> freed < Minutes.NEVER),
                            FaultPeriod.absences(node).stream().map(Downtime::fromSeconds))
                    .filter(at -> at > present.nowSeconds())
                    .min(Long::compare)
                    .orElse(0L);
        }

        private void change(String node, Fact fact, String value) {
            facts.change(present, List.of(node), new FactChanges(Map.of(fact, value)));
        }

        private void deliver(List<UpdateReport> batch) {
            try {
                feed.report(present.fleet().id(), batch);
            } catch (CallRefused refused) {
                if (batch.size() == 1) {
                    Log.warnf(
                            "patch-service rejected a report of %s: %s",
                            batch.getFirst().machine(), refused.getMessage());
                } else {
                    Batches.of(batch, (batch.size() + 1) / 2).forEach(this::deliver);
                }
            }
        }

        private int number(String node) {
            return log.nextReport(new InputLog.Key(fleet, node), "presence", true)
                    .orElseThrow();
        }

        private Place place(String node) {
            return present.fleet().find(node).orElseThrow();
        }
    }
}
