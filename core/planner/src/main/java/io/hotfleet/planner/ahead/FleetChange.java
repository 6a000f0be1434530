package io.hotfleet.planner.ahead;

import io.hotfleet.domain.apply.ChangeWords;
import io.hotfleet.domain.fleet.ActionKind;
import io.hotfleet.domain.message.ChangeText;
import io.hotfleet.domain.message.CommonText;
import io.hotfleet.domain.message.EmergencyText;
import io.hotfleet.domain.message.ExposureText;
import io.hotfleet.domain.message.Message;
import io.hotfleet.planner.action.Approvals;
import io.hotfleet.planner.action.CumulativeSteering;
import io.hotfleet.planner.action.FixSteering;
import io.hotfleet.planner.action.Holds;
import io.hotfleet.planner.action.MonthSteering;
import io.hotfleet.planner.action.RolloutAction;
import io.hotfleet.planner.action.Steering;
import io.hotfleet.planner.action.Urgency;
import io.hotfleet.planner.memory.InMemoryLiveFleet;
import io.hotfleet.planner.restart.FleetHold;
import io.hotfleet.planner.rollout.MonthDecision;
import io.hotfleet.planner.rollout.Remark;
import io.hotfleet.planner.rollout.Rollout;
import io.hotfleet.planner.rollout.RolloutId;
import io.hotfleet.planner.rollout.RolloutState;
import io.hotfleet.planner.state.LiveContext;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// A change that a [ChangeTrial] makes in a copy of a fleet, with the same code that makes it in the fleet itself.
public sealed interface FleetChange {
    Remark REMARK = new Remark("preview", null);

    /// Returns the risks that a comparison of the policy and the members does not show.
    List<Message> applyTo(InMemoryLiveFleet copy);

    /// Its actions on single rollouts, in their order.
    default List<Steer> steps() {
        return List.of();
    }

    /// A change of the policy or the members.
    record Edit(Consumer<InMemoryLiveFleet> work) implements FleetChange {
        @Override
        public List<Message> applyTo(InMemoryLiveFleet copy) {
            work.accept(copy);
            return List.of();
        }
    }

    /// See [Holds#resume].
    record ResumeFleet(boolean trustBackup) implements FleetChange {
        @Override
        public List<Message> applyTo(InMemoryLiveFleet copy) {
            List<String> missing = copy.holds().all().stream()
                    .filter(hold -> trustBackup && hold.hold().equals(FleetHold.RESTORE))
                    .map(FleetHold::cluster)
                    .toList();
            new Holds(copy).resume(trustBackup);
            if (missing.isEmpty()) {
                return List.of();
            }
            // A copy has only the holds that the missing machines cause.
            copy.lift(FleetHold.RESTORE);
            return List.of(unprotected(ChangeText.RISK_BACKUP_TRUSTED.of(ChangeWords.names(missing))));
        }
    }

    /// Several actions that a client makes one after the other, as one decision.
    record Sequence(List<FleetChange> changes) implements FleetChange {
        @Override
        public List<Steer> steps() {
            return changes.stream().flatMap(one -> one.steps().stream()).toList();
        }

        @Override
        public List<Message> applyTo(InMemoryLiveFleet copy) {
            Set<Message> risks = new LinkedHashSet<>();
            for (FleetChange change : changes) {
                if (change instanceof EndPause end && end.applies(copy)) {
                    risks.removeIf(risk -> risk.is(ExposureText.CUMULATIVE_HALTED));
                }
                risks.addAll(change.applyTo(copy));
            }
            return List.copyOf(risks);
        }
    }

    /// Resumes a rollout only if it is paused, as the cumulative update of an undone month may be when it begins.
    record EndPause(RolloutId rollout) implements FleetChange {
        private boolean applies(InMemoryLiveFleet copy) {
            return copy.steer(rollout, REMARK).before().state() instanceof RolloutState.Paused;
        }

        @Override
        public List<Message> applyTo(InMemoryLiveFleet copy) {
            return applies(copy)
                    ? new Steer(rollout, new RolloutAction.Plain(ActionKind.RESUME)).applyTo(copy)
                    : List.of();
        }
    }

    record Steer(RolloutId rollout, RolloutAction action) implements FleetChange {
        @Override
        public List<Steer> steps() {
            return List.of(this);
        }

        @Override
        public List<Message> applyTo(InMemoryLiveFleet copy) {
            Steering steering = copy.steer(rollout, REMARK);
            if (action.kind() == ActionKind.RESUME) {
                return accepting(MonthSteering.resume(steering).stream().flatMap(List::stream));
            }
            if (action instanceof RolloutAction.Cumulative chosen) {
                return cumulative(steering, chosen);
            }
            Rollout now = action.applyTo(steering);
            return switch (action) {
                case Urgency urgency ->
                    Stream.concat(urgency.freeze(copy.context()).stream(), risksOf(urgency))
                            .toList();
                case RolloutAction.Undo undo ->
                    Stream.concat(
                                    now.undoneKb(copy.model().plan()).stream().map(ChangeText.RISK_FIXES_REMOVED::of),
                                    Stream.of(EmergencyText.RISK_PASSES_FREEZE.of())
                                            .filter(unused -> undo.passFreeze()))
                            .map(FleetChange::unprotected)
                            .toList();
                default -> List.of();
            };
        }
    }

    record ResumeMonth(YearMonth month) implements FleetChange {
        @Override
        public List<Message> applyTo(InMemoryLiveFleet copy) {
            MonthDecision decision = new MonthSteering(copy.context(), new Approvals(copy), month, REMARK)
                    .decide(MonthDecision.MonthAction.RESUME);
            return accepting(decision.parts().stream()
                    .flatMap(part -> part.accepts().stream())
                    .map(MonthDecision.MonthNote::message));
        }
    }

    /// See [FixSteering#expedite].
    record ExpediteFix(String fix, Urgency urgency) implements FleetChange {
        @Override
        public List<Message> applyTo(InMemoryLiveFleet copy) {
            FixSteering.FixDecision decision = new FixSteering(copy.context(), fix, REMARK).expedite(urgency);
            List<Message> risks = new ArrayList<>();
            decision.notes().forEach(note -> risks.add(note.words()));
            if (!decision.rollouts().isEmpty()) {
                risks.add(EmergencyText.FIX_ROLLOUTS.of(String.join(", ", decision.rollouts())));
                risksOf(urgency).forEach(risks::add);
            }
            return risks;
        }
    }

    private static List<Message> cumulative(Steering steering, RolloutAction.Cumulative chosen) {
        CumulativeSteering.CumulativePreview preview = new CumulativeSteering(steering).preview(chosen.machines());
        List<Message> risks = new ArrayList<>();
        preview.consequences().forEach(one -> risks.add(one.words()));
        Rollout installing = chosen.applyTo(steering);
        if (installing.state().halted()) {
            risks.add(ExposureText.CUMULATIVE_HALTED.of(preview.kb()));
        }
        LiveContext in = steering.in();
        // No unit has the number 0, so this reads only what concerns the whole fleet.
        in.state()
                .restraints()
                .restraints(List.of(0))
                .get()
                .missingApproval(installing.offer(in.plan()).orElseThrow(), in.policy())
                .ifPresent(unused -> risks.add(ExposureText.CUMULATIVE_UNAPPROVED.of(preview.kb())));
        return risks;
    }

    private static Stream<Message> risksOf(Urgency urgency) {
        return urgency.risks().stream().map(FleetChange::unprotected);
    }

    private static List<Message> accepting(Stream<Message> objections) {
        return objections
                .map(one -> CommonText.EXPLAINED.of(ChangeText.RISK_ACCEPTED.of(), one))
                .toList();
    }

    private static Message unprotected(Message what) {
        return CommonText.EXPLAINED.of(ChangeText.NOTE_PROTECTION_REMOVED.of(), what);
    }
}
