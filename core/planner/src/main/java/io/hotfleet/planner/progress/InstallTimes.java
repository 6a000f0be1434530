package io.hotfleet.planner.progress;

import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.rollout.RolloutProgress.Ring;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/// When the machines of a rollout installed its update. Only the rings that `whenLate: continue` may pass are counted.
@NullMarked
final class InstallTimes {
    private final Map<Integer, List<Long>> byUnit = new HashMap<>();

    /// By ring and minute, the number of machines.
    private final Map<Integer, SortedMap<Long, Integer>> byRing = new HashMap<>();

    void put(UnitProgress unit, Ring tally) {
        if (!unit.reader().in().policy().mayPassLate(tally.ring())) {
            return;
        }
        int number = unit.facts().snapshot().unit().number();
        remove(number, tally.ring());
        if (tally.done() > 0) {
            List<Long> minutes = unit.members().stream()
                    .filter(member -> unit.stage(member) == UnitProgress.Stage.DONE)
                    .map(member -> unit.facts().snapshot().node(member.number()).marks())
                    .map(marks -> marks.installedAt() == 0 ? unit.rollout().started() : marks.installedAt())
                    .toList();
            byUnit.put(number, minutes);
            minutes.forEach(minute -> of(tally.ring()).merge(minute, 1, Integer::sum));
        }
    }

    void remove(int unit, int ring) {
        List<Long> minutes = byUnit.remove(unit);
        if (minutes != null) {
            minutes.forEach(
                    minute -> of(ring).computeIfPresent(minute, (unused, count) -> count == 1 ? null : count - 1));
        }
    }

    /// Since when more than half of the ring's machines that are offered the update have it; or NEVER.
    long ofMajority(Ring ring) {
        int updated = 0;
        for (Map.Entry<Long, Integer> minute : of(ring.ring()).entrySet()) {
            updated += minute.getValue();
            if (updated * 2 > ring.machines() - ring.notOffered()) {
                return minute.getKey();
            }
        }
        return Minutes.NEVER;
    }

    private SortedMap<Long, Integer> of(int ring) {
        return byRing.computeIfAbsent(ring, absent -> new TreeMap<>());
    }
}
