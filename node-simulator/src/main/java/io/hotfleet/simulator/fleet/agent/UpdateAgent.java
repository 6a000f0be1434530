package io.hotfleet.simulator.fleet.agent;

import static java.util.stream.Collectors.partitioningBy;
import static java.util.stream.Collectors.toSet;

import io.hotfleet.domain.simulation.Downtime;
import io.hotfleet.node.memory.MemoryView;
import io.hotfleet.node.memory.MemoryView.Counters;
import io.hotfleet.node.protocol.UpdateCommand;
import io.hotfleet.node.protocol.UpdateReport;
import io.hotfleet.node.workflow.Fault;
import io.hotfleet.node.workflow.Node;
import io.hotfleet.node.workflow.NodeState;
import io.hotfleet.node.workflow.Offer.SignatureCheck;
import io.hotfleet.rest.FleetId;
import io.hotfleet.rest.ProblemException;
import io.hotfleet.rest.ProblemType;
import io.hotfleet.rest.client.CallRefused;
import io.hotfleet.simulator.client.LiveFeed;
import io.hotfleet.simulator.client.LiveFeed.CommandPage;
import io.hotfleet.simulator.client.LiveFeed.Taken;
import io.hotfleet.simulator.fleet.AttachedFleets;
import io.hotfleet.simulator.fleet.FleetService;
import io.hotfleet.simulator.fleet.FleetService.Present;
import io.hotfleet.simulator.fleet.SimulatedFleet;
import io.hotfleet.simulator.fleet.SimulatedFleet.Place;
import io.hotfleet.simulator.fleet.agent.LossyChannel.Arrival;
import io.hotfleet.simulator.fleet.node.InputForm;
import io.hotfleet.simulator.fleet.node.InputLog;
import io.hotfleet.simulator.fleet.node.InputLog.Key;
import io.hotfleet.simulator.fleet.node.InputLog.Logged;
import io.hotfleet.simulator.fleet.node.InputLog.Unreported;
import io.hotfleet.simulator.fleet.node.NodeCache;
import io.hotfleet.simulator.fleet.sharding.Shard;
import io.hotfleet.simulator.packages.FleetPackages;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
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
    private final FleetPackages packages;
    private final UnpromptedReports unprompted;
    private final AttachedFleets attached;
    private final NodeWatch watch;
    private final RestartChecks checks;
    /// What is on its way when the process ends is lost, as it would be.
    private final Map<Way, LossyChannel> channels = new ConcurrentHashMap<>();

    UpdateAgent(
            FleetService fleets,
            NodeCache nodes,
            InputLog log,
            @RestClient LiveFeed feed,
            FleetPackages packages,
            UnpromptedReports unprompted,
            AttachedFleets attached,
            NodeWatch watch,
            RestartChecks checks) {
        this.watch = watch;
        this.checks = checks;
        this.attached = attached;
        this.unprompted = unprompted;
        this.fleets = fleets;
        this.nodes = nodes;
        this.log = log;
        this.feed = feed;
        this.packages = packages;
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
    }

    /// @param share the nodes that exchange; whoever else holds one of them at the same moment does no harm
    Exchange exchange(FleetId fleet, Shard share) {
        Present present = fleets.require(fleet);
        if (!fleets.isAttached(fleet)) {
            return exchange(present, share, Attention.ALL);
        }
        NodeWatch.Turn turn = watch.turn(present, share);
        Exchange done = exchange(present, share, turn);
        turn.end();
        return done;
    }

    Exchange exchange(Present present, Shard share, Attention attention) {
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
                List<UpdateCommand> open = open(there, present, share);
                if (!open.stream().allMatch(command -> knowsRelease(present, command))
                        && attached.addNewReleases(fleet)) {
                    // The next exchange has the fleet's new definition.
                    return new Exchange(open.size(), 0, 0, 0, 0);
                }
                int unreachable = 0;
                // A report that has its number goes first, or a later one would make it stale. The others go last,
                // so that a crash follows the installation that caused it.
                List<Unreported> waiting = unprompted.waiting(present, share);
                Map<Boolean, List<Unreported>> byNumbered =
                        waiting.stream().collect(partitioningBy(input -> input.reportSeq() != null));
                int sent = unprompted.send(present, there, byNumbered.get(true));
                attention.begin(open, waiting);
                halt(present, there, open, attention);
                for (UpdateCommand command : open) {
                    Optional<Place> place = present.fleet().find(command.machine());
                    if (place.isEmpty() || !attention.hears(command.machine()) || isCutOff(present, place.get())) {
                        unreachable++;
                    } else if (command.at().getEpochSecond() <= present.nowSeconds()) {
                        sent += report(present, place.get(), command, channel);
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

    private List<UpdateCommand> open(FleetId there, Present present, Shard share) {
        return open(there).stream()
                .filter(command -> share.has(present.fleet().number(), command.machine()))
                .toList();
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

    /// Stops the nodes whose agent would now be refused the renewal of its slot.
    private void halt(Present present, FleetId there, List<UpdateCommand> open, Attention attention) {
        Set<Long> halted = open.isEmpty() ? Set.of() : halted(there);
        for (UpdateCommand command : open) {
            if (!halted.contains(command.id()) || !attention.hears(command.machine())) {
                continue;
            }
            present.fleet().find(command.machine()).ifPresent(place -> {
                Key node = new Key(present.fleet().number(), place.node());
                if (log.find(node, key(command)).isPresent()
                        && !isCutOff(present, place)
                        && nodes.now(present, place, Node::canStop)) {
                    InputForm input = InputForm.of(InputForm.Type.RESTART_REFUSED);
                    log.append(node, present.nowSeconds(), input, haltKey(command), false);
                }
            });
        }
    }

    private Set<Long> halted(FleetId there) {
        try {
            return feed.halted(there).commands();
        } catch (CallRefused byOlderService) {
            return Set.of();
        }
    }

    private static String haltKey(UpdateCommand command) {
        return key(command) + " halted";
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
    private int report(Present present, Place place, UpdateCommand command, LossyChannel channel) {
        Observation observation = observation(present, place, command);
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

    private Observation observation(Present present, Place place, UpdateCommand command) {
        boolean known = knowsRelease(present, command);
        if (known && wouldRemoveAnother(present, place, command)) {
            return nodes.now(
                    present,
                    place,
                    node -> new Observation(
                            ReportDraft.failed("other-hotpatch-installed"),
                            present.nowSeconds(),
                            node.faults(),
                            null,
                            Counters.NONE));
        }
        Optional<ReportDraft> refusal = refusal(present, place, command);
        if (refusal.isPresent()) {
            return nodes.now(
                    present,
                    place,
                    node -> new Observation(refusal.get(), present.nowSeconds(), node.faults(), null, Counters.NONE));
        }
        Optional<Logged> taken = known ? Optional.of(take(present, place, command)) : Optional.empty();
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
                    .orElse(ReportDraft.failed("release-unknown"));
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

    /// The agent checks before it takes a command, and again in the last step before the command's restart.
    private Optional<ReportDraft> refusal(Present present, Place place, UpdateCommand command) {
        Key node = new Key(present.fleet().number(), place.node());
        if (nodes.now(present, place, Node::wasStopped)
                && log.find(node, haltKey(command)).isPresent()) {
            return Optional.of(ReportDraft.HALTED);
        }
        long now = present.nowSeconds();
        boolean isFull = command.action() == UpdateCommand.Action.INSTALL
                && nodes.now(present, place, Node::faults).containsKey(Fault.DISK_FULL);
        boolean isChecked = command.restart() && present.fleet().script().isPresent();
        if (!isFull && !isChecked) {
            return Optional.empty();
        }
        if (log.find(node, key(command)).isEmpty()) {
            return isFull
                    ? Optional.of(ReportDraft.DISK_FULL)
                    : checks.refusal(present, place.node(), now).map(ReportDraft::deferred);
        }
        String refusedKey = key(command) + " refused";
        Optional<Logged> refused = log.find(node, refusedKey);
        if (refused.isEmpty()
                && nodes.now(present, place, state -> RestartChecks.lastCheckSeconds(present, state)) == now
                && checks.refusal(present, place.node(), now).isPresent()) {
            refused =
                    Optional.of(log.append(node, now, InputForm.of(InputForm.Type.RESTART_REFUSED), refusedKey, false));
        }
        return refused.flatMap(logged -> checks.refusal(present, place.node(), logged.atSeconds()))
                .map(ReportDraft::deferred);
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

    /// The command as an input of the node; one that it has taken before is not taken again.
    private Logged take(Present present, Place place, UpdateCommand command) {
        Key key = new Key(present.fleet().number(), place.node());
        String once = key(command);
        Optional<Logged> before = log.find(key, once);
        if (before.isPresent()) {
            return before.get();
        }
        boolean crashes = command.action() == UpdateCommand.Action.INSTALL
                && present.fleet().faults().stream().anyMatch(fault -> fault.crashesAfter(command.kb()));
        return log.append(key, present.nowSeconds(), input(key, place, command), once, crashes);
    }

    private static String key(UpdateCommand command) {
        return "patch-service command " + command.id() + " at " + command.at();
    }

    /// A package is verified when its command is taken; what was found is in the log, so that the past never changes.
    private InputForm input(Key key, Place place, UpdateCommand command) {
        return switch (command.action()) {
            case INSTALL -> offer(key, place, command);
            case FIX -> InputForm.of(InputForm.Type.RESTART);
            case UNINSTALL ->
                command.removesCumulative() ? InputForm.removal(command.kb()) : InputForm.of(InputForm.Type.WITHDRAWAL);
        };
    }

    private InputForm offer(Key key, Place place, UpdateCommand command) {
        if (command.onlyOthers()) {
            return InputForm.of(InputForm.Type.RESTART)
                    .with(Stream.concat(Stream.of(command.kb()), command.others().stream())
                            .toList());
        }
        if (!command.hotpatches()) {
            return InputForm.offer(command.kb()).with(command.others());
        }
        String digest = command.packageDigest();
        return InputForm.offer(
                command.kb(), digest, packages.verify(key.fleet(), place.product(), command.kb(), digest));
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
