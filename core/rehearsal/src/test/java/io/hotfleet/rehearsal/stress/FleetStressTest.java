package io.hotfleet.rehearsal.stress;

import static io.hotfleet.rehearsal.stress.StressRuns.DEFAULTS;
import static io.hotfleet.rehearsal.stress.StressRuns.VENDOR;
import static io.hotfleet.rehearsal.stress.StressRuns.assertEvidence;
import static io.hotfleet.rehearsal.stress.StressRuns.beds;
import static io.hotfleet.rehearsal.stress.StressRuns.grid;
import static io.hotfleet.rehearsal.stress.StressRuns.only;
import static io.hotfleet.rehearsal.stress.StressRuns.replay;
import static io.hotfleet.rehearsal.stress.StressRuns.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hotfleet.inventory.Fleet;
import io.hotfleet.inventory.Sources;
import io.hotfleet.inventory.reader.FleetReader;
import io.hotfleet.report.scenario.ClusterTimeline.Period;
import io.hotfleet.report.stress.StressReport;
import io.hotfleet.report.stress.StressReport.Subject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("seeds")
@Tag("thorough")
class FleetStressTest {

    static List<Arguments> clusters() {
        List<Arguments> all = new ArrayList<>();
        for (int nodes = 2; nodes <= 8; nodes++) {
            for (String witness : List.of("none", "disk", "file-share", "cloud")) {
                for (int mode = 0; mode < 4; mode++) {
                    all.add(Arguments.of(nodes, witness, mode < 2, mode % 2 == 1));
                }
            }
        }
        return all;
    }

    /// One node has left in order, and one more node or the witness fails. The count follows Microsoft's "Understanding
    /// cluster and pool quorum".
    @ParameterizedTest(name = "{0} nodes, witness {1}, dynamic {2}, pool {3}")
    @MethodSource("clusters")
    void aCountOfVotesAgrees(int nodes, String witness, boolean dynamic, boolean pool) {
        int witnessVote = witness.equals("none") ? 0 : 1;
        int voters = (dynamic ? nodes - 1 : nodes) + witnessVote;
        int left = nodes - 2;
        boolean keepsQuorum = left > 0 && 2 * (left + witnessVote) > voters;
        // Microsoft's table lets a pool survive with half of its nodes only if there is a witness.
        boolean keepsPool = !pool || 2 * left + witnessVote > nodes;
        boolean canRestart = (dynamic && !pool) || 2 * (nodes - 1) + witnessVote > nodes;

        Fleet files =
                Sources.read("clusters: [{name: c, nodes: %d, witness: %s, dynamicQuorum: %b, storageSpacesDirect: %b}]"
                        .formatted(nodes, witness, dynamic, pool));
        TestBed bed = beds(files).getFirst();
        FailureGrid grid = grid(bed);

        assertThat(grid.night.obstacle.isEmpty()).isEqualTo(canRestart);
        assertThat(grid.grade() == FailureGrid.Grade.SURVIVES).isEqualTo(canRestart && keepsQuorum && keepsPool);
    }

    static IntStream seeds() {
        return IntStream.rangeClosed(1, Boolean.getBoolean("hotfleet.all-seeds") ? 200 : 4);
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void survivorsOutlastRandomFailuresAndTheOthersHaveEvidence(int seed) {
        SplittableRandom random = new SplittableRandom(seed);
        int nodes = random.nextInt(2, 7);
        String witness = pick(random, "none", "cloud", "disk", "file-share, witnessHost: files");
        String file = """
                servers: [files, host, web-1]
                clusters: [{name: c, nodes: %d, witness: %s, dynamicQuorum: %b, storageSpacesDirect: %b}]
                failsTogether: [{name: rack, machines: %s}]
                neverTogether: [{name: web, machines: [web-1, c-2]}]
                assumptions: {storageResync: %dm}
                """.formatted(
                        nodes,
                        witness,
                        random.nextInt(4) > 0,
                        random.nextInt(3) == 0,
                        pick(random, "[c-1, web-1]", "[c-1, c-2]", "[c-1, files]", "[c-2], host: host"),
                        random.nextInt(2) * 40);

        for (Subject subject : run(file).subjects()) {
            Stream.of(subject.failure(), subject.faultyUpdate())
                    .filter(Objects::nonNull)
                    .forEach(weakness -> assertEvidenceFor(subject, weakness));
            if (!Boolean.TRUE.equals(subject.survives())) {
                continue;
            }
            String scenario = DEFAULTS + file + "scenario: {from: 2026-10, seed: %d}\n".formatted(seed);
            List<Period> busy = replay(scenario).clusters().getFirst().nodes().stream()
                    .flatMap(lane -> lane.periods().stream())
                    .toList();
            for (int i = 0; i < 30; i++) {
                Instant at = busy.get(random.nextInt(busy.size()))
                        .from()
                        .truncatedTo(ChronoUnit.MINUTES)
                        .plus(Duration.ofMinutes(random.nextInt(-3, 12)));
                String event = pick(
                                random,
                                "at: %s, machine: c-%d, fault: power-loss",
                                "from: %s, for: 24h, machine: c-%d, offline: true",
                                "from: %s, for: 3h, failsTogether: rack, offline: true",
                                witness.equals("none")
                                        ? "at: %s, machine: host, fault: power-loss"
                                        : "from: %s, for: 24h, cluster: c, witness: offline")
                        .formatted(at, random.nextInt(nodes) + 1);
                assertThat(replay(scenario + "events: [{" + event + "}]")
                                .clusters()
                                .getFirst()
                                .losses())
                        .as(scenario + event)
                        .isEmpty();
            }
        }
    }

    /// The group's remedy has no passing file if the same failure also stops the cluster of one of its members.
    private static void assertEvidenceFor(Subject subject, StressReport.Weakness weakness) {
        if (subject.name().equals("web") && weakness.fixedScenario() == null) {
            var verdict = replay(weakness.scenario());
            if (verdict.clusters().stream()
                    .anyMatch(cluster -> !cluster.losses().isEmpty())) {
                assertThat(verdict.failures()).anyMatch(failure -> failure.figure() != null);
                return;
            }
        }
        assertEvidence(weakness);
    }

    @Test
    void pairsHaveMinutesAtRiskButPass() {
        StressReport report = run("servers: [dc-1, dc-2]\nneverTogether: [{name: dcs, machines: [dc-1, dc-2]}]");

        assertThat(report.passes()).isTrue();
        assertThat(report.subjects().getFirst().minutesAtRisk()).isEqualTo(2 * 8);
        assertThat(report.year().minutesWithHotpatching()).isEqualTo(4 * 16);
        assertThat(report.year().minutesWithoutHotpatching()).isEqualTo(12 * 16);
    }

    @Test
    void anUnrelatedOlderServerChangesNoResult() {
        String pair = "neverTogether: [{name: dcs, machines: [dc-1, dc-2]}]\nservers: [dc-1, dc-2%s]";

        assertThat(run(pair.formatted(", {name: old, product: windows-server-2022}"))
                        .year())
                .isEqualTo(run(pair.formatted("")).year());
    }

    @Test
    void oneBadFileAmongGoodOnesIsRefusedWithItsLine() {
        Fleet files = FleetReader.read(List.of(
                Sources.text("a.yaml", "servers: [a]"),
                Sources.text("b.yaml", "\nclusters: [{name: c, nodes: 3, witnes: disk}]")));

        assertThatThrownBy(() -> FleetStress.run(files, Optional.empty(), VENDOR, (percent, subject) -> {}))
                .hasMessageStartingWith("b.yaml:2");
    }

    @Test
    void theSiteWithTheWitnessIsSparedOnlyWhileOneOfItsNodesHasHandedOverItsVote() throws IOException {
        Fleet files = Sources.read(Files.readString(Path.of("../../examples/stress/two-sites.yaml")));
        TestBed bed = beds(files).getFirst();
        FailureGrid grid = grid(bed);

        assertThat(grid.moments)
                .filteredOn(moment -> !grid.stops(new SingleFailure(SingleFailure.Kind.DOMAIN, "site-a"), moment))
                .map(moment -> moment.phases().toString())
                .containsExactly("{sql-1=RESTARTS}", "{sql-2=RESTARTS}");
    }

    @Test
    void aSharedHostStopsItsGuestsWithoutAFailure() throws IOException {
        Subject subject = only(Files.readString(Path.of("../../examples/stress/shared-host.yaml"))
                .replaceAll("defaults:.*", ""));

        assertThat(subject.stoppedByPatching()).isTrue();
        assertThat(subject.failure().fixedScenario()).isNotNull();
        assertEvidence(subject.failure());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "policy: {failureGate: auto, healthFindings: hold, clusterSoak: 30m}",
                "order: [{first: ['ad-*'], then: ['hv-*']}, {first: ['hv-l*'], then: ['hv-r*']}]"
            })
    void controllersOnTwoHostsAreAPair(String policy) {
        Subject subject = only("""
                servers: [ad-1, ad-2, hv-left, hv-right]
                neverTogether: [{name: ad, machines: [ad-1, ad-2]}]
                failsTogether: [{name: a, host: hv-left, machines: [ad-1]}, {name: b, host: hv-right, machines: [ad-2]}]
                """ + policy);

        assertThat(subject.pair()).isTrue();
        assertThat(subject.minutesAtRisk()).isEqualTo(4 * 8);
    }

    @Test
    void controllersThatAreKnownByTheirRoleAreASubject() {
        Subject subject = only("servers: [{name: [ad-1, ad-2], roles: [domain-controller]}]");

        assertThat(subject.name()).isEqualTo("domain-controllers");
        assertThat(subject.pair()).isTrue();
        assertThat(subject.stoppedByPatching()).isFalse();
        assertEvidence(subject.failure());
    }

    @Test
    void servicesOnAHeldHostFailThroughItsCrashAndNotThroughPatching() {
        StressReport report = run("""
                servers: [web-1, web-2, {name: [hv-1, hv-2], roles: [hyper-v]}, {name: [ad-1, ad-2], roles: [domain-controller]}]
                neverTogether: [{name: ad, machines: [ad-1, ad-2]}, {name: web, machines: [web-1, web-2]}]
                failsTogether: [{name: all, host: hv-1, machines: [ad-1, ad-2, web-1, web-2]}]
                """);

        assertThat(report.passes()).isFalse();
        assertThat(report.subjects()).hasSize(2).allSatisfy(subject -> {
            assertThat(subject.stoppedByPatching()).isFalse();
            assertThat(subject.failsWithoutPatching()).isTrue();
            assertThat(subject.remedy()).contains("move");
            assertEvidence(subject.failure());
        });
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            runsOn: esx-1                 | runsOn: esx-2                 | never
            runsOn: esx-1                 | runsOn: esx-1                 | always
            site: Bad Ems                 | site: Bad Ems                 | never
            site: Bad Ems                 | site: Mainz                   | never
            runsOn: hv                    | runsOn: hv                    | in a restart
            runsOn: hv-1, migrates: false | runsOn: hv-1, migrates: false | always
            """)
    void placementsDecideWhetherOneFailureStopsAGroupWhoseMembersAreIdle(String first, String second, String when) {
        Fleet files = Sources.read(DEFAULTS + """
                clusters: [{name: hv, nodes: 2, witness: cloud, window: "sunday 20:00-04:00 UTC"}]
                servers: [{name: a, %s}, {name: b, %s}]
                neverTogether: [{name: ad, kind: domain-controllers, machines: [a, b]}]
                """.formatted(first, second));
        TestBed bed = beds(files).getLast();

        FailureGrid grid = grid(bed);

        boolean stops = grid.moments.stream()
                .filter(moment -> Collections.disjoint(moment.phases().keySet(), bed.members()))
                .anyMatch(moment -> grid.failures.stream().anyMatch(failure -> grid.stops(failure, moment)));
        assertThat(stops).isEqualTo(!when.equals("never"));
        assertThat(!grid.whenQuiet().isEmpty()).isEqualTo(when.equals("always"));
        assertThat(grid.isStoppedByPatching()).isFalse();
    }

    @Test
    void aGuestThatStaysOnADrainedNodeSurvivesTheFailureOfTheOtherNode() {
        FailureGrid grid = grid(beds(Sources.read(DEFAULTS + """
                clusters: [{name: hv, nodes: 2, witness: cloud, window: "sunday 20:00-04:00 UTC"}]
                servers: [{name: a, runsOn: hv-1, migrates: false}, {name: b, runsOn: hv-2, migrates: false}]
                neverTogether: [{name: web, machines: [a, b]}]
                """)).getLast());
        SingleFailure otherNode = new SingleFailure(SingleFailure.Kind.DOMAIN, "hv-2");
        Moment drained = grid.moments.stream()
                .filter(moment -> moment.phases().equals(Map.of("hv-1", Moment.Phase.INSTALLS)))
                .findFirst()
                .orElseThrow();

        assertThat(grid.stops(otherNode, drained)).isFalse();
        assertThat(grid.night.losses(grid.night.with(otherNode, drained, drained.minute())))
                .isEmpty();
    }

    @Test
    void aClusterThatIsHeldForItsQuorumIsNotTestedButGetsARemedy() {
        Subject subject = only("clusters: [{name: c, nodes: 2, witness: none, dynamicQuorum: false}]");

        assertThat(subject.survives()).isNull();
        assertThat(subject.failsWithoutPatching()).isTrue();
        assertThat(subject.remedy()).contains("witness");
    }

    @Test
    void subjectsThatAreAlikeKeepTheirOwnNames() {
        assertThat(run("clusters: [{name: a, nodes: 3, witness: none}, {name: b, nodes: 3, witness: none}]")
                        .subjects())
                .hasSize(2)
                .allSatisfy(subject -> {
                    assertThat(subject.failure().text()).contains(subject.name() + "-1");
                    assertEvidence(subject.failure());
                });
    }

    private static String pick(SplittableRandom random, String... choices) {
        return choices[random.nextInt(choices.length)];
    }
}
