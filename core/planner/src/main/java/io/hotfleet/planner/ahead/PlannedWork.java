package io.hotfleet.planner.ahead;

import io.hotfleet.domain.catalog.RegularOffer;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.Mark;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.machine.NodeReport;
import io.hotfleet.planner.machine.ReportMeaning;
import io.hotfleet.planner.machine.ReportMeaning.ReportCode;
import io.hotfleet.planner.memory.InMemoryLiveFleet;
import io.hotfleet.planner.memory.VirtualTime;
import io.hotfleet.planner.policy.FleetPlan;
import io.hotfleet.planner.progress.UnitReader;
import io.hotfleet.planner.restart.RestartSlot;
import io.hotfleet.planner.simulation.AgentJob;
import io.hotfleet.planner.simulation.Conditions;
import io.hotfleet.planner.simulation.SimulatedMachine;
import io.hotfleet.planner.simulation.SimulatedSite;
import io.hotfleet.planner.state.LiveContext;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;

/// The work that the agents of a plan carry out, including what the real agents had begun before it.
final class PlannedWork implements Conditions {
    private final VirtualTime time;
    private final InMemoryLiveFleet fleet;
    private final List<Done> done = new ArrayList<>();
    private final List<Reconnection> reconnections = new ArrayList<>();

    /// By the id of a removal's command.
    private final Map<Long, String> buildsLeft = new HashMap<>();

    private Consumer<NodeReport> observer = result -> {};

    /// @param change when the machine goes down, or its hotpatch takes effect
    /// @param before the machine when it begins
    record Done(Command command, long start, long change, long end, Node before) {}

    /// A reconnect script has ended. That is no work of the plan, because it neither updates nor restarts.
    record Reconnection(String server, long minute) {}

    PlannedWork(VirtualTime time) {
        this.time = time;
        this.fleet = time.fleet();
    }

    void observe(Consumer<NodeReport> results) {
        observer = results;
    }

    /// Includes the work that has begun and not ended.
    List<Done> done() {
        return done;
    }

    List<Reconnection> reconnections() {
        return reconnections;
    }

    @Override
    public void reconnected(SimulatedMachine machine) {
        reconnections.add(new Reconnection(machine.name(), time.minute()));
    }

    @Override
    public void began(SimulatedMachine machine, AgentJob job) {
        Command command = Objects.requireNonNull(job.command());
        done.add(new Done(command, job.start(), job.changeMinute(), job.end(), fleet.node(machine.number())));
        if (job.removes()) {
            assumedBuild(command).ifPresent(build -> buildsLeft.put(command.id(), build));
        }
    }

    /// Only the machine knows what it had before a cumulative update. The plan takes the one of the month before.
    private Optional<String> assumedBuild(Command removal) {
        FleetPlan plan = fleet.model().plan();
        String product = fleet.model().topology().machine(removal.machine()).product();
        if (!plan.isCumulative(product, removal.kb())) {
            return Optional.empty();
        }
        YearMonth before = plan.row(product, removal.kb()).release().month().minusMonths(1);
        RegularOffer offer = plan.catalogue().regular(product, before);
        return Optional.ofNullable(offer.baseline() == null ? offer.cumulative() : offer.baseline())
                .filter(release -> release.build() != null && !plan.blocks().has(release.kb()))
                .map(release -> release.build() + "." + release.revision());
    }

    @Override
    public void deliver(NodeReport sent, VirtualTime to) {
        String build = sent.outcome().installs() ? buildsLeft.remove(sent.command()) : null;
        NodeReport report = build == null
                ? sent
                : sent.restated(sent.command(), sent.outcome(), null, new ReportMeaning(ReportCode.UNINSTALLED, build));
        to.report(report);
        observer.accept(report);
    }

    /// Continues the open commands and slots. What is overdue, or belongs to a machine that was lost, is not expected
    /// to end.
    ///
    /// @param lastIssued the id of the last command from before the plan
    void takeOver(SimulatedSite site, Collection<RestartSlot> slots, long lastIssued) {
        LiveContext in = fleet.context();
        UnitReader reader = new UnitReader(in, in.gates(List.of()));
        Map<Integer, Long> busyUntil = new HashMap<>();
        for (Command command : fleet.feed(0)) {
            Node node = fleet.node(command.machine());
            boolean expected =
                    reader.deadline(command) > in.minute() && (node.online() || (command.restart() && !isLost(node)));
            long start = command.id() > lastIssued ? in.minute() : started(command, in);
            busyUntil.put(command.machine(), expected ? in.minute() + 1 : Minutes.NEVER);
            if (expected && start == in.minute()) {
                site.receive(command);
            } else if (expected) {
                site.machine(command.machine()).agent().resume(command, start);
            }
        }
        done.forEach(work -> busyUntil.put(work.command().machine(), work.end()));
        for (RestartSlot slot : slots) {
            int machine = in.topology().find(slot.machine()).map(Member::number).orElse(0);
            long end = busyUntil.getOrDefault(machine, Minutes.notBefore(slot.until()));
            busyUntil.put(machine, end > in.minute() ? end : Minutes.NEVER);
            if (end > in.minute()) {
                time.changeAt(end, () -> {
                    if (machine != 0 && !isLost(fleet.node(machine))) {
                        site.machine(machine).link().update();
                    }
                    in.state().slots().remove(slot.machine(), null, end);
                });
            }
        }
        if (!in.topology().dependencies().hosts().isEmpty()) {
            in.topology().machines().forEach(member -> expectWithHost(member.number(), busyUntil, site, in));
        }
    }

    /// A guest that went down with its host before the plan began comes back with it.
    private void expectWithHost(int guest, Map<Integer, Long> busyUntil, SimulatedSite site, LiveContext in) {
        Node node = fleet.node(guest);
        if (node.online() || !node.marks().restartsWithHost()) {
            return;
        }
        long back = in.topology().dependencies().hosts().hostsOf(guest).stream()
                .mapToLong(carried -> busyUntil.getOrDefault(carried.host().machine(), 0L))
                .reduce(in.minute() + 1, Math::max);
        if (back < Minutes.NEVER) {
            time.changeAt(back, () -> site.machine(guest).link().update());
        }
    }

    /// An agent may begin later than its command. Its first report or its slot shows when.
    private long started(Command command, LiveContext in) {
        long shown = Optional.ofNullable(fleet.node(command.machine()).marks().first(Mark.Kind.STARTED))
                .map(Mark.Event::at)
                // No report is stored for the minute of its command.
                .filter(at -> at > command.at() + 1)
                .or(() -> in.state()
                        .slots()
                        .find(in.topology().machine(command.machine()).name())
                        .map(slot -> Minutes.of(slot.granted())))
                .orElse(command.at());
        return Math.max(command.at(), Math.min(shown, in.minute()));
    }

    private static boolean isLost(Node node) {
        return node.marks().has(Mark.Kind.SILENT);
    }
}
