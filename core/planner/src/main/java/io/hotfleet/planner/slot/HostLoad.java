package io.hotfleet.planner.slot;

import io.hotfleet.planner.cluster.Placements;
import io.hotfleet.planner.cluster.Placements.Guest;
import io.hotfleet.planner.cluster.ReportedVm;
import io.hotfleet.planner.machine.AwaitedGuests.Pending;
import io.hotfleet.planner.machine.HostOutage;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.state.LiveContext;
import io.hotfleet.planner.state.NearbyUnits;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/// Which of the virtual machines on one host run, inside and outside the fleet. A guest with heartbeats is judged by
/// those, because its host also lists it as running if it hangs. Any other is judged by the host's list.
@NullMarked
record HostLoad(LiveContext in, NearbyUnits units, int host) {

    /// Those that run now, and should run again after the host's restart.
    Pending running() {
        List<Guest> guests =
                placements().guestsOf(host).stream().filter(Guest::stays).toList();
        List<Integer> numbers =
                guests.stream().map(guest -> guest.place().machine()).distinct().toList();
        prefetch(numbers);
        Set<Integer> neverSeen =
                Set.copyOf(in.state().liveness().neverSeen(numbers).get());
        Set<Integer> machines = new TreeSet<>(numbers);
        machines.removeIf(machine -> neverSeen.contains(machine) || !wasUp(node(machine)) || hasMoved(machine));
        Set<ReportedVm> judgedAsMachines = new HashSet<>();
        for (Guest guest : guests) {
            ReportedVm vm = guest.report();
            if (vm != null && (!shouldReturn(vm) || in.live().heartbeatSeconds() == null)) {
                machines.remove(guest.place().machine());
            } else if (vm != null && machines.contains(guest.place().machine())) {
                judgedAsMachines.add(vm);
            }
        }
        List<Integer> vms = placements().vmsOf(host).stream()
                .filter(vm -> shouldReturn(vm) && !judgedAsMachines.contains(vm))
                .map(HostLoad::key)
                .distinct()
                .toList();
        return new Pending(machines.size() + vms.size(), List.copyOf(machines), vms);
    }

    private boolean shouldReturn(ReportedVm vm) {
        boolean migrates = vm.clustered() && placements().drains(host);
        return vm.listed() && vm.running() && !vm.staysOff() && !migrates;
    }

    private static boolean wasUp(Node guest) {
        return guest.online() || guest.marks().isExcusedByHost();
    }

    Pending withoutMovedMachines(Pending pending) {
        List<Integer> remaining = machinesOnHost(pending);
        return new Pending(pending.ran() - pending.machines().size() + remaining.size(), remaining, pending.vms());
    }

    /// Without the machines that are back on this host.
    Pending withoutReturnedMachines(Pending pending) {
        List<Integer> onHost = machinesOnHost(pending);
        prefetch(onHost);
        List<Integer> remaining = new ArrayList<>(pending.machines());
        remaining.removeIf(machine -> onHost.contains(machine) && isBack(node(machine)));
        return new Pending(pending.ran(), List.copyOf(remaining), pending.vms());
    }

    private List<Integer> machinesOnHost(Pending pending) {
        return pending.machines().stream().filter(machine -> !hasMoved(machine)).toList();
    }

    private static boolean isBack(Node guest) {
        HostOutage outage = guest.marks().hostOutage();
        return guest.online() && (outage == null || outage.phase() == HostOutage.Phase.BACK);
    }

    /// Whether one of the machines still has time, because the fleet allows more than half an hour for a return.
    boolean expectsAny(Pending pending) {
        return machinesOnHost(pending).stream()
                .anyMatch(machine -> node(machine).marks().restartsWithHost());
    }

    /// Whether it has left the fleet or this host, or only other hosts report it as running.
    private boolean hasMoved(int machine) {
        List<Guest> placed = placements().hostsOf(machine);
        List<Guest> running = placed.stream()
                .filter(guest -> guest.report() != null && guest.report().running())
                .toList();
        return (running.isEmpty() ? placed : running)
                .stream().noneMatch(guest -> guest.host().machine() == host);
    }

    /// Without the other virtual machines that the host no longer lists, or that it has kept as a stopped copy.
    Pending withoutMovedVms(Pending pending) {
        Set<Integer> present =
                keys(vm -> vm.running() || !(vm.copy() || placements().runsOnAnyHost(vm)));
        List<Integer> remaining =
                pending.vms().stream().filter(present::contains).toList();
        return new Pending(pending.ran() - pending.vms().size() + remaining.size(), pending.machines(), remaining);
    }

    /// Without the other virtual machines that the host lists as running.
    Pending withoutRunningVms(Pending pending) {
        Set<Integer> running = keys(ReportedVm::running);
        List<Integer> off =
                pending.vms().stream().filter(key -> !running.contains(key)).toList();
        return new Pending(pending.ran(), pending.machines(), off);
    }

    private Set<Integer> keys(Predicate<ReportedVm> selected) {
        return placements().vmsOf(host).stream()
                .filter(selected)
                .map(HostLoad::key)
                .collect(Collectors.toSet());
    }

    private static int key(ReportedVm vm) {
        return vm.name().hashCode();
    }

    private void prefetch(List<Integer> machines) {
        units.prefetch(machines.stream().map(in.topology()::unitNumberOf).toList());
    }

    private Node node(int machine) {
        return units.unit(in.topology().unitNumberOf(machine)).node(machine);
    }

    private Placements placements() {
        return in.topology().dependencies().serviceMap().placements();
    }
}
