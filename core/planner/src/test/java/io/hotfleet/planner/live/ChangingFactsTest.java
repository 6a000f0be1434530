package io.hotfleet.planner.live;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hotfleet.domain.calendar.Cadence;
import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.fleet.DeclaredPolicy;
import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.domain.track.Standing;
import io.hotfleet.planner.cluster.OutageFigures;
import io.hotfleet.planner.cluster.Quorum;
import io.hotfleet.planner.entitlement.Entitlement;
import io.hotfleet.planner.entitlement.Gate;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.machine.NodeReport;
import io.hotfleet.planner.machine.NodeReport.Outcome;
import io.hotfleet.planner.machine.ReportMeaning;
import io.hotfleet.planner.problem.MissingOffers;
import io.hotfleet.planner.problem.Problem;
import io.hotfleet.planner.problem.ProblemKind;
import io.hotfleet.planner.problem.Problems;
import io.hotfleet.planner.registry.AppliedValues;
import io.hotfleet.planner.registry.EditChoices;
import io.hotfleet.planner.registry.FleetDeclaration;
import io.hotfleet.planner.registry.MachineConversions;
import io.hotfleet.planner.registry.Membership;
import io.hotfleet.planner.registry.Reconciliation;
import io.hotfleet.planner.topology.ClusterSpec;
import io.hotfleet.planner.topology.MachineSpec;
import java.time.Duration;
import java.time.YearMonth;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/// Machines whose cluster, product or protection turns out to be another than the fleet has on record.
class ChangingFactsTest extends FleetStory {
    private static final String GUESSED = "windows-server-2016";

    private static final List<String> HOSTS = names("hv", 3);

    @Test
    void machinesThatReportOneClusterRestartInTurnUntilTheClaimIsDismissed() {
        createClaimingHosts();
        settle();

        assertThat(open()).hasSize(1);
        assertThat(refusal("hv-3")).contains("both report that they are nodes of cluster");
        assertThat(problems(ProblemKind.CLUSTER_CLAIMED)).singleElement().satisfies(problem -> assertThat(
                        remedy(problem))
                .contains("hotfleet machine record story hv-1,hv-2,hv-3"));

        new MachineConversions(fleet).dismiss(HOSTS);
        claim("hv-1", "HV");
        settle();

        assertThat(open()).hasSize(3);
        assertThat(problems(ProblemKind.CLUSTER_CLAIMED)).isEmpty();
    }

    @Test
    void aClaimWithdrawsRestartsThatHaveNotBegun() {
        inJanuary();
        create();
        servers("hv", 3);
        settle();

        HOSTS.forEach(host -> claim(host, "HV"));
        settle();

        assertThat(open()).hasSizeLessThan(2);
        workWithout(Duration.ofHours(12), _ -> {});
        assertThat(updates()).containsOnly(BASELINE);
    }

    @Test
    void aClaimHoldsNoDeclaredCluster() {
        inJanuary();
        create();
        cluster("sql", 3);
        servers("rogue", 1);
        claim("rogue-1", "sql");
        switchOff("rogue-1");

        assertThat(work()).hasSize(3);
        assertThat(problems(ProblemKind.CLUSTER_CLAIMED))
                .flatExtracting(Problem::names)
                .containsExactly("rogue-1");
    }

    @Test
    void recordingAClusterNeedsItsWitnessAllItsNodesAndNoOpenCommand() {
        window = MaintenanceWindow.parse("wednesday 12:00 6 UTC");
        createClaimingHosts();
        settle();
        MachineConversions conversions = new MachineConversions(fleet);

        assertThatThrownBy(() -> conversions.record(HOSTS, null, null)).hasMessageContaining("witness");
        assertThatThrownBy(() -> conversions.record(HOSTS.subList(0, 2), "cloud", null))
                .hasMessageContaining("hv-3");
        assertThatThrownBy(() -> conversions.record(HOSTS, "cloud", null))
                .hasMessageContaining("hv-1 has an open command");
        work();
        conversions.record(HOSTS, "cloud", null);

        assertThat(fleet.model().topology().units()).singleElement().satisfies(unit -> {
            assertThat(unit.name()).isEqualTo("HV");
            assertThat(unit.window()).isEqualTo(window);
        });
        assertThat(node("hv-1").restarts()).isOne();
        assertThat(problems(ProblemKind.CLUSTER_CLAIMED)).isEmpty();
    }

    @Test
    void aMachineDoesNotEscapeItsHoldByJoiningACluster() {
        createClaimingHosts();
        hold("hv-2");

        assertThatThrownBy(() -> new MachineConversions(fleet).record(HOSTS, "cloud", null))
                .hasMessageContaining("hv-2 would lose the hold");
    }

    @Test
    void aRecordedUpgradeBringsTheNewProductsUpdates() {
        create();
        older("old-1", null);
        work();
        report("old-1", Outcome.ONLINE, null, "present; build 26100.30100");
        fleet.reportFacts(number("old-1"), new Membership.Reported(List.of(), null, PRODUCT));
        assertThat(work()).isEmpty();
        assertThat(problems(ProblemKind.PRODUCT_CLAIMED)).hasSize(1);

        new MachineConversions(fleet).record(List.of("old-1"), null, null);

        assertThat(work()).containsExactly("old-1 " + CUMULATIVE + " restart");
        assertThat(node("old-1").restarts()).isEqualTo(2);
        assertThat(problems(ProblemKind.PRODUCT_CLAIMED)).isEmpty();
    }

    @Test
    void theFirstReportReplacesAGuessedProductButNotOneWithAKnownUpdate() {
        create();
        releaseForGuessed();
        older("stated", null);
        fleet.register(List.of(guessed("vm-1", Standing.Told.UNKNOWN), guessed("vm-2", "KB9001601")));
        List<String> names = List.of("stated", "vm-1", "vm-2");
        names.forEach(name -> fleet.reportFacts(number(name), new Membership.Reported(List.of(), null, PRODUCT)));

        new MachineConversions(fleet).replaceGuessedProducts(names);

        assertThat(names)
                .map(name -> fleet.members().roster().machines.get(name).product())
                .containsExactly(OLDER, PRODUCT, GUESSED);
        notEligible("vm-1");
        report("vm-1", Outcome.ONLINE, null, "present; build 26100.30100");
        assertThat(work()).contains("vm-1 " + CUMULATIVE + " restart");
    }

    @Test
    void aGuessDoesNotChangeTheProductOfARegisteredMachine() {
        create();
        releaseForGuessed();
        older("stated", null);
        List<FleetDeclaration.Machine> machines = List.of("stated", "vm-1").stream()
                .map(name -> new FleetDeclaration.Machine(guessed(name, Standing.Told.UNKNOWN), true, true, () -> name))
                .toList();

        Reconciliation.of(
                        fleet,
                        new FleetDeclaration(
                                DeclaredPolicy.NONE,
                                null,
                                Map.of(),
                                machines,
                                List.of(),
                                Map.of(),
                                false,
                                false,
                                true,
                                EditChoices.NONE,
                                null,
                                Set.of()),
                        AppliedValues.NONE)
                .apply(fleet);

        assertThat(List.of("stated", "vm-1"))
                .map(name -> fleet.members().roster().machines.get(name).product())
                .containsExactly(OLDER, GUESSED);
    }

    @Test
    void aMachineWithAGuessedProductGetsItsUpdateAlthoughItsEligibilityIsUnknown() {
        create();
        releaseForGuessed();
        older("stated", null);
        fleet.register(List.of(guessed("vm-1", Standing.Told.UNKNOWN)));
        fleet.entitle(number("vm-1"), new Entitlement(0, Minutes.NEVER, false, List.of(new Gate("EDITION")), true));

        report("vm-1", Outcome.ONLINE, null, "present; build 14393.0");

        assertThat(work()).contains("vm-1 KB9001601 restart");
    }

    private void releaseForGuessed() {
        releases.add(new Release(
                GUESSED,
                YearMonth.of(2025, 1),
                Cadence.patchTuesday(YearMonth.of(2025, 1)),
                Release.Kind.CUMULATIVE,
                "KB9001601",
                14_393,
                1,
                false,
                Release.Restart.ALWAYS,
                Release.TrackEffect.BREAKS,
                null,
                null,
                null,
                null,
                null));
    }

    private MachineSpec guessed(String name, String kb) {
        return new MachineSpec(name, new Standing.Told(GUESSED, kb, null, false), roles, null, window, null);
    }

    @Test
    void aRecordedUpgradeFromOldMediaBringsTheCumulativeUpdate() {
        create();
        older("old-1", null);
        work();
        report("old-1", Outcome.ONLINE, null, "present; build 26100.1742");
        fleet.reportFacts(number("old-1"), new Membership.Reported(List.of(), null, PRODUCT));
        work();

        new MachineConversions(fleet).record(List.of("old-1"), null, null);

        assertThat(work()).containsExactly("old-1 " + CUMULATIVE + " restart");
    }

    @Test
    void aClusterDoesNotServeWhileItsNodesRunWithoutTheirClusterService() {
        create();
        fleet.register(new ClusterSpec("c", true, null, null, names("c", 2), List.of(), null, Quorum.Mode.DEFAULT));
        register("c", names("c", 2));
        work();
        Supplier<OutageFigures> figures = () -> fleet.context()
                .state()
                .load(new int[] {1})
                .getFirst()
                .cluster()
                .outages()
                .figures();

        names("c", 2).forEach(node -> report(node, Outcome.PROGRESS, null, ReportMeaning.OUTSIDE_CLUSTER));
        settle(Duration.ofMinutes(5));
        names("c", 2).forEach(node -> report(node, Outcome.ONLINE, null, null));
        settle(Duration.ofMinutes(5));
        assertThat(figures.get().serves()).isFalse();

        names("c", 2).forEach(node -> report(node, Outcome.PROGRESS, null, ReportMeaning.REPORTING));
        settle();
        assertThat(figures.get().serves()).isTrue();
        assertThat(figures.get().quorumLosses()).isOne();
    }

    @Test
    void aWitnessHostWaitsForANodeThatHasLeftItsCluster() {
        create();
        fleet.register(new ClusterSpec("c", true, null, null, names("c", 2), List.of(), "fs-1", Quorum.Mode.DEFAULT));
        register("c", names("c", 2));
        servers("fs", 1);
        work();

        report("c-1", Outcome.PROGRESS, null, ReportMeaning.OUTSIDE_CLUSTER);
        settle();

        assertThat(refusal("fs-1")).contains("c-1 has left its cluster");
        assertThat(refusal("c-2")).contains("c-1 has left its cluster");
        assertThat(counts(FEBRUARY).unhealthy()).isOne();
        assertThat(problems(ProblemKind.OUTSIDE_CLUSTER)).hasSize(1);

        report("c-1", Outcome.PROGRESS, null, ReportMeaning.REPORTING);
        settle();

        assertThat(slot("fs-1", "cau")).isEqualTo("GRANTED");
        assertThat(counts(FEBRUARY).unhealthy()).isZero();
    }

    @Test
    void aStoppedClusterServiceMeansNothingWithoutACluster() {
        create(GATE);
        servers("s", 2);
        settle();
        finish("s-1");

        report("s-1", Outcome.PROGRESS, null, ReportMeaning.OUTSIDE_CLUSTER);

        assertThat(work()).containsExactly("s-2 " + HOTPATCH);
        assertThat(Problems.of(fleet.context())).isEmpty();
    }

    @Test
    void aHotpatchWithoutVbsIsUnknownUntilTheMachineReportsItAsLost() {
        create(GATE);
        servers("s", 1);
        work();

        fleet.report(
                new NodeReport(
                        number("s-1"),
                        node("s-1").seq() + 1,
                        Minutes.of(now),
                        0,
                        null,
                        Outcome.PROGRESS,
                        null,
                        0,
                        0,
                        0,
                        new Node.Memory("configured", 0, 0, 0)),
                true);

        assertThat(work()).isEmpty();
        assertThat(problems(ProblemKind.HOTPATCH_UNCONFIRMED)).hasSize(1);

        report("s-1", Outcome.ONLINE, BASELINE, "present");

        assertThat(work()).containsExactly("s-1 " + CUMULATIVE + " restart");
        assertThat(Problems.of(fleet.context())).isEmpty();
    }

    @Test
    void anOfferThatIsOlderThanTheInstalledReleaseIsNoSuccessor() {
        window = MaintenanceWindow.parse("saturday 22:00 6 UTC");
        create();
        servers("s", 2);
        settle(Duration.ofDays(2));
        Problems list = new Problems();

        MissingOffers.addTo(
                list,
                fleet.context(),
                List.of(
                        new MissingOffers.Search(number("s-1"), Minutes.of(now), List.of("KB4589208")),
                        new MissingOffers.Search(number("s-2"), Minutes.of(now), List.of("KB9000290"))));

        assertThat(list.list(fleet.context(), List.of()))
                .flatExtracting(Problem::names)
                .containsExactly("s-1");
    }

    private void createClaimingHosts() {
        inJanuary();
        create();
        servers("hv", 3);
        HOSTS.forEach(host -> claim(host, host.equals("hv-2") ? "hv" : "HV"));
    }

    private void claim(String machine, String cluster) {
        fleet.reportFacts(number(machine), new Membership.Reported(List.of(), cluster, null));
    }

    private List<Problem> problems(ProblemKind kind) {
        return Problems.of(fleet.context()).stream()
                .filter(problem -> problem.kind() == kind)
                .toList();
    }
}
