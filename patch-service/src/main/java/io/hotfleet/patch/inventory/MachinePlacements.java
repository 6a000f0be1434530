package io.hotfleet.patch.inventory;

import io.hotfleet.api.MachinePlacement;
import io.hotfleet.api.MachinePlacement.PlacedMachine;
import io.hotfleet.domain.NaturalOrder;
import io.hotfleet.patch.fleet.LiveFleets;
import io.hotfleet.patch.fleet.LiveTransaction;
import io.hotfleet.planner.cluster.Dependencies;
import io.hotfleet.planner.cluster.Placements;
import io.hotfleet.planner.cluster.ReportedVm;
import io.hotfleet.planner.registry.ReportedGuests;
import io.hotfleet.planner.topology.RegisteredMachine;
import io.hotfleet.planner.topology.Topology;
import io.hotfleet.rest.FleetId;
import io.hotfleet.rest.ProblemException;
import io.hotfleet.rest.ProblemType;
import jakarta.inject.Singleton;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// Takes the hosts' lists of their virtual machines, and shows where a machine runs.
@Singleton
record MachinePlacements(LiveFleets fleets) {

    /// Most lists repeat the stored one, and need no lock.
    void store(FleetId fleet, String host, List<ReportedVm> vms) {
        if (!fleets.read(fleet, in -> new ReportedGuests(in).isRepeated(registered(in, host), vms))) {
            fleets.run(fleet, in -> new ReportedGuests(in).report(registered(in, host), vms));
        }
    }

    MachinePlacement of(FleetId fleet, String name) {
        return fleets.read(fleet, in -> view(registered(in, name), in.model().topology()));
    }

    private static MachinePlacement view(RegisteredMachine machine, Topology topology) {
        Placements placements = topology.dependencies().serviceMap().placements();
        Map<String, PlacedMachine> hosts = new TreeMap<>();
        Map<String, PlacedMachine> guests = new TreeMap<>(NaturalOrder::compare);
        placements
                .hostsOf(machine.number())
                .forEach(guest ->
                        add(hosts, topology.machine(guest.host().machine()).name(), guest));
        placements
                .guestsOf(machine.number())
                .forEach(guest ->
                        add(guests, topology.machine(guest.place().machine()).name(), guest));
        for (Placements.Domain domain : placements.domainsOn(0)) {
            String host = domain.spec().host();
            if (host != null && domain.machines().contains(new Dependencies.Place(machine.number(), machine.unit()))) {
                hosts.put(host, new PlacedMachine(host, false, false, true, false));
            }
        }
        List<ReportedVm> others = new ArrayList<>(machine.hardware().vms());
        others.removeIf(vm -> !vm.listed());
        others.removeAll(placements.guestsOf(machine.number()).stream()
                .map(Placements.Guest::report)
                .filter(Objects::nonNull)
                .collect(Collectors.toSet()));
        return new MachinePlacement(List.copyOf(hosts.values()), List.copyOf(guests.values()), others.size());
    }

    private static void add(Map<String, PlacedMachine> all, String name, Placements.Guest guest) {
        boolean reported = guest.report() != null;
        all.merge(name, new PlacedMachine(name, true, guest.stays(), !reported, reported), PlacedMachine::and);
    }

    private static RegisteredMachine registered(LiveTransaction in, String name) {
        RegisteredMachine machine = in.members().machines(List.of(name)).get(name);
        if (machine == null) {
            throw new ProblemException(
                    ProblemType.MACHINE_NOT_FOUND, "Fleet '%s' has no machine '%s'.".formatted(in.name(), name));
        }
        return machine;
    }
}
