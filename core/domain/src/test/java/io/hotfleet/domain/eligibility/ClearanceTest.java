package io.hotfleet.domain.eligibility;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ClearanceTest {
    private static final Instant START = Instant.parse("2025-01-01T00:00:00Z");
    private static final Instant LATER = Instant.parse("2025-02-01T00:00:00Z");
    private static final Timeline PASSING = Timeline.from(START, Facts.passing());

    @Test
    void aChangeThatAffectsNoGateKeepsTheStart() {
        Clearance clearance = Clearance.of(PASSING.with(LATER, Map.of(Fact.CORES, "64")), LATER);

        assertThat(clearance).isEqualTo(new Clearance(List.of(), false, START, null));
        assertThat(clearance.hotpatch()).isTrue();
    }

    @Test
    void aFailingGateCountsFromItsChange() {
        Timeline timeline = PASSING.with(LATER, Map.of(Fact.VBS, "off"));

        assertThat(Clearance.of(timeline, START).hotpatch()).isTrue();
        assertThat(Clearance.of(timeline, LATER))
                .isEqualTo(new Clearance(List.of(Gate.VBS_NOT_RUNNING), false, LATER, null));
    }

    @Test
    void anUnknownFactDoesNotClearTheMachine() {
        Clearance clearance = Clearance.of(PASSING.with(LATER, Map.of(Fact.VBS, Facts.UNKNOWN)), LATER);

        assertThat(clearance.unknown()).isTrue();
        assertThat(clearance.hotpatch()).isFalse();
    }

    @Test
    void theFixesClearTheMachineOnlyAfterItsRestart() {
        Facts blocked = Facts.passing().with(Fact.VBS, "configured").with(Fact.OPT_IN, "false");
        Fixes fixes = Fixes.of(Eligibility.decide(blocked));
        Timeline timeline = Timeline.from(START, blocked)
                .with(START, fixes.now().values())
                .with(LATER, fixes.atRestart().values());

        assertThat(Clearance.of(timeline, START).gates()).containsExactly(Gate.VBS_NOT_RUNNING);
        assertThat(Clearance.of(timeline, LATER)).isEqualTo(new Clearance(List.of(), false, LATER, null));
    }
}
