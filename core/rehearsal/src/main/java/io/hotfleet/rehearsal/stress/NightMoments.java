package io.hotfleet.rehearsal.stress;

import io.hotfleet.domain.simulation.Downtime;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.inventory.Cluster;
import io.hotfleet.rehearsal.stress.Moment.Phase;
import io.hotfleet.report.scenario.ClusterTimeline.Period;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Cuts a night into the times in which the state of its subject stays the same.
record NightMoments(PatchNight night) {
    /// The quiet moment, and then the others in order of time.
    List<Moment> all() {
        long quiet = night.quietMinute();
        List<Moment> moments = new ArrayList<>(List.of(new Moment(quiet, quiet + 1, new TreeMap<>(), false, false)));
        if (night.obstacle.isPresent()) {
            return moments;
        }
        NavigableMap<Long, Map<String, Optional<Phase>>> changes = new TreeMap<>();
        for (String machine : night.hosts.machines) {
            phases(machine).forEach((minute, phase) -> changes.computeIfAbsent(minute, absent -> new HashMap<>())
                    .put(machine, phase));
        }
        SortedMap<String, Phase> busy = new TreeMap<>();
        changes.forEach((from, changed) -> {
            changed.forEach((machine, phase) -> busy.compute(machine, (name, before) -> phase.orElse(null)));
            Long to = changes.higherKey(from);
            if (to != null && !busy.isEmpty()) {
                boolean hasOnset = to > from + 1
                        && changed.keySet().stream().anyMatch(machine -> losesVoteSuddenly(machine, busy.get(machine)));
                if (hasOnset) {
                    moments.add(new Moment(from, from + 1, new TreeMap<>(busy), true, false));
                }
                moments.add(new Moment(hasOnset ? from + 1 : from, to, new TreeMap<>(busy), false, false));
            }
        });
        return moments;
    }

    private boolean losesVoteSuddenly(String machine, @Nullable Phase phase) {
        if (phase != Phase.RESTARTS) {
            return phase == Phase.IS_DOWN && !night.hosts.clusters.isEmpty();
        }
        return night.hosts.clusters.stream().anyMatch(cluster -> machine.equals(cluster.witnessHost()))
                || night.hosts.domains.stream()
                        .anyMatch(domain -> machine.equals(domain.host())
                                && !domain.witnesses().isEmpty());
    }

    /// From each minute on; empty while the machine is idle. One that is down all month has none.
    private NavigableMap<Long, Optional<Phase>> phases(String machine) {
        int resync = night.bed
                        .clusterOf(machine)
                        .filter(Cluster::storageSpacesDirect)
                        .isPresent()
                ? night.bed.assumed().storageResyncMinutes()
                : 0;
        NavigableMap<Long, Optional<Phase>> phases = new TreeMap<>();
        for (Period period : night.log(machine).periods()) {
            Phase phase =
                    switch (period.activity()) {
                        case DRAINING -> Phase.DRAINS;
                        case INSTALLING -> Phase.INSTALLS;
                        case RESTARTING -> Phase.RESTARTS;
                        case DOWN -> Phase.IS_DOWN;
                    };
            long from = Minutes.notBefore(period.from());
            long to = Minutes.notBefore(period.to());
            if (to < night.quietMinute()) {
                phases.tailMap(from, true).clear();
                phases.put(from, Optional.of(phase));
                phases.put(to, Optional.of(Phase.RESYNCHRONISES));
                phases.put(to + (phase.reducesMargin() ? resync : 0), Optional.empty());
            }
        }
        for (Downtime drain : night.log(machine).drains()) {
            long from = Minutes.notBefore(drain.fromSeconds());
            long to = Minutes.notBefore(drain.toSeconds());
            if (night.hosts.drained.contains(machine) && from < to) {
                phases.subMap(from, to).clear();
                phases.put(from, Optional.of(Phase.IS_DRAINED));
            }
        }
        return phases;
    }
}
