package io.hotfleet.console.map;

import io.hotfleet.api.FleetMap;
import io.hotfleet.domain.NaturalOrder;
import io.quarkus.qute.TemplateExtension;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/// Arranges tiles and counts for the templates.
@TemplateExtension
final class Shapes {
    private static final int BAR_WIDTH = 1_000;

    /// One unhealthy machine among 100,000 must still be visible.
    private static final int SEGMENT_WIDTH_MIN = 8;

    private Shapes() {}

    /// @param cluster empty for the standalone machines
    /// @param patchGroup empty if the ring has its name
    public record TileGroup(String patchGroup, String cluster, List<FleetMap.Tile> tiles) {}

    public record Segment(String state, long x, long width) {}

    static List<TileGroup> grouped(FleetMap.Ring ring, Map<String, String> patchGroups) {
        return ring.tiles().stream()
                .collect(Collectors.groupingBy(tile ->
                        List.of(patchGroups.getOrDefault(tile.machine(), ""), Objects.toString(tile.cluster(), ""))))
                .entrySet()
                .stream()
                .map(group ->
                        new TileGroup(group.getKey().getFirst(), group.getKey().getLast(), group.getValue()))
                .sorted(Comparator.comparing(TileGroup::patchGroup, NaturalOrder::compare)
                        .thenComparing(TileGroup::cluster, NaturalOrder::compare))
                .toList();
    }

    static List<Segment> asBar(List<FleetMap.Count> counts) {
        long all = counts.stream().mapToLong(FleetMap.Count::machines).sum();
        int shared = BAR_WIDTH - counts.size() * SEGMENT_WIDTH_MIN;
        List<Segment> segments = new ArrayList<>();
        long machines = 0;
        long x = 0;
        for (FleetMap.Count count : counts) {
            machines += count.machines();
            long end = machines * shared / all + (segments.size() + 1L) * SEGMENT_WIDTH_MIN;
            segments.add(new Segment(count.state(), x, end - x));
            x = end;
        }
        return segments;
    }
}
