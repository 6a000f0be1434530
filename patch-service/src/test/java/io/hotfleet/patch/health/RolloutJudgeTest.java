package io.hotfleet.patch.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.api.RolloutHealth;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.health.Observation;
import io.hotfleet.planner.machine.Interruption;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.progress.WatchedMachines.Machine;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RolloutJudgeTest {
    private static final Instant NOW = Instant.parse("2026-12-20T00:00:00Z");
    private static final int MACHINES = 60;
    private static final int DAYS = 28;

    private final List<Integer> read = new ArrayList<>();

    @Test
    void rolloutsOfOneProductShareOneReadingAndGetTheVerdictsThatTheyWouldGetAlone() {
        Map<String, RolloutHealth> together =
                RolloutJudge.judge(Map.of("early", judge(6), "late", judge(1)), this::signals);

        assertThat(read).hasSize(MACHINES).doesNotHaveDuplicates();
        assertThat(together.get("late").findings()).isNotEmpty();
        assertThat(together)
                .containsAllEntriesOf(RolloutJudge.judge(Map.of("early", judge(6)), this::signals))
                .containsAllEntriesOf(RolloutJudge.judge(Map.of("late", judge(1)), this::signals));
    }

    @Test
    void aServiceThatStopsDuringAnInterruptionIsNoFinding() {
        long since = Minutes.of(NOW.minus(Duration.ofDays(1)));
        Interruption open = new Interruption(Interruption.State.LEFT, 2, 2, since, since + 10, "");
        Interruption ended = open.entering(Interruption.State.ENDED, since + 20);

        Map<String, RolloutHealth> verdicts =
                RolloutJudge.judge(Map.of("open", judge(1, open), "ended", judge(1, ended)), this::signals);

        assertThat(verdicts.get("open").findings()).isEmpty();
        assertThat(verdicts.get("ended").findings()).isNotEmpty();
    }

    /// The first machine is the pilot.
    private static RolloutJudge judge(int daysAgo, Interruption... ofPilot) {
        List<Machine> machines = IntStream.rangeClosed(1, MACHINES)
                .mapToObj(number -> new Machine(
                        new Member(number, "dc-" + number, "windows-server-2025", Set.of(), 0, 0, null),
                        null,
                        "KB" + daysAgo,
                        number == 1 ? NOW.minus(Duration.ofDays(daysAgo)) : null,
                        number == 1,
                        false,
                        null,
                        number == 1 ? List.of(ofPilot) : List.of()))
                .toList();
        return new RolloutJudge(machines, RolloutHealth.NONE, Set.of(), NOW, Policy.DEFAULT);
    }

    private Map<Integer, List<byte[]>> signals(List<Integer> machines, Instant from) {
        read.addAll(machines);
        return machines.stream().collect(Collectors.toMap(machine -> machine, machine -> IntStream.range(-DAYS, 0)
                .filter(day -> SignalDay.of(NOW) + day >= SignalDay.of(from))
                .mapToObj(day -> day(day, machine == 1 && day == -1 ? List.of("DNS") : List.of("DNS", "Kdc")))
                .toList()));
    }

    private static byte[] day(int day, List<String> services) {
        return SignalDay.write(IntStream.range(0, 24)
                        .mapToObj(hour -> new Observation(
                                NOW.plus(Duration.ofHours(24L * day + hour)),
                                null,
                                services,
                                null,
                                null,
                                null,
                                null,
                                null))
                        .toList())
                .orElseThrow();
    }
}
