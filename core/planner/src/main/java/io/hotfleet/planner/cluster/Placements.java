package io.hotfleet.planner.cluster;

import io.hotfleet.domain.cluster.Placement;
import io.hotfleet.domain.cluster.PlacementLists;
import io.hotfleet.planner.cluster.Dependencies.Place;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// What the registered machines and the witnesses of a fleet go down with. It has no cycle, and is immutable.
@NullMarked
public final class Placements {
    public static final Placements NONE = new Placements(List.of(), List.of(), Set.of(), Map.of());

    private final List<Guest> guests;
    private final List<Domain> domains;
    private final Set<Integer> clusteredHosts;
    private final Map<Integer, List<ReportedVm>> vmsOfHost;
    private final Map<Integer, List<Guest>> byHost = new HashMap<>();
    private final Map<Integer, List<Guest>> byMachine = new HashMap<>();
    private final Map<Integer, List<Domain>> domainsOfHost = new HashMap<>();

    /// A machine on a host that is a machine of the fleet. One that is both declared and reported appears twice.
    ///
    /// @param stays false if it moves to another node before its host restarts
    /// @param report null if it is declared
    public record Guest(
            Place place,
            Place host,
            boolean stays,
            @Nullable ReportedVm report) {}

    /// A declared placement with the registered machines behind its names.
    ///
    /// @param witnesses the units of the clusters whose witness is there
    /// @param host 0 unless it is a machine of the fleet
    /// @param hostCluster the unit of the cluster on whose nodes it runs, if it names a cluster; otherwise 0
    public record Domain(Placement spec, List<Place> machines, List<Integer> witnesses, int host, int hostCluster) {}

    /// @param clusteredHosts the hosts whose declared or claimed cluster has another node
    /// @param vmsOfHost see [#vmsOf]
    public Placements(
            List<Guest> guests,
            List<Domain> domains,
            Set<Integer> clusteredHosts,
            Map<Integer, List<ReportedVm>> vmsOfHost) {
        this.vmsOfHost = vmsOfHost;
        this.guests = guests;
        this.domains = domains;
        this.clusteredHosts = clusteredHosts;
        for (Guest guest : guests) {
            byHost.computeIfAbsent(guest.host().machine(), absent -> new ArrayList<>())
                    .add(guest);
            byMachine
                    .computeIfAbsent(guest.place().machine(), absent -> new ArrayList<>(1))
                    .add(guest);
        }
        for (Domain domain : domains) {
            domainsOfHost
                    .computeIfAbsent(domain.host(), absent -> new ArrayList<>())
                    .add(domain);
        }
    }

    public List<Guest> guests() {
        return guests;
    }

    /// The machines that have a guest, a list or a declared placement. One may appear several times.
    public Stream<Integer> hosts() {
        return Stream.of(byHost.keySet(), vmsOfHost.keySet(), domainsOfHost.keySet())
                .flatMap(Set::stream)
                .filter(host -> host != 0);
    }

    /// The same without some guests on their hosts.
    public Placements without(Predicate<Guest> hasLeft) {
        List<Domain> kept = new ArrayList<>();
        for (Domain domain : domains) {
            List<Place> machines = new ArrayList<>(domain.machines());
            guestsOf(domain.host()).stream().filter(hasLeft).map(Guest::place).forEach(machines::remove);
            kept.add(new Domain(domain.spec(), machines, domain.witnesses(), domain.host(), domain.hostCluster()));
        }
        return new Placements(guests.stream().filter(hasLeft.negate()).toList(), kept, clusteredHosts, vmsOfHost);
    }

    /// See [PlacementLists#hostSpelling].
    public UnaryOperator<String> foreignHostSpelling() {
        return PlacementLists.hostSpelling(
                domainsOn(0).stream().map(Domain::spec).toList());
    }

    public List<Domain> domains() {
        return domains;
    }

    /// Without the guests of those guests.
    public List<Guest> guestsOf(int host) {
        return byHost.getOrDefault(host, List.of());
    }

    /// All that the host has reported, including the virtual machines that are no machine of the fleet.
    public List<ReportedVm> vmsOf(int host) {
        return vmsOfHost.getOrDefault(host, List.of());
    }

    /// Whether a host lists a running virtual machine with this one's name and hardware id.
    public boolean runsOnAnyHost(ReportedVm vm) {
        String id = vm.hardwareId();
        return id != null
                && vmsOfHost.values().stream()
                        .flatMap(List::stream)
                        .anyMatch(other -> other.listed()
                                && other.running()
                                && id.equals(other.hardwareId())
                                && vm.name().equals(other.name()));
    }

    /// Several if the declaration and the reports disagree.
    public List<Guest> hostsOf(int machine) {
        return byMachine.getOrDefault(machine, List.of());
    }

    /// @param host 0 for the domains that are on no single machine of the fleet
    public List<Domain> domainsOn(int host) {
        return domainsOfHost.getOrDefault(host, List.of());
    }

    /// Whether the host moves its clustered roles to another node before it restarts.
    public boolean drains(int host) {
        return clusteredHosts.contains(host);
    }

    public boolean isReportedRunning(int machine) {
        return hostsOf(machine).stream().anyMatch(Placements::isListedAsRunning);
    }

    /// Whether only nested hosts that are stopped themselves still list it as running.
    public boolean runsOnlyOnStoppedHosts(int machine) {
        return isReportedRunning(machine)
                && hostsOf(machine).stream()
                        .filter(Placements::isListedAsRunning)
                        .map(guest -> guest.host().machine())
                        .allMatch(host -> isReportedStopped(host) || runsOnlyOnStoppedHosts(host));
    }

    private static boolean isListedAsRunning(Guest guest) {
        return guest.report() != null && guest.report().running();
    }

    /// Whether it has stopped on the host where it ran last. A former host's older report may still have it running,
    /// because no list withdraws a guest while that host restarts.
    public boolean hasStoppedAfterMove(int machine) {
        List<ReportedVm> reports = hostsOf(machine).stream()
                .flatMap(guest -> Stream.ofNullable(guest.report()))
                .toList();
        OptionalLong lastStart = reports.stream()
                .filter(ReportedVm::running)
                .mapToLong(ReportedVm::sinceMs)
                .max();
        return lastStart.isPresent()
                && reports.stream().anyMatch(vm -> !vm.running() && vm.ranMs() > lastStart.getAsLong());
    }

    /// Each of its hosts has to say so, because no other machine can know.
    public boolean isReportedStopped(int machine) {
        Set<Place> reporting = hostsOf(machine).stream()
                .filter(guest -> guest.report() != null)
                .map(Guest::host)
                .collect(Collectors.toSet());
        return !reporting.isEmpty()
                && !isReportedRunning(machine)
                && hostsOf(machine).stream().allMatch(guest -> reporting.contains(guest.host()));
    }
}
