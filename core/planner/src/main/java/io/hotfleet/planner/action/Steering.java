package io.hotfleet.planner.action;

import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.policy.Blocks;
import io.hotfleet.planner.ring.Clearance;
import io.hotfleet.planner.ring.Expedite;
import io.hotfleet.planner.ring.ExpediteGrant;
import io.hotfleet.planner.ring.HarmedMachine;
import io.hotfleet.planner.rollout.ActionRefused;
import io.hotfleet.planner.rollout.Findings;
import io.hotfleet.planner.rollout.HarmRecord;
import io.hotfleet.planner.rollout.Remark;
import io.hotfleet.planner.rollout.RingState;
import io.hotfleet.planner.rollout.Rollout;
import io.hotfleet.planner.rollout.RolloutId;
import io.hotfleet.planner.rollout.RolloutState;
import io.hotfleet.planner.state.LiveContext;
import io.hotfleet.planner.state.LiveView;
import io.hotfleet.planner.wait.WaitCode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// An operator's actions on one rollout. Each stores and returns the rollout, can be repeated, and throws
/// [ActionRefused] if it does not apply.
@NullMarked
public record Steering(LiveContext in, Rollout before, Remark remark) {
    public static Steering of(LiveContext in, RolloutId id, Remark remark) {
        return new Steering(
                in,
                in.state().rollouts().all().get().stream()
                        .filter(rollout -> rollout.key().id().equals(id))
                        .findAny()
                        .orElseThrow(() -> new ActionRefused(
                                ActionRefused.Why.ROLLOUT_NOT_FOUND,
                                "Fleet '%s' has no rollout '%s'.".formatted(in.name(), id))),
                remark);
    }

    public Rollout pause() {
        return save(before.with(before.state().pause(), in.minute()));
    }

    public Rollout abort() {
        return save(before.with(before.state().abort(), in.minute()));
    }

    /// Accepts the present failures, the unhealthy machines or findings that the rollout shows as its reason, and
    /// pilots that are down. Ending a pause accepts only the failures. An undone rollout starts again with its
    /// first ring.
    public Rollout resume() {
        if (before.state().wasUndone()) {
            return restart();
        }
        Rollout now = before.withEvidenceAccepted()
                .with(
                        before.failedHealthCheck() || before.awaitsRetries()
                                ? new RolloutState.Running()
                                : before.state().resume(),
                        in.minute());
        MachineDecisions machines = MachineDecisions.of(in, before);
        boolean shown = (before.failedHealthCheck() && before.findings().shown().isEmpty())
                || (before.waiting() != null && before.waiting().code() == WaitCode.UNHEALTHY_PEER);
        boolean marked = shown && machines.acceptUnhealthy();
        if (shown || before.showsSuspicion()) {
            Rollout accepted = withHarmAccepted(now, harmed -> true);
            marked |= !accepted.equals(now);
            now = accepted;
        }
        if (!now.state().equals(before.state())) {
            machines.acceptFailed();
            now = now.waitingFor(null);
        }
        if (before.showsSuspicion()) {
            now = now.with(new RolloutState.Running(), in.minute()).waitingFor(null);
            now = now.version() == before.version() ? now.touched() : now;
        }
        if (!(before.state() instanceof RolloutState.Paused)) {
            marked |= machines.excuseUnreachable();
            marked |= machines.abandonAccepted();
        }
        return save(marked && now.version() == before.version() ? now.touched() : now);
    }

    /// What is wrong with these machines no longer counts, and their ring does not wait for them. They still get the
    /// update when they can.
    ///
    /// @param names empty for all machines that are unhealthy, and all pilots that are down or missing
    public Rollout accept(List<String> names) {
        Predicate<HarmedMachine> isNamed = harmed -> names.stream().anyMatch(harmed.name()::equalsIgnoreCase);
        Rollout accepted = withHarmAccepted(before, names.isEmpty() ? harmed -> true : isNamed);
        List<String> present =
                names.stream().filter(name -> !hasLeftHarmed(name)).toList();
        Steering next = accepted.equals(before) ? this : new Steering(in, save(accepted.touched()), remark);
        return present.isEmpty() && !names.isEmpty() ? next.before : next.acceptPresent(present);
    }

    /// Only for machines that have left the fleet. The others have their evidence, and its acceptance, in their marks.
    private Rollout withHarmAccepted(Rollout rollout, Predicate<HarmedMachine> accepted) {
        Map<Integer, HarmedMachine> left = new HashMap<>(rollout.clearance().harmed());
        left.entrySet()
                .removeIf(entry -> in.topology().unitNumberOf(entry.getKey()) == 0 && accepted.test(entry.getValue()));
        return rollout.with(rollout.clearance().withHarmed(Map.copyOf(left)));
    }

    private boolean hasLeftHarmed(String name) {
        return inAnotherCase(name).isEmpty()
                && before.clearance().harmed().values().stream()
                        .anyMatch(harmed -> harmed.name().equalsIgnoreCase(name));
    }

    private Rollout acceptPresent(List<String> names) {
        MachineDecisions machines = MachineDecisions.of(in, before);
        if (names.isEmpty()) {
            boolean unhealthy = machines.acceptUnhealthy();
            boolean excused = machines.acceptMissingPilots();
            excused |= machines.excuseUnreachable();
            boolean changed = machines.abandonAccepted() || excused || unhealthy;
            if (changed) {
                machines.acceptFailed();
            }
            return touchedIf(changed);
        }

        boolean accepted = machines.accept(members(names));
        boolean changed = machines.abandon(members(names)) || accepted;
        HarmRecord harm = before.harm();
        if (!accepted || harm == null || before.state().wasUndone() || harm.hasRetired(in.topology())) {
            return touchedIf(changed);
        }
        // An undo before the next round would otherwise keep them on record.
        return save(before.withHarm(
                        harm.without(members(names).stream().map(Member::number).toList()))
                .touched());
    }

    /// Keeps the rollout's update from these machines. An installer that has begun may finish.
    public Rollout skip(List<String> names) {
        MachineDecisions machines = MachineDecisions.of(in, before);
        boolean skipped = machines.skip(members(names));
        return touchedIf(machines.abandon(members(names)) || skipped);
    }

    /// Offers the update again to machines that were skipped, had it removed, failed, or found it superseded.
    public Rollout offer(List<String> names) {
        return touchedIf(MachineDecisions.of(in, before).offer(members(names)));
    }

    /// Replaces an earlier expedite of the rollout itself. It neither resumes nor approves the rollout.
    public Rollout expedite(Urgency urgency) {
        Rollout widened = withDoubtful(urgency, member -> true);
        if (widened.state().ended() || widened.state().undoes()) {
            throw new ActionRefused(
                    ActionRefused.Why.ROLLOUT_ENDED,
                    "The rollout is %s, so it cannot be expedited."
                            .formatted(before.state().name()));
        }
        return new Steering(in, widened, remark).expedite(urgency.grant(in, null));
    }

    /// An expedite with restarts also sends the cumulative update to those of these machines whose hotpatch is
    /// doubtful.
    Rollout withDoubtful(Urgency urgency, Predicate<Member> covered) {
        return urgency.restartMinutes() == 0 ? before : save(new CumulativeSteering(this).withDoubtful(covered));
    }

    Rollout expedite(ExpediteGrant grant) {
        return saveExpedite(Expedite.granting(before.rings().expedites(), grant, in.minute()));
    }

    static long freezesBefore(LiveView in) {
        if (in.policy().installer() == Policy.Installer.EXTERNAL) {
            throw new ActionRefused(
                    ActionRefused.Why.REQUEST_REFUSED,
                    "Another tool installs this fleet's updates, and gets no slot during a freeze. Change the freeze instead.");
        }
        return in.minute() + Expedite.FREEZE_MINUTES;
    }

    /// Also ends those for CVEs and months.
    /// Rings that have opened stay open, unless they have passed restarts that a freeze kept back.
    public Rollout cancelExpedite() {
        return saveExpedite(null);
    }

    Rollout saveExpedite(@Nullable Expedite expedite) {
        RingState now = before.rings().with(expedite);
        return now.equals(before.rings()) ? before : save(before.with(now).touched());
    }

    /// The finding no longer counts in this rollout, however many machines come to show it.
    public Rollout dismiss(String finding) {
        return saveFindings(before.findings().dismissing(List.of(finding)));
    }

    /// Reverses [#dismiss].
    public Rollout restore(String finding) {
        return saveFindings(before.findings().restoring(finding));
    }

    private Rollout saveFindings(Findings now) {
        return now.equals(before.findings())
                ? before
                : save(HealthVerdicts.changed(before, now).touched());
    }

    private Rollout restart() {
        Optional<String> blocked = before.undoneKb(in.plan()).filter(in.plan().blocks()::has);
        if (blocked.isPresent()) {
            throw new ActionRefused(
                    ActionRefused.Why.ROLLOUT_ENDED,
                    "The rollout is %s, and %s is blocked. To install that update again, unblock it and then resume the rollout."
                            .formatted(before.state().name(), blocked.get()));
        }
        Rollout now = before.withEvidenceAccepted()
                .with(new RolloutState.Running(), in.minute())
                .with(RingState.first(before.appeared()))
                .with(Clearance.NONE)
                .waitingFor(null);
        MachineDecisions machines = MachineDecisions.of(in, now);
        machines.acceptUnhealthy();
        machines.acceptFailed();
        return save(now);
    }

    List<Member> members(List<String> names) {
        return names.stream()
                .map(name -> in.topology()
                        .find(name)
                        .or(() -> inAnotherCase(name))
                        .filter(member -> member.product().equals(before.key().product()))
                        .orElseThrow(() -> new ActionRefused(
                                ActionRefused.Why.MACHINE_NOT_FOUND,
                                "Rollout '%s' has no machine '%s'."
                                        .formatted(before.key().id(), name))))
                .distinct()
                .toList();
    }

    private Optional<Member> inAnotherCase(String name) {
        return in.topology()
                .machines()
                .filter(member -> member.name().equalsIgnoreCase(name))
                .findFirst();
    }

    private Rollout touchedIf(boolean changed) {
        return changed ? save(before.touched()) : before;
    }

    /// The update that an undo removes if none is named.
    String removable() {
        return (before.removes(in.plan()) ? before.undoneKb(in.plan()) : before.hotpatch(in.plan()))
                .orElseThrow(() -> new ActionRefused(
                        ActionRefused.Why.NOT_REMOVABLE,
                        "Rollout '%s' installs no hotpatch with a known baseline. To undo a cumulative update or baseline, name its KB."
                                .formatted(before.key().id())));
    }

    public Rollout undo() {
        String kb = removable();
        if (in.plan().removes(before.key().product(), kb)) {
            return before;
        }
        Rollout now = new RolloutUndo(in).begin(before, kb, remark);
        new CumulativeRollout(in).begin(before);
        BlockedCommands.withdraw(in, kb);
        Wakeups.of(in).rolloutChanged();
        return now;
    }

    /// Undoes any of the rollout's updates. Returns the rollout that removes it, which may be a new one.
    public Rollout undo(String kb) {
        requireRemovable(kb);
        if (!in.plan().isCumulative(before.key().product(), kb)) {
            return undo();
        }
        Rollout own = new CumulativeRollout(in).forUndo(before);
        if (own.removes(in.plan())) {
            return own;
        }
        Rollout now = new RolloutUndo(in).begin(own, kb, remark);
        BlockedCommands.withdraw(in, kb);
        Wakeups.of(in).rolloutChanged();
        return now;
    }

    /// @param kb null for the rollout's hotpatch
    /// @param passFreeze whether the undo, new or under way, passes freezes. It keeps its maintenance windows
    public Rollout undo(@Nullable String kb, boolean passFreeze) {
        if (!passFreeze) {
            return kb == null ? undo() : undo(kb);
        }
        long freezesBefore = freezesBefore(in);
        String removed = kb == null ? removable() : kb;
        boolean underWay = in.plan().removes(before.key().product(), removed);
        Rollout removing = undo(kb, false);
        Blocks.Block block =
                underWay ? Objects.requireNonNull(in.plan().blocks().byKb().get(removed)) : RolloutUndo.block(remark);
        in.state()
                .rollouts()
                .block(null, removed, new Blocks.Block(block.by(), block.reason(), freezesBefore), in.real());
        return underWay ? new Steering(in, removing, remark).save(removing.touched()) : removing;
    }

    /// What [#undo(String)] would do, or has yet to do. Stores nothing.
    public UndoEffect previewUndo(String kb) {
        requireRemovable(kb);
        return UndoEffect.of(in, before.key().product(), kb);
    }

    /// The update that an undo removes.
    ///
    /// @param named null for the hotpatch
    public String updateToUndo(@Nullable String named) {
        return named == null ? removable() : named;
    }

    private void requireRemovable(String kb) {
        if (before.offer(in.plan()).filter(offer -> offer.has(kb)).isEmpty()
                || !(in.plan().isCumulative(before.key().product(), kb) || kb.equals(removable()))) {
            throw new ActionRefused(
                    ActionRefused.Why.NOT_REMOVABLE,
                    "Rollout '%s' does not install %s. Nothing was changed."
                            .formatted(before.key().id(), kb));
        }
    }

    Rollout save(Rollout now) {
        if (!now.equals(before)) {
            in.state().rollouts().write(now);
            if (now.version() != before.version()) {
                in.state().rollouts().remark(now, remark);
            }
            Wakeups.of(in).rolloutChanged();
        }
        return now;
    }
}
