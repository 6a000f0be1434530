package io.hotfleet.rehearsal.stress;

import io.hotfleet.domain.cluster.ClusterLoss;
import io.hotfleet.domain.cluster.MachineGroup;
import io.hotfleet.domain.simulation.Downtime;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.inventory.Cluster;
import io.hotfleet.planner.cluster.ClusterLayout;
import io.hotfleet.planner.cluster.FleetOutages;
import io.hotfleet.planner.cluster.Outage;
import io.hotfleet.planner.simulation.FleetDowntimes;
import io.hotfleet.planner.simulation.Hosting;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/// Judges failures without a simulation. Until its failure, a run equals the undisturbed night, so this takes that
/// night's downtimes, adds the failures, lets the guests follow, and asks the count of outages that scenarios use.
///
/// Add the failures in order of time. They last, and the night goes no further.
final class FailureCount {
    private final PatchNight night;
    private final long startMinute;
    private final FleetDowntimes fleet;
    private final Map<String, List<Downtime>> downtimes = new HashMap<>();
    private final Map<String, List<Outage>> witnessFailures = new HashMap<>();
    private long minute;

    FailureCount(PatchNight night, long startMinute) {
        this.night = night;
        this.startMinute = startMinute;
        this.minute = startMinute;
        this.fleet = new FleetDowntimes(
                night.calm.terms().hosts(),
                this::downtimesOf,
                machine -> night.log(machine).drains(),
                node -> witnessFailures.getOrDefault(node, List.of()));
    }

    static FailureCount of(PatchNight night, SingleFailure failure, Moment moment) {
        FailureCount count = new FailureCount(night, moment.minute());
        if (moment.isArranged()) {
            count.takeDown(moment.arranged(), moment.from(), Downtime.Reason.REQUESTED);
        }
        for (String cluster : failure.witnesses(night.bed)) {
            List<Outage> lost = List.of(Outage.ofWitness(cluster, moment.minute(), Minutes.NEVER));
            night.bed.cluster(cluster).orElseThrow().nodes().forEach(node -> count.witnessFailures.put(node, lost));
        }
        count.takeDown(failure.machines(night.bed), moment.minute(), Downtime.Reason.OFFLINE);
        return count;
    }

    void takeDown(Collection<String> machines, long at, Downtime.Reason reason) {
        minute = at;
        machines.forEach(machine -> add(machine, reason));
        List<Hosting> running = new ArrayList<>(night.calm.terms().hosts());
        boolean hasStopped = true;
        while (hasStopped) {
            hasStopped = running.removeIf(this::stopsGuests);
        }
    }

    boolean isSubjectStopped() {
        TestBed bed = night.bed;
        List<Cluster> own = bed.ownClusters();
        List<ClusterLayout> layouts = new ArrayList<>(night.calm.terms().layouts());
        layouts.removeIf(layout -> own.stream()
                .noneMatch(cluster -> cluster.name().equals(layout.name()) || cluster.witnessCluster() != null));
        List<MachineGroup> groups = bed.kind() == TestBed.Kind.CLUSTER ? List.of() : List.of(bed.ownGroup());
        FleetOutages.Result counted = fleet.count(layouts, groups, minute + 1);
        Instant now = Minutes.instant(minute);
        for (Cluster cluster : own) {
            for (ClusterLoss loss : Objects.requireNonNull(counted.clusters().get(cluster.name()))
                    .losses()) {
                if (!loss.from().isAfter(now) && (loss.to() == null || loss.to().isAfter(now))) {
                    return true;
                }
            }
        }
        return counted.groups().getOrDefault(bed.name(), List.of()).stream().anyMatch(outage -> outage.covers(minute));
    }

    boolean isDown(String machine) {
        return isNow(downtimesOf(machine));
    }

    /// The participants that are down, and the subject's cluster if its witness is.
    Set<String> missing() {
        Set<String> missing = new HashSet<>(night.bed.participants());
        missing.removeIf(machine -> !isDown(machine));
        for (Cluster cluster : night.bed.ownClusters()) {
            if (fleet.lacksWitness(cluster.nodes().getFirst(), minute)) {
                missing.add(cluster.name());
            }
        }
        return missing;
    }

    private boolean stopsGuests(Hosting hosting) {
        boolean stops = isNow(fleet.stops(hosting));
        if (stops) {
            hosting.guests().forEach(guest -> add(guest, Downtime.Reason.OFFLINE));
        }
        return stops;
    }

    private boolean isNow(List<Downtime> times) {
        return times.stream().anyMatch(time -> time.covers(Minutes.seconds(minute)));
    }

    /// A failure ends a restart that is under way, as it does in a run.
    private void add(String machine, Downtime.Reason reason) {
        long now = Minutes.seconds(minute);
        List<Downtime> own = downtimesOf(machine);
        if (own.stream().noneMatch(down -> down.covers(now) && !down.reason().isOrderly())) {
            own.replaceAll(down -> down.covers(now) ? new Downtime(down.fromSeconds(), now, down.reason()) : down);
            own.add(new Downtime(now, Downtime.LASTING, reason));
        }
    }

    /// A downtime leaves no trace once the pool has resynchronised, unless it has stopped the subject.
    private List<Downtime> downtimesOf(String machine) {
        return downtimes.computeIfAbsent(machine, absent -> {
            long forgotten = night.ownLosses.isEmpty()
                    ? startMinute - night.bed.assumed().storageResyncMinutes()
                    : 0;
            List<Downtime> past = new ArrayList<>(night.log(machine).downtimes());
            past.removeIf(down ->
                    down.fromSeconds() > Minutes.seconds(startMinute) || down.toSeconds() < Minutes.seconds(forgotten));
            return past;
        });
    }
}
