package io.hotfleet.node.view;

import io.hotfleet.node.workflow.Node;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// All of a node at one instant, with the memory of one image.
///
/// @param images all that are in memory, in order of name
/// @param regions of the one image, as `pages`
public record NodeSnapshot(
        NodeView node,
        List<String> images,
        List<MemoryForm.RegionView> regions,
        List<MemoryForm.PageView> pages,
        List<MemoryForm.HookView> hooks,
        List<MemoryForm.SegmentView> retained,
        List<NodeHistory.UpdateView> updates) {
    /// @param image null for none
    public static NodeSnapshot of(NodeView.Identity identity, Node node, long atSeconds, String image) {
        Map<String, List<MemoryForm.RegionView>> regions = MemoryForm.regions(node).stream()
                .collect(Collectors.groupingBy(region -> MemoryForm.image(region.owner())));
        return new NodeSnapshot(
                NodeView.of(identity, node, atSeconds),
                regions.keySet().stream().sorted().toList(),
                image == null ? List.of() : regions.getOrDefault(image, List.of()),
                MemoryForm.pages(node).stream()
                        .filter(page -> MemoryForm.image(page.owner()).equals(image))
                        .toList(),
                MemoryForm.hooks(node),
                MemoryForm.retained(node),
                NodeHistory.updates(node));
    }
}
