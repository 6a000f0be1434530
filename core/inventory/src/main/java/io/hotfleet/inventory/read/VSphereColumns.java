package io.hotfleet.inventory.read;

import io.hotfleet.inventory.VSphereGuest;
import io.hotfleet.inventory.document.Cells.Line;
import io.hotfleet.inventory.mapping.Detail;
import io.hotfleet.inventory.mapping.Mapping;
import io.hotfleet.inventory.mapping.ToolExport;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// The positions of RVTools' columns for a virtual machine's vSphere cluster and its rules; -1 if one is missing.
@NullMarked
record VSphereColumns(int cluster, int ruleKinds, int ruleNames) {
    /// Empty for any other table.
    static Optional<VSphereColumns> of(Mapping mapping) {
        Map<String, List<Integer>> fields = mapping.exportFields();
        return mapping.tool()
                .filter(tool -> tool == ToolExport.RVTOOLS)
                .map(tool -> new VSphereColumns(
                        mapping.index(Detail.VSPHERE_CLUSTER),
                        fields.getOrDefault("clusterrules", List.of(-1)).getFirst(),
                        fields.getOrDefault("clusterrulenames", List.of(-1)).getFirst()));
    }

    VSphereGuest read(Line line) {
        return VSphereGuest.ofRvTools(
                cluster < 0 ? null : line.cell(cluster), line.cell(ruleKinds), line.cell(ruleNames));
    }
}
