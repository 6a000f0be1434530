package io.hotfleet.rehearsal.setup;

import io.hotfleet.rehearsal.setup.PlannedMonth.Wait;
import io.hotfleet.rehearsal.setup.RingLayout.Batches;
import io.hotfleet.rehearsal.setup.RingLayout.Slot;
import io.hotfleet.rehearsal.setup.RingLayout.Stage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.stream.Stream;

/// Takes batches, soaks and rings out of a layout. The pilots always keep their servers, rings and soaks.
///
/// @param mayMerge false if the user has chosen the rings
record FewerWaits(List<Stage> stages, boolean mayMerge) {

    /// The smallest change that may bring the late servers forward; empty if there is none. All rings that are late
    /// by their own batches get fewer. Otherwise only the first late ring counts, because it may delay the others.
    ///
    /// @param late by ring, what its late servers wait for
    Optional<List<Stage>> against(NavigableMap<Integer, Wait> late) {
        int ring = late.firstKey();
        Stream<List<Stage>> changes =
                switch (late.firstEntry().getValue()) {
                    case PILOTS -> Stream.of(withoutBatchesOfPilots());
                    case EARLIER_RINGS -> Stream.of(withoutWaitsBefore(ring), mergedWithPrevious(stages, ring));
                    case OWN_RING ->
                        Stream.of(withFewerBatches(late), withoutWaitsBefore(ring), mergedWithPrevious(stages, ring));
                };
        return changes.filter(changed -> !changed.equals(stages)).findFirst();
    }

    /// With nothing left to take out.
    List<Stage> plainest() {
        List<Stage> plain = new FewerWaits(withoutBatchesOfPilots(), mayMerge).withoutWaitsBefore(stages.size());
        for (int ring = plain.size() - 1; ring > 0; ring--) {
            plain = mergedWithPrevious(plain, ring);
        }
        return plain;
    }

    private List<Stage> withoutBatchesOfPilots() {
        return stages.stream()
                .map(stage -> stage.pilot() ? stage.in(Batches.ONE) : stage)
                .toList();
    }

    private List<Stage> withFewerBatches(Map<Integer, Wait> late) {
        List<Stage> changed = new ArrayList<>(stages);
        late.forEach((ring, cause) -> {
            Stage stage = stages.get(ring);
            if (cause == Wait.OWN_RING) {
                boolean hasMany = stage.batches().count() > Batches.HALVES.count();
                changed.set(ring, stage.in(hasMany ? Batches.HALVES : Batches.ONE));
            }
        });
        return changed;
    }

    private List<Stage> withoutWaitsBefore(int ring) {
        List<Stage> changed = new ArrayList<>(stages);
        changed.subList(0, ring)
                .replaceAll(
                        stage -> stage.pilot() ? stage : stage.in(Batches.ONE).soaking(0));
        return changed;
    }

    private List<Stage> mergedWithPrevious(List<Stage> layout, int ring) {
        if (!mayMerge || ring == 0 || layout.get(ring - 1).pilot()) {
            return layout;
        }
        Stage later = layout.get(ring);
        Stage both = layout.get(ring - 1).joining(later).in(Batches.ONE).soaking(later.soakMinutes());
        // A ring has only one window for the servers without their own, and none may get that of another group.
        long ringWindows = both.slots().stream()
                .filter(Slot::followsRing)
                .map(Slot::window)
                .distinct()
                .count();
        if (ringWindows > 1) {
            return layout;
        }
        List<Stage> changed = new ArrayList<>(layout);
        changed.remove(ring);
        changed.set(ring - 1, both);
        return changed;
    }
}
