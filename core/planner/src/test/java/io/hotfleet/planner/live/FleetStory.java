package io.hotfleet.planner.live;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.IntNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hotfleet.domain.calendar.Cadence;
import io.hotfleet.domain.catalog.Catalogue;
import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.catalog.ShippedReleases;
import io.hotfleet.domain.cluster.MachineGroup;
import io.hotfleet.domain.fleet.Audience;
import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.domain.track.Standing;
import io.hotfleet.planner.action.MachineRequests;
import io.hotfleet.planner.action.Steering;
import io.hotfleet.planner.cluster.Quorum;
import io.hotfleet.planner.entitlement.Entitlement;
import io.hotfleet.planner.entitlement.Gate;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.machine.NodeReport;
import io.hotfleet.planner.machine.NodeReport.Outcome;
import io.hotfleet.planner.machine.OtherResult;
import io.hotfleet.planner.machine.ReportMeaning;
import io.hotfleet.planner.machine.RequestAction;
import io.hotfleet.planner.machine.RestartCause;
import io.hotfleet.planner.memory.InMemoryLiveFleet;
import io.hotfleet.planner.policy.FleetDefinition;
import io.hotfleet.planner.policy.Strategy;
import io.hotfleet.planner.problem.Problem;
import io.hotfleet.planner.restart.FleetHold;
import io.hotfleet.planner.rollout.MachineRequest;
import io.hotfleet.planner.rollout.MachineRequest.Scope;
import io.hotfleet.planner.rollout.Remark;
import io.hotfleet.planner.rollout.Rollout;
import io.hotfleet.planner.rollout.RolloutEvent;
import io.hotfleet.planner.rollout.RolloutId;
import io.hotfleet.planner.rollout.RolloutProgress;
import io.hotfleet.planner.round.FleetRound;
import io.hotfleet.planner.slot.SlotGrants;
import io.hotfleet.planner.topology.ClusterSpec;
import io.hotfleet.planner.topology.MachineSpec;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// A live fleet in memory that a test takes through a story. It begins on Wednesday, 12 February 2025, when January's
/// baseline and February's hotpatch have appeared. Every machine that is not [#silent] sends heartbeats.
abstract class FleetStory {
    static final String PRODUCT = "windows-server-2025";
    static final String JANUARY = "2025-01-" + PRODUCT;
    static final String FEBRUARY = "2025-02-" + PRODUCT;
    static final String MARCH = "2025-03-" + PRODUCT;
    static final String OLDER = "windows-server-2019";
    static final String OLDER_FEBRUARY = "2025-02-" + OLDER;
    static final String OLDER_UPDATE = "KB9001902";
    static final String OLD = "KB9000001";
    static final String BASELINE = "KB9000100";
    static final String HOTPATCH = "KB9000201";
    static final String CUMULATIVE = "KB9000202";
    static final String FIX = "KB9000250";
    static final String MARCH_HOTPATCH = "KB9000301";
    static final String MARCH_CUMULATIVE = "KB9000302";
    static final String EXTERNAL = "'installer': 'external'";
    static final String APPROVAL = "'approvalRequired': true";
    static final String RINGS =
            "'rings': [{'name': 'pilot', 'sharePercent': 50, 'soakMinutes': 120}, {'name': 'broad', 'sharePercent': 100}]";
    static final String GATE = "'failureGate': {'number': 0}";
    static final String AUTO = "'failureGate': {'number': 0, 'auto': true}";
    static final String UNDO = GATE + ", 'onFailure': 'undo'";
    static final Remark REMARK = new Remark("operator", null);
    static final Duration MINUTES = Duration.ofMinutes(2);
    static final Duration SOAK = Duration.ofMinutes(125);
    private static final String PLAIN = """
            'rings': [{'name': 'all', 'sharePercent': 100}], 'clusterSoakMinutes': 0, 'whenLate': 'wait',
            'healthFindings': 'warn', 'otherUpdates': 'report'""";
    private static final ObjectMapper JSON = new ObjectMapper();

    final Set<String> silent = new HashSet<>();

    /// Other updates that fail beside a successful one.
    final Set<String> failing = new HashSet<>();

    /// Every command, including those that a later round has withdrawn.
    final List<Command> issued = new ArrayList<>();

    final List<RolloutEvent> events = new ArrayList<>();
    final List<Release> releases = new ArrayList<>();
    InMemoryLiveFleet fleet;
    Instant now = Instant.parse("2025-02-12T12:00:00Z");
    String installed = BASELINE;
    MaintenanceWindow window;
    FleetDefinition.Pace clock;
    Integer heartbeatSeconds = 600;
    Integer rebootTimeoutSeconds;
    Strategy strategy;
    List<String> roles = List.of();
    boolean canUninstall = true;
    boolean entitled = true;
    private String baseline = OLD;

    FleetStory() {
        release("2024-10-08", Release.Kind.BASELINE, OLD);
        release("2025-01-14", Release.Kind.BASELINE, BASELINE);
        release("2025-02-11", Release.Kind.HOTPATCH, HOTPATCH);
        release("2025-02-11", Release.Kind.CUMULATIVE, CUMULATIVE);
    }

    /// The revision is 30,000 plus the last three digits of the KB. An out-of-band release is a hotpatch.
    final void release(String day, Release.Kind kind, String kb) {
        release(day, kind, kb, 30_000 + Integer.parseInt(kb.substring(6)));
    }

    final void release(String day, Release.Kind kind, String kb, Integer revision) {
        baseline = kind == Release.Kind.BASELINE ? kb : baseline;
        LocalDate date = LocalDate.parse(day);
        Release.TrackEffect track =
                switch (kind) {
                    case BASELINE -> Release.TrackEffect.SETS;
                    case CUMULATIVE -> Release.TrackEffect.BREAKS;
                    case HOTPATCH, OUT_OF_BAND -> Release.TrackEffect.KEEPS;
                };
        releases.removeIf(release -> release.kb().equals(kb));
        releases.add(new Release(
                PRODUCT,
                YearMonth.from(date),
                date,
                kind,
                kb,
                revision == null ? null : 26_100,
                revision,
                false,
                track == Release.TrackEffect.KEEPS ? Release.Restart.NEVER : Release.Restart.ALWAYS,
                track,
                baseline,
                null,
                null,
                null,
                null));
        if (fleet != null) {
            fleet.setCatalogue(Catalogue.of(releases));
        }
    }

    void releaseMarch() {
        release("2025-03-11", Release.Kind.HOTPATCH, MARCH_HOTPATCH);
        release("2025-03-11", Release.Kind.CUMULATIVE, MARCH_CUMULATIVE);
    }

    /// Like [#create], but with the shipped catalogue, and with machines that have the update of December 2024.
    void createWithShippedReleases(String day, String... settings) {
        now = Instant.parse(day + "T00:00:00Z");
        installed = "KB5048667";
        create(settings);
        fleet.setCatalogue(ShippedReleases.catalogue());
    }

    /// Begins instead on the day after January's baseline, which the machines lack.
    void inJanuary() {
        now = Instant.parse("2025-01-15T12:00:00Z");
        installed = OLD;
    }

    /// @param settings of the policy, as JSON with single quotes
    void create(String... settings) {
        create(policy(settings));
    }

    void create(Policy policy) {
        fleet = new InMemoryLiveFleet(
                "story",
                new FleetDefinition(
                        strategy, null, null, null, policy, null, null, clock, heartbeatSeconds, rebootTimeoutSeconds),
                Catalogue.of(releases),
                now);
    }

    /// A story is about one rule, so what it omits is the plainest setting, and not the default: one ring and no soaks.
    static Policy policy(String... settings) {
        ObjectNode policy = json(PLAIN).setAll(json(settings));
        policy.path("rings").forEach(ring -> ((ObjectNode) ring).putIfAbsent("soakMinutes", IntNode.valueOf(0)));
        return JSON.convertValue(policy, Policy.class);
    }

    private static ObjectNode json(String... settings) {
        try {
            return JSON.readValue("{" + String.join(", ", settings).replace('\'', '"') + "}", ObjectNode.class);
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException(e);
        }
    }

    static List<String> names(String prefix, int count) {
        return IntStream.rangeClosed(1, count).mapToObj(i -> prefix + "-" + i).toList();
    }

    void servers(String prefix, int count) {
        register(null, names(prefix, count));
    }

    void group(String prefix, int count) {
        servers(prefix, count);
        fleet.register(new MachineGroup(prefix, MachineGroup.Kind.GENERAL, names(prefix, count)));
    }

    void cluster(String name, int nodes) {
        cluster(name, nodes, Quorum.Mode.DEFAULT);
    }

    void cluster(String name, int nodes, Quorum.Mode mode) {
        fleet.register(new ClusterSpec(name, false, null, window, names(name, nodes), List.of(), null, mode));
        register(name, names(name, nodes));
    }

    void register(String cluster, List<String> names) {
        List<Integer> numbers = fleet.register(names.stream()
                .map(name -> new MachineSpec(
                        name, new Standing.Told(PRODUCT, installed, null, true), roles, cluster, window, null))
                .toList());
        if (entitled) {
            numbers.forEach(machine -> fleet.entitle(machine, new Entitlement(0, Minutes.NEVER, true, List.of())));
        }
    }

    void entitle(String machine) {
        fleet.entitle(number(machine), new Entitlement(0, Minutes.NEVER, true, List.of()));
    }

    void notEligible(String machine) {
        notEligible(machine, Minutes.NEVER);
    }

    void notEligible(String machine, long until) {
        fleet.entitle(number(machine), new Entitlement(0, until, false, List.of(new Gate("ARC"))));
    }

    /// Places the hold `freeze` on a cluster or stand-alone machine.
    void hold(String unit) {
        fleet.hold(new FleetHold("freeze", null, unit, null, "change freeze", now, null));
    }

    void settle() {
        settle(MINUTES);
    }

    /// Lets time pass and heartbeats arrive, without a round.
    void advance(Duration time) {
        now = now.plus(time);
        fleet.setTime(now);
        fleet.context()
                .topology()
                .machines()
                .filter(member -> !silent.contains(member.name()))
                .forEach(member -> fleet.heartbeat(
                        member.number(), fleet.node(member.number()).seq()));
    }

    void settle(Duration time) {
        advance(time);
        for (int round = 0; round < 3; round++) {
            FleetRound.Turn turn = fleet.round();
            events.addAll(turn.events());
            issued.addAll(turn.result().commands());
            assertThat(turn.result().missed())
                    .as("units that only the sweep woke")
                    .isEmpty();
        }
    }

    void switchOn(String machine) {
        silent.remove(machine);
        report(machine, Outcome.ONLINE, null, null);
    }

    /// Carries out the commands of all other machines, for a time.
    void workWithout(Duration time, Consumer<String> instead, String... machines) {
        for (Instant end = now.plus(time); now.isBefore(end); ) {
            settle(Duration.ofMinutes(20));
            for (Command command : fleet.feed(0)) {
                if (List.of(machines).contains(name(command))) {
                    instead.accept(name(command));
                } else {
                    finish(name(command));
                }
            }
        }
        settle();
    }

    /// Carries out commands until none is open, and returns them as [#open] does.
    List<String> work() {
        List<String> done = new ArrayList<>();
        for (settle(); !open().isEmpty(); settle()) {
            done.addAll(open());
            assertThat(done).hasSizeLessThan(1_000);
            fleet.feed(0).forEach(command -> finish(name(command)));
        }
        return done;
    }

    /// Each as `machine KB`, with the words `uninstall` and `restart` where they apply.
    List<String> open() {
        return fleet.feed(0).stream()
                .map(command -> name(command)
                        + (command.action() == Command.Action.UNINSTALL ? " uninstall " : " ")
                        + command.kb()
                        + command.others().stream().map(kb -> "+" + kb).collect(Collectors.joining())
                        + (command.restart() ? " restart" : ""))
                .toList();
    }

    Command command(String machine) {
        return fleet.feed(0).stream()
                .filter(command -> command.machine() == number(machine))
                .findAny()
                .orElseThrow(() -> new AssertionError(machine + " is not among " + open()));
    }

    void finish(String machine) {
        answer(machine, command(machine).restart() ? Outcome.RESTARTED : Outcome.INSTALLED, null);
    }

    void answer(String machine, Outcome outcome, String state) {
        answer(command(machine), outcome, state, null);
    }

    void answer(Command command, Outcome outcome, String state, List<String> offered) {
        send(name(command), command.id(), command.kb(), outcome, state, null, offered);
    }

    void defer(String machine, ReportMeaning.ReportCode code) {
        Command command = command(machine);
        NodeReport plain = new NodeReport(
                number(machine),
                node(machine).seq() + 1,
                Minutes.of(now),
                command.id(),
                command.kb(),
                Outcome.DEFERRED,
                null,
                0,
                0,
                0,
                null);
        fleet.report(
                plain.restated(command.id(), Outcome.DEFERRED, "not\nnow", new ReportMeaning(code, null)),
                canUninstall);
        settle(Duration.ZERO);
    }

    void report(String machine, Outcome outcome, String kb, String state) {
        send(machine, 0, kb, outcome, state, null, null);
    }

    void restart(String machine, RestartCause cause) {
        send(machine, 0, node(machine).kb(), Outcome.RESTARTED, "restarted without a command", cause, null);
    }

    void crash(String machine) {
        restart(machine, RestartCause.STOP_ERROR);
    }

    void removeByHand(String machine) {
        report(machine, Outcome.RESTARTED, node(machine).kb(), "uninstalled");
    }

    void switchOff(String machine) {
        silent.add(machine);
        report(machine, Outcome.OFFLINE, null, null);
    }

    private void send(
            String machine,
            long command,
            String kb,
            Outcome outcome,
            String state,
            RestartCause cause,
            List<String> offered) {
        fleet.report(
                new NodeReport(
                                number(machine),
                                node(machine).seq() + 1,
                                Minutes.of(now),
                                command,
                                kb,
                                outcome,
                                state,
                                0,
                                0,
                                0,
                                null,
                                cause,
                                offered)
                        .with(fleet.feed(0).stream()
                                .filter(open -> open.id() == command && outcome.installs())
                                .flatMap(open -> OtherResult.allInstalled(open).stream())
                                .filter(result -> !failing.contains(result.kb()))
                                .toList()),
                canUninstall);
    }

    /// `GRANTED`, or the code of the refusal.
    String slot(String machine, String holder) {
        return fleet.requestSlot(number(machine), holder, Duration.ofHours(1)) instanceof SlotGrants.Refused refused
                ? refused.obstacle().code().name()
                : "GRANTED";
    }

    /// Why another installer gets no slot.
    String refusal(String machine) {
        SlotGrants.Result result = fleet.requestSlot(number(machine), "cau", Duration.ofHours(1));
        assertThat(result).isInstanceOf(SlotGrants.Refused.class);
        return ((SlotGrants.Refused) result).obstacle().reason();
    }

    /// The code of what holds the machine's unit; empty if nothing does.
    String obstacle(String machine) {
        int unit = fleet.context().topology().unitNumberOf(number(machine));
        var held = fleet.context().state().restraints().held(List.of(unit)).get();
        return held.containsKey(unit) ? held.get(unit).code().name() : "";
    }

    /// The installed update of each machine.
    List<String> updates() {
        return fleet.context()
                .topology()
                .machines()
                .map(member -> fleet.node(member.number()).kb())
                .toList();
    }

    Steering steer(String rollout) {
        return fleet.steer(new RolloutId(rollout), REMARK);
    }

    Rollout rollout(String id) {
        return steer(id).before();
    }

    /// The rollout's state, followed by the code of what it waits for if it is active.
    String status(String id) {
        Rollout rollout = rollout(id);
        boolean active = !rollout.state().ended()
                && (!rollout.state().halted() || rollout.state().undoes());
        return rollout.state().name()
                + (active && rollout.waiting() != null ? " " + rollout.waiting().code() : "");
    }

    RolloutProgress.Ring counts(String id) {
        return fleet.context()
                .state()
                .rollouts()
                .kept(new RolloutId(id))
                .orElseThrow()
                .total();
    }

    List<String> ring(int ring) {
        return fleet.context()
                .topology()
                .units()
                .filter(unit -> unit.ring() == ring)
                .flatMap(unit -> unit.members().stream())
                .map(Member::name)
                .toList();
    }

    Node node(String machine) {
        return fleet.node(number(machine));
    }

    int number(String machine) {
        return fleet.context().topology().find(machine).orElseThrow().number();
    }

    String name(Command command) {
        return fleet.context().topology().machine(command.machine()).name();
    }

    MachineRequest submit(String id, RequestAction action, String target) {
        return requests()
                .submit(id, new Scope(action, List.of(target), null), MachineRequest.MINUTES_DEFAULT, null, REMARK);
    }

    List<String> states(String id) {
        return requests().find(id).parts().stream()
                .map(part -> part.state()
                        + (part.obstacle() == null ? "" : " " + part.obstacle().code()))
                .toList();
    }

    MachineRequests requests() {
        return new MachineRequests(fleet.context());
    }

    /// Registers a machine of a product without hotpatches.
    void older(String name, String cluster) {
        for (int month = 1; month <= 2; month++) {
            YearMonth of = YearMonth.of(2025, month);
            releases.add(new Release(
                    OLDER,
                    of,
                    Cadence.patchTuesday(of),
                    Release.Kind.CUMULATIVE,
                    "KB900190" + month,
                    17_763,
                    month,
                    false,
                    Release.Restart.ALWAYS,
                    Release.TrackEffect.BREAKS,
                    null,
                    null,
                    null,
                    null,
                    null));
        }
        fleet.setCatalogue(Catalogue.of(releases));
        fleet.register(List.of(new MachineSpec(
                name, new Standing.Told(OLDER, "KB9001901", null, false), roles, cluster, window, null)));
        notEligible(name);
    }

    /// With the commands of its actions.
    String remedy(Problem problem) {
        return problem.view(Audience.anyone(fleet.name()), 0).remedy().text();
    }
}
