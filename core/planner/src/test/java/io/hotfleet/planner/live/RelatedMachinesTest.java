package io.hotfleet.planner.live;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.hotfleet.domain.cluster.MachineGroup;
import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.planner.cluster.GroupLog;
import io.hotfleet.planner.cluster.OutageFigures;
import io.hotfleet.planner.cluster.Quorum;
import io.hotfleet.planner.live.RandomEstate.Facts;
import io.hotfleet.planner.policy.Strategy;
import io.hotfleet.planner.topology.ClusterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Witness hosts, storage pools, static quorum and groups. `-Dseed=17` replays one random history.
class RelatedMachinesTest extends FleetStory {

    static LongStream seeds() {
        Long one = Long.getLong("seed");
        return one == null ? LongStream.range(0, Integer.getInteger("seeds", 150)) : LongStream.of(one);
    }

    @BeforeEach
    void takeCumulativeUpdates() {
        strategy = Strategy.CUMULATIVE;
        create();
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void noRestartStopsAClusterOrPoolOrTakesTwoOfAGroupDown(long seed) {
        new RandomEstate(seed, UnaryOperator.identity()).patch();
    }

    @Test
    void theOracleFindsOutagesWhenAnyFactIsWithheldFromTheEngine() {
        assertThat(outages(facts -> new Facts(facts.clusters(), List.of())))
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
        witnessed("a", 3, "z-1", Quorum.Mode.DEFAULT);
        witnessed("b", 3, "z-1", Quorum.Mode.DEFAULT);
        servers("z", 1);

        settle();
        assertThat(machines(open())).containsExactly("a-1", "b-1");
        assertThat(machines(work())).containsExactly("a-1", "b-1", "z-1", "a-2", "b-2", "a-3", "b-3");
    }

    @Test
    void machinesWhoseWindowFitsOnlyOneRestartTakeTurnsFromMonthToMonth() {
        releaseMarch();
        create();
        window = MaintenanceWindow.parse("patch-tuesday+3 20:00 1 UTC");
        servers("dc", 2);
        fleet.register(
                new MachineGroup("dcs", MachineGroup.Kind.DOMAIN_CONTROLLERS, List.of("DC-1", "dc-2.example.com")));

        for (String night : List.of("2025-02-14T20:00:00Z", "2025-03-14T20:00:00Z")) {
            settle(Duration.between(now, Instant.parse(night)));
            advance(Duration.ofMinutes(40));
            finish(machines(open()).getFirst());
            settle();
        }

        assertThat(issued).map(this::name).containsExactly("dc-1", "dc-2");
    }

    @Test
    void aHostThatIsBlockedByAFailedNodeDelaysNoOtherClusterAndGoesWhenTheNodeIsBack() {
        witnessed("a", 2, "host-1", Quorum.Mode.DEFAULT);
        witnessed("b", 2, "host-1", Quorum.Mode.DEFAULT);
        servers("host", 1);

        switchOff("a-1");
        assertThat(machines(work())).containsExactly("b-1", "b-2");

        switchOn("a-1");
        assertThat(machines(work())).containsExactlyInAnyOrder("a-1", "a-2", "host-1");
        assertThat(figures("a-1").quorumLosses()).isZero();
    }

    @Test
    void outagesOfQuorumPoolAndGroupAreCounted() {
        installed = CUMULATIVE;
        witnessed("pair", 2, "host-1", Quorum.Mode.DEFAULT);
        witnessed("s2d", 3, null, new Quorum.Mode(true, true));
        servers("host", 1);
        fleet.register(new MachineGroup("g", MachineGroup.Kind.GENERAL, List.of("host-1", "s2d-1")));
        settle();

        List.of("pair-1", "s2d-1").forEach(this::switchOff);
        settle(Duration.ofMinutes(10));
        List.of("host-1", "s2d-2").forEach(this::switchOff);
        settle(Duration.ofMinutes(30));
        List.of("host-1", "s2d-2").forEach(this::switchOn);
        settle(Duration.ofMinutes(40));
        List.of("pair-1", "s2d-1").forEach(this::switchOn);
        settle();

        assertThat(List.of(figures("pair-1"), figures("s2d-1")))
                .map(one -> "%d, pool %d, %d min".formatted(one.quorumLosses(), one.poolLosses(), one.endedMinutes()))
                .containsExactly("1, pool 0, 30 min", "0, pool 1, 30 min");
        assertThat(fleet.context().state().groupLogs(List.of("g")).get("g").totals(fleet.minute()))
                .extracting(GroupLog.Totals::outages, GroupLog.Totals::minutes)
                .containsExactly(1, 30L);
    }

    @Test
    void aNodeThatFailsWhileTheWitnessHostRestartsStopsATwoNodeCluster() {
        witnessed("pair", 2, "host-1", Quorum.Mode.DEFAULT);
        servers("host", 1);
        settle();
        fleet.start(command("host-1"));

        switchOff("host-1");
        settle(Duration.ofMinutes(3));
        switchOff("pair-2");
        settle(Duration.ofMinutes(5));
        switchOn("host-1");
        finish("host-1");
        settle();

        assertThat(issued).map(this::name).containsExactly("host-1");
        assertThat(figures("pair-1").quorumLosses()).isEqualTo(1);
        assertThat(figures("pair-1").endedMinutes()).isEqualTo(5);
    }

    private static List<String> outages(UnaryOperator<Facts> told) {
        return LongStream.range(0, 25)
                .mapToObj(seed -> catchThrowable(() -> new RandomEstate(seed, told).patch()))
                .filter(Objects::nonNull)
                .map(Throwable::getMessage)
                .filter(message -> message.contains("outage: "))
                .toList();
    }

    private static UnaryOperator<Facts> changed(UnaryOperator<ClusterSpec> change) {
        return facts -> new Facts(facts.clusters().stream().map(change).toList(), facts.groups());
    }

    private static ClusterSpec with(ClusterSpec cluster, String host, Quorum.Mode mode) {
        return new ClusterSpec(
                cluster.name(), cluster.witness(), null, null, cluster.nodes(), cluster.withoutVote(), host, mode);
    }

    private void witnessed(String name, int size, String host, Quorum.Mode mode) {
        fleet.register(new ClusterSpec(name, true, null, null, names(name, size), List.of(), host, mode));
        register(name, names(name, size));
    }

    private OutageFigures figures(String node) {
        int unit = fleet.context().topology().unitNumberOf(number(node));
        return fleet.context().load(List.of(unit)).get(unit).cluster().outages().figures();
    }

    private static List<String> machines(List<String> commands) {
        return commands.stream().map(command -> command.split(" ", 2)[0]).toList();
    }
}
