package io.hotfleet.planner.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hotfleet.domain.cluster.GroupLimits;
import io.hotfleet.domain.cluster.MachineGroup;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class GroupLogTest {
    private static final List<String> MACHINES = List.of("a", "b", "c", "d");
    private static final long END = 2_000;

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void theTotalsAgreeWithACountOfEachMinute(int needed) {
        Random random = new Random(needed);
        List<Outage> all = new ArrayList<>();
        GroupLog log = GroupLog.NONE.needing(needed, 0).regrouped(MACHINES, List.of(), 0);
        for (long from = 1; from < END; from += random.nextInt(20)) {
            all.add(Outage.ofMachine(MACHINES.get(random.nextInt(4)), from, from + 1 + random.nextInt(80), false));
            log = log.after(own -> own.plus(all.getLast()));
        }

        List<Long> down = LongStream.range(0, END)
                .filter(minute -> MACHINES.size() - downAt(all, minute) < needed)
                .boxed()
                .toList();
        assertThat(log.totals(END).minutes()).isPositive().isEqualTo(down.size());
        assertThat(log.totals(END).outages())
                .isEqualTo(down.stream()
                        .filter(minute -> !down.contains(minute - 1))
                        .count());
    }

    @Test
    void aNewMinimumCountsFromItsMinuteOn() {
        GroupLog log = twoDown(GroupLog.NONE).needing(3, 25);

        assertThat(log.totals(END)).isEqualTo(new GroupLog.Totals(1, 5, END, false));
    }

    @Test
    void aLogKeepsItsMinimumAsJson() throws JsonProcessingException {
        JsonMapper json = JsonMapper.builder()
                .findAndAddModules()
                .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
                .build();
        ObjectNode stored = json.valueToTree(twoDown(GroupLog.NONE.needing(3, 0)));

        assertThat(json.treeToValue(stored, GroupLog.class).totals(END).minutes())
                .isEqualTo(10);
    }

    /// A scenario on the services stores its groups like this.
    @Test
    void aGroupKeepsItsLimitsAsJson() throws JsonProcessingException {
        JsonMapper json = new JsonMapper();
        MachineGroup pool = new MachineGroup("g", MachineGroup.Kind.GENERAL, MACHINES, GroupLimits.POOL);
        ObjectNode stored = json.valueToTree(pool);

        assertThat(json.treeToValue(stored, MachineGroup.class).limits().withoutDefaults())
                .isEqualTo(GroupLimits.POOL);
    }

    private static GroupLog twoDown(GroupLog empty) {
        return empty.regrouped(MACHINES, List.of(), 0)
                .after(log -> log.plus(Outage.ofMachine("a", 10, 30, false)))
                .after(log -> log.plus(Outage.ofMachine("b", 20, 40, false)));
    }

    private static long downAt(List<Outage> outages, long minute) {
        return outages.stream()
                .filter(outage -> outage.covers(minute))
                .map(Outage::name)
                .distinct()
                .count();
    }
}
