package io.hotfleet.planner.model;

import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.PolicySetting;
import io.hotfleet.domain.fleet.UpdateStep;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.machine.NodeReport;
import io.hotfleet.planner.machine.StepAnswer.Result;
import io.hotfleet.planner.model.StepRoutes.Item;
import io.hotfleet.planner.policy.FleetDefinition;
import io.hotfleet.planner.registry.FleetDeclaration;
import io.hotfleet.planner.state.LiveContext;
import io.hotfleet.planner.step.StepItems.Phase;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/// Gives the fleet of any history three steps, and plays their scripts after each round. While faults last, a script
/// may fail, not be ready, answer late or never, or be dead for hours. In some histories, none ever answers for an
/// undo.
///
/// It stands between the history and its store, so the history's own oracles judge each command when it is delivered.
/// The [StepOracle] adds the rules of steps.
final class StepScripts implements InvocationHandler {
    private static final int ROUNDS_MAX = 200;
    private static final int DEAD_MINUTES = 180;

    private final long seed;
    private final List<UpdateStep> steps;
    private final boolean ignoresUndos;
    private final FleetUnderTest.Factory store;
    private final Coverage coverage;
    private final List<Reply> replies = new ArrayList<>();
    private final Set<Item> begun = new HashSet<>();
    private FleetUnderTest fleet;
    private StepOracle oracle;
    private boolean hasFaults;
    private Consumer<String> troubled = machine -> {};

    private record Reply(Item item, Result result, long at) {}

    StepScripts(long seed, FleetUnderTest.Factory store, Coverage coverage) {
        Dice dice = new Dice(7 * seed + 3);
        this.seed = seed;
        this.store = store;
        this.coverage = coverage;
        this.ignoresUndos = dice.oneIn(2);
        this.steps = List.of(
                new UpdateStep("backup", null, 1, 0, null),
                new UpdateStep("snapshot", null, dice.of(1, 2), dice.of(0, 90, 2 * World.DAY), null),
                new UpdateStep("downtime", null, 1, 0, UpdateStep.IfUnanswered.CONTINUE));
    }

    FleetUnderTest create(FleetDefinition definition, List<Release> releases, Instant start) {
        fleet = store.create(definition.with(withSteps(definition.policy())), releases, start);
        oracle = new StepOracle(fleet, steps, coverage);
        return (FleetUnderTest)
                Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {FleetUnderTest.class}, this);
    }

    /// @param troubled gets each machine that a fault may delay
    void beginFaults(Consumer<String> troubled) {
        this.troubled = troubled;
        hasFaults = true;
    }

    void endFaults() {
        hasFaults = false;
    }

    /// Call it after the history.
    void checkEnd() {
        endFaults();
        round();
        fleet.move(Duration.ofMinutes(steps.get(1).keepMinutes() + 60));
        while (work()) {
            // Each answer may let the next "afterwards" through.
        }
        oracle.checkNothingIsOwed();
    }

    @Override
    public Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
        switch (method.getName()) {
            case "round" -> {
                return round();
            }
            case "nextStepDeadline" -> {
                // While faults last, the leader may also be late.
                return hasFaults ? Minutes.NEVER : oracle.nextDeadline();
            }
            case "setPolicy" -> arguments[0] = withSteps((Policy) arguments[0]);
            case "apply" -> makeWayFor((FleetDeclaration) arguments[0]);
            case "report" -> oracle.reporting((NodeReport) arguments[0]);
            default -> {}
        }
        try {
            return method.invoke(fleet, arguments);
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
    }

    /// A file is refused if it chooses another installer while the fleet has steps that were set elsewhere.
    private void makeWayFor(FleetDeclaration file) {
        if (file.policy().installer() == Policy.Installer.EXTERNAL) {
            fleet.setPolicy(fleet.with(LiveContext::policy).with(PolicySetting.STEPS, null));
        }
    }

    private Policy withSteps(Policy policy) {
        return policy.with(PolicySetting.STEPS, policy.installer() == Policy.Installer.EXTERNAL ? null : steps);
    }

    private int round() {
        int missed = 0;
        int rounds = 0;
        do {
            Violation.check(++rounds <= ROUNDS_MAX, "scripts and rounds come to rest within a minute");
            missed += fleet.round();
            oracle.afterRound();
        } while (work());
        if (hasFaults) {
            oracle.withheldMachines().forEach(troubled);
        }
        return missed;
    }

    /// Returns whether any script has answered.
    private boolean work() {
        long now = fleet.with(LiveContext::minute);
        for (UpdateStep step : steps) {
            boolean isDead = hasFaults && dice(step.name(), now / DEAD_MINUTES).oneIn(8);
            for (Item item : isDead || !oracle.mayBeFetched(step)
                    ? List.<Item>of()
                    : fleet.steps().fetch(step.name(), 100)) {
                oracle.fetched(item);
                if (begun.add(item)) {
                    begin(item, now);
                }
            }
        }
        List<Reply> due = replies.stream().filter(reply -> reply.at() <= now).toList();
        replies.removeAll(due);
        due.forEach(this::send);
        return !due.isEmpty();
    }

    private void begin(Item item, long now) {
        Dice dice = dice(item.step() + item.machine() + item.phase(), now);
        boolean isBefore = item.phase() == Phase.BEFORE;
        if (isBefore && item.removes() && ignoresUndos) {
            return;
        }
        if (!hasFaults || !dice.oneIn(4)) {
            replies.add(new Reply(item, Result.DONE, now));
            return;
        }
        troubled.accept(item.machine());
        switch (dice.below(isBefore ? 5 : 2)) {
            case 0 -> replies.add(new Reply(item, Result.FAILED, now));
            case 1 -> replies.add(new Reply(item, Result.NOT_YET, now));
            case 2 -> replies.add(new Reply(item, Result.DONE, now + dice.of(1, 4, 12, 30, 200)));
            case 3 -> {
                oracle.skipped(item);
                fleet.steps().skip(item.machine(), item.step(), Phase.BEFORE);
                replies.add(new Reply(item, Result.FAILED, now));
            }
            default -> {}
        }
    }

    private void send(Reply reply) {
        fleet.steps().answer(reply.item(), reply.result(), reply.item().id());
        oracle.answered(reply.item(), reply.result());
        if (reply.item().phase() == Phase.AFTERWARDS) {
            // It is offered again if it was not done, or after a late "before".
            begun.remove(reply.item());
        }
    }

    private Dice dice(String subject, long time) {
        return new Dice(31 * (31 * seed + subject.hashCode()) + time);
    }
}
