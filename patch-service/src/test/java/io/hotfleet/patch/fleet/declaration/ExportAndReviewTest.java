package io.hotfleet.patch.fleet.declaration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hotfleet.apply.ApplyText;
import io.hotfleet.domain.apply.ApplyResult;
import io.hotfleet.domain.apply.Change;
import io.hotfleet.domain.apply.Review;
import io.hotfleet.domain.cluster.LimitsBody;
import io.hotfleet.domain.cluster.MachineGroup;
import io.hotfleet.domain.cluster.Placement;
import io.hotfleet.domain.eligibility.Facts;
import io.hotfleet.domain.fleet.FleetProblem;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.machine.NodeReport;
import io.hotfleet.planner.registry.AppliedValues;
import io.hotfleet.planner.registry.MachineRemoval;
import io.hotfleet.planner.registry.RecordedMove;
import io.hotfleet.planner.restart.FleetHold;
import io.hotfleet.planner.topology.Topology;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/// From files through the declaration to the engine's in-memory store, and back to a file.
@Tag("thorough")
class ExportAndReviewTest {
    private static final Instant NOW = Instant.parse("2026-12-01T00:00:00Z");
    private static final String SAFE = """
    zone: Europe/Berlin
    defaults: {window: saturday 22:00 6h}
    servers: [tst, {name: "dc-[1-2]", roles: [domain-controller]}]
    clusters: [{name: sql, nodes: 2, witnessHost: tst}]
    neverTogether: [{name: dcs, machines: [dc-1, dc-2]}]
    policy:
      rings: [{name: test, machines: [tst], soak: 1d}, {name: prod, share: 100%}]
      failureGate: {number: 0}
      freezes: [{from: 2026-12-20, to: 2027-01-06}]
      healthFindings: hold
      clusterSoak: 30m
      otherUpdates: with-restart
    """;

    private final FilesInMemory live = new FilesInMemory();
    private SplittableRandom random;

    @Test
    void placementsAreMergedByMachineAndOnlyADeletedLineRemovesOne() {
        String servers = "servers: [h1, h2, a, b]";
        String table = "name,product,Host\nh1,Win2025,\nh2,Win2025,\na,Win2025,h2\n";
        live.apply(false, "servers: [h1, h2, {name: [a, b], runsOn: h1, migrates: false, site: North}]");
        ApplyResult moved = live.apply(false, table);
        assertThat(new ApplyText(null).render(moved))
                .contains("(a): runsOn h1 -> h2")
                .doesNotContain("migrates");
        assertThat(moved.review().risks()).isEmpty();
        assertThat(live.apply(false, table).changed()).isFalse();
        assertThat(live.apply(true, "name,product\nh1,Win2025\nh2,Win2025\na,Win2025\nb,Win2025")
                        .changed())
                .isFalse();
        assertThat(new FleetExport(live.fleet, live.facts).text())
                .contains("name: b, runsOn: h1, migrates: false, site: North");
        assertThatThrownBy(() -> live.apply(false, "servers: [{name: h2, runsOn: a}]"))
                .hasMessageContaining("run on itself");

        assertThat(risks(servers)).anyMatch(risk -> risk.endsWith("(Host): b"));
        assertThat(live.policy().allPlacements())
                .as("a table has stated the host of a")
                .containsExactly(Placement.on("h2", List.of("a"), List.of()));
    }

    @Test
    void aPowerStateNeitherPrunesNorAddsAMachine() {
        String table = "name,product,State\na,Win2019,Running\nb,Win2019,%s\nc,Win2019,%s\nd,Win2019,Off\n";
        live.apply(false, "tables: {columns: [state=State]}", table.formatted("Running", "Running"));

        assertThat(live.apply(true, table.formatted("Off", "Planned")).changes())
                .filteredOn(change -> change.subject() == Change.Subject.MACHINE)
                .map(change -> change.action() + " " + change.names())
                .containsExactly("REMOVE [c]");
    }

    @Test
    void windowOfAPatchGroupStaysWithItsRingThroughLaterTables() {
        String file = """
                zone: UTC
                tables: {columns: ["ring=Patch group"], leaveOut: [auto]}
                policy:
                  rings: [{name: Test, window: wed 19:00 4h}, {name: Prod, share: 100%, window: sat 22:00 6h}]
                """;
        String head = "name,product,Patch group,cluster,window\n";
        String first = head + """
                t1,windows-server-2025,Test,,wed 19:00 4h
                p1,windows-server-2025,Prod,,sat 22:00 6h
                p2,windows-server-2025,Prod,,tue 10:00 4h
                n1,windows-server-2025,Prod,cl,sat 22:00 6h
                n2,windows-server-2025,Prod,cl,sat 22:00 6h
                """;
        live.apply(false, file, first);
        assertThat(ownWindows()).containsExactly("p2");
        assertThat(live.apply(false, first).changed()).isFalse();
        assertThat(live.apply(false, file, first).changed()).isFalse();

        ApplyResult later = live.apply(false, head + """
                t2,windows-server-2025,test,,wed 19:00 4h
                p1,windows-server-2025,Do not patch,,
                p2,windows-server-2025,Prod,,sat 22:00 6h
                n1,windows-server-2025,Prod,,sat 22:00 6h
                """);
        assertThat(ownWindows()).isEmpty();
        assertThat(later.warnings().getFirst()).contains("already in the fleet").endsWith("p1");
        assertThat(later.rings().getFirst().names()).containsExactly("t1", "t2");

        // The first table lacks t2, which must not fall into the ring with the share.
        assertThat(live.apply(false, file, first).rings().getFirst().names()).containsExactly("t1", "t2");
    }

    private List<String> ownWindows() {
        var roster = live.fleet.members().roster();
        return Stream.concat(
                        roster.machines.values().stream()
                                .filter(one -> one.window() != null)
                                .map(one -> one.name()),
                        roster.clusters.values().stream()
                                .filter(one -> one.window() != null)
                                .map(one -> one.name()))
                .toList();
    }

    static LongStream seeds() {
        return LongStream.range(0, Long.getLong("hotfleet.export.seeds", 100));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void applyingTheExportOfAnyFleetChangesNothing(long seed) {
        random = new SplittableRandom(seed);
        live.apply(
                false,
                randomFile(),
                "name,product,build,ring\nrow-1,Windows Server 2025 Standard,%s,first\nrow-2,Windows Server 2019 Standard,,\n"
                        .formatted(any("", "26100", "26100.6899", "26100.1")));
        if (random.nextBoolean()) {
            live.move(any("row-1", "c-1", "007"), any("first", "rest"));
        }
        boolean retires = random.nextBoolean();
        if (retires) {
            new MachineRemoval(live.fleet).remove(any("row-1", "c-1", "007", "no"));
        }
        Map<String, Facts> facts = Map.copyOf(live.facts);
        String file = new FleetExport(live.fleet, facts).text();

        ApplyResult again = live.apply(!retires, file);

        assertThat(again.changes()).as(file).allMatch(change -> retires && change.action() == Change.Action.EXTRA);
        assertThat(again.changed()).isFalse();
        assertThat(again.review().risks()).isEmpty();
        assertThat(live.facts).as(file).isEqualTo(facts);
        assertThat(new FleetExport(live.fleet, live.facts).text()).isEqualTo(file);
    }

    private String randomFile() {
        boolean pilots = random.nextBoolean();
        return any("zone: UTC\n", "zone: Europe/Berlin\n", "zone: Pacific Standard Time\n")
                + "schedules: {weekend: 'sat, sun 01:00 5h'}\n"
                + any("", "defaults: {window: weekend, kb: up-to-date}\n", "defaults: {edition: standard}\n")
                + Stream.of("007", "no", "münchen.example.org", "web-[1-3]")
                        .map(name -> "{name: '" + name + "'" + window() + facts() + "}")
                        .collect(Collectors.joining(", ", "servers: [", "]\n"))
                + "clusters: [{name: c, nodes: " + random.nextInt(2, 5) + window() + facts()
                + any("", ", witness: cloud", ", witnessHost: 'no'", ", witness: disk")
                + some(
                        ", storageSpacesDirect: true",
                        ", dynamicQuorum: false",
                        ", availabilityGroups: [Sales DB]",
                        ", ring: rest",
                        ", clusteredRoles: " + any("0", "[{type: hyper-v, count: 9}]"))
                + "}]\n"
                + some(
                        "neverTogether: [{name: g, machines: ['007', 'no'" + some(", web-1") + "]}]\n",
                        "order: [{first: [web-1], then: ['m*']}]\n",
                        "assumptions: {restart: {fixed: 7m}, drainPerRole: 0s, roleInterruption: {sql-ag: 3s}}\n")
                + "policy: {rings: [{name: first"
                + some(", soak: 36h", ", roles: [erp]", ", share: 12.5%") + (pilots ? ", perRole: 1" : window())
                + "}, {name: rest, share: 100%" + some(", batch: 33.33%, batchSoak: 0m") + (pilots ? "" : window())
                + "}]"
                + some(
                        ", failureGate: " + any("auto, onFailure: undo", "{number: 2}", "{share: 0.5%}"),
                        ", clusterSoak: 90m",
                        ", deadline: 14d",
                        ", exploitedDeadline: 2d",
                        ", outOfBand: none",
                        ", ifRestartNeeded: hold",
                        ", knownIssues: hold",
                        ", missedBaseline: cumulative",
                        ", otherUpdates: install",
                        ", excludeOtherUpdates: [KB5066131]",
                        ", hotpatchWindow: ignore",
                        ", healthFindings: hold",
                        ", installer: external",
                        ", approvalRequired: true",
                        ", slotsMax: 3",
                        ", everydayEvents: [MSSQLSERVER/17806]",
                        ", healthChecks: "
                                + any(
                                        "[]",
                                        "[{name: a, tcp: 389, role: erp}, {name: b, http: 'https://localhost/x?y=1#z', status: 204}]"),
                        ", freezes: [{from: 2026-12-20, to: 2027-01-06"
                                + some(", ring: rest", ", reason: 'Year: \"end\" # \\ ü'") + "}]")
                + "}\n";
    }

    private String window() {
        return some(", window: "
                + any(
                        "weekend",
                        "third wednesday 20:00-23:30",
                        "'daily 00:00-04:00 Asia/Tokyo'",
                        "'last sunday 01:00 4h; mon 22:00 190m'",
                        "{afterPatchTuesday: 3d, start: '22:00', hours: 6, zone: UTC}"));
    }

    private String facts() {
        return any(
                        "",
                        ", kb: KB5126646",
                        ", product: windows-server-2022",
                        ", product: windows-server-2016",
                        ", platform: azure")
                + some(
                        ", vbs: " + any("off", "unknown"),
                        ", optIn: false",
                        ", edition: standard",
                        ", roles: [erp, DNS]",
                        ", cores: 4",
                        ", updateSource: " + any("wsus", "unknown"),
                        ", softwareAssurance: true");
    }

    private String any(String... choices) {
        return choices[random.nextInt(choices.length)];
    }

    private String some(String... parts) {
        return Stream.of(parts).filter(_ -> random.nextBoolean()).collect(Collectors.joining());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
    failureGate: {number: 0}   | ''          | Failure limit: automatic instead of 0
    soak: 1d                   | soak: 1h    | Rings (test): tst, soak 1 hour instead of tst, soak 1 day
    2027-01-06                 | 2027-01-05  | Freezes (2026-12-20): 2026-12-20 – 2027-01-05 instead of
    clusterSoak: 30m           | 'clusterSoak: 0m' | Soak time between cluster nodes
    window: saturday 22:00 6h  | cores: 16   | lose their maintenance window
    witnessHost: tst           | witness: none | protects their quorum: sql
    [dc-1, dc-2]               | [dc-1, tst] | apart: dcs
    """)
    void removingAProtectionIsARisk(String from, String to, String words) {
        live.apply(false, SAFE);
        assertThat(risks(SAFE.replace(from, to)))
                .singleElement()
                .asString()
                .startsWith("Removes a protection")
                .contains(words);
    }

    @Test
    void strongerSettingsAreNoRisk() {
        live.apply(false, SAFE);
        assertThat(risks(SAFE.replace("1d", "2d")
                        .replace("30m", "1h")
                        .replace("01-06", "01-08")
                        .replace("auto", "{number: 0}")))
                .isEmpty();
    }

    @Test
    void overwrittenEditAndEmptiedHoldAreRisksEvenAfterAnotherApply() {
        live.apply(false, SAFE);
        live.move("dc-1", "test");
        live.fleet.hold(new FleetHold("audit", "test", null, null, "audit", NOW, null));
        assertThat(risks("name,product\nnew,Windows Server 2025 Standard\n")).isEmpty();

        assertThat(risks(SAFE)).isEmpty();
        live.overwriteEdits = List.of("ring:dc-1");
        assertThat(risks(SAFE))
                .satisfiesExactly(
                        hold -> assertThat(hold).endsWith("audit no longer holds these machines: dc-1"),
                        edit -> assertThat(edit).startsWith("Overwrites a change"));
        assertThat(risks(SAFE.replace("1d", "2d"))).isEmpty();
    }

    @Test
    void firstChangeAfterAnUpgradeIsNotTakenForARevertedEdit() {
        live.apply(false, "servers: [a, b]\npolicy: {rings: [{name: broad, share: 100%}]}");
        Map<String, Integer> stored = new HashMap<>(live.applied.checksums());
        // As version 0.4.0 stored them.
        stored.put("policy rings", 2009342054);
        stored.remove("policy extraWindows");
        live.applied = new AppliedValues(stored, Set.of());

        assertThat(risks("""
                servers: [a, b]
                policy: {rings: [{name: test, machines: [a], extraWindow: wed 19:00 4h}, {name: broad, share: 100%}]}
                """)).singleElement().asString().startsWith("Removes a protection: Extra windows");
    }

    @Test
    void tableAloneCountsTheClusterThatStays() {
        String table =
                "name,product,roles,cluster\na1,Windows Server 2025 Standard,domain-controller,cl\na2,Windows Server 2025 Standard,domain-controller,cl\n";
        live.apply(false, table);
        assertThat(live.apply(true, table.replace(",cl\n", ",\n")).review().clusters())
                .isOne();
    }

    @Test
    void aMoveThatWasRecordedElsewhereCanBeKept() {
        String table = "name,product,failover cluster\na,@,x\nb,@,x\nc,@,%s\nd,@,y\ne,@,y\n"
                .replace("@", "windows-server-2025");
        live.apply(false, table.formatted("x"));
        AppliedValues written = live.applied;
        assertThat(live.apply(false, table.formatted("y")).review().conflicts()).isEmpty();
        live.applied = written;

        live.keepEdits = List.of("cluster:c");
        live.apply(false, table.formatted("x"));
        assertThat(units()).containsExactly("x", "x", "y", "y", "y");
        live.keepEdits = List.of();

        assertThat(live.apply(false, table.formatted("x")).review().conflicts())
                .map(Review.Conflict::id)
                .containsExactly("cluster:c");
    }

    @Test
    void aNewClusterNeedsAWindowIfThoseOfItsNodesDiffer() {
        live.apply(
                false, "servers: [{name: a, window: saturday 22:00 6h UTC}, {name: b, window: sunday 22:00 6h UTC}]");

        assertThatThrownBy(() -> live.apply(
                        false, "name,product,failover cluster\na,windows-server-2025,x\nb,windows-server-2025,x\n"))
                .hasMessageContaining("different maintenance windows");
    }

    @Test
    void aFileRecordsAnUpgradeButDoesNotRevertOneThatWasReported() {
        String file = "servers: [{name: a, product: windows-server-%d}]";
        live.apply(false, file.formatted(2016));
        live.fleet.report(
                new NodeReport(
                        1,
                        1,
                        Minutes.of(NOW),
                        0,
                        null,
                        NodeReport.Outcome.ONLINE,
                        "present; build 26100.2894",
                        0,
                        0,
                        0,
                        null),
                true);

        live.apply(false, file.formatted(2025));
        live.apply(false, file.formatted(2016));

        assertThat(live.fleet.model().topology().product(1)).isEqualTo("windows-server-2025");
        assertThat(live.fleet.node(1).kb()).isEqualTo("KB5050009");
    }

    @Test
    void eachEditStaysUnlessItIsOverwritten() {
        String table =
                "name,product,ring\nt,windows-server-2025,test\na,windows-server-2025,prod\nb,windows-server-2025,prod\nc,windows-server-2025,prod\n";
        live.apply(false, "policy: {rings: [{name: test}, {name: prod, share: 100%}]}", table);
        live.move("a", "test");
        live.move("b", "test");
        live.fleet.remove(live.fleet.model().topology().find("c").orElseThrow().number());
        live.overwriteEdits = List.of("ring:b");

        Review review =
                live.apply(false, table + "new,windows-server-2025,test\n").review();

        assertThat(review.conflicts())
                .filteredOn(one -> !one.kept())
                .map(Review.Conflict::id)
                .containsExactly("ring:b");
        assertThat(live.fleet.model().topology().units().map(unit -> unit.name() + unit.ring()))
                .containsExactlyInAnyOrder("t0", "a0", "b1", "new0");
        live.overwriteEdits = List.of();
        assertThat(live.apply(false, table).review().conflicts())
                .map(Review.Conflict::id)
                .containsExactly("machine:c", "ring:a");
    }

    /// The unit of each machine, in order of registration.
    private List<String> units() {
        Topology topology = live.fleet.model().topology();
        return topology.machines()
                .map(member -> topology.unitOf(member.number()).name())
                .toList();
    }

    @Test
    void aRecordedMoveStaysUnlessItIsOverwritten() {
        String table = "name,os,runsOn\na,Windows Server 2025,esx-1\nb,Windows Server 2025,esx-1\n";
        live.choices = List.of("runsOn=runsOn");
        live.apply(false, table);
        new RecordedMove(live.fleet).record(List.of("b"), "esx-2");

        live.apply(true, table);
        assertThat(live.fleet.model().plan().definition().policy().allPlacements())
                .extracting(placement -> placement.name() + placement.machines())
                .containsExactlyInAnyOrder("esx-1[a]", "esx-2[b]");

        live.overwriteEdits = List.of("runsOn:b");
        assertThat(risks(table)).singleElement().asString().contains("Overwrites", "Host (b)");
        assertThat(risks(table.replace("esx-1", "esx-3"))).isEmpty();
    }

    @Test
    void aRemovalThatLeavesAGroupOnlyItsMinimumIsARisk() {
        String table = "name,os\na,Windows Server 2025\nb,Windows Server 2025\n";
        live.apply(false, table + "c,Windows Server 2025\n");
        live.fleet.register(new MachineGroup(
                "mq", MachineGroup.Kind.GENERAL, List.of("a", "b", "c"), new LimitsBody(null, 2, null).limits()));

        assertThat(live.apply(true, table).review().risks())
                .extracting(FleetProblem.Text::text)
                .anyMatch(risk -> risk.endsWith("none of them can restart: mq"));
    }

    private List<String> risks(String file) {
        return live.apply(false, file).review().risks().stream()
                .map(FleetProblem.Text::text)
                .toList();
    }

    @Test
    void aTableMovesServersIntoAndBetweenClustersButOutOnlyWithPrune() {
        String table = "name,product,failover cluster\na,@,x\nb,@,x\nc,@,%s\nd,@,y\ne,@,y\n"
                .replace("@", "windows-server-2025");
        live.apply(false, "defaults: {window: saturday 22:00 6h UTC}\nservers: [a, b, c, d, e]");

        live.apply(false, table.formatted("x"));
        assertThat(units()).containsExactly("x", "x", "x", "y", "y");
        live.apply(false, table.formatted("y"));
        live.apply(false, table.formatted(""));
        assertThat(units()).containsExactly("x", "x", "y", "y", "y");
        Review review = live.apply(true, table.formatted("")).review();

        assertThat(units()).containsExactly("x", "x", "c", "y", "y");
        assertThat(review.risks()).anyMatch(risk -> risk.text().endsWith("other nodes of their cluster: c"));
        assertThat(live.fleet.model().topology().units()).allMatch(unit -> unit.window() != null);
    }
}
