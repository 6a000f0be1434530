package io.hotfleet.planner.topology;

import io.hotfleet.planner.cluster.Dependencies;
import io.hotfleet.planner.cluster.HostedMachines;
import io.hotfleet.planner.cluster.Placements;
import io.hotfleet.planner.cluster.Placements.Guest;
import io.hotfleet.planner.cluster.ReportedVm;
import io.hotfleet.planner.cluster.Service;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// What reports have changed between two topologies of one revision.
///
/// It compares the results and not the reports, because a report can act far from its sender: a hardware id decides
/// which machine a host has listed, and a fleet's second host makes the first one held.
///
/// 1. A machine has changed if its roles, claim, services, hosts or guests differ, or what its restart would stop.
///    So have all controllers if their domains differ.
/// 2. The change concerns every unit whose decision may read such a machine ([Dependencies#readFor]), before or after.
/// 3. A running guest that migrates concerns only its partners, so a drain does not wake the cluster of hosts.
///
/// A rule that reads a further reported fact needs a comparison here. `WakingModelTest` checks that waking these units
/// has the same effect as waking all.
@NullMarked
public record TopologyChange(Topology before, Topology after) {
    /// Whether a unit has another ring or batch, or a machine has lost a role. What is stored and counted for the
    /// whole fleet is then out of date.
    public boolean needsRevision() {
        Topology.Units earlier = before.unitTable();
        Topology.Units later = after.unitTable();
        boolean keepsRings = Arrays.equals(earlier.ringOf(), later.ringOf())
                && Arrays.equals(earlier.keptOf(), later.keptOf())
                && Arrays.equals(earlier.batchOf(), later.batchOf());
        return !keepsRings || machines().anyMatch(this::hasLostRole);
    }

    /// Whether other units may be needed or allowed as pilots.
    public boolean concernsPilots() {
        return !after.machineTable().hasRingInputsOf(before.machineTable());
    }

    /// The units that have to decide again.
    public BitSet units() {
        Set<Integer> changed = new HashSet<>();
        BitSet units = new BitSet();
        machines().filter(this::hasOtherKind).forEach(changed::add);
        difference(
                        List.copyOf(before.claims().entrySet()),
                        List.copyOf(after.claims().entrySet()))
                .forEach(claim -> changed.add(claim.getKey()));
        List<Integer> hosts = hosts();
        Set<Integer> placed = new HashSet<>();
        for (int host : hosts) {
            if (hasOtherLoad(host) || hasOtherWitnesses(host)) {
                changed.add(host);
            }
            compareCarried(host, changed);
            difference(placements(before).guestsOf(host), placements(after).guestsOf(host))
                    .forEach(guest -> placed.add(guest.place().machine()));
        }
        for (int machine : placed) {
            addPlaced(machine, changed);
            partners(machine).forEach(partner -> units.set(partner.unit()));
        }
        addHostsOfNamesakes(hosts, changed);
        addMembersOfOtherServices(changed);
        if (!after.machineTable().hasDomainsOf(before.machineTable())) {
            after.machines()
                    .filter(member -> after.dependencies().controllerDomains().isController(member.name()))
                    .forEach(controller -> changed.add(controller.number()));
        }
        List<Integer> own = changed.stream().map(after::unitNumberOf).toList();
        both().forEach(topology -> topology.dependencies().readFor(own).forEach(units::set));
        return units;
    }

    private boolean hasLostRole(int machine) {
        return hasOtherKind(machine)
                && !after.machine(machine)
                        .roles()
                        .containsAll(before.machine(machine).roles());
    }

    private boolean hasOtherKind(int machine) {
        return !Objects.equals(
                before.machineTable().kind(machine), after.machineTable().kind(machine));
    }

    /// The witnesses that are declared on a host go down with it unless it drains.
    private boolean hasOtherWitnesses(int host) {
        return placements(before).drains(host) != placements(after).drains(host)
                && !placements(after).domainsOn(host).isEmpty();
    }

    /// Whether a host's list differs in more than the running virtual machines that migrate.
    private boolean hasOtherLoad(int host) {
        return difference(load(before, host), load(after, host)).findAny().isPresent();
    }

    private static List<ReportedVm> load(Topology topology, int host) {
        List<ReportedVm> vms = placements(topology).vmsOf(host);
        return placements(topology).drains(host)
                ? vms.stream().filter(vm -> !vm.clustered() || !vm.running()).toList()
                : vms;
    }

    private Stream<ReportedVm> otherVms(int host) {
        return difference(placements(before).vmsOf(host), placements(after).vmsOf(host));
    }

    private void compareCarried(int host, Set<Integer> changed) {
        HostedMachines earlier = before.dependencies().hosts();
        HostedMachines later = after.dependencies().hosts();

        difference(List.copyOf(earlier.guestsOf(host)), List.copyOf(later.guestsOf(host)))
                .forEach(carried -> changed.addAll(List.of(host, carried.guest().machine())));
        if (!earlier.stoppedBy(host).equals(later.stoppedBy(host))
                || !earlier.heldBy(host).equals(later.heldBy(host))) {
            changed.add(host);
        }
    }

    /// Its own guests count too, because a stopped host's list no longer shows that they run.
    private void addPlaced(int machine, Set<Integer> changed) {
        List<Guest> placed = both().flatMap(topology -> placements(topology).hostsOf(machine).stream())
                .toList();
        if (!placed.stream().allMatch(TopologyChange::runsAndMigrates)) {
            changed.add(machine);
            placed.forEach(guest -> changed.add(guest.host().machine()));
            both().flatMap(topology -> placements(topology).guestsOf(machine).stream())
                    .forEach(guest -> changed.add(guest.place().machine()));
        }
    }

    private static boolean runsAndMigrates(Guest guest) {
        return !guest.stays() && (guest.report() == null || guest.report().running());
    }

    /// See [Dependencies#migratingPartners].
    private Stream<Dependencies.Place> partners(int machine) {
        return after.dependencies().serviceMap().servicesOf(machine).stream().flatMap(TopologyChange::involved);
    }

    /// A host no longer awaits a stopped virtual machine that runs on another one ([Placements#runsOnAnyHost]).
    private void addHostsOfNamesakes(List<Integer> hosts, Set<Integer> changed) {
        Set<String> names = new HashSet<>();
        hosts.stream()
                .flatMap(this::otherVms)
                .filter(vm -> vm.hardwareId() != null)
                .forEach(vm -> names.add(vm.name()));
        if (!names.isEmpty()) {
            hosts.stream()
                    .filter(host -> placements(after).vmsOf(host).stream()
                            .anyMatch(vm -> !vm.running() && names.contains(vm.name())))
                    .forEach(changed::add);
        }
    }

    private void addMembersOfOtherServices(Set<Integer> changed) {
        difference(
                        before.dependencies().serviceMap().services(),
                        after.dependencies().serviceMap().services())
                .flatMap(TopologyChange::involved)
                .forEach(place -> changed.add(place.machine()));
    }

    private static Stream<Dependencies.Place> involved(Service service) {
        return Stream.concat(service.participants().stream(), service.claimants().stream());
    }

    /// The elements that only one of them has.
    private static <T> Stream<T> difference(List<T> one, List<T> other) {
        return one.equals(other) ? Stream.empty() : Stream.concat(without(one, other), without(other, one));
    }

    private static <T> Stream<T> without(Collection<T> all, Collection<T> omitted) {
        Set<T> known = new HashSet<>(omitted);
        return all.stream().filter(element -> !known.contains(element));
    }

    /// The machines on which anything is listed or declared, before or after.
    private List<Integer> hosts() {
        return both().flatMap(topology -> placements(topology).hosts())
                .distinct()
                .toList();
    }

    private IntStream machines() {
        return IntStream.rangeClosed(1, after.lastMachine()).filter(after.machineTable()::has);
    }

    private Stream<Topology> both() {
        return Stream.of(before, after);
    }

    private static Placements placements(Topology topology) {
        return topology.dependencies().serviceMap().placements();
    }
}
