package io.hotfleet.planner.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.domain.cluster.MachineGroup;
import io.hotfleet.planner.cluster.Quorum;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.NodeReport.Outcome;
import io.hotfleet.planner.topology.ClusterSpec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Witness hosts and groups take turns, with commands and with slots.
class RelatedRestartsTest extends FleetStory {
    @BeforeEach
    void needingTheBaseline() {
        heartbeatSeconds = null;
        inJanuary();
        create();
        group("dc", 2);
    }

    @Test
    void aForgottenControllerIsIgnoredWhileAThirdOneIsUpInTheSameCluster() {
        create(AUTO);
        roles = List.of("domain-controller");
        installed = HOTPATCH;
        cluster("dc", 3);
        servers("old", 1);
        switchOff("old-1");
        settle();
        assertThat(slot("dc-1", "cau")).isEqualTo("NODE_DOWN");

        settle(Duration.ofHours(25));

        assertThat(slot("dc-1", "cau")).isEqualTo("GRANTED");
    }

    @Test
    void aWithdrawnRestartKeepsTheRestOfItsGroupWaitingUntilItIsAnswered() {
        settle();
        Command first = command("dc-1");

        hold("dc-1");
        settle();
        assertThat(open()).isEmpty();
        int unit = fleet.context().topology().unitNumberOf(number("dc-2"));
        assertThat(fleet.context()
                        .state()
                        .restraints()
                        .held(List.of(unit))
                        .get()
                        .get(unit)
                        .reason())
                .contains("dc-1 may have started a restart that was withdrawn");

        answer(first, Outcome.RESTARTED, null, null);
        settle();
        assertThat(open()).containsExactly("dc-2 " + BASELINE + " restart");
    }

    /// Commands end in random order, and another tool takes and returns slots in between.
    @ParameterizedTest(name = "seed {0}")
    @ValueSource(longs = {1, 2, 3})
    void everyMachineRestartsAndNoTwoRelatedOnesOverlap(long seed) {
        Random random = new Random(seed);
        pair("a", "dc-1");
        pair("b", "dc-1");
        pair("c", "a-2");
        fleet.register(new MachineGroup("apps", MachineGroup.Kind.GENERAL, List.of("b-1", "c-1", "dc-2")));
        List<Set<String>> exclusive = List.of(
                Set.of("a-1", "a-2", "dc-1"),
                Set.of("b-1", "b-2", "dc-1"),
                Set.of("c-1", "c-2", "a-2"),
                Set.of("dc-1", "dc-2"),
                Set.of("b-1", "c-1", "dc-2"));
        List<String> names = List.of("a-1", "a-2", "b-1", "b-2", "c-1", "c-2", "dc-1", "dc-2");
        List<Command> received = new ArrayList<>();
        List<String> slots = new ArrayList<>();

        for (int round = 0; round < 80 && updates().contains(OLD); round++) {
            settle(Duration.ofMinutes(10));
            fleet.feed(0).stream()
                    .filter(command -> !received.contains(command))
                    .forEach(received::add);
            String asking = names.get(random.nextInt(names.size()));
            if (random.nextBoolean() && slot(asking, "cau").equals("GRANTED") && !slots.contains(asking)) {
                slots.add(asking);
            }
            List<String> down = Stream.concat(slots.stream(), received.stream().map(this::name))
                    .distinct()
                    .toList();
            exclusive.forEach(set -> assertThat(down.stream().filter(set::contains))
                    .as("of %s", set)
                    .hasSizeLessThan(2));
            if (!slots.isEmpty() && random.nextBoolean()) {
                fleet.releaseSlot(number(slots.removeFirst()));
            } else if (!received.isEmpty()) {
                answer(received.remove(random.nextInt(received.size())), Outcome.RESTARTED, null, null);
            }
        }

        assertThat(updates()).containsOnly(BASELINE);
    }

    private void pair(String name, String witnessHost) {
        fleet.register(
                new ClusterSpec(name, true, null, null, names(name, 2), List.of(), witnessHost, Quorum.Mode.DEFAULT));
        register(name, names(name, 2));
    }
}
