package io.hotfleet.planner.ahead;

import io.hotfleet.domain.Assumptions;
import io.hotfleet.domain.catalog.UpdateSource;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.intake.NotOffered;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.Mark;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.machine.NodeReport;
import io.hotfleet.planner.machine.OtherResult;
import io.hotfleet.planner.machine.ReportMeaning;
import io.hotfleet.planner.memory.InMemoryLiveFleet;
import io.hotfleet.planner.policy.Offer;
import io.hotfleet.planner.progress.UnitReader;
import io.hotfleet.planner.restart.RestartSlot;
import io.hotfleet.planner.state.LiveContext;
import io.hotfleet.planner.topology.FleetModel;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/// The machines of a plan. Each begins its command at once, and succeeds after the median duration of the fleet's
/// assumptions. Windows Update offers only the newest month, so a command for an earlier one is returned.
final class PunctualAgents {

    private static final int SECONDS_A_MINUTE = 60;

    private final InMemoryLiveFleet fleet;
    private final Assumptions assumed;

    /// Only simulated nodes follow a clock of their fleet's own. Their source offers every update, however old.
    private final boolean hasSimulatedNodes;

    private final Consumer<NodeReport> results;
    private final List<Done> done = new ArrayList<>();
    private final NavigableMap<Long, List<Runnable>> ends = new TreeMap<>();

    /// @param before the machine when it begins
    record Done(Command command, long start, long end, Node before) {}

    PunctualAgents(InMemoryLiveFleet fleet, Consumer<NodeReport> results) {
        this.results = results;
        this.fleet = fleet;
        this.assumed = fleet.context().plan().definition().assumptions();
        this.hasSimulatedNodes = fleet.context().plan().definition().clock() != null;
    }

    /// Continues the open commands and slots. What is overdue, or belongs to a machine that was lost, is not expected
    /// to end.
    ///
    /// @param lastIssued the id of the last command from before the plan
    void takeOver(Collection<RestartSlot> slots, long lastIssued) {
        LiveContext in = fleet.context();
        UnitReader reader = new UnitReader(in, in.gates(List.of()));
        Map<Integer, Long> busyUntil = new HashMap<>();
        for (Command command : fleet.feed(0)) {
            Node node = fleet.node(command.machine());
            boolean expected =
                    reader.deadline(command) > in.minute() && (node.online() || (command.restart() && !isLost(node)));
            busyUntil.put(
                    command.machine(),
                    expected
                            ? begin(
                                    command,
                                    command.id() > lastIssued ? in.minute() : started(command, in),
                                    in.minute())
                            : Minutes.NEVER);
        }
        for (RestartSlot slot : slots) {
            int machine = in.topology().find(slot.machine()).map(Member::number).orElse(0);
            long end = busyUntil.getOrDefault(machine, Minutes.notBefore(slot.until()));
            if (end > in.minute()) {
                at(end, () -> {
                    if (machine != 0 && !isLost(fleet.node(machine))) {
                        comeBack(machine, end);
                    }
                    in.state().slots().remove(slot.machine(), null, end);
                });
            }
        }
    }

    /// Returns the minute in which the work ends.
    long begin(Command command, long start, long now) {
        List<String> offered = start == now ? offeredInstead(command, now) : List.of();
        if (!offered.isEmpty()) {
            at(now + 1, () -> results.accept(notOffered(command, now + 1, offered)));
            return now + 1;
        }
        int drain = command.drainRoles() * assumed.drainPerRole().seconds();
        int install = command.action() == Command.Action.FIX
                ? 0
                : (command.others().isEmpty() ? 0 : assumed.furtherInstall().seconds())
                        + (command.contents() == Command.Contents.HOTPATCH
                                        ? assumed.hotpatchInstall()
                                        : assumed.cumulativeInstall())
                                .seconds();
        int down = command.restart() ? assumed.restart().seconds() : 0;
        long end = Math.max(now + 1, start + Math.ceilDiv((long) drain + install + down, SECONDS_A_MINUTE));
        fleet.start(command);
        done.add(new Done(command, start, end, fleet.node(command.machine())));
        at(end, () -> {
            comeBack(command.machine(), end);
            Node node = fleet.node(command.machine());
            results.accept(new NodeReport(
                            node.machine(),
                            node.seq() + 1,
                            end,
                            command.id(),
                            command.kb(),
                            command.restart() ? NodeReport.Outcome.RESTARTED : NodeReport.Outcome.INSTALLED,
                            null,
                            drain,
                            install,
                            down,
                            null)
                    .with(OtherResult.allInstalled(command)));
        });
        return end;
    }

    /// Empty unless the machine uses Windows Update, and a later month has replaced the commanded
    /// update there. The baseline of the newest hotpatch is still offered.
    private List<String> offeredInstead(Command command, long minute) {
        if (command.action() != Command.Action.INSTALL || command.isForOthers() || hasSimulatedNodes) {
            return List.of();
        }
        FleetModel model = fleet.model();
        Member member = model.topology().machine(command.machine());
        Offer.Dated wanted = model.plan().row(member.product(), command.kb());
        Offer newest = model.plan().monthAt(member.product(), minute);
        if (wanted == null || newest == null || newest.appears() <= wanted.appears()) {
            return List.of();
        }
        boolean usesWindowsUpdate = member.source() == UpdateSource.WINDOWS_UPDATE
                || model.entitlements().gates(member.number(), minute).isEmpty();
        boolean isCurrentBaseline = newest.rows().stream()
                .anyMatch(row -> command.kb().equals(row.release().baseline()));
        return !usesWindowsUpdate || isCurrentBaseline
                ? List.of()
                : newest.rows().stream()
                        .filter(row -> row.appears() <= minute && NotOffered.supersedes(row, wanted))
                        .map(row -> row.release().kb())
                        .toList();
    }

    private NodeReport notOffered(Command command, long minute, List<String> offered) {
        return new NodeReport(
                command.machine(),
                fleet.node(command.machine()).seq() + 1,
                minute,
                command.id(),
                command.kb(),
                NodeReport.Outcome.DEFERRED,
                ReportMeaning.NOT_OFFERED,
                0,
                0,
                0,
                null,
                null,
                offered);
    }

    void finish(long minute) {
        while (nextEnd() <= minute) {
            ends.pollFirstEntry().getValue().forEach(Runnable::run);
        }
    }

    long nextEnd() {
        return ends.isEmpty() ? Minutes.NEVER : ends.firstKey();
    }

    /// Includes the work that has begun and not ended.
    List<Done> done() {
        return done;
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

    private void comeBack(int machine, long minute) {
        Node node = fleet.node(machine);
        if (!node.online()) {
            fleet.report(
                    new NodeReport(
                            machine, node.seq() + 1, minute, 0, null, NodeReport.Outcome.ONLINE, null, 0, 0, 0, null),
                    node.uninstalls());
        }
    }

    private static boolean isLost(Node node) {
        return node.marks().has(Mark.Kind.SILENT);
    }

    private void at(long minute, Runnable step) {
        ends.computeIfAbsent(minute, unused -> new ArrayList<>()).add(step);
    }
}
