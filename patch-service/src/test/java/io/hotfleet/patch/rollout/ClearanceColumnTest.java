package io.hotfleet.patch.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.domain.message.WaitText;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.ring.Clearance;
import io.hotfleet.planner.ring.HarmedMachine;
import io.hotfleet.planner.ring.ShortSoak;
import java.time.YearMonth;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ClearanceColumnTest {
    @Test
    void keepsPresentAndDismissedStandInsApart() {
        Clearance clearance = new Clearance(
                0,
                Map.of(),
                Map.of("web", Clearance.Awaited.STAND_IN),
                Set.of(7),
                Set.of(3, 5),
                null,
                Minutes.NEVER,
                null,
                false,
                Map.of(),
                Map.of(),
                new ShortSoak(YearMonth.of(2026, 10), -5, Set.of("web")),
                true,
                Map.of(4, new HarmedMachine("web-4", WaitText.IS_DOWN.of(), Set.of(2, 9))));

        assertThat(ClearanceColumn.read(ClearanceColumn.write(clearance), new String[0]))
                .isEqualTo(clearance);
    }
}
