package io.hotfleet.patch.fleet.query;

import io.hotfleet.api.ClusterView;
import io.hotfleet.api.WitnessState;
import io.hotfleet.domain.fleet.ClusteredRole;
import io.hotfleet.patch.fleet.body.WindowBody;
import io.hotfleet.patch.planner.store.SlotTables;
import io.hotfleet.patch.planner.store.StateTables;
import io.hotfleet.planner.cluster.ClusterState;
import io.hotfleet.planner.cluster.OutageFigures;
import io.hotfleet.planner.cluster.Quorum;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.topology.RolePlacement;
import io.hotfleet.planner.topology.Topology;
import io.hotfleet.postgres.Transaction;
import io.vertx.sqlclient.Row;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Describes clusters for the API.
@NullMarked
final class ClusterViews {
    private ClusterViews() {}

    /// @param row name, witness, roles, window, nodes, unit, version, who has a command, whether to restart, who has a
    /// slot, witness host
    /// @param witness null if the witness's host is not known
    static ClusterView of(Row row, ClusterState state, @Nullable WitnessState witness, Set<String> neverSeen) {
        List<String> nodes = Arrays.stream(row.getArrayOfStrings(4)).sorted().toList();
        Quorum quorum = state.activeVotes();
        OutageFigures figures = state.outages().figures();
        boolean witnessDown = witness == WitnessState.DOWN || state.outages().hasWitnessDown();
        boolean witnessAway = witnessDown || witness == WitnessState.RESTARTING;
        String commanded = row.getString(7);
        String slot = row.getString(9);
        long leaving = bit(nodes, slot) | (Boolean.TRUE.equals(row.getBoolean(8)) ? bit(nodes, commanded) : 0);
        return new ClusterView(
                row.getString(0),
                row.getString(1),
                Arrays.stream(row.getArrayOfStrings(2))
                        .map(ClusteredRole::parse)
                        .toList(),
                WindowBody.parse(row.getString(3)),
                nodes,
                among(nodes, ~quorum.up()),
                among(nodes, quorum.voteless()),
                quorum.totalVotes(),
                figures.serves(),
                figures.quorumLosses(),
                figures.serves() ? quorum.margin(leaving, witnessAway) : 0,
                nodes.isEmpty() ? Map.of() : owners(nodes, row.getArrayOfStrings(2)),
                commanded == null ? slot : commanded,
                row.getString(10),
                witness == null ? null : witness.name().toLowerCase(Locale.ROOT),
                quorum.mode().pool(),
                quorum.mode().dynamic(),
                quorum.mode().pool() ? figures.poolLosses() : null,
                machines(row).filter(neverSeen::contains).sorted().toList(),
                figures.recentLosses(),
                witnessDown);
    }

    private static Map<String, List<ClusteredRole>> owners(List<String> nodes, String[] roles) {
        List<List<String>> placed = RolePlacement.byNode(nodes.size(), roles);
        Map<String, List<ClusteredRole>> owners = new TreeMap<>();
        for (int place = 0; place < nodes.size(); place++) {
            Map<String, Integer> counts = new TreeMap<>();
            placed.get(place).forEach(type -> counts.merge(type, 1, Integer::sum));
            owners.put(
                    nodes.get(place),
                    counts.entrySet().stream()
                            .map(role -> new ClusteredRole(role.getKey(), role.getValue()))
                            .toList());
        }
        return owners;
    }

    private static List<String> among(List<String> nodes, long bits) {
        return IntStream.range(0, nodes.size())
                .filter(place -> (bits >>> place & 1) == 1)
                .mapToObj(nodes::get)
                .toList();
    }

    private static long bit(List<String> nodes, String node) {
        return node != null && nodes.contains(node) ? 1L << nodes.indexOf(node) : 0;
    }

    /// @param host the number of the machine; 0 if it is not registered
    static WitnessState witness(Transaction transaction, int fleet, Topology topology, int host) {
        if (host == 0) {
            return WitnessState.UNREGISTERED;
        }
        StateTables tables = new StateTables(transaction, fleet);
        for (Row row : Transaction.await(tables.units(List.of(topology.unitNumberOf(host))))) {
            Command open = tables.unit(row).open();
            if (open != null && open.restart() && open.machine() == host) {
                return WitnessState.RESTARTING;
            }
        }
        if (new SlotTables(transaction, fleet)
                .find(topology.machine(host).name())
                .isPresent()) {
            return WitnessState.RESTARTING;
        }
        return tables.byMachine(tables.nodes(List.of(host))).values().stream().allMatch(Node::online)
                ? WitnessState.UP
                : WitnessState.DOWN;
    }

    /// The cluster's nodes and the host of its witness.
    static Stream<String> machines(Row row) {
        return Stream.concat(Stream.of(row.getArrayOfStrings(4)), Stream.ofNullable(row.getString(10)));
    }
}
