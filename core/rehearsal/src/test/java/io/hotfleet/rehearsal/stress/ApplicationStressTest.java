package io.hotfleet.rehearsal.stress;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.report.stress.StressReport;
import org.junit.jupiter.api.Test;

class ApplicationStressTest {

    /// Each restart of `files` or `app` interrupts the group, and that of `files` also the cluster.
    @Test
    void theSingleServersOfAnApplicationAreNoDanger() {
        StressReport report = StressRuns.run("""
                clusters: [{name: sql, nodes: 3, witness: cloud, application: shop, needs: [files]}]
                servers:
                  - {name: files, application: shop}
                  - {name: app, application: shop, needs: [sql, files]}
                  - {name: "web-[1-3]", application: shop, needs: [app]}
                neverTogether: [{name: web, machines: ["web-[1-3]"]}]
                """);

        assertThat(report.subjects()).extracting(StressReport.Subject::name).containsExactlyInAnyOrder("sql", "web");
        assertThat(report.passes()).isTrue();
    }
}
