package io.hotfleet.rehearsal;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class WarningsTest {
    private static final String CLUSTER = """
            clusters:
              - name: c
                nodes: 3
                clusteredRoles: %d
                window: {day: saturday, start: "22:00", hours: 1, zone: Europe/Berlin}
            """;

    @Test
    void aClusterThatNeedsMoreWindowsIsNamed() {
        assertThat(Rehearsal.of(CLUSTER.formatted(0)).to("2025-01").json())
                .contains("c: the updates needed 2 additional maintenance window(s).");
    }

    @Test
    void workThatFitsNoWindowIsNamed() {
        assertThat(Rehearsal.of(CLUSTER.formatted(300)).to("2025-01").json()).contains("so it never starts: c-1");
    }

    @Test
    void workThatFitsNoWindowWithItsStepsIsNamed() {
        String report = Rehearsal.of("""
                defaults: {window: {day: saturday, start: "22:00", hours: 2, zone: Europe/Berlin}}
                servers: [{name: a, roles: [erp]}, b]
                policy: {steps: [{name: snapshot, roles: [erp], takes: 90m}]}
                """).to("2025-01").json();

        assertThat(report).contains("so it never starts: a\"");
    }

    @Test
    void aReleaseThatMachinesDoNotFindIsNamed() {
        String report = Rehearsal.of("""
                policy: {outOfBand: all}
                servers:
                  - name: a
                """).from("2026-04").to("2026-04").json();

        assertThat(report)
                .contains(
                        "KB5091157 is available only from the Microsoft Update Catalog. These machines are not known to"
                                + " use that source, so it must be installed manually: a");
    }
}
