package io.hotfleet.cli.wave;

import io.hotfleet.planner.cluster.Dependencies.Place;
import io.hotfleet.planner.cluster.HostedMachines;
import io.hotfleet.planner.cluster.Service;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/// Divides a service into as many *lanes* as it can spare members. If no wave has two machines of one lane, none takes
/// more members down than that. A service without limits is one lane.
@NullMarked
record Lanes(Service service, HostedMachines hosts) {

    /// The guests of one host are dealt out one after another, so that they share no lane if that can be avoided.
    List<List<Place>> members() {
        int count = Math.max(1, service.spare());
        List<Place> byHost = service.participants().stream()
                .sorted(Comparator.comparingInt(this::firstHost))
                .toList();
        List<List<Place>> lanes = new ArrayList<>();
        for (int i = 0; i < byHost.size(); i++) {
            if (i < count) {
                lanes.add(new ArrayList<>());
            }
            lanes.get(i % count).add(byHost.get(i));
        }
        return lanes;
    }

    /// Each lane with the hosts of its members. A host that takes two machines of one lane down joins every lane, so
    /// that all other members are up during its restart.
    List<Set<Place>> withHosts() {
        List<Set<Place>> lanes = new ArrayList<>();
        Set<Place> crowded = new LinkedHashSet<>();
        for (List<Place> members : members()) {
            Set<Place> lane = new LinkedHashSet<>(members);
            for (Place member : members) {
                for (HostedMachines.Carried carried : hosts.hostsOf(member.machine())) {
                    if (!lane.add(carried.host())) {
                        crowded.add(carried.host());
                    }
                }
            }
            lanes.add(lane);
        }
        lanes.forEach(lane -> lane.addAll(crowded));
        return lanes;
    }

    private int firstHost(Place member) {
        List<HostedMachines.Carried> carriers = hosts.hostsOf(member.machine());
        return carriers.isEmpty() ? 0 : carriers.getFirst().host().machine();
    }
}
