package io.hotfleet.patch.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.rollout.Rollout;
import io.hotfleet.planner.rollout.RolloutState;
import io.hotfleet.planner.rollout.Waiting;
import io.hotfleet.planner.round.NextChange;
import io.hotfleet.planner.wait.WaitCode;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClockSkipTest {

    @ParameterizedTest
    @CsvSource({
        "approval, true",
        "approval held finished, true",
        "paused held, true",
        "approval unapproved, true",
        "unapproved running, false",
        "approval running, false",
        "paused running, false",
        "stopped held, true",
        "stopped running, false",
        "held, false",
        "finished, false"
    })
    void restsIfNothingGoesOnBeforeAnApprovalOrAResume(String rollouts, boolean rests) {
        assertThat(NextChange.awaitPerson(
                        Stream.of(rollouts.split(" "))
                                .map(ClockSkipTest::rollout)
                                .toList(),
                        rollout -> rollout.waiting().message().toString().equals("unapproved"),
                        true))
                .isEqualTo(rests);
    }

    private static Rollout rollout(String situation) {
        Message why = Message.verbatim(situation);
        RolloutState state =
                switch (situation) {
                    case "running", "unapproved" -> new RolloutState.Running();
                    case "paused" -> new RolloutState.Paused();
                    case "stopped" -> new RolloutState.Stopped(why);
                    case "finished" -> new RolloutState.Finished(null);
                    default -> new RolloutState.Held(why);
                };
        Waiting waiting = new Waiting(situation.equals("approval") ? WaitCode.APPROVAL : WaitCode.HOLD, why, null);
        return new Rollout(null, 0, state, 0, 0, 1, new int[0], null, waiting, null, null, null, null);
    }

    /// All at minute 100; -1 stands for never.
    @ParameterizedTest(name = "{0}")
    @CsvSource(textBlock = """
            # situation,                                    paused, busy,  waiting, due,    soakEnds, release, target
            skips to the next window,                       false,  false, false,   700,    -1,       9000,    700
            skips at most a day,                            false,  false, false,   9000,   -1,       9000,    1540
            waits for a unit that is due,                   false,  false, false,   90,     -1,       9000,    100
            takes short steps during a command,             false,  true,  false,   700,    -1,       9000,    110
            stops for a decision during a command,          false,  true,  false,   103,    -1,       9000,    103
            lets a started command end in a paused fleet,   true,   true,  true,    700,    -1,       9000,    110
            does not skip in a paused fleet,                true,   false, false,   700,    -1,       9000,    100
            stops a minute before the health check,         false,  false, false,   9000,   500,      9000,    499
            then steps to the health check,                 false,  false, false,   9000,   101,      9000,    101
            does not leave a held rollout for a release,    false,  false, true,    9000,   -1,       9000,    100
            skips to a window while another unit is held,   false,  false, true,    700,    -1,       9000,    700
            skips to a window after the last release,       false,  false, false,   700,    -1,       -1,      700
            rests when only an entitlement expires,         false,  false, false,   900000, -1,       -1,      100
            rests when nothing is ahead,                    false,  false, false,   -1,     -1,       -1,      100
            """)
    void theClock(
            String situation,
            boolean paused,
            boolean busy,
            boolean waiting,
            long due,
            long soakEnds,
            long release,
            long target) {
        ClockSkip skip = new ClockSkip(100, paused, busy, waiting, minute(due), minute(soakEnds), minute(release));

        assertThat(skip.target()).as(situation).isEqualTo(target);
    }

    private static long minute(long cell) {
        return cell < 0 ? Minutes.NEVER : cell;
    }
}
