package io.hotfleet.planner.simulation;

import io.hotfleet.domain.simulation.Downtime;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.memory.VirtualTime.Turn;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Switches the guests of a [SimulatedSite] off and on with their hosts. A host saves or turns off its guests, so they
/// hand nothing over.
final class SimulatedHosts {
    final FleetDowntimes downtimes;

    private final SimulatedSite site;
    private final Map<String, List<Hosting>> byCarrier = new HashMap<>();
    private final Set<Hosting> unchecked = new LinkedHashSet<>();
    private final Set<Hosting> stopped = new HashSet<>();

    SimulatedHosts(SimulatedSite site, List<Hosting> hosts) {
        this.site = site;
        this.downtimes = new FleetDowntimes(
                hosts,
                name -> site.machine(name).downtimes(),
                name -> site.machine(name).drains(),
                site::witnessFailures);
        for (Hosting hosting : hosts) {
            hosting.carriers().forEach(name -> byCarrier
                    .computeIfAbsent(name, absent -> new ArrayList<>())
                    .add(hosting));
        }
    }

    boolean dependOn(String machine) {
        return byCarrier.containsKey(machine);
    }

    /// The machine, or the witness of its cluster, goes down or comes up in a minute.
    void changes(String machine, long minute) {
        for (Hosting hosting : byCarrier.getOrDefault(machine, List.of())) {
            // An orderly restart stops no guest that migrates, and a large estate has many of them.
            if (hosting.refuges().isEmpty() || site.machine(machine).hasFailed()) {
                checkAt(minute, hosting);
            }
        }
    }

    private void checkAt(long minute, Hosting hosting) {
        site.time.at(minute, Turn.EVENT, () -> unchecked.add(hosting));
        site.time.at(minute, Turn.GUESTS, this::follow);
    }

    /// Stops go first, so that a guest stays off between two that follow each other.
    private void follow() {
        List<Hosting> changed = new ArrayList<>(unchecked);
        unchecked.clear();
        changed.removeIf(hosting -> isStopped(hosting) == stopped.contains(hosting));
        changed.sort(Comparator.comparing(stopped::contains));
        for (Hosting hosting : changed) {
            if (stopped.add(hosting)) {
                hosting.guests().forEach(guest -> site.machine(guest).switchOff(Downtime.Reason.OFFLINE));
            } else {
                stopped.remove(hosting);
                hosting.guests().forEach(guest -> site.machine(guest).switchOn());
            }
            hosting.witnessed().forEach(site::reportWitness);
        }
    }

    /// A cluster can also serve again through time alone, when its pool has resynchronised.
    private boolean isStopped(Hosting hosting) {
        Optional<Downtime> stop = downtimes.stops(hosting).stream()
                .filter(down -> down.covers(Minutes.seconds(site.time.minute())))
                .findFirst();
        stop.filter(down -> down.toSeconds() != Downtime.LASTING)
                .ifPresent(down -> checkAt(Minutes.notBefore(down.toSeconds()), hosting));
        return stop.isPresent();
    }
}
