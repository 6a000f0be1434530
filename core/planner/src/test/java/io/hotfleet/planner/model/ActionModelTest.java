package io.hotfleet.planner.model;

import static io.hotfleet.planner.model.Violation.check;
import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.domain.fleet.Action;
import io.hotfleet.domain.fleet.ActionKind;
import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.domain.fleet.Window;
import io.hotfleet.planner.action.Approvals;
import io.hotfleet.planner.action.CumulativeSteering;
import io.hotfleet.planner.action.Holds;
import io.hotfleet.planner.action.MachineRequests;
import io.hotfleet.planner.action.MonthSteering;
import io.hotfleet.planner.action.Steering;
import io.hotfleet.planner.action.Urgency;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.machine.RequestAction;
import io.hotfleet.planner.memory.InMemoryLiveFleet;
import io.hotfleet.planner.memory.StateCopy;
import io.hotfleet.planner.policy.Blocks;
import io.hotfleet.planner.problem.Problem;
import io.hotfleet.planner.problem.ProblemKind;
import io.hotfleet.planner.problem.Problems;
import io.hotfleet.planner.progress.RolloutActions;
import io.hotfleet.planner.registry.MachineConversions;
import io.hotfleet.planner.registry.Membership;
import io.hotfleet.planner.rollout.ActionRefused;
import io.hotfleet.planner.rollout.MachineRequest.Scope;
import io.hotfleet.planner.rollout.MonthDecision.MonthAction;
import io.hotfleet.planner.rollout.Remark;
import io.hotfleet.planner.rollout.Rollout;
import io.hotfleet.planner.rollout.RolloutId;
import io.hotfleet.planner.topology.RegisteredMachine;
import io.hotfleet.planner.wait.WaitCode;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.YearMonth;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// After each event of the histories of [RolloutModelTest], every offered action is tried on a copy of the fleet.
@Tag("seeds")
@Tag("thorough")
class ActionModelTest {
    private static final int SEEDS = Seeds.count(50);
    private static final Remark REMARK = new Remark("operator", null);

    /// The waits that only an operator ends, according to the manual.
    private static final Set<String> AWAIT_OPERATOR =
            Set.of("UNHEALTHY", "SUSPECTED_UPDATE", "APPROVAL", "PILOT_MISSING", "FLEET_PAUSED", "HOLD", "BLOCKED");

    private static final Set<ActionKind> ACCEPT_HARM =
            EnumSet.of(ActionKind.RESUME, ActionKind.ACCEPT, ActionKind.DISMISS);

    /// An action is tried again only after its rollout or its problem has changed.
    private final Set<List<Object>> seen = new HashSet<>();

    private final Set<ActionKind> tried = EnumSet.noneOf(ActionKind.class);

    @Test
    void eachOfferedActionSucceedsAndEveryWaitForAPersonHasAWayOut() {
        int first = Integer.getInteger("from", 0);
        for (int seed = first; seed < first + SEEDS; seed++) {
            seen.clear();
            History history = History.of(seed);
            History.Run run = history.run(MemoryFleetUnderTest::new, world -> {
                InMemoryLiveFleet fleet = copyOf(((MemoryFleetUnderTest) world.fleet).fleet());
                checkActionsSucceed(fleet);
                fleet.settle();
                Problems.of(fleet.context()).forEach(problem -> problem.actions().stream()
                        .filter(action -> seen.add(List.of(problem.key(), action)))
                        .forEach(action -> checkEffect(fleet, problem, action)));
                checkWaysOut(fleet);
            });
            if (run.failure() != null) {
                throw history.error(run);
            }
        }
        assertThat(tried).contains(ActionKind.UNDO, ActionKind.UNDO_CUMULATIVE, ActionKind.RESUME, ActionKind.APPROVE);
    }

    private void checkActionsSucceed(InMemoryLiveFleet fleet) {
        List<Rollout> all = fleet.rollouts();
        for (Rollout rollout : all) {
            List<String> machine = fleet.model()
                    .topology()
                    .machines()
                    .filter(member -> member.product().equals(rollout.key().product()))
                    .map(Member::name)
                    .limit(1)
                    .toList();
            RolloutActions.of(fleet.context(), rollout, all).available().stream()
                    .filter(action -> seen.add(List.of(
                            action, rollout.version(), fleet.model().plan().blocks())))
                    .forEach(action -> after(fleet, action, machine));
        }
        for (Problem problem : Problems.of(fleet.context())) {
            problem.actions().stream()
                    .filter(action -> seen.add(List.of(action, problem.key(), problem.names())))
                    .forEach(action -> after(fleet, action, problem.names()));
        }
    }

    /// If the problem lists no machines, the operator names those that its cause mentions.
    private static List<String> namesFor(InMemoryLiveFleet fleet, Problem problem, Action action) {
        if (!problem.names().isEmpty()
                || !Set.of(ActionKind.SKIP, ActionKind.OFFER).contains(action.kind())) {
            return problem.names();
        }
        String product = fleet.steer(new RolloutId(action.names().get("rollout")), REMARK)
                .before()
                .key()
                .product();
        return fleet.model()
                .topology()
                .machines()
                .filter(member -> member.product().equals(product))
                .map(Member::name)
                .filter(problem.cause()::mentions)
                .toList();
    }

    private void checkEffect(InMemoryLiveFleet fleet, Problem problem, Action action) {
        InMemoryLiveFleet copy = after(fleet, action, namesFor(fleet, problem, action));
        boolean leavesFleet = action.kind() == ActionKind.IMPORT_RELEASES
                || action.view("lab").method().equals("GET")
                || action.kind() == ActionKind.RECORD_CLAIMS;
        check(
                leavesFleet || !state(copy).equals(state(copyOf(fleet))),
                "a problem's action changes something",
                problem,
                action);
    }

    private static List<Object> state(InMemoryLiveFleet fleet) {
        return List.of(
                fleet.rollouts(),
                fleet.model().plan().blocks(),
                fleet.model().topology().units().toList(),
                fleet.model().topology().claims(),
                fleet.model().topology().dependencies().serviceMap().services(),
                fleet.model()
                        .topology()
                        .machines()
                        .map(member -> fleet.node(member.number()))
                        .toList(),
                fleet.context().state().restraints().restraints(List.of(0)).get());
    }

    private void checkWaysOut(InMemoryLiveFleet fleet) {
        List<Problem> problems = Problems.of(fleet.context());
        for (Rollout rollout : fleet.rollouts()) {
            String state = rollout.state().name().name();
            boolean waits = state.equals("STOPPED")
                    || state.equals("PAUSED")
                    || (state.equals("HELD")
                            && rollout.waiting() != null
                            && AWAIT_OPERATOR.contains(rollout.waiting().code().name()));
            check(
                    !waits
                            || problems.stream()
                                    .filter(problem -> rollout.key().id().equals(problem.rollout())
                                            || isAwaitedApproval(rollout, problem)
                                            || problem.kind() == ProblemKind.RESTORED)
                                    .anyMatch(problem -> !problem.actions().isEmpty()),
                    "a rollout that waits for a person offers an action",
                    rollout.key(),
                    state,
                    rollout.waiting());
        }
        for (Problem problem : problems) {
            boolean isHarm = Set.of(ProblemKind.STOP_ERROR, ProblemKind.REMOVAL, ProblemKind.STOPPED)
                    .contains(problem.kind());
            boolean canSpread = problem.suspects().stream()
                    .anyMatch(kb -> !fleet.model().plan().blocks().has(kb));
            if (isHarm && canSpread) {
                check(
                        !problem.actions().isEmpty()
                                && !ACCEPT_HARM.contains(
                                        problem.actions().getFirst().kind()),
                        "the first advice after harm limits it",
                        problem);
            }
            checkLastActionEnds(fleet, problem);
        }
    }

    /// A unit shows one reason in all its rollouts, which may be the missing approval of another month or product.
    private static boolean isAwaitedApproval(Rollout rollout, Problem problem) {
        return problem.kind() == ProblemKind.APPROVAL
                && rollout.waiting() != null
                && rollout.waiting().code() == WaitCode.APPROVAL
                && rollout.waiting().message().mentions(problem.rollout().value());
    }

    /// The last action is the one that lets the rollout go on.
    private void checkLastActionEnds(InMemoryLiveFleet fleet, Problem problem) {
        Set<ProblemKind> standstills =
                Set.of(ProblemKind.STOPPED, ProblemKind.PAUSED, ProblemKind.APPROVAL, ProblemKind.RESTORED);
        if (standstills.contains(problem.kind()) || problem.id().equals("SUSPECTED_UPDATE")) {
            check(!problem.actions().isEmpty(), "a standstill offers an action", problem);
            InMemoryLiveFleet copy = after(fleet, problem.actions().getLast(), problem.names());
            if (problem.actions().getLast().kind() == ActionKind.UNDO_NOW) {
                // A request takes effect in the next round.
                copy.settle();
            }
            check(
                    Problems.of(copy.context()).stream()
                            .noneMatch(later -> later.key().equals(problem.key())),
                    "the last action ends a standstill",
                    problem);
        }
    }

    private InMemoryLiveFleet after(InMemoryLiveFleet fleet, Action action, List<String> machines) {
        InMemoryLiveFleet copy = copyOf(fleet);
        try {
            perform(copy, action, machines);
        } catch (ActionRefused refused) {
            throw new Violation("an offered action succeeds", action + ": " + refused.getMessage());
        }
        tried.add(action.kind());
        return copy;
    }

    private static InMemoryLiveFleet copyOf(InMemoryLiveFleet fleet) {
        return StateCopy.editable(fleet, fleet.context());
    }

    /// Makes the call that the action's REST operation makes.
    private static void perform(InMemoryLiveFleet fleet, Action action, List<String> machines) {
        String rollout = action.names().get("rollout");
        String kb = action.names().get("kb");
        Steering steering = rollout == null ? null : fleet.steer(new RolloutId(rollout), REMARK);
        switch (action.kind()) {
            case UNDO ->
                check(
                        steering.undo()
                                .undoneKb(fleet.model().plan())
                                .orElseThrow()
                                .equals(kb),
                        "an undo removes the update that it names",
                        action);
            case UNDO_CUMULATIVE -> steering.undo(kb);
            case UNDO_NOW -> request(fleet, RequestAction.UNDO, List.of("*"), rollout);
            case FINISH_RESTART -> request(fleet, RequestAction.UPDATE, machines, null);
            case RESTART_MACHINES -> request(fleet, RequestAction.RESTART, machines, null);
            case BLOCK -> fleet.block(kb, new Blocks.Block("operator", "suspected"));
            case PAUSE_MONTH -> month(fleet, action).decide(MonthAction.PAUSE);
            case APPROVE_MONTH -> month(fleet, action).decide(MonthAction.APPROVE);
            case INSTALL_CUMULATIVE -> new CumulativeSteering(steering).choose(List.of(), null);
            case IMPORT_RELEASES -> {}
            case APPROVE -> fleet.approve(new RolloutId(rollout));
            case PAUSE -> steering.pause();
            case ABORT -> steering.abort();
            case EXPEDITE -> steering.expedite(new Urgency(0, 0, false));
            case CANCEL_EXPEDITE -> steering.cancelExpedite();
            case DISMISS -> steering.dismiss(action.names().get("finding"));
            case ACCEPT -> steering.accept(List.of());
            case RELEASE_HOSTS -> steering.accept(machines);
            case SKIP -> steering.skip(machines);
            case OFFER -> steering.offer(machines);
            case RESUME, RESTART -> steering.resume();
            case CHANGE_MACHINE_WINDOW, CHANGE_CLUSTER_WINDOW -> changeWindow(fleet, action);
            case RECORD_CLAIMS -> recordClaims(fleet, machines);
            case DISMISS_CLAIMS -> new MachineConversions(fleet).dismiss(machines);
            case DECLINE_GROUP -> removeGroup(fleet, action.names().get("group"));
            case RESUME_FLEET -> new Holds(fleet).resume(false);
            default ->
                check(
                        action.view("lab").method().equals("GET"),
                        "this test knows each action that changes something",
                        action);
        }
    }

    private static void changeWindow(InMemoryLiveFleet fleet, Action action) {
        String unit = action.names().get("unit");
        MaintenanceWindow window = Window.parse(URLDecoder.decode(action.names().get("window"), StandardCharsets.UTF_8))
                .resolve();
        Membership members = new Membership(
                fleet.model().plan(), fleet.members().extent(), fleet.members().clusters(List.of(unit)));
        if (action.kind() == ActionKind.CHANGE_CLUSTER_WINDOW) {
            members.change(members.cluster(unit).with(window));
        } else {
            RegisteredMachine machine = fleet.members().roster().machines.get(unit);
            members.change(machine.with(machine.roles(), window.text(), machine.source()));
        }
        members.save(fleet.members(), fleet.holds());
    }

    private static void removeGroup(InMemoryLiveFleet fleet, String group) {
        Membership members = new Membership(
                fleet.model().plan(), fleet.members().extent(), fleet.members().clusters(List.of()));
        members.removeGroup(group);
        members.save(fleet.members(), fleet.holds());
    }

    private static MonthSteering month(InMemoryLiveFleet fleet, Action action) {
        return new MonthSteering(
                fleet.context(),
                new Approvals(fleet),
                YearMonth.parse(action.names().get("month")),
                REMARK);
    }

    private static void request(InMemoryLiveFleet fleet, RequestAction action, List<String> targets, String rollout) {
        new MachineRequests(fleet.context()).submit("offered", new Scope(action, targets, rollout), 240, null, REMARK);
    }

    /// A machine with an open command is refused until that has ended.
    private static void recordClaims(InMemoryLiveFleet fleet, List<String> machines) {
        try {
            new MachineConversions(fleet)
                    .record(
                            machines,
                            "disk",
                            Window.parse("saturday 22:00 6h UTC").resolve());
        } catch (ActionRefused refused) {
            if (refused.why() != ActionRefused.Why.MACHINE_BUSY) {
                throw refused;
            }
        }
    }
}
