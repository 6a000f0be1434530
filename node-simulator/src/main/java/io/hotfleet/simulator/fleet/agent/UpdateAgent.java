package io.hotfleet.simulator.fleet.agent;

import static java.util.stream.Collectors.partitioningBy;
import static java.util.stream.Collectors.toSet;

import io.hotfleet.domain.simulation.Downtime;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.node.memory.MemoryView;
import io.hotfleet.node.memory.MemoryView.Counters;
import io.hotfleet.node.protocol.UpdateCommand;
import io.hotfleet.node.protocol.UpdateReport;
import io.hotfleet.node.workflow.Fault;
import io.hotfleet.node.workflow.Node;
import io.hotfleet.node.workflow.NodeState;
import io.hotfleet.node.workflow.Offer.SignatureCheck;
import io.hotfleet.planner.simulation.AgentAnswer;
import io.hotfleet.rest.FleetId;
import io.hotfleet.rest.ProblemException;
import io.hotfleet.rest.ProblemType;
import io.hotfleet.rest.client.CallRefused;
import io.hotfleet.simulator.client.LiveFeed;
import io.hotfleet.simulator.client.LiveFeed.CommandPage;
import io.hotfleet.simulator.client.LiveFeed.Halted;
import io.hotfleet.simulator.client.LiveFeed.Taken;
import io.hotfleet.simulator.fleet.AttachedFleets;
import io.hotfleet.simulator.fleet.FleetService;
import io.hotfleet.simulator.fleet.FleetService.Present;
import io.hotfleet.simulator.fleet.SimulatedFleet;
import io.hotfleet.simulator.fleet.SimulatedFleet.Place;
import io.hotfleet.simulator.fleet.agent.LossyChannel.Arrival;
import io.hotfleet.simulator.fleet.node.InputLog;
import io.hotfleet.simulator.fleet.node.InputLog.Key;
import io.hotfleet.simulator.fleet.node.InputLog.Logged;
import io.hotfleet.simulator.fleet.node.InputLog.Unreported;
import io.hotfleet.simulator.fleet.node.NodeCache;
import io.hotfleet.simulator.fleet.sharding.Shard;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.eclipse.microprofile.rest.client.inject.RestClient;

/// Where live fleets meet patch-service: commands go into the nodes' logs, answers go back as reports.
///
/// What is open there is what is done here: every exchange takes all open commands, gives each to its node once, and
/// lets the node say how far it is. So nothing needs to be remembered of an exchange that failed, a report that was
/// lost, or a process that ended in between.
@ApplicationScoped
class UpdateAgent {
    private static final int PAGES_MAX = 100;

    private final FleetService fleets;
    private final NodeCache nodes;
    private final InputLog log;
    private final LiveFeed feed;
    private final UnpromptedReports unprompted;
    private final AttachedFleets attached;
    private final NodeWatch watch;
    private final CommandInputs inputs;
    /// What is on its way when the process ends is lost, as it would be.
    private final Map<Way, LossyChannel> channels = new ConcurrentHashMap<>();

    UpdateAgent(
            FleetService fleets,
            NodeCache nodes,
            InputLog log,
            @RestClient LiveFeed feed,
            UnpromptedReports unprompted,
            AttachedFleets attached,
            NodeWatch watch,
            CommandInputs inputs) {
        this.watch = watch;
        this.inputs = inputs;
        this.attached = attached;
        this.unprompted = unprompted;
        this.fleets = fleets;
        this.nodes = nodes;
        this.log = log;
        this.feed = feed;
    }

    /// What one exchange did.
    ///
    /// @param open commands that patch-service waits for, to nodes of the share
    /// @param unreachable of these, commands whose node is cut off or not of this fleet
    /// @param sent reports that the nodes sent, arrived or not
    record Exchange(int open, int unreachable, int sent, int applied, int stale) {}

    /// A node as the agent sees it at one moment.
    /// @param atSeconds when the answer became true
    private record Observation(
            ReportDraft answer, long atSeconds, Map<Fault, Integer> faults, String vbs, Counters memory) {}

    /// What all answers of one exchange share.
    private record Reply(LossyChannel channel, Halted halted, boolean isPaced) {}

    private record Way(long fleet, int share) {}

    /// Decides which nodes take part in an exchange.
    interface Attention {

        Attention ALL = new Attention() {
            @Override
            public void begin(List<UpdateCommand> open, List<Unreported> inputs) {}

            @Override
            public boolean hears(String node) {
                return true;
            }
        };

        /// Called before any node answers. It may send reports of its own.
        void begin(List<UpdateCommand> open, List<Unreported> inputs);

        boolean hears(String node);

        /// Whether the node may have anything to do at the present.
        default boolean isDue(String node) {
            return true;
        }
    }

    /// @param share the nodes that exchange; whoever else holds one of them at the same moment does no harm
    Exchange exchange(FleetId fleet, Shard share) {
        Present present = fleets.require(fleet);
        if (!fleets.isAttached(fleet)) {
            return exchange(present, share, Attention.ALL, () -> {});
        }
        NodeWatch.Turn turn = watch.turn(present, share);
        Exchange done = exchange(present, share, turn, () -> {});
        turn.end();
        return done;
    }

    /// @param events adds those of a scenario that happen at the present
    Exchange exchange(Present present, Shard share, Attention attention, Runnable events) {
        FleetId fleet = present.fleet().id();
        FleetId there = present.fleet()
                .patchFleet()
                .orElseThrow(() -> new ProblemException(
                        ProblemType.NOT_CONNECTED,
                        "Fleet '" + fleet + "' has no `patchFleet`, so it receives no commands from patch-service"));
        LossyChannel channel = channels.computeIfAbsent(
                new Way(present.fleet().number(), share.ordinal()),
                _ -> new LossyChannel(present.fleet().seed()));
        synchronized (channel) {
            try {
                List<UpdateCommand> all = open(there);
                List<UpdateCommand> open = new ArrayList<>(all.stream()
                        .filter(command -> share.has(present.fleet().number(), command.machine()))
                        .toList());
                if (!open.stream().allMatch(command -> knowsRelease(present, command))
                        && attached.addNewReleases(fleet)) {
                    events.run();
                    // The next exchange has the fleet's new definition.
                    return new Exchange(open.size(), 0, 0, 0, 0);
                }
                Halted halted = all.isEmpty() ? Halted.NONE : inputs.agreed(present, feed.halted(there));
                Reply reply = new Reply(channel, halted, attention != Attention.ALL);
                if (present.fleet().script().isPresent()) {
                    open.removeAll(catchUp(present, share, all, attention, reply));
                    deliver(there, channel.arrive().prompt());
                } else {
                    open.forEach(command -> present.fleet()
                            .find(command.machine())
                            .ifPresent(place -> inputs.checkAgain(present, place, command, reply.halted())));
                }
                events.run();
                int unreachable = 0;
                // A report that has its number goes first, or a later one would make it stale. The others go last,
                // so that a crash follows the installation that caused it.
                List<Unreported> waiting = unprompted.waiting(present, share);
                Map<Boolean, List<Unreported>> byNumbered =
                        waiting.stream().collect(partitioningBy(input -> input.reportSeq() != null));
                int sent = unprompted.send(present, there, byNumbered.get(true));
                attention.begin(open, waiting);
                for (UpdateCommand command : open) {
                    Optional<Place> place = present.fleet().find(command.machine());
                    if (place.isEmpty() || !attention.hears(command.machine()) || isCutOff(present, place.get())) {
                        unreachable++;
                    } else if (command.at().getEpochSecond() <= present.nowSeconds()) {
                        sent += report(
                                present,
                                place.get(),
                                command,
                                observation(present, place.get(), command, reply),
                                channel);
                    }
                }
                Arrival arrival = channel.arrive();
                Taken taken = deliver(there, arrival.prompt()).plus(deliver(there, arrival.overtaken()));
                sent += unprompted.send(present, there, byNumbered.get(false));
                return new Exchange(open.size(), unreachable, sent, taken.applied(), taken.stale());
            } catch (CallRefused e) {
                throw new ProblemException(ProblemType.PATCH_SERVICE_REFUSED, e.getMessage());
            }
        }
    }

    /// All that is not answered yet.
    private List<UpdateCommand> open(FleetId there) {
        List<UpdateCommand> all = new ArrayList<>();
        String after = null;
        for (int i = 0; i < PAGES_MAX; i++) {
            CommandPage page = feed.open(there, after);
            all.addAll(page.items());
            if (page.items().size() < LiveFeed.PAGE) {
                return all;
            }
            after = page.next();
        }
        throw new IllegalStateException(
                "patch-service lists more than " + PAGES_MAX * LiveFeed.PAGE + " open commands");
    }

    /// Does what the agents of a scenario have done before the present minute's events. The scheduler issued the new
    /// commands at the end of the last step, so they begin then, as they do in memory. Returns those that were
    /// refused and need no further answer.
    private Set<UpdateCommand> catchUp(
            Present present, Shard share, List<UpdateCommand> all, Attention attention, Reply reply) {
        Present before = new Present(present.fleet(), present.nowSeconds() - Minutes.seconds(1));
        Set<UpdateCommand> answered = new HashSet<>();
        for (UpdateCommand command : all) {
            boolean isOwn = share.has(present.fleet().number(), command.machine());
            Place place = present.fleet().find(command.machine()).orElse(null);
            // A reconnect script is logged when it ends, which is in the present minute at the earliest.
            if (place == null
                    || command.reconnects()
                    || !(isOwn || present.fleet().isShared(place.node()))
                    || !knowsRelease(present, command)) {
                continue;
            }
            boolean isNew = command.at().equals(before.now());
            if (isNew && !isOwn) {
                inputs.take(before, place, command, reply.halted(), true);
            } else if (isNew) {
                Optional<AgentAnswer> refusal = inputs.take(before, place, command, reply.halted(), true)
                        .filter(_ -> inputs.taken(before, command).isEmpty());
                Observation first = plain(before, place, ReportDraft.of(refusal.orElse(AgentAnswer.STARTED)));
                report(before, place, command, first, reply.channel());
                if (refusal.isPresent() && !LossyChannel.losesReports(first.faults())) {
                    answered.add(command);
                }
            }
            if (command.restart() && (isNew || attention.isDue(place.node()))) {
                inputs.checkAgain(present, place, command, reply.halted());
            }
        }
        return answered;
    }

    private static boolean knowsRelease(Present present, UpdateCommand command) {
        SimulatedFleet fleet = present.fleet();
        return command.kb() == null
                || command.onlyOthers()
                || fleet.find(command.machine())
                        .map(place -> fleet.releases()
                                .find(place.product(), command.kb())
                                .isPresent())
                        .orElse(true);
    }

    private boolean isCutOff(Present present, Place place) {
        return nodes.now(present, place, Node::faults).containsKey(Fault.PARTITION);
    }

    /// @return 1 if the node had something new to say
    private int report(
            Present present, Place place, UpdateCommand command, Observation observation, LossyChannel channel) {
        ReportDraft answer = observation.answer();
        String told = command.id() + " " + answer.outcome() + " " + answer.state();
        OptionalInt seq = log.nextReport(new Key(present.fleet().number(), place.node()), told, answer.hasEnded());
        if (seq.isEmpty()) {
            return 0;
        }
        long skewed = observation.atSeconds() + observation.faults().getOrDefault(Fault.CLOCK_SKEW, 0);
        UpdateReport report = new UpdateReport(
                place.node(),
                seq.getAsInt(),
                Instant.ofEpochSecond(skewed),
                command.id(),
                command.kb(),
                answer.outcome(),
                answer.state(),
                answer.installSeconds(),
                ReportDraft.downSeconds(present, observation.atSeconds(), answer.downSeconds()),
                observation.vbs(),
                observation.memory().hooks(),
                observation.memory().patchKib(),
                observation.memory().retainedKib(),
                null,
                answer.hasEnded() ? otherResults(present, place, command) : List.of(),
                answer.code());
        if (present.fleet().script().isPresent()) {
            long since = nodes.now(present, place, node -> node.state().sinceSeconds());
            channel.sendInStep(report, observation.faults(), present.nowSeconds(), since);
        } else {
            channel.send(report, observation.faults());
        }
        return 1;
    }

    private List<UpdateReport.OtherReport> otherResults(Present present, Place place, UpdateCommand command) {
        return command.others().stream()
                .map(kb -> new UpdateReport.OtherReport(
                        kb, nodes.now(present, place, node -> node.journal().hasOther(kb) ? "INSTALLED" : "DEFERRED")))
                .toList();
    }

    private Observation plain(Present present, Place place, ReportDraft answer) {
        return nodes.now(
                present,
                place,
                node -> new Observation(
                        answer,
                        present.nowSeconds(),
                        node.faults(),
                        node.state() instanceof NodeState.Restarting ? null : ReportDraft.vbs(node),
                        MemoryView.counters(node.memory())));
    }

    private Observation observation(Present present, Place place, UpdateCommand command, Reply reply) {
        if (!knowsRelease(present, command)) {
            return plain(present, place, ReportDraft.failed("release-unknown"));
        }
        if (wouldRemoveAnother(present, place, command)) {
            return plain(present, place, ReportDraft.failed("other-hotpatch-installed"));
        }
        Optional<AgentAnswer> refusal = inputs.take(present, place, command, reply.halted(), reply.isPaced());
        if (refusal.isPresent()) {
            return plain(present, place, ReportDraft.of(refusal.get()));
        }
        Optional<Logged> taken = inputs.taken(present, command);
        return nodes.now(present, place, node -> {
            ReportDraft answer = taken.map(logged ->
                            ReportDraft.of(command, logged.atSeconds(), node, isPresent(present, place, command, node)))
                    .map(draft -> command.removesCumulative()
                            ? draft.ofCumulativeRemoval(
                                    command.kb(),
                                    present.fleet()
                                            .releases()
                                            .require(
                                                    place.product(),
                                                    node.installation().newest()))
                            : draft)
                    .orElseThrow();
            boolean down = node.state() instanceof NodeState.Restarting;
            String vbs = down ? null : ReportDraft.vbs(node);
            // patch-service counts the downtime back from the report's time.
            long at = taken.filter(_ -> answer.downSeconds() > 0)
                    .flatMap(logged -> ReportDraft.restart(node, logged.atSeconds()))
                    .map(Downtime::toSeconds)
                    .orElse(present.nowSeconds());
            return new Observation(answer, at, node.faults(), vbs, MemoryView.counters(node.memory()));
        });
    }

    /// A withdrawal removes whatever hotpatch the node has, and somebody may have given it another one by hand.
    private boolean wouldRemoveAnother(Present present, Place place, UpdateCommand command) {
        return command.uninstalls()
                && !command.removesCumulative()
                && nodes.now(present, place, node -> {
                    String newest = node.installation().newest();
                    return !newest.equals(command.kb())
                            && !newest.equals(node.installation().release());
                });
    }

    private static boolean isPresent(Present present, Place place, UpdateCommand command, Node node) {
        if (command.onlyOthers()) {
            return node.journal().hasOther(command.kb());
        }
        return command.kb() != null
                && present.fleet()
                        .releases()
                        .offer(place.product(), command.kb(), SignatureCheck.INTACT)
                        .isIn(node.running());
    }

    private Taken deliver(FleetId there, List<UpdateReport> arriving) {
        Taken all = Taken.NONE;
        for (int i = 0; i < arriving.size(); i += LiveFeed.REPORTS_MAX) {
            int end = Math.min(arriving.size(), i + LiveFeed.REPORTS_MAX);
            all = all.plus(handOver(there, arriving.subList(i, end)));
        }
        return all;
    }

    /// While two simulators hold a node, the second one to answer a command is refused, and with it its whole batch.
    /// What is answered by now is left away then, and the rest sent again.
    private Taken handOver(FleetId there, List<UpdateReport> reports) {
        try {
            return reports.isEmpty() ? Taken.NONE : feed.report(there, reports);
        } catch (CallRefused e) {
            Set<Long> open = open(there).stream().map(UpdateCommand::id).collect(toSet());
            List<UpdateReport> left = reports.stream()
                    .filter(report -> open.contains(report.command()))
                    .toList();
            if (left.size() == reports.size()) {
                throw e;
            }
            int answered = reports.size() - left.size();
            return new Taken(answered, 0, answered).plus(handOver(there, left));
        }
    }
}
