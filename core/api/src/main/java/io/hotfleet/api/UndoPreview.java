package io.hotfleet.api;

import io.hotfleet.domain.catalog.Catalogue;
import io.hotfleet.domain.catalog.CveCoverage;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.WaitText;
import io.hotfleet.planner.action.Steering;
import io.hotfleet.planner.action.UndoEffect;
import io.hotfleet.planner.rollout.Rollout;
import java.time.YearMonth;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// What the undo of an update would do, or has yet to do.
///
/// @param restarts the most machines that restart to remove it
/// @param awaitingAgent how many more do so once their agent states that it can
/// @param lostCves the vulnerabilities that the update itself fixes; null if they have not been imported
/// @param exploitedCves those of them that are known to be exploited
/// @param kept the number of machines that do not remove it
/// @param keptOn the first 1,000 of those, by name
/// @param restarting the first 1,000 machines that restart, by name
@NullMarked
public record UndoPreview(
        String kb,
        YearMonth month,
        int restarts,
        int awaitingAgent,
        @Nullable List<String> lostCves,
        List<String> exploitedCves,
        int kept,
        List<KeptUpdate> keptOn,
        List<String> restarting) {
    private static final int MACHINES_MAX = 1_000;

    /// @param reason the message in English
    public record KeptUpdate(String machine, String reason, Message message) {}

    /// Whether machines have the update, and Hotfleet cannot remove it because another tool installs.
    public boolean leftToOtherTool() {
        return keptOn.stream().anyMatch(one -> one.message().is(WaitText.LEFT_TO_OTHER_TOOL));
    }

    public static UndoPreview of(Steering steering, String kb) {
        UndoEffect effect = steering.previewUndo(kb);
        Rollout.Key rollout = steering.before().key();
        Catalogue catalogue = steering.in().plan().catalogue();
        List<String> cves = new CveCoverage(catalogue, rollout.product()).listed(kb);
        return new UndoPreview(
                kb,
                rollout.month(),
                effect.restarts(),
                effect.awaitingAgent(),
                cves.isEmpty() ? null : cves,
                cves.stream()
                        .filter(cve ->
                                catalogue.vulnerabilities().exploited(cve).isPresent())
                        .toList(),
                effect.keeping().size(),
                effect.keeping().entrySet().stream()
                        .limit(MACHINES_MAX)
                        .map(one -> new KeptUpdate(one.getKey(), one.getValue().toString(), one.getValue()))
                        .toList(),
                effect.restarting().stream().sorted().limit(MACHINES_MAX).toList());
    }
}
