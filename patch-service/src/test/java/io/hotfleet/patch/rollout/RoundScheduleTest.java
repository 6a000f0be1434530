package io.hotfleet.patch.rollout;

import static io.hotfleet.patch.rollout.RoundSchedule.Cause.MINUTE;
import static io.hotfleet.patch.rollout.RoundSchedule.Cause.NEWS;
import static io.hotfleet.patch.rollout.RoundSchedule.Cause.SWEEP;
import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.patch.rollout.RoundSchedule.Cause;
import io.hotfleet.patch.rollout.RoundSchedule.Due;
import io.hotfleet.rest.FleetId;
import java.time.Instant;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RoundScheduleTest {
    private static final FleetId A = new FleetId("a");
    private static final FleetId B = new FleetId("b");

    private final RoundSchedule schedule = new RoundSchedule();

    @Test
    void idleFleetHasOneRoundAMinuteAndRareSweeps() {
        assertThat(causes(0, 720, tick -> idle(tick / 120, 50)))
                .containsExactly(NEWS, NEWS, SWEEP, MINUTE, MINUTE, MINUTE, MINUTE, MINUTE, SWEEP);
    }

    @Test
    void newsIsFollowedByOneEarlySweep() {
        causes(0, 100, _ -> idle(0, 50));

        assertThat(causes(100, 200, _ -> new FleetActivity(A, "2", 0, 50, false, false)))
                .containsExactly(NEWS, NEWS, SWEEP);
    }

    @ParameterizedTest
    @CsvSource({"200, 1", "1000, 5", "100000, 30"})
    void largerFleetHasMoreSweepsInFiveMinutes(int units, int sweeps) {
        causes(0, 22, _ -> idle(0, units));

        assertThat(causes(22, 622, _ -> idle(0, units))).containsOnly(SWEEP).hasSize(sweeps);
    }

    @Test
    void fleetThatAwaitsHeartbeatsHasARoundEveryTenSeconds() {
        assertThat(causes(0, 120, _ -> new FleetActivity(A, "1", 0, 50, false, true)))
                .containsExactly(NEWS, NEWS, SWEEP, SWEEP, SWEEP, SWEEP, SWEEP);
    }

    @Test
    void ticksAreSkippedFromAMinuteAfterTheLastNewsUntilTheNext() {
        causes(0, 2, _ -> idle(0, 50));

        assertThat(looks(2, 120, idle(0, 50))).isEqualTo(118);
        assertThat(looks(120, 240, idle(0, 50))).isEqualTo(30);
        assertThat(looks(240, 260, busy(A))).isEqualTo(20);
    }

    @Test
    void noTickIsSkippedWhileFleetsBeyondTheLimitWait() {
        causes(0, 200, _ -> idle(0, 50));

        take(200, 1, idle(1, 50));

        assertThat(looks(201, 202, idle(1, 50))).isOne();
    }

    @Test
    void roundWithAnEffectIsFollowedByAnother() {
        causes(0, 2, _ -> idle(0, 50));
        schedule.repeat(A);

        assertThat(causes(2, 4, _ -> idle(0, 50))).containsExactly(NEWS);
    }

    @Test
    void busyFleetsTakeTurnsBeyondTheLimit() {
        List<FleetId> served = IntStream.range(0, 4)
                .mapToObj(tick -> take(tick, 1, busy(A), busy(B)))
                .map(due -> due.getFirst().id())
                .toList();

        assertThat(served).containsExactly(A, B, A, B);
    }

    private static FleetActivity idle(long minute, int units) {
        return new FleetActivity(A, "1", minute, units, false, false);
    }

    private static FleetActivity busy(FleetId id) {
        return new FleetActivity(id, "1", 0, 1, true, false);
    }

    private List<Cause> causes(int fromTick, int toTick, IntFunction<FleetActivity> activity) {
        return IntStream.range(fromTick, toTick)
                .mapToObj(tick -> take(tick, 10, activity.apply(tick)))
                .flatMap(List::stream)
                .map(Due::cause)
                .toList();
    }

    private int looks(int fromTick, int toTick, FleetActivity activity) {
        int looks = 0;
        for (int tick = fromTick; tick < toTick; tick++) {
            if (schedule.isLookDue(Instant.EPOCH.plusMillis(500L * tick))) {
                take(tick, 10, activity);
                looks++;
            }
        }
        return looks;
    }

    private List<Due> take(int tick, int limit, FleetActivity... fleets) {
        return schedule.take(List.of(fleets), Instant.EPOCH.plusMillis(500L * tick), limit);
    }
}
