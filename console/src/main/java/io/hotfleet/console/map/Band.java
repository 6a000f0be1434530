package io.hotfleet.console.map;

import io.hotfleet.api.FleetMap;
import io.hotfleet.domain.NaturalOrder;
import io.hotfleet.domain.fleet.ServerState;
import io.hotfleet.domain.fleet.ServerStatus;
import io.hotfleet.domain.fleet.TableFindings;
import io.hotfleet.report.monthly.MonthlyReport.MonthlyMachine;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The servers of one ring, as a row of tiles.
///
/// @param name null if the fleet has only one ring
/// @param complete whether every server has a tile; otherwise only the first ones that are in trouble have
public record Band(
        @Nullable String name, int machines, List<FleetMap.Count> counts, boolean complete, List<TileGroup> groups) {
    /// As many as patch-service lists for the present month.
    static final int TILES_MAX = 500;

    private static final int TROUBLED_TILES_MAX = 24;

    /// @param patchGroup empty if the ring has its name
    /// @param cluster empty for a standalone server
    public record ServerTile(String machine, String patchGroup, String cluster, ServerStatus status, boolean hasHold) {}

    public record TileGroup(String patchGroup, String cluster, List<ServerTile> tiles) {}

    /// Of the servers that have a tile.
    public long harmed() {
        return groups.stream()
                .flatMap(group -> group.tiles().stream())
                .filter(tile -> tile.status().harm() != null)
                .count();
    }

    /// Empty until a patch-service of this version has counted the fleet.
    static List<Band> of(FleetMap map, TableFindings tables) {
        FleetMap.Census census = map.census();
        if (census == null
                || census.rings().stream().anyMatch(ring -> ring.states().isEmpty())) {
            return List.of();
        }
        Map<String, String> patchGroups = tables.groupByMachine(
                census.rings().stream().flatMap(ring -> ring.tiles().stream()).map(FleetMap.Tile::machine));
        return census.rings().stream()
                .map(ring -> new Band(
                        ring.name(),
                        ring.machines(),
                        FleetMap.Count.of(ring.states()),
                        census.complete(),
                        grouped(ring.tiles().stream().map(tile -> tile(tile, patchGroups)))))
                .toList();
    }

    /// @param rings the fleet's present ones, for their order
    static List<Band> of(List<MonthlyMachine> servers, List<String> rings) {
        boolean complete = servers.size() <= TILES_MAX;
        Map<String, List<MonthlyMachine>> byRing =
                servers.stream().collect(Collectors.groupingBy(server -> Objects.toString(server.ring(), "")));
        return byRing.keySet().stream()
                .sorted(Comparator.comparingInt((String ring) -> rings.indexOf(ring))
                        .thenComparing(NaturalOrder::compare))
                .map(ring -> of(ring, byRing.getOrDefault(ring, List.of()), complete))
                .toList();
    }

    static Map<String, Long> states(List<MonthlyMachine> servers) {
        return servers.stream()
                .collect(Collectors.groupingBy(server -> server.shownStatus().state(), Collectors.counting()));
    }

    private static Band of(String ring, List<MonthlyMachine> servers, boolean complete) {
        Stream<ServerTile> tiles = servers.stream()
                .map(server -> new ServerTile(
                        server.name(),
                        Objects.toString(server.patchGroup(), ""),
                        Objects.toString(server.cluster(), ""),
                        server.shownStatus(),
                        false));
        return new Band(
                ring.isEmpty() ? null : ring,
                servers.size(),
                FleetMap.Count.of(states(servers)),
                complete,
                grouped(complete ? tiles : tiles.filter(Band::isTroubled).limit(TROUBLED_TILES_MAX)));
    }

    private static boolean isTroubled(ServerTile tile) {
        return tile.status().harm() != null || tile.status().is(ServerState.FAILED);
    }

    private static ServerTile tile(FleetMap.Tile tile, Map<String, String> patchGroups) {
        return new ServerTile(
                tile.machine(),
                patchGroups.getOrDefault(tile.machine(), ""),
                Objects.toString(tile.cluster(), ""),
                Objects.requireNonNull(tile.standing()),
                tile.onHold());
    }

    private static List<TileGroup> grouped(Stream<ServerTile> tiles) {
        return tiles
                .collect(Collectors.groupingBy(tile -> List.of(tile.patchGroup(), tile.cluster())))
                .entrySet()
                .stream()
                .map(group ->
                        new TileGroup(group.getKey().getFirst(), group.getKey().getLast(), group.getValue()))
                .sorted(Comparator.comparing(TileGroup::patchGroup, NaturalOrder::compare)
                        .thenComparing(TileGroup::cluster, NaturalOrder::compare))
                .toList();
    }
}
