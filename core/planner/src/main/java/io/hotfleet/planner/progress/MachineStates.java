package io.hotfleet.planner.progress;

import io.hotfleet.domain.catalog.CatalogueAge;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.Mark;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.machine.OtherLedger;
import io.hotfleet.planner.policy.Offer;
import io.hotfleet.planner.progress.UnitProgress.Stage;
import io.hotfleet.planner.restart.RestartSlot;
import io.hotfleet.planner.rollout.Rollout;
import io.hotfleet.planner.rollout.RolloutState;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Reduces what the engine knows about a machine, in all rollouts, to what it is doing.
/// The API's map has that, and [ServerStates] builds on it.
@NullMarked
public final class MachineStates {
    private final UnitReader reader;
    private final List<Shown> shown;
    private final List<String> notImported;

    /// @param current whether it is active, or no later month has replaced it
    private record Shown(Rollout rollout, @Nullable Offer offer, boolean current) {}

    public MachineStates(UnitReader reader, List<Rollout> all) {
        this.reader = reader;
        this.notImported = CatalogueAge.lacking(
                reader.plan().catalogue(), reader.in().topology().products(), Minutes.instant(reader.minute()));
        this.shown = all.stream()
                .filter(rollout -> MachineConcern.isRecent(rollout, reader.minute())
                        || rollout.isCurrent(reader.plan(), reader.minute()))
                .map(rollout -> new Shown(
                        rollout,
                        rollout.offer(reader.plan()).orElse(null),
                        !rollout.state().ended() || rollout.isCurrent(reader.plan(), reader.minute())))
                .toList();
    }

    /// The products whose latest update the catalogue lacks.
    public List<String> notImported() {
        return notImported;
    }

    /// Changes whenever a rollout may have changed the states of machines that have not reported.
    public List<String> versions() {
        return shown.stream()
                .map(one -> one.rollout().key().id() + " " + one.rollout().version())
                .toList();
    }

    /// @param seen whether the machine has ever sent a report or a heartbeat
    public MachineState of(UnitReader.Facts unit, Member member, boolean seen) {
        Command command = command(unit, member);
        boolean removing = command != null
                && command.action() == Command.Action.UNINSTALL
                && work(unit, member, command) == MachineState.RESTARTING;
        return !removing && isHarmed(unit, member) ? MachineState.UNHEALTHY : apartFromHarm(unit, member, seen);
    }

    boolean isHarmed(UnitReader.Facts unit, Member member) {
        return !unit.snapshot().node(member.number()).marks().isEmpty() && isUnhealthy(unit, member);
    }

    private static @Nullable Command command(UnitReader.Facts unit, Member member) {
        Command open = unit.snapshot().state().open();
        return open != null && open.machine() == member.number() && !open.reconnects() ? open : null;
    }

    MachineState apartFromHarm(UnitReader.Facts unit, Member member, boolean seen) {
        Node node = unit.snapshot().node(member.number());
        Command command = command(unit, member);
        MachineState work = work(unit, member, command);
        if (work != null) {
            return work;
        }
        if (!seen) {
            return MachineState.NO_AGENT;
        }
        if (!node.online() || node.isOutsideCluster()) {
            return node.marks().restartsWithHost() ? MachineState.RESTARTING : MachineState.OFFLINE;
        }
        // An update that was removed by hand counts as given up, but no attempt has failed.
        if (node.failure() != null
                && !node.marks().has(Mark.Kind.REMOVED, node.failure().update())) {
            return MachineState.FAILED;
        }
        if (hasFailedOtherUpdate(node, member)) {
            return MachineState.FAILED;
        }
        return command != null ? MachineState.WAITING : progress(unit, member, node);
    }

    private boolean hasFailedOtherUpdate(Node node, Member member) {
        return reader.others().wanted(node, member).stream().anyMatch(OtherLedger.Entry::hasFailed);
    }

    /// Null unless the machine has begun something. A command alone is only an offer.
    private @Nullable MachineState work(UnitReader.Facts unit, Member member, @Nullable Command command) {
        Node node = unit.snapshot().node(member.number());
        RestartSlot slot = unit.restraints()
                .slot(unit.snapshot().unit())
                .filter(held -> held.machine().equals(member.name()))
                .orElse(null);
        boolean late;
        boolean restarts;
        if (slot != null) {
            late = slot.until().isBefore(reader.in().real());
            restarts = !RestartSlot.staysUp(slot.holder(), command);
        } else if (command != null && node.marks().has(Mark.Kind.STARTED)) {
            late = reader.deadline(command) < reader.minute();
            restarts = command.restart();
        } else {
            return null;
        }
        if (late || node.marks().has(Mark.Kind.SILENT)) {
            return MachineState.OVERDUE;
        }
        return restarts ? MachineState.RESTARTING : MachineState.INSTALLING;
    }

    /// The evidence of an undone rollout is history once the machine runs without the update, or has a later release.
    private boolean isUnhealthy(UnitReader.Facts unit, Member member) {
        return shown.stream()
                .filter(one -> MachineConcern.isRecent(one.rollout(), reader.minute()))
                .map(one -> new UnitProgress(reader, unit, one.rollout(), one.offer()))
                .anyMatch(progress -> progress.evidence(member).stream()
                                .anyMatch(found -> !found.accepted() && !progress.hasRecovered(member, found))
                        && !(progress.rollout().state() instanceof RolloutState.Undone
                                && progress.stage(member) == Stage.DONE));
    }

    private MachineState progress(UnitReader.Facts unit, Member member, Node node) {
        if (node.kb() != null && reader.plan().removes(member.product(), node.kb())) {
            return MachineState.WAITING;
        }
        boolean done = false;
        boolean left = false;
        for (Shown one : shown) {
            Rollout rollout = one.rollout();
            if (!one.current() || !rollout.key().product().equals(member.product())) {
                continue;
            }
            UnitProgress progress = new UnitProgress(reader, unit, rollout, one.offer());
            Stage stage = progress.stage(member);
            boolean calledOff = rollout.state().undoes() || rollout.state() instanceof RolloutState.Aborted;
            if (!calledOff
                    && (stage == Stage.PENDING
                            || (stage == Stage.DONE
                                    && !progress.owedOthers(member).isEmpty()))) {
                return MachineState.WAITING;
            }
            done |= stage == Stage.DONE;
            // An out-of-band release is only for some machines, as is each half of an undone month.
            left |= stage != Stage.DONE
                    && (stage != Stage.NOT_OFFERED || (rollout.key().kb() == null && progress.covers(member)));
        }
        if (left) {
            return MachineState.NOT_UPDATED;
        }
        boolean isUnknown =
                notImported.contains(member.product()) || node.doubtsHotpatch(reader.plan(), member.product());
        return done && !isUnknown ? MachineState.DONE : MachineState.WAITING;
    }
}
