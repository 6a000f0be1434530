package io.hotfleet.planner.live;

import io.hotfleet.domain.application.ApplicationEntry;
import io.hotfleet.domain.cluster.LimitsBody;
import io.hotfleet.domain.cluster.MachineGroup;
import io.hotfleet.domain.cluster.Placement;
import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.domain.fleet.PolicySetting;
import io.hotfleet.planner.action.Holds;
import io.hotfleet.planner.action.Restore;
import io.hotfleet.planner.cluster.Quorum;
import io.hotfleet.planner.cluster.ReportedVm;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.machine.NodeReport.Outcome;
import io.hotfleet.planner.machine.ReportMeaning;
import io.hotfleet.planner.machine.RequestAction;
import io.hotfleet.planner.registry.Membership;
import io.hotfleet.planner.restart.RestartGrounds;
import io.hotfleet.planner.slot.SlotCandidate;
import io.hotfleet.planner.slot.SlotGrants;
import io.hotfleet.planner.state.LiveContext;
import io.hotfleet.planner.topology.ClusterSpec;
import io.hotfleet.planner.unit.UnitSnapshot;
import io.hotfleet.planner.unit.UnitStore;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// A fleet of four or five machines that real reports and requests have brought into a given state. `guest` runs on
/// `host`, and its `partner` on `other-host`. Some layouts have a physical `third`.
final class SmallEstate extends HostStory {
    static final String GUEST = "guest";
    static final String HOST = "host";
    static final String PARTNER = "partner";
    static final String OTHER_HOST = "other-host";
    static final String THIRD = "third";

    /// The guest's cluster, which has a state of its own.
    static final String CLUSTER = "sql";

    private static final Quorum.Mode STATIC_QUORUM = new Quorum.Mode(false, false);

    enum Layout {
        /// Two nodes with a cloud witness and a storage pool.
        CLUSTER,
        /// Both report a cluster that nobody has declared.
        CLAIMED_CLUSTER,
        /// The guest and the third machine are the nodes, and the partner hosts their witness.
        WITNESS_HOST,
        /// Only the hosts' reports say where the two members run.
        REPORTED_GROUP,
        GROUP_WITHOUT_HEARTBEATS,
        /// Three of them, which only their role ties.
        CONTROLLERS,
        /// The same, but the third one is of another domain.
        TWO_DOMAINS,
        PARTNER_COMES_FIRST,
        PARTNER_COMES_LATER,
        /// The guest claims the declared cluster of the partner and the third machine.
        GUEST_CLAIMS,
        /// The partner claims the declared cluster of the guest and the third machine.
        PARTNER_CLAIMS,
        /// The guest, the partner and the third machine are a group with `maxUnavailable: 2`.
        FARM,
        /// The same with `minAvailable: 2`, which is the stricter limit.
        TWO_OF_THREE,
        PROPOSED_PAIR,
        /// The partner and the third machine are the nodes, and the guest hosts their witness.
        GUEST_HOSTS_WITNESS,
        /// The same with static quorum, and only one node has a vote.
        WITNESS_WITHOUT_SPARE_VOTE,
        /// Two nodes with static quorum and no witness.
        NODES_WITHOUT_SPARE_VOTE,
        /// Two nodes with a storage pool and no witness.
        POOL_WITHOUT_SPARE_VOTE,
        /// [#TWO_OF_THREE] after the third machine has left the fleet.
        GROUP_WITHOUT_SPARE_MEMBER,
        /// A group of the guest and the partner.
        PAIR,
        /// The same, but both run on the guest's host, and the third machine on the other one.
        PAIR_ON_ONE_HOST,
        /// The same, but the group is only proposed.
        PROPOSED_ON_ONE_HOST,
        /// [#PAIR_ON_ONE_HOST] with `minAvailable: 1`.
        SERVICE_ON_ONE_HOST,
        /// [#PAIR_ON_ONE_HOST] with `allowOutages` for the group.
        ALLOWED_OUTAGE,
        /// [#SERVICE_ON_ONE_HOST] without a guest on any other host.
        SERVICE_ON_THE_ONLY_HOST,
        PARTNER_NEEDS_GUEST,
        GUEST_NEEDS_PARTNER,
        /// The third machine names the guest, which is a node of a cluster with the partner.
        THIRD_NEEDS_CLUSTER,
        /// It names both members of a [#PAIR].
        THIRD_NEEDS_PAIR,
        /// The same with [#ALLOWED_OUTAGE].
        THIRD_NEEDS_PAIR_ON_ONE_HOST;

        /// Whether the guest's restart would stop a service although everything else is up.
        boolean lacksSpare() {
            return EnumSet.range(WITNESS_WITHOUT_SPARE_VOTE, GROUP_WITHOUT_SPARE_MEMBER)
                    .contains(this);
        }

        boolean isReported() {
            return this == REPORTED_GROUP || this == GROUP_WITHOUT_HEARTBEATS;
        }
    }

    enum State {
        UP,
        HOTPATCHING,
        RESTARTING,
        HOLDS_SLOT,
        /// It began a restart a day ago, and still sends heartbeats.
        OVERDUE,
        /// Its restart command was withdrawn, but may have reached it.
        WITHDRAWN,
        DOWN,
        DOWN_FOR_A_DAY,
        /// Its heartbeats have stopped, and no round has noticed that yet.
        SILENT,
        NEVER_SEEN,
        /// It sends no heartbeats, and its host reports it as stopped.
        STOPPED,
        /// It has not reported since a restore.
        UNCONFIRMED,
        OUTSIDE_CLUSTER,
        PAUSED,
        WITNESS_FAILED,
        RESYNCHRONISING,
        ON_HOLD,
        /// [#OVERDUE], and its agent has reported that the work has begun.
        STILL_INSTALLING,
        /// A host has completed a restart, and its guest has not sent a heartbeat since.
        JUST_RESTARTED
    }

    private final Layout layout;
    private final Map<String, State> states;
    private final boolean reached;

    SmallEstate(Layout layout, Map<String, State> states) {
        this.layout = layout;
        this.states = states;
        register();
        settle();
        boolean permitted = in(State.HOTPATCHING).stream().allMatch(this::begins);
        permitted &= passADay();
        restore();
        permitted &= permit();
        reached = permitted;
        fail();
    }

    /// False if the engine refused a restart that the state needs, such as the second one of a pair.
    boolean isReached() {
        return reached;
    }

    /// Asks for all machines in one request, and changes nothing.
    boolean getsSlot(String... machines) {
        LiveContext in = fleet.context();
        MaintenanceWindow.Span span = new MaintenanceWindow.Span(in.minute(), in.minute());
        List<SlotCandidate> candidates = Stream.of(machines)
                .map(machine -> SlotCandidate.of(in.topology(), in.topology().machine(number(machine))))
                .toList();
        return new SlotGrants(in, "cau", span, now.plusSeconds(3_600)).judge(candidates) instanceof SlotGrants.Granted;
    }

    /// This changes the state.
    boolean takesSlot(String machine) {
        return slot(machine, "cau").equals("GRANTED");
    }

    RestartGrounds grounds(String machine) {
        return new RestartGrounds(fleet.context(), number(machine));
    }

    List<String> machines() {
        return fleet.context().topology().machines().map(Member::name).toList();
    }

    /// This changes the state.
    boolean getsCommand(String machine) {
        submit(machine, RequestAction.RESTART, machine);
        settle(Duration.ofMinutes(1));
        return hasCommand(machine);
    }

    private void register() {
        heartbeatSeconds = layout == Layout.GROUP_WITHOUT_HEARTBEATS ? null : heartbeatSeconds;
        switch (layout) {
            case PARTNER_COMES_FIRST -> create("'order': [{'first': ['partner'], 'then': ['guest']}]");
            case PARTNER_COMES_LATER -> create("'order': [{'first': ['guest'], 'then': ['partner']}]");
            case ALLOWED_OUTAGE, THIRD_NEEDS_PAIR_ON_ONE_HOST -> create("'allowOutages': ['web']");
            default -> create();
        }
        add(null, HOST, OTHER_HOST);
        switch (layout) {
            case CLUSTER -> declare(null, new Quorum.Mode(true, true), GUEST, PARTNER);
            case CLAIMED_CLUSTER -> claim(GUEST, PARTNER);
            case THIRD_NEEDS_CLUSTER -> declare(null, Quorum.Mode.DEFAULT, GUEST, PARTNER);
            case WITNESS_HOST -> {
                add(null, PARTNER);
                declare(PARTNER, Quorum.Mode.DEFAULT, GUEST, THIRD);
            }
            case GUEST_HOSTS_WITNESS -> {
                add(null, GUEST);
                declare(GUEST, Quorum.Mode.DEFAULT, PARTNER, THIRD);
            }
            case WITNESS_WITHOUT_SPARE_VOTE -> {
                add(null, GUEST);
                declare(new ClusterSpec(
                        CLUSTER, true, null, null, List.of(PARTNER, THIRD), List.of(THIRD), GUEST, STATIC_QUORUM));
            }
            case NODES_WITHOUT_SPARE_VOTE -> declareWithoutWitness(STATIC_QUORUM);
            case POOL_WITHOUT_SPARE_VOTE -> declareWithoutWitness(new Quorum.Mode(true, true));
            case GROUP_WITHOUT_SPARE_MEMBER -> {
                limit(new LimitsBody(2, 2, null), GUEST, PARTNER, THIRD);
                fleet.remove(number(THIRD));
            }
            case REPORTED_GROUP,
                    GROUP_WITHOUT_HEARTBEATS,
                    PAIR,
                    PAIR_ON_ONE_HOST,
                    ALLOWED_OUTAGE,
                    THIRD_NEEDS_PAIR,
                    THIRD_NEEDS_PAIR_ON_ONE_HOST -> {
                add(null, GUEST, PARTNER);
                fleet.register(new MachineGroup("web", MachineGroup.Kind.GENERAL, List.of(GUEST, PARTNER)));
            }
            case SERVICE_ON_ONE_HOST, SERVICE_ON_THE_ONLY_HOST -> limit(new LimitsBody(null, 1, null), GUEST, PARTNER);
            case PROPOSED_ON_ONE_HOST -> limit(new LimitsBody(null, null, true), GUEST, PARTNER);
            case FARM -> limit(new LimitsBody(2, null, null), GUEST, PARTNER, THIRD);
            case TWO_OF_THREE -> limit(new LimitsBody(2, 2, null), GUEST, PARTNER, THIRD);
            case PROPOSED_PAIR -> limit(new LimitsBody("50%", null, true), GUEST, PARTNER);
            case CONTROLLERS -> {
                roles = List.of("domain-controller");
                add(null, GUEST, PARTNER, THIRD);
            }
            case TWO_DOMAINS -> {
                roles = List.of("domain-controller");
                add(null, GUEST, PARTNER, THIRD);
                reportDomain("corp.example", GUEST, PARTNER);
                reportDomain("shop.example", THIRD);
            }
            case PARTNER_COMES_FIRST, PARTNER_COMES_LATER, PARTNER_NEEDS_GUEST, GUEST_NEEDS_PARTNER ->
                add(null, GUEST, PARTNER);
            case GUEST_CLAIMS -> {
                declare(null, Quorum.Mode.DEFAULT, PARTNER, THIRD);
                claim(GUEST);
            }
            case PARTNER_CLAIMS -> {
                declare(null, Quorum.Mode.DEFAULT, GUEST, THIRD);
                claim(PARTNER);
            }
        }
        if (!layout.isReported()) {
            List<Placement> placements = placements();
            fleet.setPolicy(fleet.model().plan().definition().policy().with(PolicySetting.PLACEMENTS, placements));
        }
        declareNeeds();
        list(HOST, GUEST, states.get(GUEST) != State.DOWN);
        list(OTHER_HOST, PARTNER, states.get(PARTNER) != State.STOPPED);
        silent.addAll(in(State.NEVER_SEEN));
        silent.addAll(in(State.STOPPED));
    }

    private void declareNeeds() {
        if (layout == Layout.THIRD_NEEDS_CLUSTER || layout == Layout.THIRD_NEEDS_PAIR) {
            add(null, THIRD);
        }
        switch (layout) {
            case PARTNER_NEEDS_GUEST -> needs(PARTNER, GUEST);
            case GUEST_NEEDS_PARTNER -> needs(GUEST, PARTNER);
            case THIRD_NEEDS_CLUSTER -> needs(THIRD, GUEST);
            case THIRD_NEEDS_PAIR, THIRD_NEEDS_PAIR_ON_ONE_HOST -> needs(THIRD, GUEST, PARTNER);
            default -> {}
        }
    }

    private void needs(String server, String... needed) {
        fleet.setPolicy(present()
                .with(
                        PolicySetting.APPLICATIONS,
                        List.of(new ApplicationEntry(null, List.of(server), List.of(needed)))));
    }

    private List<Placement> placements() {
        Placement both = Placement.on(HOST, List.of(GUEST, PARTNER), List.of());
        return switch (layout) {
            case SERVICE_ON_THE_ONLY_HOST -> List.of(both);
            case PAIR_ON_ONE_HOST,
                    PROPOSED_ON_ONE_HOST,
                    SERVICE_ON_ONE_HOST,
                    ALLOWED_OUTAGE,
                    THIRD_NEEDS_PAIR_ON_ONE_HOST -> {
                add(null, THIRD);
                yield List.of(both, Placement.on(OTHER_HOST, List.of(THIRD), List.of()));
            }
            default ->
                List.of(
                        Placement.on(HOST, List.of(GUEST), List.of()),
                        Placement.on(OTHER_HOST, List.of(PARTNER), List.of()));
        };
    }

    private void add(String cluster, String... machines) {
        for (String machine : machines) {
            installed = states.get(machine) == State.HOTPATCHING ? BASELINE : HOTPATCH;
            register(cluster, List.of(machine));
        }
    }

    private void declare(String witnessHost, Quorum.Mode mode, String... nodes) {
        declare(new ClusterSpec(CLUSTER, true, null, null, List.of(nodes), List.of(), witnessHost, mode));
    }

    private void declare(ClusterSpec cluster) {
        fleet.register(cluster);
        add(CLUSTER, cluster.nodes().toArray(String[]::new));
    }

    private void declareWithoutWitness(Quorum.Mode mode) {
        declare(new ClusterSpec(CLUSTER, false, null, null, List.of(GUEST, PARTNER), List.of(), null, mode));
    }

    private void limit(LimitsBody limits, String... members) {
        add(null, members);
        fleet.register(new MachineGroup("web", MachineGroup.Kind.GENERAL, List.of(members), limits.limits()));
    }

    private void claim(String... machines) {
        add(null, machines);
        for (String machine : machines) {
            fleet.reportFacts(number(machine), new Membership.Reported(List.of(), CLUSTER, null));
        }
    }

    private void list(String host, String guest, boolean runs) {
        if (layout.isReported() || !runs) {
            fleet.reportGuests(number(host), List.of(new ReportedVm(guest, null, null, runs, false, false)));
        }
    }

    private boolean passADay() {
        boolean permitted = in(State.OVERDUE).stream().allMatch(machine -> getsCommand(machine) && begins(machine));
        for (String machine : in(State.STILL_INSTALLING)) {
            permitted &= getsCommand(machine);
            answer(machine, Outcome.PROGRESS, "installing");
        }
        in(State.DOWN_FOR_A_DAY).forEach(this::switchOff);
        if (Stream.of(State.OVERDUE, State.STILL_INSTALLING, State.DOWN_FOR_A_DAY)
                .anyMatch(states::containsValue)) {
            settle();
            settle(Duration.ofHours(25));
        }
        return permitted;
    }

    private void restore() {
        if (!states.containsValue(State.UNCONFIRMED)) {
            return;
        }
        new Restore(fleet.holds(), fleet.minute()).begin(now);
        fleet.context().topology().machines().toList().forEach(member -> {
            if (states.get(member.name()) != State.UNCONFIRMED && !silent.contains(member.name())) {
                report(member.name(), Outcome.ONLINE, node(member.name()).kb(), "present");
            }
        });
        settle();
        new Holds(fleet).resume(false);
    }

    private boolean permit() {
        boolean permitted = in(State.RESTARTING).stream().allMatch(machine -> getsCommand(machine) && begins(machine));
        permitted &= in(State.HOLDS_SLOT).stream().allMatch(this::takesSlot);
        for (String machine : in(State.WITHDRAWN)) {
            permitted &= getsCommand(machine);
            requests().cancel(machine, "operator");
        }
        permitted &= in(State.JUST_RESTARTED).stream().allMatch(this::restartsWithoutItsGuest);
        // A restore withdraws even the commands that have begun.
        return permitted
                && in(State.OVERDUE).stream().allMatch(this::hasCommand)
                && in(State.HOTPATCHING).stream().allMatch(this::hasCommand);
    }

    private boolean restartsWithoutItsGuest(String host) {
        if (!getsCommand(host)) {
            return false;
        }
        silent.add(GUEST);
        finish(host);
        return true;
    }

    private void fail() {
        in(State.ON_HOLD).forEach(this::hold);
        in(State.OUTSIDE_CLUSTER).forEach(node -> report(node, Outcome.PROGRESS, null, ReportMeaning.OUTSIDE_CLUSTER));
        in(State.PAUSED).forEach(node -> report(node, Outcome.PROGRESS, null, ReportMeaning.PAUSED));
        if (states.get(CLUSTER) == State.WITNESS_FAILED) {
            notice(GUEST, ReportMeaning.ReportCode.WITNESS_OFFLINE);
        }
        in(State.DOWN).forEach(this::switchOff);
        settle();
        if (states.get(CLUSTER) == State.RESYNCHRONISING) {
            resynchronise();
        }
        if (states.containsValue(State.SILENT)) {
            fallSilent();
        }
    }

    private void resynchronise() {
        LiveContext in = fleet.context();
        int unit = in.topology().unitNumberOf(number(GUEST));
        UnitSnapshot before = in.load(List.of(unit)).get(unit);
        in.state()
                .saveUnits(List.of(
                        new UnitStore.Change(before, before.with(before.state().soakingFrom(in.minute() + 60)))));
    }

    private void fallSilent() {
        silent.addAll(in(State.SILENT));
        now = now.plus(Duration.ofMinutes(11));
        fleet.setTime(now);
        fleet.context()
                .topology()
                .machines()
                .filter(member -> !silent.contains(member.name()))
                .forEach(member ->
                        fleet.heartbeat(member.number(), node(member.name()).seq()));
    }

    private boolean begins(String machine) {
        if (hasCommand(machine)) {
            fleet.start(command(machine));
        }
        return hasCommand(machine);
    }

    private boolean hasCommand(String machine) {
        return fleet.feed(0).stream().anyMatch(command -> command.machine() == number(machine));
    }

    private List<String> in(State state) {
        return states.keySet().stream()
                .filter(name -> states.get(name) == state)
                .toList();
    }
}
