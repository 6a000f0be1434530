package io.hotfleet.rehearsal;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.rehearsal.simulation.StrategyRunner;
import io.hotfleet.report.JsonReport;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The runs that are left out would have given the same report, including the digest of every event.
class RunSetTest {
    private static String fleet(String policy, String vbs) {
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
              - {name: app, window: 2nd sunday 01:00-07:00, vbs: %s}
            """.formatted(policy, vbs);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            2034 | running  | {}                                                                | 4
            2035 | disabled | {}                                                                | 6
            2035 | running  | {missedBaseline: catch-up, outOfBand: all, otherUpdates: install} | 4
            2034 | running  | {rings: [{name: all, share: 100%}]}                               | 3
            """)
    void givesTheReportOfAllRuns(int year, String vbs, String policy, int runs) throws InterruptedException {
        RehearsalPlan plan = Rehearsal.of(fleet(policy, vbs))
                .from(year + "-01")
                .to(year + "-12")
                .detailed()
                .prepare();
        RunSet distinct = RunSet.distinct(plan);
        RunSet all = new RunSet(plan);

        assertThat(all.specs()).hasSize(6);
        assertThat(distinct.specs()).hasSize(runs);
        assertThat(report(distinct).lines())
                .containsExactlyElementsOf(report(all).lines().toList());
    }

    private static String report(RunSet runs) throws InterruptedException {
        StrategyRunner runner = StrategyRunner.of(runs.plan().vendor());
        return new String(
                JsonReport.render(runs.report(runner, new MachinesAtOnce(1_000), Thread::new)), StandardCharsets.UTF_8);
    }
}
