package io.hotfleet.rehearsal.setup;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.diagnostic.DiagnosticCode;
import io.hotfleet.domain.fleet.UpdatePlan;
import io.hotfleet.inventory.reader.FleetReader;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.List;
import org.junit.jupiter.api.Test;

/// The members of a group restart in turn, and their monthly window has room for three of them.
class LateServerPlanTest {
    @Test
    void theLaterRingKeepsItsNight() {
        UpdatePlan plan = october(4, "continue");

        assertThat(night(plan, "2026-10-17")).containsExactly("rds-1", "rds-2", "rds-3");
        assertThat(night(plan, "2026-10-24")).containsExactly("file-1", "file-2");
        assertThat(named(plan, DiagnosticCode.PLAN_RING_OVERTAKEN)).containsExactly("rds-4");
        assertThat(named(plan, DiagnosticCode.RINGS_LOSE_RELEASES)).allMatch(name -> name.startsWith("rds"));
    }

    @Test
    void aStatedWaitCostsTheLaterRingItsMonth() {
        UpdatePlan plan = october(4, "wait");

        assertThat(night(plan, "2026-11-28")).containsExactly("file-1", "file-2");
    }

    @Test
    void aRingThatIsHalfLateIsNotPassed() {
        assertThat(night(october(6, "continue"), "2026-10-24")).isEmpty();
        assertThat(named(october(6, "continue"), DiagnosticCode.RINGS_LOSE_RELEASES))
                .contains("file-1");
    }

    private static UpdatePlan october(int members, String whenLate) {
        String file = """
                zone: Europe/Vienna
                defaults: {product: windows-server-2025, kb: up-to-date}
                servers: [lab, {name: "rds-[1-%d]"}, {name: "file-[1-2]"}]
                neverTogether: [{name: desktops, machines: ["rds-[1-%d]"]}]
                policy:
                  failureGate: auto
                  clusterSoak: 30m
                  otherUpdates: with-restart
                  whenLate: %s
                  rings:
                    - {name: lab, machines: [lab], soak: 1d, window: "patch-tuesday+1 18:00-22:00"}
                    - {name: first, machines: ["rds-*"], pilot: false, window: "third saturday 21:00-01:30"}
                    - {name: second, share: 100%%, window: "fourth saturday 21:00-03:00"}
                """.formatted(members, members, whenLate);
        return Setups.plan(FleetReader.read(List.of(Setups.source("fleet.yaml", file))), YearMonth.of(2026, 10));
    }

    private static List<String> night(UpdatePlan plan, String day) {
        return plan.timed().stream()
                .filter(entry -> LocalDate.parse(day).equals(entry.night()))
                .map(UpdatePlan.Entry::name)
                .toList();
    }

    private static List<String> named(UpdatePlan plan, DiagnosticCode code) {
        return plan.diagnostics().stream()
                .filter(one -> one.code() == code)
                .map(Diagnostic::machines)
                .flatMap(List::stream)
                .toList();
    }
}
