package io.hotfleet.rehearsal;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.rehearsal.simulation.StrategyRunner;
import io.hotfleet.report.JsonReport;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/// The runs that are left out would have given the same report, including the digest of every event.
class RunSetTest {
    private static String fleet(String policy, String vbs, String window) {
        return """
            fleet: lab
            defaults: {window: saturday 22:00-04:00}
            policy: %s
            clusters:
              - {name: hv, nodes: 3, witness: cloud}
            servers:
              - {name: dc1, roles: [domain-controller]}
              - {name: dc2, roles: [domain-controller]}
              - {name: old, product: windows-server-2022}
              - {name: app, vbs: %s, window: %s 01:00-07:00}
            """.formatted(policy, vbs, window);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            2034 | running  | 2nd sunday | {}                                                                | 4
            2035 | disabled | 2nd sunday | {}                                                                | 6
            2035 | running  | 2nd sunday | {missedBaseline: catch-up, outOfBand: all, otherUpdates: install} | 4
            2034 | running  | 2nd sunday | {rings: [{name: all, share: 100%}]}                               | 3
            2034 | running  | sunday     | {}                                                                | 2
            2034 | running  | sunday     | {ifRestartNeeded: hold}                                           | 3
            """)
    void givesTheReportOfAllRuns(int year, String vbs, String window, String policy, int runs)
            throws InterruptedException {
        RehearsalPlan plan = Rehearsal.of(fleet(policy, vbs, window))
                .from(year + "-01")
                .to(year + "-12")
                .detailed()
                .prepare();
        RunSet distinct = RunSet.distinct(plan);
        RunSet all = new RunSet(plan);

        assertThat(all.specs()).hasSize(6);
        assertThat(report(distinct).lines())
                .containsExactlyElementsOf(report(all).lines().toList());
        assertThat(distinct.specs()).hasSize(runs);
    }

    @Test
    void aHostThatIsHeldForGoodCostsNoFurtherRun() throws InterruptedException {
        RehearsalPlan plan = Rehearsal.of("""
                        defaults: {window: saturday 22:00-04:00}
                        servers: [{name: [host, spare], roles: [hyper-v]}, {name: [a, b], runsOn: host}]
                        neverTogether: [{name: web, machines: [a, b]}]
                        """).from("2030-01").to("2030-04").prepare();
        RunSet distinct = RunSet.distinct(plan);

        assertThat(report(distinct)).isEqualTo(report(new RunSet(plan))).contains("\"pending\": 1");
        assertThat(distinct.specs()).hasSize(2);
    }

    static IntStream seeds() {
        return IntStream.rangeClosed(1, Integer.getInteger("hotfleet.seeds", 12));
    }

    @Tag("seeds")
    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void aGeneratedFleetGetsTheReportOfAllRuns(int seed) throws InterruptedException {
        Random random = new Random(seed * 7919L);
        String fleet = generated(random);
        int year = 2030 + random.nextInt(5);
        int month = 1 + random.nextInt(5);
        RehearsalPlan plan = Rehearsal.of(fleet)
                .from("%d-%02d".formatted(year, month))
                .to("%d-%02d".formatted(year, month + 3))
                .detailed()
                .prepare();
        RunSet distinct = RunSet.distinct(plan);

        assertThat(report(distinct)).as(fleet).isEqualTo(report(new RunSet(plan)));
    }

    /// Few fleets get each of the facts that can make the runs differ, so that most have equal ones.
    private static String generated(Random random) {
        StringBuilder file = new StringBuilder(
                """
                defaults: {window: saturday 22:00-04:00, kb: %s}
                policy: {otherUpdates: %s, missedBaseline: %s, whenLate: %s, ifRestartNeeded: %s%s}
                clusters: [{name: hv, nodes: [h1, h2, h3], witness: cloud, roles: [hyper-v]}]
                neverTogether: [{name: pair, machines: [s1, s2]}]
                servers:
                  - {name: solo, roles: [hyper-v]}
                """.formatted(
                                pick(random, "up-to-date", "up-to-date", "KB5048667"),
                                pick(random, "with-restart", "install", "report"),
                                pick(random, "catch-up", "cumulative"),
                                pick(random, "continue", "wait"),
                                random.nextInt(8) == 0 ? "hold" : "fall-back",
                                pick(
                                        random,
                                        "",
                                        ", rings: [{name: a, share: 20%, soak: 2d}, {name: b, share: 100%}]",
                                        ", rings: [{name: a, share: 10%, perRole: 1, soak: 1d}, {name: b, share: 50%, soak: 3d}, {name: c, share: 100%}]")));
        List<String> rare = List.of(
                "vbs: disabled",
                "firmware: bios",
                "updateSource: wsus",
                "licence: unknown",
                "window: 1st sunday 01:00-07:00",
                "window: 3rd friday 20:00-23:00",
                "window: 2nd sunday 01:00-07:00",
                "window: monday 02:00-02:20",
                "product: windows-server-2016, kb: up-to-date, extendedSecurityUpdates: false",
                "product: windows-server-2016, kb: up-to-date");
        boolean holdsHost = random.nextBoolean();
        for (int i = 1; i <= 8; i++) {
            String fact = random.nextInt(7) == 0
                    ? rare.get(random.nextInt(rare.size()))
                    : pick(
                            random,
                            "product: windows-server-2025",
                            "product: windows-server-2022, kb: up-to-date",
                            "product: windows-server-2019, kb: up-to-date",
                            "window: wednesday 19:00-23:00");
            file.append("  - {name: s%d, roles: [%s], runsOn: %s, %s}\n"
                    .formatted(
                            i,
                            pick(random, "iis", "sql", "file-server"),
                            i <= 2 && holdsHost ? "solo" : pick(random, "h1", "h2", "solo", "esx-" + i),
                            fact));
        }
        return file.toString();
    }

    private static String pick(Random random, String... choices) {
        return choices[random.nextInt(choices.length)];
    }

    private static String report(RunSet runs) throws InterruptedException {
        StrategyRunner runner = StrategyRunner.of(runs.plan().vendor());
        return new String(
                JsonReport.render(runs.report(runner, new MachinesAtOnce(1_000), Thread::new)), StandardCharsets.UTF_8);
    }
}
