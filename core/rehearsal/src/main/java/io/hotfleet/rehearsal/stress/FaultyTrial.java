package io.hotfleet.rehearsal.stress;

import io.hotfleet.domain.fleet.UpdateFault;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.StressText;
import java.time.Instant;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.List;

/// A faulty update that stops a subject.
///
/// @param isOfCluster whether the subject needs the Cluster service
/// @param faulty as a scenario states it
/// @param stopped when the subject stops
record FaultyTrial(
        YearMonth month,
        boolean isHotpatch,
        boolean isOfCluster,
        UpdateFault.Kind kind,
        List<String> faulty,
        Instant stopped) {
    private static final List<UpdateFault.Kind> KINDS =
            List.of(UpdateFault.Kind.STOP_ERROR, UpdateFault.Kind.BOOT_LOOP, UpdateFault.Kind.CLUSTER_SERVICE);

    /// Tries each kind with the night's updates, and returns those that stop the subject.
    static List<FaultyTrial> failing(PatchNight night, boolean isHotpatch) {
        List<FaultyTrial> failing = new ArrayList<>();
        boolean isOfCluster = !night.bed.ownClusters().isEmpty();
        for (UpdateFault.Kind kind : KINDS) {
            List<String> faulty = night.updates(night.bed.nodes()).stream()
                    .map(kb -> kb + ":" + kind.word())
                    .toList();
            night.stopWith(faulty)
                    .ifPresent(stopped ->
                            failing.add(new FaultyTrial(night.month, isHotpatch, isOfCluster, kind, faulty, stopped)));
        }
        return failing;
    }

    Message words() {
        StressText effect =
                switch (kind) {
                    case BOOT_LOOP -> StressText.STRESS_BOOT_LOOP;
                    case CLUSTER_SERVICE ->
                        isOfCluster ? StressText.STRESS_CLUSTER_SERVICE : StressText.STRESS_OWN_SERVICE;
                    default -> StressText.STRESS_STOP_ERROR;
                };
        return StressText.STRESS_FAULTY_CASE.of(
                (isHotpatch ? StressText.STRESS_A_HOTPATCH : StressText.STRESS_A_BASELINE).of(), effect.of());
    }
}
