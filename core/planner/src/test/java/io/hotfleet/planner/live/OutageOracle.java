package io.hotfleet.planner.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.domain.cluster.MachineGroup;
import io.hotfleet.planner.topology.ClusterSpec;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Judges a finished history by the fleet's description alone: no commanded restart may begin if it stops a cluster or
/// its pool, or takes a second machine of a group down. It shares no code with the planner. The figures come from
/// Microsoft's "Understanding cluster and pool quorum" and "Behavior of Dynamic Witness".
final class OutageOracle {
    private final RandomEstate.Facts facts;
    private final List<Down> restarts = new ArrayList<>();
    private final List<Down> outages = new ArrayList<>();
    private final Map<String, Long> offlineSince = new HashMap<>();

    private record Down(String machine, long from, long to) {}

    OutageOracle(RandomEstate.Facts facts) {
        this.facts = facts;
    }

    void restart(String machine, long from, long to) {
        restarts.add(new Down(machine, from, to));
    }

    void reach(String machine, boolean online, long minute) {
        if (!online) {
            offlineSince.putIfAbsent(machine, minute);
        } else if (offlineSince.containsKey(machine)) {
            outages.add(new Down(machine, offlineSince.remove(machine), minute));
        }
    }

    void check() {
        offlineSince.forEach((machine, since) -> outages.add(new Down(machine, since, Long.MAX_VALUE)));
        List<Down> all = new ArrayList<>(restarts);
        all.addAll(outages);
        for (Down restart : restarts) {
            Set<String> down = new HashSet<>();
            for (Down other : all) {
                if (other.from() <= restart.from() && restart.from() < other.to()) {
                    down.add(other.machine());
                }
            }
            for (MachineGroup group : facts.groups()) {
                if (group.machines().contains(restart.machine())) {
                    assertThat(group.machines().stream().filter(down::contains))
                            .as("outage: the machines of group %s that are down at %s", group.name(), restart)
                            .hasSize(1);
                }
            }
            facts.clusters().forEach(cluster -> check(cluster, restart, down));
        }
    }

    private static void check(ClusterSpec cluster, Down restart, Set<String> down) {
        boolean node = cluster.nodes().contains(restart.machine());
        if (node ? cluster.nodes().size() == 1 : !restart.machine().equals(cluster.witnessHost())) {
            return;
        }
        int nodes = cluster.nodes().size();
        long absent = cluster.nodes().stream().filter(down::contains).count();
        int voters = nodes - cluster.withoutVote().size();
        long present = cluster.nodes().stream()
                .filter(name -> !down.contains(name) && !cluster.withoutVote().contains(name))
                .count();
        boolean witness = cluster.witness() && !down.contains(cluster.witnessHost());
        boolean quorum;
        if (!cluster.mode().dynamic()) {
            quorum = 2 * (present + (witness ? 1 : 0)) > voters + (cluster.witness() ? 1 : 0);
        } else if (cluster.witness() && voters > 1) {
            quorum = present + (witness ? 1 : 0) >= 2;
        } else {
            quorum = present >= 1;
        }
        assertThat(quorum)
                .as("outage: quorum of %s at %s, with %s down", cluster, restart, down)
                .isTrue();
        if (cluster.mode().pool()) {
            int survived = nodes >= 5 || (nodes == 4 && witness) ? 2 : nodes >= 3 || (nodes == 2 && witness) ? 1 : 0;
            assertThat(absent)
                    .as("outage: pool of %s at %s, with %s down", cluster, restart, down)
                    .isLessThanOrEqualTo(survived);
        }
    }
}
