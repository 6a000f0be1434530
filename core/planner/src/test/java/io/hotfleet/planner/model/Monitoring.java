package io.hotfleet.planner.model;

import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.PolicySetting;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.action.HealthVerdicts;
import io.hotfleet.planner.action.Steering;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.rollout.Findings;
import io.hotfleet.planner.rollout.Remark;
import io.hotfleet.planner.rollout.RolloutId;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Health verdicts in a history, and the rules about them. The [HarmOracle] knows nothing of findings when it
/// checks an undo, so it fails if one starts an undo.
final class Monitoring {
    private static final int PATIENCE_MINUTES = 15;

    private final World world;

    // Ids of rollouts, each of which has at most one finding.
    private final Set<String> found = new HashSet<>();
    private final Set<String> dismissed = new HashSet<>();
    private final Set<String> stopped = new HashSet<>();

    private long verdictDue = Minutes.NEVER;

    Monitoring(World world) {
        this.world = world;
    }

    void happen(Dice dice) {
        if (!world.policy.holdsOnFindings() && dice.oneIn(2)) {
            new Operator(world).setPolicy(world.policy.with(PolicySetting.HEALTH_FINDINGS, Policy.HealthFindings.HOLD));
        }
        String rollout = dice.pick(world.rollouts()).key().id().value();
        switch (dice.below(12)) {
            case 0, 1 ->
                judge(
                        rollout,
                        List.of(new Findings.Item(
                                "finding", dice.oneIn(3), Message.english("A service has stopped."))));
            case 2, 3, 4 -> judge(rollout, List.of());
            case 5 -> arrive(dice.oneIn(2));
            case 6 -> {
                if (found.contains(rollout)) {
                    dismiss(rollout);
                }
            }
            default -> {}
        }
    }

    /// The verdicts catch up, and the operator dismisses what they have found.
    void end() {
        if (verdictDue < Minutes.NEVER) {
            judge(world.rollouts().getFirst().key().id().value(), List.of());
        }
        found.stream().sorted().forEach(this::dismiss);
    }

    boolean mayHold(String rollout) {
        return world.policy.holdsOnFindings() && found.contains(rollout) && !dismissed.contains(rollout);
    }

    /// A stop outlasts its finding, until the rollout is resumed.
    boolean mayHaveStopped(String rollout) {
        return stopped.contains(rollout);
    }

    void resumed(String rollout) {
        stopped.remove(rollout);
    }

    boolean holds(String rollout) {
        return mayHold(rollout) && !world.resumed.contains(rollout);
    }

    void checkSpread(Machine machine, Update update) {
        Violation.check(!holds(update.rollout), "an update with a finding does not spread", machine, update);
    }

    void checkIssued(Machine machine, Command command) {
        Violation.check(
                command.action() != Command.Action.INSTALL || !world.policy.holdsOnFindings() || world.now < verdictDue,
                "no installation begins while a verdict is overdue",
                machine);
    }

    private void arrive(boolean urgent) {
        world.log(urgent ? "urgent signals arrive" : "signals arrive");
        verdictDue = Math.min(verdictDue, world.now + (urgent ? 0 : PATIENCE_MINUTES));
        world.fleet.with(in -> {
            new HealthVerdicts(in).signalsArrived(urgent);
            return in;
        });
    }

    private void judge(String rollout, List<Findings.Item> items) {
        world.log("the verdict on", rollout, "has", items);
        verdictDue = Minutes.NEVER;
        if (items.isEmpty()) {
            found.remove(rollout);
        } else {
            found.add(rollout);
        }
        if (items.stream().anyMatch(Findings.Item::stops)) {
            stopped.add(rollout);
        }
        world.fleet.with(in -> {
            new HealthVerdicts(in).judged(in.state().backlog().arrivals());
            return new HealthVerdicts(in).setFindings(new RolloutId(rollout), items);
        });
    }

    private void dismiss(String rollout) {
        world.log("dismiss the finding of", rollout);
        dismissed.add(rollout);
        world.fleet.with(
                in -> Steering.of(in, new RolloutId(rollout), Remark.NONE).dismiss("finding"));
    }
}
