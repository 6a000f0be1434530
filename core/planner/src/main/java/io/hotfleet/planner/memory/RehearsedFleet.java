package io.hotfleet.planner.memory;

import io.hotfleet.domain.InvalidInput;
import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.domain.track.WhatIf;
import io.hotfleet.planner.cluster.ClusterState;
import io.hotfleet.planner.cluster.Outage;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.policy.FleetPlan;
import io.hotfleet.planner.rollout.Rollout;
import io.hotfleet.planner.rollout.RolloutState;
import io.hotfleet.planner.state.LiveContext;
import io.hotfleet.planner.summary.FleetSummary;
import io.hotfleet.planner.summary.Summarizer;
import io.hotfleet.planner.topology.FleetModel;
import io.hotfleet.planner.topology.Registration;
import io.hotfleet.planner.wait.WaitCode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// A fleet in virtual time that keeps the totals for a rehearsal's summary.
public final class RehearsedFleet {
    private final InMemoryLiveFleet fleet;
    private final VirtualTime time;
    private final NodeTable nodes;
    private final @Nullable ClusterState[] clusters;
    private final RunningTotals totals;
    private final Map<String, Stall> stalls = new TreeMap<>();

    /// @param fleet has all its machines, and has not had a round
    public RehearsedFleet(InMemoryLiveFleet fleet) {
        FleetModel model = fleet.model();
        this.fleet = fleet;
        this.nodes = new NodeTable(model.topology()
                .machines()
                .map(member -> fleet.node(member.number()))
                .map(node -> new Registration.Start(node.kb(), node.track(), 0, Minutes.NEVER))
                .toList());
        this.clusters = new ClusterState[model.topology().lastUnit() + 1];
        this.totals = new RunningTotals(model.plan(), model.topology(), nodes, clusters);
        this.time = new VirtualTime(fleet);
        time.keepHistory(totals::add);
    }

    public VirtualTime time() {
        return time;
    }

    /// The witness of the machine's cluster fails between two minutes.
    public void witnessFails(int machine, long from, long to) {
        int unit = fleet.model().topology().unitNumberOf(machine);
        ClusterState cluster = fleet.state().units().cluster(unit);
        fleet.state().units().save(unit, cluster.with(cluster.outages().plus(Outage.ofWitness("", from, to))));
    }

    /// The machine's unit gets no further command before a minute, because somebody else is updating it.
    public void occupy(int machine, long until) {
        MemoryUnits units = time.current().state().units();
        units.save(units.state(fleet.model().topology().unitNumberOf(machine)).moved(until));
    }

    public FleetSummary summary() {
        LiveContext in = time.current().context();
        in.topology().machines().forEach(member -> nodes.put(fleet.node(member.number())));
        in.topology()
                .clusters()
                .forEach(unit -> clusters[unit.number()] = fleet.state().units().cluster(unit.number()));
        return Summarizer.summarize(in.name(), in.model(), time.minute(), totals);
    }

    /// Why the machine cannot install a release in its current state; empty if it can.
    ///
    /// @throws InvalidInput if the catalogue has no such release for the machine's product
    public Optional<Message> refusal(int machine, String kb) {
        FleetModel model = time.current().model();
        FleetPlan plan = model.plan();
        String product = model.topology().product(machine);
        Release release = plan.catalogue()
                .find(product, kb)
                .orElseThrow(() -> new InvalidInput("/kb", "the catalogue has no %s for %s".formatted(kb, product)));
        Node node = fleet.node(machine);
        return Optional.ofNullable(new WhatIf(
                        plan.catalogue(),
                        product,
                        release,
                        model.topology().machine(machine).roles())
                .on(plan.standing(product, node.kb(), node.track()))
                .refusal());
    }

    /// The rollouts that kept healthy machines waiting, in order of their ids.
    public List<Stall> stalls() {
        return List.copyOf(stalls.values());
    }

    /// A machine that is held in the last ring delays nobody else, and the summary reports it anyway.
    public void noteStalls() {
        for (Rollout rollout : fleet.rollouts()) {
            boolean delaysOthers = rollout.state().halted()
                    || rollout.failedHealthCheck()
                    || (rollout.state() instanceof RolloutState.Held
                            && rollout.waiting().code() != WaitCode.RELATED_MACHINE
                            && fleet.context()
                                    .state()
                                    .rollouts()
                                    .kept(rollout.key().id())
                                    .filter(counts -> counts.total().pending()
                                            > counts.first(rollout.rings().open())
                                                    .pending())
                                    .isPresent());
            if (delaysOthers) {
                stalls.computeIfAbsent(
                        rollout.key().id().value(),
                        id -> new Stall(
                                id,
                                Minutes.instant(rollout.changed()),
                                rollout.state().message()));
            }
        }
    }
}
