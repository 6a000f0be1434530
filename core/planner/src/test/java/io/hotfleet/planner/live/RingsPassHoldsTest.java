package io.hotfleet.planner.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.planner.restart.FleetHold;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A hold with `letRingsContinue` delays only its machines, and those that cannot safely go without them.
class RingsPassHoldsTest extends FleetStory {
    private static final String WAVES = """
            'rings': [{'name': 'test', 'machines': ['test-*'], 'soakMinutes': 120},
                {'name': 'wave', 'machines': ['wave-*'], 'soakMinutes': 120, 'pilot': false},
                {'name': 'broad', 'sharePercent': 100}]""";

    @ParameterizedTest
    @ValueSource(strings = {AUTO, GATE})
    void theNextRingOpensOnceAnotherMachineHasSoaked(String gate) {
        waves(gate, WAVES);
        pass("wave-1", null);
        work();
        assertThat(afterSoak()).containsExactly("wave-2");
        assertThat(afterSoak()).containsExactly("s-1");
        fleet.lift("wave-1");
        assertThat(afterSoak()).containsExactly("wave-1");
        assertThat(node("wave-1").marks().isEmpty()).isTrue();
    }

    @Test
    void aFurtherHoldWithoutTheOptionKeepsTheRingClosed() {
        waves(AUTO, WAVES);
        pass("wave-1", null);
        hold("wave-1");
        assertThat(afterSoaks()).containsExactly("test-1", "test-2", "wave-2");
    }

    @Test
    void aPilotIsAlwaysWaitedFor() {
        waves(AUTO, WAVES);
        pass("test-1", null);
        assertThat(afterSoaks()).containsExactly("test-2");
    }

    @Test
    void aRingThatIsOnHoldAsAWholeIsNotPassed() {
        waves(AUTO, WAVES);
        pass("wave-1", null);
        pass("wave-2", null);
        assertThat(afterSoaks()).containsExactly("test-1", "test-2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"wave-1", "wave-2"})
    void aBatchThatIsOnHoldAsAWholeIsPassed(String held) {
        waves(AUTO, WAVES.replace("'pilot'", "'batchPercent': 50, 'batchSoakMinutes': 60, 'pilot'"));
        pass(held, null);
        assertThat(afterSoaks()).endsWith("s-1").hasSize(4);
    }

    @ParameterizedTest
    @ValueSource(strings = {AUTO, GATE})
    void aRoleThatNobodyHasTriedWaitsUntilTheHeldMachineHasSoaked(String gate) {
        waves(gate, WAVES);
        roles = List.of("erp");
        register(null, List.of("wave-erp", "erp"));
        pass("wave-erp", null);
        assertThat(afterSoaks()).contains("s-1").doesNotContain("erp");
        assertThat(obstacle("erp")).isEqualTo("PILOT_AWAITED");

        fleet.lift("wave-erp");
        assertThat(afterSoak()).containsExactly("wave-erp");
        assertThat(afterSoak()).containsExactly("erp");
    }

    @ParameterizedTest
    @ValueSource(strings = {AUTO, GATE})
    void aRoleStaysTriedWhenTheMachineThatSoakedTheUpdateIsGone(String gate) {
        waves(gate, WAVES);
        roles = List.of("erp");
        register(null, List.of("wave-erp", "wave-erp-2", "erp"));
        pass("wave-erp", null);
        pass("erp", null);
        assertThat(afterSoaks()).contains("wave-erp-2", "s-1");

        fleet.remove(number("wave-erp-2"));
        fleet.lift("erp");

        assertThat(afterSoak()).containsExactly("erp");
    }

    @Test
    void theOrderStillApplies() {
        waves(AUTO, WAVES, "'order': [{'first': ['wave-1'], 'then': ['app-1']}]");
        servers("app", 1);
        pass("wave-1", null);
        assertThat(afterSoaks()).contains("s-1").doesNotContain("app-1");
    }

    @Test
    void aSkippedWindowDoesNotCloseTheRingWhenItsHoldEnds() {
        create(AUTO, WAVES);
        servers("test", 1);
        servers("s", 1);
        window = MaintenanceWindow.parse("wednesday 14:00 1 UTC");
        servers("wave", 2);
        pass("wave-1", Instant.parse("2025-02-12T15:00:00Z"));
        workWithout(Duration.ofHours(6), machine -> {});
        assertThat(updates()).containsExactly(HOTPATCH, HOTPATCH, BASELINE, HOTPATCH);
    }

    private void waves(String... settings) {
        create(settings);
        servers("test", 2);
        servers("wave", 2);
        servers("s", 1);
    }

    private void pass(String machine, Instant until) {
        fleet.hold(new FleetHold(machine, null, null, null, "audit", now, until, machine).lettingRingsContinue(true));
    }

    private List<String> afterSoak() {
        settle(SOAK);
        return work().stream()
                .map(command -> command.replace(" " + HOTPATCH, ""))
                .toList();
    }

    private List<String> afterSoaks() {
        return Stream.generate(this::afterSoak).limit(5).flatMap(List::stream).toList();
    }
}
