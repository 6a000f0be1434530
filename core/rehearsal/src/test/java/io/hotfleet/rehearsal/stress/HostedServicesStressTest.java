package io.hotfleet.rehearsal.stress;

import static io.hotfleet.rehearsal.stress.StressRuns.DEFAULTS;
import static io.hotfleet.rehearsal.stress.StressRuns.MONTH;
import static io.hotfleet.rehearsal.stress.StressRuns.VENDOR;
import static io.hotfleet.rehearsal.stress.StressRuns.assertEvidence;
import static io.hotfleet.rehearsal.stress.StressRuns.assumed;
import static io.hotfleet.rehearsal.stress.StressRuns.beds;
import static io.hotfleet.rehearsal.stress.StressRuns.grid;
import static io.hotfleet.rehearsal.stress.StressRuns.only;
import static io.hotfleet.rehearsal.stress.StressRuns.page;
import static io.hotfleet.rehearsal.stress.StressRuns.replay;
import static io.hotfleet.rehearsal.stress.StressRuns.run;
import static io.hotfleet.rehearsal.stress.StressRuns.simulate;
import static io.hotfleet.rehearsal.stress.StressRuns.subject;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hotfleet.domain.cluster.Placement;
import io.hotfleet.inventory.Fleet;
import io.hotfleet.inventory.Sources;
import io.hotfleet.inventory.reader.FleetReader;
import io.hotfleet.rehearsal.MonthPlan;
import io.hotfleet.rehearsal.scenario.EndedScenario;
import io.hotfleet.report.Format;
import io.hotfleet.report.scenario.ClusterTimeline;
import io.hotfleet.report.stress.StressReport;
import io.hotfleet.report.stress.StressReport.Subject;
import io.hotfleet.report.stress.StressSections;
import io.hotfleet.report.wording.Language;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Verdicts, assumptions and remedies for services whose members are virtual.
class HostedServicesStressTest {
    private static final String ONE_RING = "policy: {rings: [{name: all, share: 100%}], clusterSoak: 30m}\n";
    private static final String THREE_GUESTS = """
            clusters:
              - {name: hv, nodes: %d, witness: disk}
              - name: db
                witness: cloud
                window: "%s 20:00-04:00 UTC"
                nodes: [{name: db-1, runsOn: hv-1}, {name: db-2, runsOn: hv-2}, {name: db-3, runsOn: hv-3}]
            """;

    @ParameterizedTest
    @CsvSource({"ad, 30", "hv, 94"})
    void aCrashIsSurvivedUntilItsLimitAndNoLonger(String name, long limit) {
        String file = ONE_RING + "assumptions: {hotpatchInstall: {fixed: 2m}}\n"
                + (name.equals("hv")
                        ? "clusters: [{name: hv, nodes: 4, witness: cloud}]\n"
                        : "servers: ['ad-[1-3]']\nneverTogether: [{name: ad, machines: ['ad-[1-3]']}]\n");
        String scenario = DEFAULTS + file.replace("%", "%%")
                + "scenario: {from: 2026-11, faulty: ['KB5131077:boot-loop+%dm'], expect: {harmed: 4}}";

        Subject subject = only(file);

        assertThat(subject.crashMinutes()).isEqualTo(limit);
        assertThat(replay(scenario.formatted(limit)).passed()).isTrue();
        assertThat(replay(scenario.formatted(limit + 1)).passed()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"sunday", "saturday"})
    void aDrainJoinsGuestsWhereEveryNodeHasOne(String day) {
        Subject db = subject(run(ONE_RING + THREE_GUESTS.formatted(3, day)), "db");

        assertThat(db.survives()).isFalse();
        assertThat(db.minutesAtRisk()).isPositive();
        assertThat(db.freeRemedy()).isNull();
        assertThat(db.addedMachines().text()).isEqualTo("add a node to hv");
        assertThat(db.picture().timeline().nodes())
                .map(ClusterTimeline.Lane::machine)
                .contains("hv-1", "hv-2");
        assertEvidence(db.failure());
    }

    @ParameterizedTest
    @CsvSource({"3, false", "4, true"})
    void guestsOnUnknownNodesNeedASpareOne(int nodes, boolean survives) {
        Subject db =
                subject(run(ONE_RING + THREE_GUESTS.formatted(nodes, "sunday").replaceAll("hv-\\d", "hv")), "db");

        assertThat(db.survives()).isEqualTo(survives);
        assertThat(assumed(db)).contains("separate-hosts");
    }

    @Test
    void noMoveIsProposedForAServiceThatNoSingleHostStops() {
        Subject web = subject(run("""
                clusters: [{name: hv, nodes: 3, witness: cloud}]
                servers: [{name: a, runsOn: hv-1}, {name: b, runsOn: hv-2}, {name: c, runsOn: hv-3}, {name: solo, roles: [hyper-v]}]
                neverTogether: [{name: web, machines: [a, b, c]}]
                order: [{first: [a], then: [b]}]
                """), "web");

        assertThat(web.failsWithoutPatching()).isFalse();
        assertThat(web.freeRemedy()).isNull();
        assertThat(web.remedy()).contains("add");
    }

    @Test
    void aSpareNodeHelpsOnlyWithAntiAffinity() {
        StressReport report = run(ONE_RING + THREE_GUESTS.formatted(4, "sunday"));

        assertThat(report.passes()).isTrue();
        assertThat(assumed(subject(report, "db"))).containsExactly("anti-affinity");
        assertThat(assumed(subject(report, "hv"))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "whenInstalling, hv-2, 3, db-1 db-2",
        "whenRestarting, hv-2, 3, db-1 db-2",
        "whenRestarting, hv-2, 4, db-2",
        "whenRestarting, hv-4, 4, db-1",
        "whenRestarting, hv-1, 4, ''"
    })
    void aScenarioStopsDrainedGuestsWithTheNodeThatTookThem(String when, String failing, int nodes, String stopped) {
        EndedScenario run = simulate(DEFAULTS
                + THREE_GUESTS.formatted(nodes, "sunday")
                + "scenario: {from: 2026-10}\nevents: [{%s: hv-1, machine: %s, fault: power-loss}]"
                        .formatted(when, failing));

        assertThat(Stream.of("db-1", "db-2", "db-3")
                        .filter(guest -> run.logs().get(guest).downtimes().size() > 1)
                        .collect(Collectors.joining(" ")))
                .isEqualTo(stopped);
    }

    @Test
    void aRestartThatOnlyTheWholeFleetMovesIntoADrainIsFound() {
        String file = """
                clusters: [{name: hv, nodes: 3, witness: cloud, window: "saturday 22:30-06:00 UTC"}]
                servers:
                  - {name: web-1, runsOn: hv-1}
                  - {name: web-2, runsOn: hv-2}
                  - {name: web-3, runsOn: hv-3}
                  - {name: erp, window: "saturday 21:45-04:00 UTC"}
                neverTogether: [{name: web, machines: ["web-[1-3]"]}]
                order: [{first: [erp], then: [web-3]}]
                policy: {rings: [{name: all, share: 100%}], clusterSoak: 0m, otherUpdates: report}
                assumptions: {cumulativeInstall: {fixed: 25m}, restart: {fixed: 8m}}
                """;

        Subject web = subject(run(file), "web");

        assertThat(replay(
                                DEFAULTS + file
                                        + "scenario: {from: 2026-10}\nevents: [{whenRestarting: web-3, machine: hv-2, fault: power-loss}]")
                        .passed())
                .isFalse();
        assertThat(web.failure().text()).contains("nothing keeps apart");
        assertThat(replay(web.failure().scenario()).passed()).isFalse();
        assertThat(web.freeRemedy().text()).startsWith("add an order");
        assertThat(subject(run(file.replace("saturday 22:30", "sunday 22:30")), "web")
                        .survives())
                .isTrue();
    }

    @Test
    void hostsThatAnotherGuestDelaysStillTakeTurns() {
        String file = ONE_RING + """
                servers:
                  - {name: ad-1, runsOn: left}
                  - {name: ad-2, runsOn: middle}
                  - {name: ad-3, runsOn: right}
                  - {name: erp, runsOn: left}
                  - {name: [left, right]}
                  - {name: middle, window: "saturday 20:30-04:00 UTC"}
                neverTogether: [{name: ad, kind: domain-controllers, machines: ["ad-[1-3]"]}]
                order: [{first: [erp], then: [left]}]
                events: [{whenRestarting: left, machine: ad-3, fault: power-loss}]
                scenario: {from: 2026-10}
                """;

        assertThat(only(file).survives()).isTrue();
        assertThat(replay(DEFAULTS + file).passed()).isTrue();
    }

    @Test
    void aNodeThatIsDownStaysDownInTheTestAndInThePlan() {
        String nodes = IntStream.rangeClosed(1, 4)
                .mapToObj(node -> "{\"Cluster\": \"s2d\", \"Name\": \"s2d-%d\", \"State\": \"%s\", \"NodeWeight\": 1}"
                        .formatted(node, node == 2 ? "Down" : "Up"))
                .toList()
                .toString();
        Fleet files = FleetReader.read(List.of(
                Sources.text(
                        "fleet.yaml",
                        DEFAULTS + "clusters: [{name: s2d, nodes: 4, witness: cloud, storageSpacesDirect: true}]"),
                Sources.text("s2d.clusternode.json", nodes)));

        Subject subject = run(files).subjects().getFirst();

        assertThat(subject.passes()).isFalse();
        assertThat(subject.notTested().toString()).startsWith("s2d-2 is down");
        assertThat(subject.freeRemedy().text()).isEqualTo("bring s2d-2 back");
        assertThat(MonthPlan.of(files, MONTH, 1, VENDOR, List.of()).totals().held())
                .isEqualTo(4);
    }

    @Test
    void movingOneNodeMakesAPairAndTheClusterSharesItsLine() {
        StressReport report = run(ONE_RING + """
                clusters: [{name: db, nodes: 2, witness: cloud, availabilityGroups: [orders]}]
                failsTogether: [{name: esx-7, machines: [db-1, db-2]}]
                """);

        assertThat(report.subjects()).hasSize(2).allSatisfy(subject -> {
            assertThat(subject.freeRemedy().text()).isEqualTo("move db-2 out of esx-7");
            assertThat(subject.freeRemedy().pair()).isTrue();
            assertThat(subject.addedMachines().text()).startsWith("add 1 ");
            assertThat(replay(subject.failure().fixedScenario()).passed()).isTrue();
        });
        assertThat(report.year().minutesWithoutHotpatching()).isEqualTo(12 * 2 * 8);
        assertThat(page(report)).contains(">db, db.orders<").containsOnlyOnce("move db-2");
    }

    @Test
    void aGuestMovesToAHostThatExistsAndHasNoOtherPartnerOfIts() {
        Subject subject = subject(run("""
                servers: [{name: [ad-1, ad-2], runsOn: esx-1}, {name: dns, runsOn: esx-2}, {name: [a, b], runsOn: esx-3}]
                neverTogether: [{name: ad, machines: [ad-1, ad-2]}, {name: names, machines: [ad-2, dns]}]
                """), "ad");

        assertThat(subject.freeRemedy().text()).isEqualTo("move ad-2 to esx-3");
        assertThat(assumed(subject)).containsExactly("one-member");
    }

    @ParameterizedTest
    @CsvSource({"esx-1, ESX-1, true", "esx-1, esx-1.corp.example, true", "esx-1.lab.example, esx-1.corp.example, false"
    })
    void twoSpellingsOfAForeignHostFailTogether(String first, String second, boolean isOneHost) {
        String file = """
                servers: [{name: a, runsOn: %s}, b]
                failsTogether: [{name: rest, host: %s, machines: [b]}]
                neverTogether: [{name: both, machines: [a, b]}]
                events: [{from: 2026-10-14T10:00Z, for: 1h, failsTogether: rest, offline: true}]
                scenario: {from: 2026-10}
                """.formatted(first, second);

        assertThat(only(file).failsWithoutPatching()).isEqualTo(isOneHost);
        assertThat(replay(DEFAULTS + file).passed()).isEqualTo(!isOneHost);
    }

    @Test
    void replicasMoveApartAlthoughTheirClusterIsSpreadEvenly() {
        Subject subject = subject(run("""
                clusters:
                  - name: db
                    witness: cloud
                    nodes: [{name: [n1, n2], runsOn: esx-1}, {name: n3, runsOn: esx-2}, {name: n4, runsOn: esx-3}]
                    availabilityGroups: [{name: mail, replicas: [n1, n2]}, {name: shop, replicas: [n2, n3]}]
                """), "db.mail");

        assertThat(subject.freeRemedy().text()).isEqualTo("move n2 to esx-3");
    }

    @ParameterizedTest
    @CsvSource({"c-1 c-2, It stops if c-3 crashes", "c-1 c-2 c-3, Down now"})
    void aBadDayShowsWhatIsDownAndWhatIsLeft(String down, String expected) {
        LiveStressInput live = new LiveStressInput(
                DEFAULTS + "clusters: [{name: c, nodes: 3, witness: cloud}]",
                1,
                List.of(),
                List.of(down.split(" ", -1)),
                List.of(),
                List.of(),
                List.of(),
                Map.of());

        assertThat(page(FleetStress.run(
                        StressedFleet.of(live, VENDOR), Optional.of(MONTH), VENDOR, (percent, name) -> {})))
                .contains(expected);
    }

    @Test
    void aHeldHostIsNamedWithTheServiceThatHoldsIt() {
        assertThat(only(ONE_RING
                                + "servers: [{name: [h1, h2], roles: [hyper-v]}, {name: [a, b], roles: [domain-controller], runsOn: h1}]")
                        .heldHosts())
                .containsExactly("h1");
    }

    @Test
    void aPairWhoseWitnessHostAddsToItsRiskGetsTheFreeRemedy() {
        Subject subject = only(ONE_RING + "servers: [share]\nclusters: [{name: db, nodes: 2, witnessHost: share}]");

        assertThat(subject.pair()).isTrue();
        assertThat(subject.failure().text()).contains("while share restarts");
        assertThat(subject.freeRemedy().text()).contains("witness");
        assertThat(List.of(subject.minutesAtRisk(), subject.freeRemedy().minutesAtRisk()))
                .containsExactly(24L, 16L);
    }

    @Test
    void aTableWithoutWitnessOrHostsNamesBothAssumptions() {
        Fleet files = FleetReader.read(List.of(
                Sources.text("fleet.yaml", DEFAULTS),
                Sources.text("list.csv", "name,cluster\nn1,db\nn2,db\nn3,db\nn4,db\n")));

        StressReport report = run(files);

        assertThat(report.passes()).isTrue();
        assertThat(assumed(subject(report, "db"))).containsExactly("separate-hosts", "no-witness");
    }

    @Test
    void aCertainOutageIsNoRiskAndHasTheDateOfTheWholeFleet() {
        Subject subject = only("""
                servers: [pilot, host, {name: [a, b], runsOn: host}]
                neverTogether: [{name: both, machines: [a, b]}]
                policy: {rings: [{name: test, machines: [pilot], soak: 2d}, {name: broad, share: 100%}]}
                """);

        assertThat(subject.outageMinutes()).isEqualTo(8);
        assertThat(subject.minutesAtRisk()).isEqualTo(2 * 8);
        assertThat(subject.failure().text()).contains("while host restarts and a, b are down");
        assertThat(subject.picture().timeline().losses().getFirst().from().toString())
                .startsWith("2026-10-24");
    }

    @ParameterizedTest
    @CsvSource({"経理, 総務, db.経理", "a+b, a&b, db.a-b"})
    void namesInAnyScriptStayDistinctAndText(String first, String second, String shown) {
        StressReport report = run("""
                clusters:
                  - name: db
                    witness: cloud
                    nodes: [{name: [n1, n2], runsOn: esx}, {name: n3, site: 東京}, {name: n4, site: 大阪}]
                    availabilityGroups: [{name: "%s", replicas: [n1, n2]}, {name: "%s", replicas: [n3, n4]}]
                """.formatted(first, second));

        assertThat(report.subjects())
                .hasSize(3)
                .filteredOn(Subject::failsWithoutPatching)
                .singleElement()
                .extracting(Subject::members)
                .isEqualTo(List.of("n1", "n2"));
        assertThat(page(report)).contains(shown, "東京", "大阪");
    }

    @ParameterizedTest
    @CsvSource({"true, true", "true, false", "false, true"})
    void aMoveToAnotherSiteIsJudgedWithTheLossOfEither(boolean areHostsInFleet, boolean guestsStateSites) {
        String bonn = guestsStateSites ? ", site: Bonn" : "";
        String servers = areHostsInFleet
                ? "{name: [h1, h2], site: Bonn}, {name: h9, site: Koeln, roles: [hyper-v]}"
                : "{name: app, runsOn: h9, site: Koeln}";
        String file = """
                servers: [%s]
                clusters: [{name: db, witness: cloud, nodes: [{name: a, runsOn: h1%s}, {name: b, %%s}%%s]}]
                """.formatted(servers, bonn);
        String stays = "runsOn: h1" + bonn;
        String moved = "runsOn: h9" + bonn.replace("Bonn", "Koeln");
        String third = ", {name: c, runsOn: h2%s}".formatted(bonn);

        StressReport.Advice partial =
                subject(run(file.formatted(stays, third)), "db").freeRemedy();
        assertThat(partial.text()).isEqualTo("move b to h9, which is in Koeln");
        assertThat(partial.remaining().toString())
                .isEqualTo("if Bonn fails, even without patching")
                .isEqualTo(subject(run(file.formatted(moved, third)), "db")
                        .failure()
                        .text());

        StressReport.Advice advice =
                subject(run(file.formatted(stays, "")), "db").freeRemedy();
        Subject pair = subject(run(file.formatted(moved, "")), "db");
        assertThat(advice.text()).isEqualTo("move b to h9, which is in Koeln");
        assertThat(advice.pair()).isTrue();
        assertThat(pair.pair()).isTrue();
        assertThat(advice.minutesAtRisk()).isEqualTo(pair.minutesAtRisk());
    }

    @Test
    void aGuestWhoseHostIsInAnotherSiteMakesItsServiceSpanBoth() {
        Subject db = subject(run("""
                servers: [{name: [h1, h2], site: Bonn}, {name: h9, site: Koeln}]
                clusters:
                  - name: db
                    witness: cloud
                    nodes: [{name: a, runsOn: h1, site: Bonn}, {name: b, runsOn: h9, site: Bonn}, {name: c, runsOn: h2, site: Bonn}]
                """), "db");

        assertThat(db.failure().text()).isEqualTo("if Bonn fails, even without patching");
    }

    @ParameterizedTest
    @CsvSource({"Koeln, true", "Bonn, false"})
    void aServiceInOneOfSeveralSitesAssumesThatItStaysUp(String otherSite, boolean isNamed) {
        String file = """
                servers: [{name: app, site: %s}]
                clusters: [{name: db, witness: cloud, nodes: [{name: [a, b, c], site: Bonn}]}]
                """.formatted(otherSite);

        Subject db = subject(run(file), "db");

        assertThat(db.survives()).isTrue();
        assertThat(assumed(db).contains("one-location")).isEqualTo(isNamed);
        assertThat(db.places()).map(StressReport.Place::stops).containsExactly(isNamed);
    }

    @Test
    void theTextNeedsNoEvidence() {
        StressedFleet fleet = StressedFleet.of(Sources.read(
                DEFAULTS + "clusters: [{name: db, witness: cloud, nodes: [{name: [a, b], runsOn: esx}]}]"));
        List<byte[]> texts = Stream.of(FleetStress.Detail.TEXT, FleetStress.Detail.EVIDENCE)
                .map(detail -> FleetStress.run(fleet, Optional.of(MONTH), VENDOR, detail, (percent, name) -> {}))
                .map(report -> new StressSections(report).document(Language.EN).render(Format.TEXT))
                .toList();

        assertThat(texts.getFirst()).isEqualTo(texts.getLast()).asString(UTF_8).contains("move b out of esx");
    }

    @Test
    void aScenarioCanFailASite() {
        EndedScenario run = simulate(DEFAULTS + """
                servers: [{name: h1, site: Bonn}, {name: app, site: Koeln}]
                clusters: [{name: db, witness: cloud, nodes: [{name: a, runsOn: h1}, {name: b, site: Bonn}, {name: c, site: Koeln}]}]
                events: [{from: 2026-10-13T18:00:00Z, for: 1h, failsTogether: bonn, offline: true}]
                scenario: {from: 2026-10}
                """);

        assertThat(run.outages().all())
                .singleElement()
                .satisfies(outage -> assertThat(outage.loss().machines()).contains("a", "b"));
    }

    @Test
    void theYearNamesWhatItsMinutesCannotShow() {
        assertThat(page(run("clusters: [{name: db, witness: cloud, nodes: [{name: [a, b], runsOn: esx}]}]")))
                .contains("one failure stops db at any time");
    }

    @Test
    void aLiveFleetHasItsVotesItsClaimsAndItsFailedWitnesses() {
        String file = DEFAULTS
                + "servers: [x, y, p, q, r]\nclusters: [{name: voted, nodes: 3, witness: cloud}, {name: bare, nodes: 2, witness: cloud}]";
        LiveStressInput live = new LiveStressInput(
                file,
                1,
                List.of(Placement.on("esx", List.of("x", "y"), List.of())),
                List.of("p"),
                List.of(),
                List.of("voted-3"),
                List.of("bare"),
                Map.of("XY", List.of("x", "y"), "PQ", List.of("p", "q", "r")));

        StressReport report =
                FleetStress.run(StressedFleet.of(live, VENDOR), Optional.of(MONTH), VENDOR, (percent, name) -> {});

        assertThat(report.subjects())
                .filteredOn(Subject::passes)
                .map(Subject::name)
                .containsExactly("PQ");
        assertThat(subject(report, "PQ").survives()).isNull();
        assertThat(subject(report, "XY").failure().text()).startsWith("if esx fails");
        assertThat(assumed(subject(report, "bare"))).contains("no-witness");
    }

    @Test
    void anExceptionOfTheCallerEndsWorkThatIsUnderWay() {
        AtomicBoolean isWorking = new AtomicBoolean();
        FleetStress.Progress cancelling = (percent, name) -> {
            if (isWorking.get()) {
                throw new CancellationException("by the caller");
            }
        };
        TestBed bed = beds(Sources.read("clusters: [{name: c, nodes: 4}]")).getFirst();

        assertThatThrownBy(() -> {
                    try (StressWorkers workers = new StressWorkers(cancelling)) {
                        workers.run(() -> {
                            try {
                                while (true) {
                                    isWorking.set(grid(bed).cases() > 0);
                                }
                            } finally {
                                isWorking.set(false);
                            }
                        });
                    }
                })
                .hasMessage("by the caller");
        assertThat(isWorking).isFalse();
    }
}
