package io.hotfleet.benchmarks.months;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.domain.fleet.Pace;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.PolicySetting;
import io.hotfleet.inventory.Source;
import io.hotfleet.inventory.reader.FleetReader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// The measure has to notice both kinds of failure, and to find none where there is none.
class MonthsBenchTest {
    private static final Policy AUTO = MonthsBench.policy("auto", MonthsBench.Rings.PER_ROLE);
    private static final Policy STRICT = MonthsBench.policy("{number: 0}", MonthsBench.Rings.PER_ROLE);

    @Test
    void theRingsAreThoseOfInit() {
        assertThat(FleetReader.read(List.of(
                                Source.of(Path.of("../../cli/src/main/resources/io/hotfleet/cli/command/fleet.yaml"))))
                        .policy()
                        .rings())
                .isEqualTo(AUTO.rings());
    }

    @ParameterizedTest
    @EnumSource(Scenario.Windows.class)
    void withoutFaultsNoMonthFails(Scenario.Windows windows) {
        assertThat(quarter(new Scenario(
                        14,
                        1,
                        AUTO,
                        windows,
                        windows == Scenario.Windows.MIXED ? 18 : 10,
                        Map.of(),
                        false,
                        12,
                        Scenario.Conditions.PLAIN)))
                .hasSize(3)
                .allMatch(month -> !month.failed() && month.days() < 20);
    }

    @Test
    void aStatedSoakWithOneMonthlyWindowLeavesServersUnpatched() {
        Policy soaking = MonthsBench.policy("auto", MonthsBench.Rings.PATCH_GROUPS);

        assertThat(quarter(new Scenario(
                        14, 1, soaking, Scenario.Windows.MONTHLY, 3, Map.of(), false, 12, Scenario.Conditions.PLAIN)))
                .noneMatch(month -> month.late().isEmpty());
    }

    @Test
    void aStrictGateNeedsAnOperatorForFailures() {
        assertThat(quarter(weekly(STRICT, Map.of(Fault.BROKEN, 3.0))).getFirst().steered())
                .contains("STOPPED");
    }

    @Test
    void aStoppedServiceEscapesOnlyIfFindingsMerelyWarn() {
        assertThat(escape(AUTO)).isEmpty();
        assertThat(escape(AUTO.with(PolicySetting.HEALTH_FINDINGS, Policy.HealthFindings.WARN)))
                .contains("ESCAPED");
        assertThat(escape(AUTO)).isEmpty();
    }

    @Test
    void aBusyQuarterWithOnlyReportedRolesNeedsNoOperator() {
        assertThat(quarter(under(new Scenario.Conditions(true, true, false, 0, Pace.CAREFUL))))
                .noneMatch(MonthResult.Figures::failed);
    }

    @Test
    void anUndoKeepsACrashWithThePilotsButNoSoakCatchesALateOne() {
        List<String> trace = new ArrayList<>();
        assertThat(BadUpdate.run(
                                under(new Scenario.Conditions(true, false, true, 0, Pace.CAREFUL)),
                                BadUpdate.Kind.CRASH,
                                trace::add)
                        .escape())
                .isEmpty();
        assertThat(trace).anyMatch(line -> line.contains("operator: withdraws"));
        assertThat(BadUpdate.run(
                                under(new Scenario.Conditions(true, false, false, 240, Pace.CAREFUL)),
                                BadUpdate.Kind.CRASH,
                                MonthsBench.NO_TRACE)
                        .escape())
                .contains("ESCAPED");
    }

    @Test
    void aSeedRepeatsItsHistory() {
        Scenario noisy = weekly(AUTO, Map.of(Fault.RESET, 5.0, Fault.FULL_DISK, 20.0));
        assertThat(quarter(noisy)).isEqualTo(quarter(noisy)).anyMatch(month -> month.messages() > 0);
    }

    private static Scenario weekly(Policy policy, Map<Fault, Double> rates) {
        return new Scenario(14, 1, policy, Scenario.Windows.WEEKLY, 0, rates, false, 12, Scenario.Conditions.PLAIN);
    }

    private static Scenario under(Scenario.Conditions conditions) {
        return new Scenario(14, 2, AUTO, Scenario.Windows.WEEKLY, 0, Map.of(), false, 12, conditions);
    }

    private static String escape(Policy policy) {
        return BadUpdate.run(weekly(policy, Map.of()), BadUpdate.Kind.STOPPED_SERVICE, MonthsBench.NO_TRACE)
                .escape();
    }

    private static List<MonthResult.Figures> quarter(Scenario scenario) {
        return MonthsBench.healthy(scenario, 3, MonthsBench.NO_TRACE);
    }
}
