package io.hotfleet.planner.simulation;

import io.hotfleet.planner.cluster.Outage;
import io.hotfleet.planner.decision.WindowCache;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.ReportMeaning.ReportCode;
import io.hotfleet.planner.memory.VirtualTime;
import io.hotfleet.planner.slot.LateRestarts;
import io.hotfleet.planner.slot.SlotGrants;
import io.hotfleet.planner.topology.Topology;
import io.hotfleet.planner.wait.WaitCode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The machines of one fleet in virtual time, with their hosts and witnesses.
public final class SimulatedSite {
    final VirtualTime time;
    final WorkDurations durations;
    final Reporting reporting;
    final Conditions conditions;

    private final Topology topology;
    private final WindowCache windows = new WindowCache();
    private final @Nullable SimulatedMachine[] machines;
    private final Map<String, List<Outage>> witnessOutages = new HashMap<>();
    private final Map<String, AgentClusterCheck.Peers> clusterOf = new HashMap<>();
    private SimulatedHosts hosts = new SimulatedHosts(this, List.of());
    private boolean canFail;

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
    public void connect(List<AgentClusterCheck.Peers> peers, List<Hosting> hostings) {
        peers.forEach(cluster -> cluster.machines().forEach(node -> clusterOf.put(node, cluster)));
        hosts = new SimulatedHosts(this, hostings);
        canFail = true;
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
        hosts.changes(nodes.getFirst(), from);
        hosts.changes(nodes.getFirst(), to);
    }

    public FleetDowntimes downtimes() {
        return hosts.downtimes;
    }

    /// Has the first of a cluster's nodes report whether its witness is up.
    public void reportWitness(List<String> nodes) {
        boolean isDown = downtimes().lacksWitness(nodes.getFirst(), time.minute());
        hosts.changes(nodes.getFirst(), time.minute());
        machine(nodes.getFirst()).link().notice(isDown ? ReportCode.WITNESS_OFFLINE : ReportCode.WITNESS_ONLINE);
    }

    List<Outage> witnessFailures(String node) {
        return witnessOutages.getOrDefault(node, List.of());
    }

    Optional<AgentAnswer> clusterRefusal(SimulatedMachine machine) {
        return Optional.ofNullable(clusterOf.get(machine.name()))
                .flatMap(cluster -> AgentClusterCheck.refusal(machine.name(), cluster, time.minute(), downtimes()));
    }

    /// Why the engine would refuse the renewal of the machine's slot, by what it knew at the end of its last round.
    Optional<AgentAnswer> engineRefusal(Command command) {
        // Where agents report only results, no node is cut off, so the engine knows no more of a cluster than they do.
        boolean mayLackPartner =
                canFail && (reportsEverything() || topology.dependencies().hasMachine(command.machine()));
        if (!mayLackPartner
                && !LateRestarts.leavesWindow(time.fleet().model(), command.machine(), time.minute(), windows)) {
            return Optional.empty();
        }
        return Optional.ofNullable(SlotGrants.refusedRestarts(time.fleet().context(), List.of(command), time.minute())
                        .get(command.id()))
                .map(why -> why.code() == WaitCode.WINDOW_ENDED
                        ? AgentAnswer.WINDOW_ENDED
                        : AgentAnswer.refused(why.reason()));
    }

    /// Whether the machine also keeps the downtimes of its updates.
    boolean needsAllDowntimes(SimulatedMachine machine) {
        return reportsEverything() || isHost(machine);
    }

    boolean isHost(SimulatedMachine machine) {
        return hosts.dependOn(machine.name());
    }

    boolean reportsEverything() {
        return reporting == Reporting.EVERYTHING;
    }

    void powerChanged(SimulatedMachine machine) {
        hosts.changes(machine.name(), time.minute());
    }
}
