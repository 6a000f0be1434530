package io.hotfleet.inventory.table;

import io.hotfleet.inventory.VSphereGuest;
import io.hotfleet.inventory.document.Cells.Line;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// The positions of RVTools' columns for a virtual machine's vSphere cluster and its rules; -1 if one is missing.
@NullMarked
record VSphereColumns(int cluster, int ruleKinds, int ruleNames) {
    /// Empty for any other table.
    static Optional<VSphereColumns> of(Layout layout) {
        List<String> keys = layout.sample().writtenKeys();
        return layout.tool()
                .filter(tool -> tool == ToolExport.RVTOOLS)
                .map(tool -> new VSphereColumns(
                        keys.indexOf("cluster"), keys.indexOf("clusterrules"), keys.indexOf("clusterrulenames")));
    }

    VSphereGuest read(Line line) {
        return VSphereGuest.ofRvTools(
                cluster < 0 ? null : line.cell(cluster), line.cell(ruleKinds), line.cell(ruleNames));
    }
}
