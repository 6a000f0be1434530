package io.hotfleet.planner.topology;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.domain.catalog.UpdateSource;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.PolicySetting;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.unit.Unit;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class TopologyTest {
    private static final String SERVER = "windows-server-2025";
    private static final int MILLION = 1_000_000;
    private static final int BYTES_A_MACHINE_MAX = 80;

    @Test
    void aClusterIsUpdatedInOrderOfItsRolesThenOfNames() {
        TopologyBuilder reading = new TopologyBuilder(4, 2);
        reading.machine(1, "c", 1, SERVER, "");
        reading.machine(2, "b", 1, SERVER, "wsus,dns");
        reading.source(2, "wsus");
        reading.machine(4, "alone", 2, "windows-server-2022", "");
        reading.window(2, "saturday 22:00 6 Etc/UTC");
        reading.cluster(1, "sql", new String[] {"c", "b", "a"}, new String[] {"generic:1", "sql-fci:1"});

        Topology fleet =
                reading.build(7, Policy.DEFAULT.with(PolicySetting.RINGS, List.of(new Policy.Ring("all", 100, 0))), 1);

        assertThat(fleet.unit(1))
                .isEqualTo(new Unit(
                        1,
                        "sql",
                        true,
                        null,
                        0,
                        List.of(
                                new Member(1, "c", SERVER, Set.of(), 2, 0, null),
                                new Member(2, "b", SERVER, Set.of("wsus", "dns"), 1, 1, UpdateSource.WSUS))));
        assertThat(fleet.unitOf(4).name()).isEqualTo("alone");
        assertThat(fleet.unitOf(4).window().text()).isEqualTo("saturday 22:00 6 Etc/UTC");
        assertThat(fleet.machine(3)).isNull();
        assertThat(fleet.unitOf(3)).isNull();
        assertThat(fleet.find("a")).isEmpty();
        assertThat(fleet.machines()).extracting(Member::number).containsExactly(1, 2, 4);
        assertThat(fleet.machinesLike(member -> member.roles().isEmpty()))
                .extracting(Member::number)
                .containsExactly(1, 4);
        assertThat(fleet.clusteredMachines()).containsExactly(1, 2);
        assertThat(fleet.products()).containsExactly("windows-server-2022", SERVER);
        assertThat(fleet.units(SERVER, 0)).isOne();
    }

    /// Else a rehearsal of a large fleet ends the service for want of memory.
    @Test
    void aMillionMachinesTakeLittleMemory() {
        long before = usedBytes();
        TopologyBuilder reading = new TopologyBuilder(MILLION, MILLION);
        for (int machine = 1; machine <= MILLION; machine++) {
            reading.machine(machine, name(machine), machine, SERVER, "");
        }
        Topology fleet = reading.build(1, Policy.DEFAULT, 1);
        reading = null;

        assertThat(usedBytes() - before).isLessThan((long) MILLION * BYTES_A_MACHINE_MAX);
        for (int machine : new int[] {1, 2, 499_999, MILLION}) {
            assertThat(fleet.find(name(machine))).map(Member::number).contains(machine);
        }
        assertThat(fleet.find("node-0000000")).isEmpty();
    }

    private static String name(int machine) {
        return "node-%07d.contoso".formatted(machine);
    }

    private static long usedBytes() {
        System.gc();
        return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
    }
}
