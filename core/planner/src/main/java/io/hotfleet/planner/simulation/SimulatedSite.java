package io.hotfleet.planner.simulation;

import io.hotfleet.domain.simulation.Downtime;
import io.hotfleet.planner.cluster.Outage;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.ReportMeaning.ReportCode;
import io.hotfleet.planner.memory.VirtualTime;
import io.hotfleet.planner.memory.VirtualTime.Turn;
import io.hotfleet.planner.topology.Topology;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The machines of one fleet in virtual time, with their hosts and witnesses.
public final class SimulatedSite implements RestartCheck.Surroundings {
    final VirtualTime time;
    final WorkDurations durations;
    final Reporting reporting;
    final Conditions conditions;

    private final Topology topology;
    private final @Nullable SimulatedMachine[] machines;
    private final Map<String, List<Outage>> witnessOutages = new HashMap<>();
    private final Map<Hosting, Boolean> stopped = new HashMap<>();
    private Map<String, List<Hosting>> hosts = Map.of();
    private RestartCheck check = RestartCheck.NONE;

    /// What the agents report.
    public enum Reporting {
        /// Results and outages. That is enough where no update does harm, and takes a fraction of the rounds.
        RESULTS,
        /// Also the beginning of each command and restart, as in a live fleet. Machines keep all their downtimes.
        EVERYTHING
    }

    public SimulatedSite(VirtualTime time, WorkDurations durations, Reporting reporting, Conditions conditions) {
        this.time = time;
        this.durations = durations;
        this.reporting = reporting;
        this.conditions = conditions;
        this.topology = time.fleet().model().topology();
        this.machines = new SimulatedMachine[topology.lastMachine() + 1];
    }

    /// Needed only if machines or witnesses can fail.
    public void connect(List<RestartCheck.Peers> peers, List<Hosting> hostings) {
        check = new RestartCheck(peers, hostings);
        hosts = hostings.stream().collect(Collectors.groupingBy(Hosting::host));
    }

    public SimulatedMachine machine(int number) {
        SimulatedMachine machine = machines[number];
        if (machine == null) {
            machine =
                    new SimulatedMachine(this, number, topology.machine(number).name());
            machines[number] = machine;
        }
        return machine;
    }

    public SimulatedMachine machine(String name) {
        return machine(topology.find(name).orElseThrow().number());
    }

    public void receive(Command command) {
        machine(command.machine()).agent().receive(command);
    }

    /// The witness of the cluster with these nodes will be down between two minutes.
    public void planWitnessOutage(List<String> nodes, long from, long to) {
        nodes.forEach(node -> witnessOutages
                .computeIfAbsent(node, absent -> new ArrayList<>())
                .add(Outage.ofWitness("", from, to)));
    }

    @Override
    public boolean lacksWitness(String node, long minute) {
        return witnessOutages.getOrDefault(node, List.of()).stream().anyMatch(outage -> outage.covers(minute));
    }

    @Override
    public List<Downtime> downtimes(String name) {
        return machine(name).downtimes();
    }

    /// Has the first of a cluster's nodes report whether its witness is up.
    public void reportWitness(List<String> nodes) {
        boolean isDown = lacksWitness(nodes.getFirst(), time.minute())
                || stopped.entrySet().stream()
                        .anyMatch(host ->
                                host.getValue() && host.getKey().witnessed().contains(nodes));
        machine(nodes.getFirst()).link().notice(isDown ? ReportCode.WITNESS_OFFLINE : ReportCode.WITNESS_ONLINE);
    }

    Optional<AgentAnswer> restartRefusal(SimulatedMachine machine) {
        return check.refusal(machine.name(), time.minute(), this);
    }

    boolean reportsEverything() {
        return reporting == Reporting.EVERYTHING;
    }

    void powerChanged(SimulatedMachine machine) {
        for (Hosting hosting : hosts.getOrDefault(machine.name(), List.of())) {
            time.at(time.minute(), Turn.GUESTS, () -> follow(hosting));
        }
    }

    /// A host saves or turns off its guests, so they hand nothing over.
    private void follow(Hosting hosting) {
        boolean stops = downtimes(hosting.host()).stream()
                .anyMatch(down -> down.toSeconds() == Downtime.LASTING && hosting.stopsGuests(down));
        if (stops == stopped.getOrDefault(hosting, false)) {
            return;
        }
        stopped.put(hosting, stops);
        for (String guest : hosting.guests()) {
            if (stops) {
                machine(guest).switchOff(Downtime.Reason.OFFLINE);
            } else {
                machine(guest).switchOn();
            }
        }
        hosting.witnessed().forEach(this::reportWitness);
    }
}
