package io.hotfleet.rehearsal.simulation;

import io.hotfleet.assessment.Assessment;
import io.hotfleet.inventory.Fleet;
import io.hotfleet.inventory.Machine;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// What all runs of a rehearsal share and none changes.
///
/// @param names of the machines, by index
/// @param indexes of the machines, by name
public record SimulationInput(
        Fleet fleet,
        Assessment assessment,
        Period period,
        long seed,
        List<FleetEvent> events,
        String[] names,
        Map<String, Integer> indexes,
        DotNetCalendar dotNet) {
    public static SimulationInput of(
            Fleet fleet, Assessment assessment, Period period, long seed, List<FleetEvent> events) {
        Map<String, Integer> indexes = HashMap.newHashMap(fleet.machines().size());
        String[] names = new String[fleet.machines().size()];
        for (Machine machine : fleet.machines()) {
            names[indexes.size()] = machine.name();
            indexes.put(machine.name(), indexes.size());
        }
        return new SimulationInput(
                fleet, assessment, period, seed, List.copyOf(events), names, indexes, DotNetCalendar.EMPTY);
    }

    public SimulationInput with(DotNetCalendar calendar) {
        return new SimulationInput(fleet, assessment, period, seed, events, names, indexes, calendar);
    }

    /// Whether the period has a .NET update that the policy may install.
    public boolean installsDotNet() {
        return fleet.policy().installsOtherUpdates() && dotNet.all().findAny().isPresent();
    }

    /// The number of the machine with this index: the planner counts from 1, in order of registration.
    public static int number(int index) {
        return index + 1;
    }

    public static int indexOfNumber(int number) {
        return number - 1;
    }

    public int index(String machine) {
        Integer index = indexes.get(machine);
        if (index == null) {
            throw new IllegalStateException(
                    "patch-service issued a command for a machine that is not in the fleet: " + machine);
        }
        return index;
    }

    public Machine machine(int index) {
        return fleet.machines().get(index);
    }
}
