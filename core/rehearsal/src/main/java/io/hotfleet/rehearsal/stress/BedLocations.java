package io.hotfleet.rehearsal.stress;

import io.hotfleet.inventory.Cluster;
import io.hotfleet.rehearsal.stress.TestBed.Domain;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Decides which sites and racks of a bed are tried. One that has the whole subject is not, because no layout within it
/// could survive its loss.
record BedLocations(BedDomains fleet, TestBed bed) {
    /// A location that is not tried still decides where a drain moves a guest, so it stays if there are hosts to drain.
    TestBed classified() {
        List<Domain> all = new ArrayList<>(bed.domains());
        all.replaceAll(domain -> domain.isLocation() ? domain.asLocation(hasWholeSubject(domain)) : domain);
        if (all.stream().allMatch(domain -> domain.host() == null)) {
            all.removeIf(domain -> domain.type() == Domain.Type.SURROUNDING);
        }
        return bed.withDomains(all);
    }

    /// The bed with the locations that [#classified] has removed.
    TestBed restored() {
        List<String> machines = bed.servers().stream().map(TestBed.Server::name).toList();
        List<Domain> all = new ArrayList<>(bed.domains());
        for (Domain stated : fleet.ofAll(machines)) {
            if (stated.isLocation()
                    && all.stream().noneMatch(domain -> domain.name().equals(stated.name()))) {
                all.add(stated);
            }
        }
        return bed.withDomains(all);
    }

    /// Those that are not tried, although the fleet has another site or rack to which the subject could spread.
    List<Domain> untried() {
        return restored().domains().stream()
                .filter(domain -> domain.isLocation() && fleet.hasAlternative(domain) && hasWholeSubject(domain))
                .toList();
    }

    private boolean hasWholeSubject(Domain location) {
        return areAllIn(location, bed.members(), Set.of());
    }

    /// Whether each machine is there, or else all its hosts are. A machine whose host is elsewhere is in both places.
    ///
    /// @param passed the guests above them, because `failsTogether` may have a cycle
    private boolean areAllIn(Domain location, List<String> machines, Set<String> passed) {
        Set<String> above = new HashSet<>(passed);
        if (!above.addAll(machines)) {
            return false;
        }
        for (String machine : machines) {
            List<String> hosts = hosts(machine);
            boolean isStatedThere = location.machines().contains(machine)
                    && hosts.stream().noneMatch(host -> isElsewhere(host, location));
            if (!isStatedThere && !areAllIn(location, hosts, above)) {
                return false;
            }
        }
        return true;
    }

    private boolean isElsewhere(String host, Domain location) {
        return fleet.of(host).stream().anyMatch(other -> fleet.areAlternatives(location, other));
    }

    /// All nodes of a cluster on which it runs count.
    private List<String> hosts(String guest) {
        List<String> hosts = new ArrayList<>();
        for (Domain domain : bed.domains()) {
            String host = domain.host();
            if (host != null && domain.machines().contains(guest)) {
                List<String> nodes = bed.cluster(host).map(Cluster::nodes).orElse(List.of(host));
                hosts.addAll(domain.type() == Domain.Type.HOST ? List.of(host) : nodes);
            }
        }
        return hosts;
    }
}
