package io.hotfleet.planner.slot;

import io.hotfleet.domain.fleet.FreezeCalendar;
import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.message.HostText;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.WaitText;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.cluster.HostedMachines;
import io.hotfleet.planner.decision.WindowCache;
import io.hotfleet.planner.machine.AgentStep;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.machine.NodeReport;
import io.hotfleet.planner.progress.HealthGate;
import io.hotfleet.planner.progress.RolloutCounts;
import io.hotfleet.planner.progress.UnitReader;
import io.hotfleet.planner.restart.RestartSlot;
import io.hotfleet.planner.restart.Restraints;
import io.hotfleet.planner.rollout.HarmLimits;
import io.hotfleet.planner.rollout.Rollout;
import io.hotfleet.planner.state.LiveContext;
import io.hotfleet.planner.state.LiveState;
import io.hotfleet.planner.state.NearbyUnits;
import io.hotfleet.planner.state.WorkingSet;
import io.hotfleet.planner.unit.Unit;
import io.hotfleet.planner.unit.UnitSnapshot;
import io.hotfleet.planner.wait.Obstacle;
import io.hotfleet.planner.wait.WaitCode;
import java.time.Instant;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Decides one request for slots: all are granted, or none. Each machine is judged with the earlier ones counted as
/// restarting. A machine that asks again is judged again, and keeps the slot that it has if it is refused.
///
/// @param span the fleet's minutes that have to lie in the maintenance windows
/// @param until the end of the lease, in real time
@NullMarked
public record SlotGrants(LiveContext in, String holder, MaintenanceWindow.Span span, Instant until) {
    public sealed interface Result {}

    public record Granted(Map<Integer, RestartSlot> byUnit) implements Result {}

    public record Refused(String machine, Obstacle obstacle) implements Result {}

    /// Only for a request that states its step. The agent is to undo its preparations, and return the command.
    public record Withdrawn(String machine, Obstacle obstacle) implements Result {}

    public record Outlook(Result result, @Nullable RestartSlot held) {}

    /// Stores the slots if they are granted. A withdrawal changes marks, so it has to be committed too.
    public Result grant(List<SlotCandidate> candidates) {
        SlotRules rules = rules(candidates);
        Result result = judge(rules, candidates);
        if (result instanceof Granted granted) {
            granted.byUnit().forEach(in.state().slots()::put);
            wakeOrdered(granted.byUnit().keySet());
            markRestarts(candidates, rules.restraints());
            noteInstallers(candidates);
        } else if (result instanceof Withdrawn withdrawn) {
            markWithdrawal(in.topology().find(withdrawn.machine()).orElseThrow());
        }
        return result;
    }

    /// A deferral does not show whether the installer has run, but that decides how long a step is kept.
    private void noteInstallers(List<SlotCandidate> granted) {
        for (SlotCandidate who : in.policy().allSteps().isEmpty() ? List.<SlotCandidate>of() : granted) {
            AgentStep step = who.step();
            Member member = who.member();
            if (member != null && (step == null || step == AgentStep.APPLY)) {
                in.state().steps().noteChange(member.number());
            }
        }
    }

    private void markWithdrawal(Member member) {
        WorkingSet units = new WorkingSet(in.state(), in.topology());
        new RestartMarks(in, new NearbyUnits(in, units)).withdrawn(member.number());
        if (!units.numbers().isEmpty()) {
            units.save();
        }
    }

    private void markRestarts(List<SlotCandidate> granted, Restraints before) {
        WorkingSet units = new WorkingSet(in.state(), in.topology());
        RestartMarks marks = new RestartMarks(in, new NearbyUnits(in, units));
        for (SlotCandidate who : granted) {
            Member member = who.member();
            if (member != null && before.slot(who.unit()).isEmpty()) {
                marks.began(member.number());
            }
            if (member != null && marks.concern(member.number())) {
                marks.permitted(
                        member.number(),
                        in.state()
                                .restraints()
                                .restraints(List.of(who.unit().number()))
                                .get());
            }
        }
        if (!units.numbers().isEmpty()) {
            units.save();
        }
    }

    /// Each renewal makes the guests and their partners wait for longer, which a host must not be able to do for ever
    /// on its own word. Its agent gives the command back, and gets a new turn.
    private Optional<Obstacle> tooOld(SlotCandidate who, Optional<RestartSlot> before) {
        Member host = who.member();
        if (host == null
                || before.isEmpty()
                || before.get().granted().plus(RestartPermission.SLOT_MAX).isAfter(in.real())) {
            return Optional.empty();
        }
        boolean isDeclared = in.topology().dependencies().hosts().guestsOf(host.number()).stream()
                .allMatch(HostedMachines.Carried::declared);
        return isDeclared
                ? Optional.empty()
                : Optional.of(slot(HostText.HOST_SLOT_TOO_OLD.of(host.name(), RestartPermission.SLOT_MAX.toHours())));
    }

    /// The result that a machine would get, as the holder of its slot if it has one. Stores nothing.
    public Outlook outlook(SlotCandidate who) {
        SlotRules rules = rules(List.of(who));
        RestartSlot own = rules.restraints()
                .slot(who.unit())
                .filter(slot -> slot.machine().equals(who.name()))
                .orElse(null);
        return new Outlook(
                new SlotGrants(in, own == null ? holder : own.holder(), span, until).judge(rules, List.of(who)), own);
    }

    /// Stores nothing.
    public Result judge(List<SlotCandidate> candidates) {
        return judge(rules(candidates), candidates);
    }

    /// The ids of the open commands for which a block, hold or freeze would refuse the agent the
    /// renewal of its slot. It stores nothing, and reads no unit if the fleet has none of the three.
    ///
    /// @param commanded the numbers of the units that have an open command
    public static List<Long> halted(LiveContext in, Supplier<List<Integer>> commanded) {
        // No unit has the number 0, so this reads only what concerns the whole fleet.
        Restraints restraints =
                in.state().restraints().restraints(List.of(0)).get().withoutPause();
        boolean frozen = FreezeCalendar.of(in.policy()).periods().stream()
                .anyMatch(freeze -> freeze.start() <= in.minute() && in.minute() < freeze.end());
        if (restraints.holds().isEmpty() && in.plan().blocks().isEmpty() && !frozen) {
            return List.of();
        }
        Map<Long, SlotCandidate> open = new TreeMap<>();
        for (UnitSnapshot unit : in.load(commanded.get()).values()) {
            Command command = unit.state().open();
            if (command != null && !command.reconnects()) {
                open.put(
                        command.id(),
                        SlotCandidate.of(in.topology(), unit.unit().member(command.machine())));
            }
        }
        SlotGrants agent =
                new SlotGrants(in, RestartSlot.AGENT, new MaintenanceWindow.Span(in.minute(), in.minute()), in.real());
        SlotRules rules = agent.rules(List.copyOf(open.values()));
        open.values().removeIf(who -> !rules.halts(who, agent.holder, agent.span));
        return List.copyOf(open.keySet());
    }

    /// By id, why the machines of these commands may not restart in a minute: others cannot do without them, or their
    /// window is over. Stores nothing.
    public static Map<Long, Obstacle> refusedRestarts(LiveContext in, List<Command> restarts, long minute) {
        Map<Long, SlotCandidate> asking = new TreeMap<>();
        for (Command command : restarts) {
            int machine = command.machine();
            if (in.topology().isClustered(machine)
                    || in.topology().dependencies().hasMachine(machine)
                    || LateRestarts.leavesWindow(in.model(), machine, minute, new WindowCache())) {
                asking.put(
                        command.id(),
                        SlotCandidate.of(in.topology(), in.topology().machine(machine)));
            }
        }
        if (asking.isEmpty()) {
            return Map.of();
        }
        SlotRules rules = new SlotGrants(in, RestartSlot.AGENT, new MaintenanceWindow.Span(minute, minute), in.real())
                .rules(List.copyOf(asking.values()));
        Map<Long, Obstacle> refused = new TreeMap<>();
        asking.forEach((id, who) -> rules.restartRefusal(who, minute).ifPresent(why -> refused.put(id, why)));
        return refused;
    }

    private Result judge(SlotRules rules, List<SlotCandidate> candidates) {
        Map<Integer, RestartSlot> granted = new LinkedHashMap<>();
        Set<Integer> goingDown = new HashSet<>();
        for (SlotCandidate who : candidates) {
            AgentStep step = who.step();
            Optional<Obstacle> stop =
                    step != null && step.canBeWithdrawn() ? rules.withdrawal(who, span.start()) : Optional.empty();
            if (stop.isPresent()) {
                return new Withdrawn(who.name(), stop.get());
            }
            Optional<RestartSlot> before = rules.restraints().slot(who.unit());
            Optional<Obstacle> refusal = Optional.ofNullable(
                            granted.get(who.unit().number()))
                    .map(other -> slot(
                            WaitText.SLOT_OF_PEER.of(other.machine(), who.unit().name())))
                    .or(() -> taken(who, before))
                    .or(() -> tooOld(who, before))
                    .or(() -> before.isEmpty()
                            ? handedBack(rules.units().get(who.unit().number()))
                            : Optional.empty())
                    .or(() -> rules.refusal(who, holder, span, goingDown));
            if (refusal.isPresent()) {
                return new Refused(who.name(), refusal.get());
            }
            Member member = who.member();
            if (member != null && rules.takesDown(who, holder)) {
                goingDown.add(member.number());
            }
            Instant since = before.filter(slot -> slot.holder().equals(holder))
                    .map(RestartSlot::granted)
                    .orElse(in.real());
            granted.put(who.unit().number(), new RestartSlot(who.name(), holder, since, until, step));
        }
        Optional<SlotCandidate> installing =
                candidates.stream().filter(rules::mayBeginInstalling).findFirst();
        if (installing.isPresent() && new HealthGate(in).isOverdue()) {
            return new Refused(installing.get().name(), HealthGate.OVERDUE);
        }
        int budget = in.policy().slotLimit();
        int down = rules.slotsElsewhere() + granted.size();
        return down > budget
                ? new Refused(candidates.getFirst().name(), slot(WaitText.TOO_MANY_SLOTS.of(down, budget)))
                : new Granted(granted);
    }

    /// A machine's slot passes to another holder only when its time is over.
    private Optional<Obstacle> taken(SlotCandidate who, Optional<RestartSlot> before) {
        if (before.isEmpty() && who.member() == null) {
            return in.state().slots().find(who.name()).map(other -> slot(WaitText.SLOT_IN_OTHER_GROUP.of()));
        }
        return before.filter(held -> !held.machine().equals(who.name())
                        || (!held.holder().equals(holder) && held.until().isAfter(in.real())))
                .map(held -> slot(held.obstacle()));
    }

    /// A command stays open until a round learns that its agent has deferred it or failed, but it justifies no slot
    /// any more.
    private Optional<Obstacle> handedBack(@Nullable UnitSnapshot unit) {
        Command open = unit == null ? null : unit.state().open();
        if (unit == null || open == null) {
            return Optional.empty();
        }
        Node node = unit.node(open.machine());
        boolean isAnswered = (node.marks().deferredAt() != Minutes.NEVER || node.failure() != null)
                && in.state().pendingReports().stream()
                        .filter(report -> report.command() == open.id())
                        .map(NodeReport::outcome)
                        .anyMatch(outcome ->
                                outcome == NodeReport.Outcome.DEFERRED || outcome == NodeReport.Outcome.FAILED);
        return isAnswered ? Optional.of(new Obstacle(WaitCode.NODE_REPORT, unit.awaited())) : Optional.empty();
    }

    /// The machines after one in the order wait for its slot, so their commands have to be withdrawn.
    private void wakeOrdered(Set<Integer> granted) {
        List<Unit> related = granted.stream()
                .filter(in.topology().dependencies()::hasUnit)
                .map(in.topology()::unit)
                .toList();
        if (in.policy().hasBatchesOrOrder() && !related.isEmpty()) {
            WorkingSet units = new WorkingSet(in.state(), in.topology());
            units.load(related);
            units.snapshots().stream()
                    .filter(unit -> unit.state().due() > in.minute())
                    .forEach(unit -> units.put(unit.due(in.minute())));
            units.save();
        }
    }

    private static Obstacle slot(Message reason) {
        return new Obstacle(WaitCode.SLOT, reason);
    }

    /// Sends every query before it waits for the first result.
    SlotRules rules(List<SlotCandidate> candidates) {
        List<Unit> asking = candidates.stream().map(SlotCandidate::unit).toList();
        // Also those of the other nodes, whose open command is judged too.
        Stream<Unit> related = candidates.stream()
                .filter(who -> who.member() != null)
                .flatMap(who -> who.unit().members().stream())
                .flatMap(member -> in
                        .topology()
                        .dependencies()
                        .unitsBeside(member.number(), in.topology().unitNumberOf(member.number()))
                        .stream())
                .distinct()
                .map(in.topology()::unit);
        List<Unit> units = Stream.concat(asking.stream(), related).distinct().toList();
        List<Integer> numbers = units.stream().map(Unit::number).toList();
        LiveState state = in.state();
        Supplier<List<Rollout>> stored = state.rollouts().all();
        BooleanSupplier unjudged = state.hasPendingFailure();
        Supplier<Restraints> restraints = state.restraints().restraints(numbers);
        Supplier<List<Integer>> silent = state.liveness()
                .silent(
                        in.topology()
                                .machinesOf(units.stream().map(Unit::number).toList()),
                        in.real());
        IntSupplier elsewhere =
                state.slots().besides(asking.stream().map(Unit::number).toList());
        Map<Integer, UnitSnapshot> snapshots = in.load(numbers);
        List<Integer> unseen = silent.get();
        List<Rollout> rollouts = stored.get();
        // A new policy wakes every unit, and its limits apply before the next round.
        boolean outdated = unjudged.getAsBoolean()
                || (snapshots.values().stream().anyMatch(unit -> unit.state().due() <= in.minute())
                        && rollouts.stream().anyMatch(this::runsBeyondLimits));
        return new SlotRules(
                in.model(),
                snapshots,
                restraints.get(),
                in.gates(outdated ? judged(rollouts) : rollouts),
                Set.copyOf(unseen),
                Set.copyOf(state.liveness().neverSeen(unseen).get()),
                elsewhere.getAsInt(),
                in.patience().grace(),
                in.policy().installer() == Policy.Installer.EXTERNAL
                        && !state.liveness().hasReports());
    }

    private boolean runsBeyondLimits(Rollout rollout) {
        return !rollout.state().ended()
                && !rollout.state().halted()
                && !rollout.failedHealthCheck()
                && in.state()
                        .rollouts()
                        .kept(rollout.key().id())
                        .filter(counts -> new HarmLimits(in.policy(), rollout, in.minute())
                                        .exceeded(counts)
                                        .isPresent()
                                || counts.breach(in.policy(), rollout.accepted(), 0, 0)
                                        .isPresent())
                        .isPresent();
    }

    /// The rollouts as the next round will find them: whoever has reported harm may ask for the next machine's
    /// slot at once. This counts all machines.
    private List<Rollout> judged(List<Rollout> all) {
        List<Rollout> open = all.stream()
                .filter(rollout -> !rollout.state().ended() && !rollout.state().halted())
                .toList();
        RolloutCounts counts = new RolloutCounts();
        UnitReader reader = new UnitReader(in, in.gates(all));
        counts.count(reader, open);
        return all.stream()
                .map(rollout -> open.contains(rollout) ? counts.of(rollout).judged(reader, rollout) : rollout)
                .toList();
    }
}
