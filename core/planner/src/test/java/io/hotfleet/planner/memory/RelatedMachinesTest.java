package io.hotfleet.planner.memory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.hotfleet.domain.catalog.Catalogue;
import io.hotfleet.domain.catalog.ShippedReleases;
import io.hotfleet.domain.cluster.GroupLimits;
import io.hotfleet.domain.cluster.MachineGroup;
import io.hotfleet.domain.cluster.MemberCount;
import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.domain.track.Standing;
import io.hotfleet.planner.cluster.Quorum;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.NodeReport;
import io.hotfleet.planner.machine.NodeReport.Outcome;
import io.hotfleet.planner.policy.FleetDefinition;
import io.hotfleet.planner.policy.Strategy;
import io.hotfleet.planner.steps.RandomRehearsal;
import io.hotfleet.planner.steps.StepResult;
import io.hotfleet.planner.steps.StoredFleet;
import io.hotfleet.planner.summary.FleetSummary;
import io.hotfleet.planner.topology.ClusterSpec;
import io.hotfleet.planner.topology.MachineSpec;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Witness hosts, storage pools, static quorum and groups in the deprecated scheduler behind `/steps`. Rehearsals use
/// the rollout engine, and have `RelatedMachinesRehearsalTest`. `-Dseed=17` replays one random history.
@Tag("thorough")
class RelatedMachinesTest {
    private static final Catalogue CATALOGUE = ShippedReleases.catalogue();
    private static final int RESTART_MINUTES = 30;

    private final List<ClusterSpec> clusters = new ArrayList<>();
    private final List<MachineSpec> machines = new ArrayList<>();
    private final List<MachineGroup> groups = new ArrayList<>();
    private final List<Command> commands = new ArrayList<>();
    private final List<NodeReport> reports = new ArrayList<>();
    private final Map<Integer, Integer> seqs = new HashMap<>();
    private InMemoryFleet fleet;

    static LongStream seeds() {
        Long one = Long.getLong("seed");
        return one == null ? LongStream.range(0, 150) : LongStream.of(one);
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void noRestartStopsAClusterOrPoolOrTakesTwoOfAGroupDown(long seed) {
        RandomRehearsal.Trace trace =
                RandomRehearsal.runRelated(seed, 12, 4, spec -> InMemoryStoredFleet.create(spec, CATALOGUE));

        assertThat(trace.steps().getLast().more()).isFalse();
    }

    @Test
    void theOracleFindsOutagesWhenAnyFactIsWithheldFromThePlanner() {
        assertThat(outages(spec -> new StoredFleet.Spec(spec.definition(), spec.clusters(), spec.machines())))
                .anyMatch(found -> found.contains("of group"));
        assertThat(outages(changed(cluster -> with(cluster, null, cluster.mode()))))
                .anyMatch(found -> found.contains("quorum of"));
        assertThat(outages(changed(cluster -> with(
                        cluster,
                        cluster.witnessHost(),
                        new Quorum.Mode(true, cluster.mode().pool())))))
                .anyMatch(found -> found.contains("quorum of"));
        assertThat(outages(changed(cluster -> with(
                        cluster,
                        cluster.witnessHost(),
                        new Quorum.Mode(cluster.mode().dynamic(), false)))))
                .anyMatch(found -> found.contains("pool of"));
    }

    @Test
    void aHostOfSeveralWitnessesGetsItsTurnWhileTheClustersRunInParallel() {
        cluster("a", 3, "z-host", Quorum.Mode.DEFAULT);
        cluster("b", 3, "z-host", Quorum.Mode.DEFAULT);
        machine("z-host", null, null);

        runUntil(start(1), Minutes.NEVER);

        long first = commands.getFirst().at();
        assertThat(commands.stream().map(command -> name(command) + "@" + (command.at() - first)))
                .containsExactly("a-1@0", "b-1@0", "z-host@30", "a-2@60", "b-2@60", "a-3@90", "b-3@90");
    }

    @Test
    void machinesWhoseWindowFitsOnlyOneRestartTakeTurnsFromMonthToMonth() {
        MaintenanceWindow window = MaintenanceWindow.parse("patch-tuesday+3 20:00 1 UTC");
        machine("dc-1", null, window);
        machine("dc-2", null, window);
        groups.add(new MachineGroup("dcs", MachineGroup.Kind.DOMAIN_CONTROLLERS, List.of("DC-1", "dc-2.example.com")));

        runUntil(start(4), Minutes.NEVER);

        assertThat(commands.stream().limit(4).map(this::name)).containsExactly("dc-1", "dc-2", "dc-1", "dc-2");
    }

    @Test
    void aHostThatIsBlockedByAFailedNodeDelaysNoOtherClusterAndGoesWhenTheNodeIsBack() {
        cluster("a", 2, "host", Quorum.Mode.DEFAULT);
        cluster("b", 2, "host", Quorum.Mode.DEFAULT);
        machine("host", null, null);
        long start = start(1);
        long back = start + 20 * 1_440;

        report("a-1", start, Outcome.OFFLINE);
        runUntil(start, back);
        List<String> meanwhile = commands.stream().map(this::name).toList();
        report("a-1", back, Outcome.ONLINE);
        runUntil(back, Minutes.NEVER);

        assertThat(meanwhile).containsExactly("b-1", "b-2");
        assertThat(commands).hasSize(5);
        assertThat(fleet.summary().quorumLosses()).isZero();
    }

    @Test
    void outagesOfQuorumPoolAndGroupAreCounted() {
        cluster("pair", 2, "host", Quorum.Mode.DEFAULT);
        cluster("s2d", 3, null, new Quorum.Mode(true, true));
        machine("host", null, null);
        groups.add(new MachineGroup("g", MachineGroup.Kind.GENERAL, List.of("host", "s2d-1")));
        long start = start(1);

        List.of("pair-1", "s2d-1").forEach(name -> report(name, start + 10, Outcome.OFFLINE));
        List.of("host", "s2d-2").forEach(name -> report(name, start + 20, Outcome.OFFLINE));
        List.of("host", "s2d-2").forEach(name -> report(name, start + 50, Outcome.ONLINE));
        List.of("pair-1", "s2d-1").forEach(name -> report(name, start + 90, Outcome.ONLINE));
        runUntil(start, Minutes.NEVER);

        FleetSummary summary = fleet.summary();
        assertThat(summary.clusters().stream().map(one -> "%s: %d, pool %s, %d min"
                        .formatted(
                                one.name(), one.quorumLosses(), one.poolQuorumLosses(), one.serviceDowntimeMinutes())))
                .containsExactly("pair: 1, pool null, 30 min", "s2d: 0, pool 1, 30 min");
        assertThat(summary.groups()).containsExactly(new FleetSummary.Group("g", "general", 2, 1, 30));
    }

    @Test
    void aGroupIsDownBelowItsMinimum() {
        List<String> members = List.of("mq-1", "mq-2", "mq-3");
        members.forEach(name -> machine(name, null, null));
        groups.add(new MachineGroup(
                "mq", MachineGroup.Kind.GENERAL, members, new GroupLimits(null, MemberCount.of(2), null)));
        long start = start(1);

        report("mq-1", start + 10, Outcome.OFFLINE);
        report("mq-2", start + 20, Outcome.OFFLINE);
        List.of("mq-1", "mq-2").forEach(name -> report(name, start + 50, Outcome.ONLINE));
        runUntil(start, Minutes.NEVER);

        assertThat(fleet.summary().groups()).containsExactly(new FleetSummary.Group("mq", "general", 3, 1, 30));
    }

    @Test
    void aNodeThatFailsWhileTheWitnessHostRestartsStopsATwoNodeCluster() {
        cluster("pair", 2, "host", Quorum.Mode.DEFAULT);
        machine("host", null, null);
        long start = start(1);
        long appears = fleet.model().plan().nextOffer("windows-server-2025", start);

        runUntil(start, appears + 25);
        report("pair-2", appears + 25, Outcome.OFFLINE);
        runUntil(appears + 25, Minutes.NEVER);

        assertThat(commands.stream().map(this::name)).containsExactly("host");
        assertThat(fleet.summary().clusters().getFirst().quorumLosses()).isEqualTo(1);
        assertThat(fleet.summary().clusters().getFirst().serviceDowntimeMinutes())
                .isEqualTo(5);
    }

    private static List<String> outages(UnaryOperator<StoredFleet.Spec> withheld) {
        return LongStream.range(0, 25)
                .mapToObj(seed -> catchThrowable(() -> RandomRehearsal.runRelated(
                        seed, 12, 2, spec -> InMemoryStoredFleet.create(withheld.apply(spec), CATALOGUE))))
                .filter(Objects::nonNull)
                .map(Throwable::getMessage)
                .filter(message -> message.contains("outage: "))
                .toList();
    }

    private static UnaryOperator<StoredFleet.Spec> changed(UnaryOperator<ClusterSpec> change) {
        return spec -> new StoredFleet.Spec(
                spec.definition(), spec.clusters().stream().map(change).toList(), spec.machines(), spec.groups());
    }

    private static ClusterSpec with(ClusterSpec cluster, String host, Quorum.Mode mode) {
        return new ClusterSpec(
                cluster.name(),
                cluster.witness(),
                cluster.clusteredRoles(),
                cluster.window(),
                cluster.nodes(),
                cluster.withoutVote(),
                host,
                mode);
    }

    private void cluster(String name, int size, String host, Quorum.Mode mode) {
        List<String> nodes = LongStream.rangeClosed(1, size)
                .mapToObj(node -> name + "-" + node)
                .toList();
        clusters.add(new ClusterSpec(name, true, null, null, nodes, List.of(), host, mode));
        nodes.forEach(node -> machine(node, name, null));
    }

    private void machine(String name, String cluster, MaintenanceWindow window) {
        machines.add(new MachineSpec(
                name, new Standing.Told("windows-server-2025", null, null, true), List.of(), cluster, window, null));
    }

    /// Builds a fleet that takes cumulative updates from January 2025 on, and returns its first minute.
    private long start(int months) {
        YearMonth from = YearMonth.of(2025, 1);
        FleetDefinition definition = new FleetDefinition(
                Strategy.CUMULATIVE,
                from,
                from.plusMonths(months - 1),
                1L,
                Policy.DEFAULT,
                null,
                null,
                null,
                null,
                null);
        fleet = InMemoryStoredFleet.create(new StoredFleet.Spec(definition, clusters, machines, groups), CATALOGUE)
                .fleet();
        return Minutes.firstOf(from);
    }

    private void runUntil(long from, long end) {
        for (long until = from;
                until != Minutes.NEVER;
                until = until == end ? Minutes.NEVER : Math.min(end, fleet.nextBarrier())) {
            StepResult result;
            do {
                List<NodeReport> sent = List.copyOf(reports);
                reports.clear();
                result = fleet.step(until, sent);
                for (Command command : result.commands()) {
                    commands.add(command);
                    reports.add(new NodeReport(
                            command.machine(),
                            seqs.merge(command.machine(), 1, Integer::sum),
                            command.at() + RESTART_MINUTES,
                            command.id(),
                            command.kb(),
                            Outcome.RESTARTED,
                            null,
                            0,
                            600,
                            600,
                            null));
                }
            } while (result.more() || !reports.isEmpty());
        }
    }

    private void report(String machine, long minute, Outcome outcome) {
        int number = fleet.model().topology().find(machine).orElseThrow().number();
        reports.add(new NodeReport(
                number, seqs.merge(number, 1, Integer::sum), minute, 0, null, outcome, null, 0, 0, 0, null));
    }

    private String name(Command command) {
        return machines.get(command.machine() - 1).name();
    }
}
