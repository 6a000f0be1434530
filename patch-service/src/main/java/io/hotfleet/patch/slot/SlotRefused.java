package io.hotfleet.patch.slot;

import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.WaitText;
import io.hotfleet.planner.wait.Obstacle;
import io.hotfleet.planner.wait.WaitCode;
import io.hotfleet.rest.ProblemException;
import io.hotfleet.rest.ProblemType;
import java.time.Duration;

/// Not now. The message is the reason.
public final class SlotRefused extends ProblemException {

    private static final long serialVersionUID = 1L;
    private static final Duration ASK_AGAIN = Duration.ofSeconds(30);

    public SlotRefused(String machine, String reason) {
        this(machine, new Obstacle(WaitCode.SLOT, Message.english(reason)));
    }

    SlotRefused(String machine, Obstacle obstacle) {
        super(
                obstacle.code() == WaitCode.WINDOW_ENDED ? ProblemType.WINDOW_ENDED : ProblemType.SLOT_REFUSED,
                WaitText.MAY_NOT_RESTART.of(machine, obstacle.message()).toString(),
                ASK_AGAIN);
    }
}
