package io.hotfleet.console.rehearsal;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.api.MachineRow.ClosedGate;
import io.hotfleet.domain.eligibility.Answer;
import io.hotfleet.domain.eligibility.Gate;
import io.hotfleet.domain.eligibility.HotpatchAnswer;
import java.util.List;
import org.junit.jupiter.api.Test;

class EarlierHotpatchingTest {
    private static final List<ClosedGate> ENABLED = List.of();
    private static final List<ClosedGate> ENABLED_WITHOUT_VBS = closed(Gate.VBS_NOT_RUNNING, Answer.FAIL);
    private static final List<ClosedGate> DISABLED = closed(Gate.LICENCE, Answer.FAIL);
    private static final List<ClosedGate> UNANSWERED = closed(Gate.LICENCE, Answer.UNKNOWN);

    @Test
    void itIsThatOfMostServersThatHaveOne() {
        assertThat(EarlierHotpatching.of(List.of(ENABLED, ENABLED_WITHOUT_VBS, DISABLED)))
                .contains(HotpatchAnswer.YES);
        assertThat(EarlierHotpatching.of(List.of(DISABLED, UNANSWERED, UNANSWERED)))
                .contains(HotpatchAnswer.NO);
    }

    @Test
    void nothingIsPreselectedWithoutAMajority() {
        assertThat(EarlierHotpatching.of(List.of())).isEmpty();
        assertThat(EarlierHotpatching.of(List.of(UNANSWERED))).isEmpty();
        assertThat(EarlierHotpatching.of(List.of(closed(Gate.EDITION, Answer.FAIL))))
                .isEmpty();
        assertThat(EarlierHotpatching.of(List.of(ENABLED, DISABLED))).isEmpty();
    }

    private static List<ClosedGate> closed(Gate gate, Answer answer) {
        return List.of(new ClosedGate(gate.name(), answer.name(), ""));
    }
}
