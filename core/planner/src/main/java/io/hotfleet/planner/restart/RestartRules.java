package io.hotfleet.planner.restart;

import io.hotfleet.domain.message.WaitText;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.policy.FleetDefinition;
import io.hotfleet.planner.unit.UnitSnapshot;
import io.hotfleet.planner.unit.UnitSource;
import io.hotfleet.planner.wait.Obstacle;
import io.hotfleet.planner.wait.WaitCode;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Whether other machines can do without a machine now. Commands, slots and the Update Manager gate all ask [#refusal],
/// which is the [RestartCheck].
///
/// @param silent machines that count as down although their state does not show it yet
/// @param neverSeen machines whose state is unknown, because they have never sent a heartbeat
/// @param granted machines that the same request has been granted slots for, which are not stored yet
/// @param graceMinutes how long after its expected end the work of a host or a guest is overdue
@NullMarked
public record RestartRules(
        FleetDefinition fleet,
        Restraints restraints,
        RelatedMachines related,
        Set<Integer> silent,
        Set<Integer> neverSeen,
        Set<Integer> granted,
        long graceMinutes) {
    public RestartRules(
            FleetDefinition fleet,
            Restraints restraints,
            RelatedMachines related,
            Set<Integer> silent,
            Set<Integer> neverSeen,
            long graceMinutes) {
        this(fleet, restraints, related, silent, neverSeen, Set.of(), graceMinutes);
    }

    /// For units that are considered without their related machines.
    public static RestartRules alone(FleetDefinition fleet, Restraints restraints) {
        return alone(fleet, restraints, 0);
    }

    public static RestartRules alone(FleetDefinition fleet, Restraints restraints, Set<Integer> neverSeen) {
        return new RestartRules(fleet, restraints, RelatedMachines.none(), Set.of(), neverSeen, 0);
    }

    public static RestartRules alone(FleetDefinition fleet, Restraints restraints, long graceMinutes) {
        return new RestartRules(fleet, restraints, RelatedMachines.none(), Set.of(), Set.of(), graceMinutes);
    }

    /// The same rules, if the related units were in these states.
    public RestartRules among(UnitSource units) {
        RelatedMachines others = new RelatedMachines(related.dependencies(), units);
        return new RestartRules(fleet, restraints, others, silent, neverSeen, granted, graceMinutes);
    }

    /// Why the machine may not go down; null if it may.
    ///
    /// @param member null for a machine that is not registered, and takes turns with the nodes of the cluster
    public @Nullable Obstacle refusal(UnitSnapshot unit, @Nullable Member member, long minute) {
        Refusal refusal = isAlone(unit, member) ? null : new RestartCheck(this, unit, member, minute).refusal();
        return refusal == null ? null : refusal.obstacle();
    }

    /// The same for a machine that may have its command already. See [YoungerCommands].
    public @Nullable Obstacle objection(UnitSnapshot unit, Member member, long minute) {
        Refusal refusal = review(unit, member, minute);
        return refusal == null ? null : refusal.obstacle();
    }

    /// The same, unless the machine only waits for its turn. That matters only once its window is open.
    public @Nullable Obstacle refusalBeyondTurn(UnitSnapshot unit, Member member, long minute) {
        Refusal refusal = review(unit, member, minute);
        return refusal == null || refusal.isTurn() ? null : refusal.obstacle();
    }

    /// The same, but only while a node of the machine's cluster is paused or its witness has failed.
    public @Nullable Obstacle reportedDanger(UnitSnapshot unit, Member member, long minute) {
        return availability().hasReportedDanger(unit) ? refusalBeyondTurn(unit, member, minute) : null;
    }

    private @Nullable Refusal review(UnitSnapshot unit, Member member, long minute) {
        return isAlone(unit, member)
                ? null
                : new RestartCheck(this, unit, member, minute).reviewing().refusal();
    }

    private boolean isAlone(UnitSnapshot unit, @Nullable Member member) {
        return !unit.unit().cluster() && (member == null || !related.concerns(member.number()));
    }

    /// Whether the machine's command or slot is within its time, or is still being carried out.
    public boolean isAtWork(UnitSnapshot unit, int machine, long minute) {
        Availability.Work work = availability().workOf(unit, machine);
        return work != null && (minute < work.overdue() || work.isUnderWay());
    }

    /// What keeps work without a restart from beginning; null if nothing does.
    public @Nullable Obstacle obstacleToHotpatch(UnitSnapshot unit, Member member, long minute) {
        return related.concerns(member.number())
                ? new RestartCheck(this, unit, member, minute).obstacleToHotpatch()
                : null;
    }

    /// The numbers of the machines that count as up, and whose silence would be a reason to refuse the restart.
    public List<Integer> reliedOn(UnitSnapshot unit, Member member, long minute) {
        return new RestartCheck(this, unit, member, minute).reliedOn();
    }

    public HostRules hosts() {
        return new HostRules(this);
    }

    public AffectedHolds affectedHolds() {
        return new AffectedHolds(this);
    }

    public Availability availability() {
        return new Availability(this);
    }

    /// The first minute after this one in which time alone may end a refusal of this machine; or NEVER.
    public long nextChange(UnitSnapshot unit, Member member, long minute) {
        return related.concerns(member.number())
                ? new RestartCheck(this, unit, member, minute).nextChange()
                : Minutes.NEVER;
    }

    public static Obstacle neverSeen(Member member) {
        return new Obstacle(WaitCode.NEVER_SEEN, WaitText.NEVER_SEEN.of(member.name()));
    }
}
