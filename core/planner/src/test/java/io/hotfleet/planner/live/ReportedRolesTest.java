package io.hotfleet.planner.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.domain.cluster.MachineGroup;
import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.diagnostic.DiagnosticCode;
import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.planner.machine.NodeReport.Outcome;
import io.hotfleet.planner.problem.Problem;
import io.hotfleet.planner.problem.Problems;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/// The roles that agents report count like declared ones, and groups soak like clusters.
class ReportedRolesTest extends FleetStory {
    private static final String PER_ROLE =
            "'rings': [{'name': 'pilot', 'sharePercent': 5, 'perRole': 1, 'soakMinutes': 120},"
                    + " {'name': 'broad', 'sharePercent': 100}]";
    private static final String GROUP_SOAK = "'clusterSoakMinutes': 30";

    @Test
    void aCrashInAReportedRoleStaysWithItsPilot() {
        create(AUTO, PER_ROLE);
        servers("web", 18);
        servers("sql", 3);
        names("sql", 3).forEach(name -> reports(name, "sql-server"));
        work();
        List<String> pilots =
                ring(0).stream().filter(name -> name.startsWith("sql")).toList();
        assertThat(pilots).hasSize(1);

        crash(pilots.getFirst());
        settle(Duration.ofDays(1));
        work();

        assertThat(names("sql", 3))
                .filteredOn(name -> node(name).kb().equals(HOTPATCH))
                .isEqualTo(pilots);
    }

    @Test
    void aReportedRoleMovesNoMachineIntoOrOutOfANamedRing() {
        create(
                AUTO,
                "'rings': [{'name': 'test', 'roles': ['web-server']}, {'name': 'pilot', 'sharePercent': 1, 'perRole': 1},"
                        + " {'name': 'broad', 'sharePercent': 100}, {'name': 'critical', 'machines': ['sql-*']}]");
        servers("app", 6);
        servers("sql", 2);
        settle();
        List<List<String>> before = List.of(ring(0), ring(1), ring(2), ring(3));

        names("sql", 2).forEach(name -> reports(name, "sql-server", "web-server"));
        ring(2).stream().limit(2).forEach(name -> reports(name, "web-server"));
        settle();

        assertThat(List.of(ring(0), ring(1), ring(2), ring(3))).isEqualTo(before);
    }

    @Test
    void withDeclaredPilotRolesAReportedRoleGetsNoPilotUntilThatChanges() {
        create(AUTO, PER_ROLE, "'pilotRoles': 'declared'");
        servers("web", 6);
        settle();
        List<String> pilots = ring(0);
        List<String> databases = ring(1).subList(0, 2);
        databases.forEach(name -> reports(name, "sql-server"));
        settle();
        assertThat(ring(0)).isEqualTo(pilots);

        fleet.setPolicy(policy(AUTO, PER_ROLE, "'pilotRoles': 'all'"));
        settle();

        assertThat(ring(0)).containsAll(pilots).containsAnyElementsOf(databases);
    }

    @Test
    void aFleetWithoutRolesIsWarnedUntilAnAgentReportsOne() {
        create(AUTO, PER_ROLE);
        servers("web", 6);
        reports("web-1", "domain-controller");
        assertThat(warnings()).contains(DiagnosticCode.PILOTS_WITHOUT_ROLES);

        reports("web-2", "web-server");

        assertThat(warnings()).doesNotContain(DiagnosticCode.PILOTS_WITHOUT_ROLES);
    }

    @Test
    void controllersWithoutAGroupRestartOneAfterAnotherAndSoak() {
        controllers(2, AUTO, GROUP_SOAK);
        settle();
        assertThat(open()).containsExactly("dc-1 " + BASELINE + " restart");
        assertThat(slot("dc-2", "admin")).isEqualTo("RELATED_MACHINE");

        finish("dc-1");
        settle();
        assertThat(open()).isEmpty();
        settle(SOAK);

        assertThat(open()).containsExactly("dc-2 " + BASELINE + " restart");
    }

    @Test
    void declaredGroupsOfTwoSitesStayIndependentButANewControllerJoinsBoth() {
        controllers(4, AUTO);
        fleet.register(new MachineGroup("a", MachineGroup.Kind.GENERAL, List.of("dc-1", "dc-2")));
        fleet.register(new MachineGroup("b", MachineGroup.Kind.GENERAL, List.of("dc-3", "dc-4")));
        settle();
        assertThat(open()).hasSize(2);

        servers("new", 1);
        reports("new-1", "domain-controller");
        settle();

        assertThat(open()).hasSize(2).noneMatch(command -> command.startsWith("new-1"));
    }

    @Test
    void aControllerThatHasBeenDownForADayIsIgnoredWhileAThirdIsUp() {
        controllers(3, AUTO);
        switchOff("dc-3");
        settle(Duration.ofHours(23));
        assertThat(open()).isEmpty();
        assertThat(obstacle("dc-1")).isEqualTo("NODE_DOWN");

        settle(Duration.ofHours(1));

        assertThat(open()).hasSize(1);
        work();
        assertThat(updates()).containsExactly(BASELINE, BASELINE, OLD);
    }

    @Test
    void aControllerThatWasNeverSeenIsIgnoredWhileAThirdIsUp() {
        silent.add("dc-3");
        controllers(3, AUTO);

        work();

        assertThat(updates()).containsExactly(BASELINE, BASELINE, OLD);
    }

    @Test
    void theLastControllerThatIsUpWaitsAndIsListed() {
        controllers(2, AUTO);
        switchOff("dc-2");
        settle(Duration.ofDays(3));

        assertThat(open()).isEmpty();
        assertThat(Problems.of(fleet.context())).flatMap(Problem::names).contains("dc-1", "dc-2");
        switchOn("dc-2");
        work();
        assertThat(updates()).containsOnly(BASELINE);
    }

    @Test
    void aHotpatchThatCrashesAfterAQuarterOfAnHourReachesOneMachineOfAGroup() {
        create(AUTO, GROUP_SOAK);
        group("dc", 2);
        assertThat(work()).containsExactly("dc-1 " + HOTPATCH);
        settle(Duration.ofMinutes(13));
        assertThat(open()).isEmpty();

        crash("dc-1");
        settle(Duration.ofHours(2));

        assertThat(open()).isEmpty();
    }

    @Test
    void onlyTheFirstMachineOfAGroupIsFollowedByASoak() {
        create(AUTO, GROUP_SOAK);
        group("web", 4);
        work();
        settle(Duration.ofMinutes(27));
        assertThat(open()).isEmpty();

        settle();

        assertThat(open()).hasSize(3);
    }

    @Test
    void anotherInstallerAlsoWaitsForTheSoakOfAGroup() {
        create(AUTO, GROUP_SOAK, EXTERNAL);
        group("web", 2);
        settle();
        assertThat(slot("web-1", "cau")).isEqualTo("GRANTED");
        report("web-1", Outcome.INSTALLED, HOTPATCH, null);
        fleet.releaseSlot(number("web-1"));

        settle(Duration.ofMinutes(29));
        assertThat(slot("web-2", "cau")).isEqualTo("CLUSTER_SOAK");
        settle();
        assertThat(slot("web-2", "cau")).isEqualTo("GRANTED");
    }

    @Test
    void aFirstMachineThatFailsOrIgnoresItsCommandDoesNotKeepTheGroupWaiting() {
        window = MaintenanceWindow.parse("wednesday 12:00 4 UTC");
        create(AUTO, GROUP_SOAK);
        group("web", 3);
        settle();
        answer("web-1", Outcome.FAILED, "0x80073712");

        workWithout(Duration.ofHours(3), name -> {}, "web-1", "web-2");

        assertThat(node("web-3").kb()).isEqualTo(HOTPATCH);
    }

    private void controllers(int count, String... settings) {
        inJanuary();
        create(settings);
        servers("dc", count);
        names("dc", count).forEach(name -> reports(name, "domain-controller"));
    }

    private void reports(String machine, String... reported) {
        fleet.reportRoles(number(machine), List.of(reported));
    }

    private List<DiagnosticCode> warnings() {
        return fleet.context().topology().assignment(fleet.context().plan().definition()).warnings().stream()
                .map(Diagnostic::code)
                .toList();
    }
}
