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
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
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

    /// Without the machines that are back or have moved.
    Pending withoutReturnedMachines(Pending pending) {
        List<Integer> remaining = new ArrayList<>(pending.machines());
        remaining.removeIf(this::hasMoved);
        int moved = pending.machines().size() - remaining.size();
        prefetch(remaining);
        remaining.removeIf(machine -> isBack(node(machine)));
        return new Pending(pending.ran() - moved, List.copyOf(remaining), pending.vms());
    }

    private static boolean isBack(Node guest) {
        HostOutage outage = guest.marks().hostOutage();
        return guest.online() && (outage == null || outage.phase() == HostOutage.Phase.BACK);
    }

    /// Whether one of the machines still has time, because the fleet allows more than half an hour for a return.
    boolean expectsAny(Pending pending) {
        return pending.machines().stream()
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

    /// Without the other virtual machines that the host lists as running, or that have moved.
    Pending withoutRunningVms(Pending pending) {
        if (pending.vms().isEmpty()) {
            return pending;
        }
        Map<Integer, List<ReportedVm>> byKey =
                placements().vmsOf(host).stream().collect(Collectors.groupingBy(HostLoad::key));
        List<Integer> off = new ArrayList<>();
        int moved = 0;
        for (int key : pending.vms()) {
            List<ReportedVm> named = byKey.getOrDefault(key, List.of());
            if (named.stream().anyMatch(ReportedVm::running)) {
                continue;
            }
            if (named.stream().allMatch(vm -> vm.copy() || placements().runsOnAnyHost(vm))) {
                moved++;
            } else {
                off.add(key);
            }
        }
        return new Pending(pending.ran() - moved, pending.machines(), List.copyOf(off));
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
