package io.hotfleet.planner.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.domain.apply.ChangePreview;
import io.hotfleet.domain.fleet.Exposure.ExposureCause;
import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.planner.ahead.ChangeTrial;
import io.hotfleet.planner.ahead.FleetChange;
import io.hotfleet.planner.machine.NodeReport.Outcome;
import io.hotfleet.planner.problem.Problems;
import io.hotfleet.planner.progress.Exposures;
import io.hotfleet.planner.restart.FleetHold;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A host that only its guests' holds delay lets rings continue if those holds do. The guests `a-erp` and `a-crm` run
/// on `a-hv`, and all machines lack January's baseline.
class RingsPassHostsTest extends HostStory {
    private static final String WAVES = """
            'rings': [{'name': 'test', 'machines': ['test-*'], 'soakMinutes': 120},
                {'name': 'a', 'machines': ['a-*'], 'soakMinutes': 120, 'pilot': false},
                {'name': 'b', 'sharePercent': 100}]""";

    @ParameterizedTest
    @ValueSource(strings = {AUTO, GATE})
    void nextRingOpensWithoutTheHostOfAHeldGuest(String gate) {
        createEstate(gate, WAVES);
        fleet.hold(onHold("a-erp", true, null));

        passHours(12);

        assertThat(lacking()).containsExactly("a-hv", "a-erp");
        assertThat(obstacle("a-hv")).isEqualTo("HOLD");

        fleet.lift("a-erp");
        passHours(6);
        assertThat(lacking()).isEmpty();
    }

    @Test
    void holdWithoutTheOptionOnAnotherGuestKeepsTheRingClosedWhileThatRuns() {
        createEstate(AUTO, WAVES);
        fleet.hold(onHold("a-erp", true, null));
        report("a-crm", Outcome.RESTARTED, BASELINE, null);
        fleet.hold(onHold("a-crm", false, null));

        passHours(12);
        assertThat(lacking()).containsExactly("a-hv", "a-erp", "web");

        switchOff("a-crm");
        listsVms("a-hv", running("a-erp"), stopped("a-crm"));
        passHours(6);
        assertThat(lacking()).containsExactly("a-hv", "a-erp");
    }

    @Test
    void holdOnTheHostItselfWithoutTheOptionKeepsTheRingClosed() {
        createEstate(AUTO, WAVES);
        fleet.hold(onHold("a-erp", true, null));
        fleet.hold(onHold("a-hv", false, null));

        passHours(12);

        assertThat(lacking()).containsExactly("a-hv", "a-erp", "web");
    }

    @Test
    void hostThatIsAPilotIsWaitedFor() {
        createEstate(AUTO, WAVES.replace("'test-*'", "'test-*', 'a-hv'"));
        fleet.hold(onHold("a-erp", true, null));

        passHours(12);

        assertThat(lacking()).contains("a-hv", "a-file", "web");
    }

    @Test
    void hostsHotpatchIsWaitedForBecauseNoHoldDelaysIt() {
        create(AUTO, WAVES);
        addMachines();
        fleet.hold(onHold("a-erp", true, null));

        workWithout(Duration.ofHours(6), machine -> {}, "a-hv");

        assertThat(open()).containsExactly("a-hv " + HOTPATCH);
        assertThat(node("web").kb()).isEqualTo(BASELINE);
    }

    @Test
    void hostThatHasLostItsWindowToSuchAHoldIsNotAwaitedAfterwards() {
        inJanuary();
        create(AUTO, WAVES);
        register(null, List.of("test-1", "web"));
        window = MaintenanceWindow.parse("wednesday 15:00 3 UTC");
        register(null, List.of("a-hv", "a-erp", "a-file"));
        lists("a-hv", "a-erp");
        fleet.hold(onHold("a-erp", true, Instant.parse("2025-01-15T18:00:00Z")));

        passHours(12);

        assertThat(lacking()).containsExactly("a-hv", "a-erp");
    }

    @Test
    void previewDelaysOnlyTheGuestAndItsHost() {
        createEstate(AUTO, WAVES);
        settle();

        assertThat(leftWithoutTime(onHold("a-erp", true, null)))
                .contains("a-erp", "a-hv")
                .doesNotContain("web");
        assertThat(leftWithoutTime(onHold("a-erp", false, null))).contains("a-erp", "a-hv", "web");
    }

    @Test
    void hostIsShownAsOnHoldBesideItsGuest() {
        createEstate(AUTO, WAVES);
        fleet.hold(onHold("a-erp", true, null));
        passHours(12);

        assertThat(exposureOf("a-hv")).isEqualTo(ExposureCause.ON_HOLD);
        assertThat(Problems.of(fleet.context()))
                .extracting(problem -> problem.id())
                .containsOnly("HOLD");
    }

    @Test
    void hostsWaitEndsWithItsGuestsHold() {
        createEstate(AUTO, WAVES);
        report("a-erp", Outcome.RESTARTED, BASELINE, null);
        Instant end = now.plus(Duration.ofDays(3));
        fleet.hold(onHold("a-erp", true, end));

        passHours(12);

        assertThat(lacking()).containsExactly("a-hv");
        assertThat(rollout(JANUARY).waiting().until()).isEqualTo(end);
    }

    private void createEstate(String... settings) {
        inJanuary();
        create(settings);
        addMachines();
    }

    private void addMachines() {
        register(null, List.of("test-1", "a-hv", "a-erp", "a-crm", "a-file", "web"));
        lists("a-hv", "a-erp", "a-crm");
    }

    private FleetHold onHold(String machine, boolean letRingsContinue, Instant until) {
        return new FleetHold(machine, null, null, null, "audit", now, until, machine)
                .lettingRingsContinue(letRingsContinue);
    }

    private void passHours(int hours) {
        workWithout(Duration.ofHours(hours), machine -> {});
    }

    private List<String> lacking() {
        return fleet.context()
                .topology()
                .machines()
                .filter(member -> fleet.node(member.number()).kb().equals(OLD))
                .map(member -> member.name())
                .toList();
    }

    private String leftWithoutTime(FleetHold hold) {
        ChangePreview preview = ChangeTrial.of(fleet, fleet.context(), new FleetChange.Edit(copy -> copy.hold(hold)))
                .preview(() -> false);
        return preview.summary().stream()
                .map(line -> line.text())
                .filter(line -> line.contains("no time"))
                .collect(Collectors.joining("\n"));
    }

    private ExposureCause exposureOf(String machine) {
        return ExposureCause.valueOf(Exposures.of(fleet.context())
                .byMachine(List.of(number(machine)))
                .get(number(machine))
                .cause());
    }
}
