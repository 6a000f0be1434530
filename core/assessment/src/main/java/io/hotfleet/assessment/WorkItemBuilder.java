package io.hotfleet.assessment;

import io.hotfleet.domain.eligibility.Finding;
import io.hotfleet.domain.eligibility.Remedy;
import io.hotfleet.domain.eligibility.Step;
import io.hotfleet.domain.eligibility.Target;
import io.hotfleet.report.rehearsal.Report.WorkItem;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/// Collects the machines that need the same steps, and the placeholder values that all of them share.
@NullMarked
final class WorkItemBuilder {
    private final Finding finding;
    private final List<String> names = new ArrayList<>();
    private final Map<String, String> resourceIds = new HashMap<>();
    private final Map<String, String> sharedValues = new HashMap<>();
    private final List<String> namesWithoutUpgrade = new ArrayList<>();
    private int machines;
    private int afterUpgrade;

    WorkItemBuilder(Finding finding) {
        this.finding = finding;
    }

    /// @param needsUpgrade whether the machine's Windows version cannot hotpatch
    void add(Target target, boolean needsUpgrade) {
        if (machines++ == 0) {
            sharedValues.putAll(target.values());
        } else if (!sharedValues.isEmpty()) {
            sharedValues.entrySet().retainAll(target.values().entrySet());
        }
        name(target, names);
        if (needsUpgrade && finding.remedy() != Remedy.UPGRADE_TO_SERVER_2025) {
            afterUpgrade++;
        } else {
            name(target, namesWithoutUpgrade);
        }
    }

    private void name(Target target, List<String> list) {
        if (list.size() < Assessment.NAMES_SHOWN_MAX) {
            list.add(target.machine());
            String id = target.resourceId();
            if (id != null) {
                resourceIds.put(target.machine(), id);
            }
        }
    }

    WorkItem build() {
        List<Step> steps = Target.fill(finding.steps(), sharedValues);
        return new WorkItem(
                finding.remedy().name(),
                finding.restart(),
                machines,
                List.copyOf(names),
                Step.mainCommand(steps),
                steps,
                resourceIds,
                afterUpgrade == 0 ? null : afterUpgrade,
                afterUpgrade == 0 ? List.of() : List.copyOf(namesWithoutUpgrade));
    }
}
