package io.hotfleet.planner.progress;

import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.fleet.Action;
import io.hotfleet.domain.fleet.ActionKind;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.message.RolloutReason;
import io.hotfleet.planner.policy.FleetPlan;
import io.hotfleet.planner.rollout.Rollout;
import io.hotfleet.planner.rollout.RolloutProgress;
import io.hotfleet.planner.rollout.RolloutState;
import io.hotfleet.planner.rollout.Waiting;
import io.hotfleet.planner.state.LiveView;
import io.hotfleet.planner.wait.WaitCode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Decides which updates of a rollout are suspected, and what an operator can do about it now.
/// Clients display the result, and have no table of their own.
///
/// @param all the fleet's rollouts
@NullMarked
public record RolloutActions(Rollout rollout, RolloutProgress progress, FleetPlan plan, List<Rollout> all) {
    /// With the counts that the last round has stored.
    public static RolloutActions of(LiveView in, Rollout rollout, List<Rollout> all) {
        RolloutProgress kept = in.state().rollouts().kept(rollout.key().id()).orElse(RolloutProgress.NONE);
        return new RolloutActions(rollout, kept, in.plan(), all);
    }

    /// The KBs with which machines are failing or unhealthy, or that have open findings.
    public List<String> suspects() {
        Stream<String> withFindings = updates().filter(kb -> rollout.findings().open().stream()
                .anyMatch(finding -> finding.message().mentions(kb)));
        return Stream.concat(progress.suspects().stream(), withFindings)
                .distinct()
                .toList();
    }

    public List<Action> available() {
        return Stream.of(onUpdates(), onRollout(), onMachines())
                .flatMap(List::stream)
                .sorted(Comparator.comparing(Action::kind))
                .toList();
    }

    public List<Action> decisions() {
        return available().stream().filter(Action::decides).toList();
    }

    /// Its expedite, unless the rollout is held for something that no expedite passes.
    public List<Action> usefulExpedite() {
        boolean isStuck = rollout.state() instanceof RolloutState.Held
                && rollout.waiting() != null
                && rollout.waiting().code().has(WaitCode.Trait.HOLDS_EXPEDITE);
        return isStuck ? List.of() : only(ActionKind.EXPEDITE);
    }

    /// Those of some kinds that are available.
    public List<Action> only(ActionKind... kinds) {
        return available().stream()
                .filter(action -> List.of(kinds).contains(action.kind()))
                .toList();
    }

    public Action action(ActionKind kind) {
        return kind.with("rollout", rollout.key().id().value())
                .with("month", rollout.key().month());
    }

    /// The other products' rollouts for its month that have neither ended nor halted.
    public List<Rollout> siblings() {
        return ofOtherProducts()
                .filter(other -> rollout.key().kb() == null && other.key().kb() == null)
                .filter(other -> other.key().month().equals(rollout.key().month()) && proceeds(other.state()))
                .toList();
    }

    /// An undo restarts machines, so failed installations alone do not make it a decision.
    private List<Action> onUpdates() {
        List<Action> found = new ArrayList<>();
        List<String> suspects = suspects();
        boolean stopped = rollout.state() instanceof RolloutState.Stopped;
        boolean isCauseOpen = stopped && suspects.stream().allMatch(this::isRemoved);
        for (String kb : Stream.concat(suspects.stream(), updates()).distinct().toList()) {
            boolean suspected = suspects.contains(kb);
            Optional<Action> undo = undo(kb).map(action -> action.deciding(suspected && hasHarm()));
            undo.ifPresent(found::add);
            if (!plan.blocks().has(kb)) {
                boolean decides = suspected ? hasHarm() || stopped || rollout.awaitsRetries() : isCauseOpen;
                found.add(action(ActionKind.BLOCK)
                        .with("kb", kb)
                        .deciding(decides && undo.filter(Action::decides).isEmpty()));
            }
        }
        boolean installsItself = plan.definition().policy().installer() != Policy.Installer.EXTERNAL;
        if (rollout.removes(plan) && rollout.state() instanceof RolloutState.Undoing && installsItself) {
            rollout.undoneKb(plan).ifPresent(kb -> found.add(onUpdate(ActionKind.UNDO_NOW, kb)));
        }
        return found;
    }

    private Optional<Action> undo(String kb) {
        if (isRemoved(kb) || updates().noneMatch(kb::equals)) {
            return Optional.empty();
        }
        return plan.isCumulative(rollout.key().product(), kb)
                ? Optional.of(onUpdate(ActionKind.UNDO_CUMULATIVE, kb))
                : rollout.hotpatch(plan).map(hotpatch -> onUpdate(ActionKind.UNDO, hotpatch));
    }

    /// The command takes a KB alone only if no other product has the same one.
    private Action onUpdate(ActionKind kind, String kb) {
        String product = rollout.key().product();
        String update = kb;
        if (ofOtherProducts().flatMap(other -> other.offer(plan).stream()).anyMatch(offer -> offer.has(kb))) {
            update = plan.isCumulative(product, kb)
                    ? kb + " --product " + product
                    : rollout.key().id().value();
        }
        return action(kind).with("kb", kb).with("update", update);
    }

    private List<Action> onRollout() {
        List<Action> found = new ArrayList<>();
        RolloutState state = rollout.state();
        if (isResumable()) {
            found.add(action(ActionKind.RESUME));
        }
        if (state instanceof RolloutState.Stopped
                && siblings().stream().anyMatch(other -> other.clearance().suspicion() == null)) {
            found.add(action(ActionKind.PAUSE_MONTH));
        }
        if (state.wasUndone()
                && rollout.undoneKb(plan).filter(plan.blocks()::has).isEmpty()) {
            found.add(action(ActionKind.RESTART));
        }
        if (proceeds(state)) {
            found.add(action(ActionKind.PAUSE).deciding(false));
            found.add(action(ActionKind.EXPEDITE).deciding(false));
            if (waitsForOwnApproval()) {
                found.add(action(ActionKind.APPROVE));
            }
        }
        if (!state.ended()) {
            found.add(action(ActionKind.ABORT).deciding(false));
            if (rollout.rings().expedites() != null && !state.undoes()) {
                found.add(action(ActionKind.CANCEL_EXPEDITE).deciding(false));
            }
        }
        return found;
    }

    /// A resume already accepts the machines and findings for which a rollout is held or stopped.
    private List<Action> onMachines() {
        List<Action> found = new ArrayList<>();
        RolloutState state = rollout.state();
        boolean needsOwnDecision =
                !state.undoes() && !(state instanceof RolloutState.Stopped) && !rollout.failedHealthCheck();
        boolean hasHarmed = hasUnhealthy() || !rollout.clearance().harmed().isEmpty();
        if (!state.ended() || hasHarmed) {
            boolean awaited = hasHarmed || waitsFor(WaitCode.PILOT_MISSING) || waitsForOwnPeer();
            found.add(action(ActionKind.ACCEPT).deciding(needsOwnDecision && awaited));
        }
        if (needsOwnDecision) {
            rollout.findings().open().stream()
                    .limit(1)
                    .forEach(finding -> found.add(action(ActionKind.DISMISS).with("finding", finding.id())));
        }
        if (!state.undoes() && !state.ended()) {
            found.add(action(ActionKind.SKIP).deciding(false));
        }
        if (!state.undoes() && total().failed() + total().skipped() + total().superseded() > 0) {
            found.add(action(ActionKind.OFFER).deciding(false));
        }
        return found;
    }

    private boolean waitsForOwnApproval() {
        Waiting waiting = rollout.waiting();
        return waiting != null
                && waiting.code() == WaitCode.APPROVAL
                && !RolloutReason.isOtherApproval(
                        waiting.message(), rollout.key().id().value());
    }

    /// A harmed machine of another product or month has to be accepted in that rollout.
    private boolean waitsForOwnPeer() {
        Waiting waiting = rollout.waiting();
        return waiting != null
                && waiting.code() == WaitCode.UNHEALTHY_PEER
                && waiting.named(all).orElse(rollout).key().equals(rollout.key());
    }

    private boolean isResumable() {
        RolloutState state = rollout.state();
        return state instanceof RolloutState.Paused
                || state instanceof RolloutState.Stopped
                || (proceeds(state)
                        && (rollout.failedHealthCheck() || rollout.awaitsRetries() || rollout.showsSuspicion()));
    }

    private boolean hasHarm() {
        return hasUnhealthy() || !rollout.findings().open().isEmpty();
    }

    private boolean hasUnhealthy() {
        return total().unhealthy() > total().accepted();
    }

    private boolean isRemoved(String kb) {
        return plan.removes(rollout.key().product(), kb);
    }

    private boolean waitsFor(WaitCode code) {
        return rollout.waiting() != null && rollout.waiting().code() == code;
    }

    private RolloutProgress.Ring total() {
        return progress.total();
    }

    private Stream<String> updates() {
        return rollout.releases(plan).stream().map(Release::kb);
    }

    private Stream<Rollout> ofOtherProducts() {
        return all.stream()
                .filter(other -> !other.key().product().equals(rollout.key().product()));
    }

    private static boolean proceeds(RolloutState state) {
        return !state.ended() && !state.halted();
    }
}
