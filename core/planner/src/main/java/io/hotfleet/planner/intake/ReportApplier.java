package io.hotfleet.planner.intake;

import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.catalog.Release.TrackEffect;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.track.Standing;
import io.hotfleet.domain.track.Track;
import io.hotfleet.planner.cluster.ClusterState;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.Command.Action;
import io.hotfleet.planner.machine.Command.Contents;
import io.hotfleet.planner.machine.ComponentPatches;
import io.hotfleet.planner.machine.Mark;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.machine.Node.Failure;
import io.hotfleet.planner.machine.Node.Fix;
import io.hotfleet.planner.machine.NodeReport;
import io.hotfleet.planner.machine.Reason;
import io.hotfleet.planner.machine.Removals;
import io.hotfleet.planner.machine.ReportMeaning;
import io.hotfleet.planner.machine.ReportRefused;
import io.hotfleet.planner.policy.FleetPlan;
import io.hotfleet.planner.policy.Offer.Dated;
import io.hotfleet.planner.unit.UnitSnapshot;
import io.hotfleet.planner.unit.UnitState;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/// Applies a report to its unit.
public final class ReportApplier {
    /// A number far ahead would make all that its machine reports later count as overtaken.
    private static final int SEQ_STEP_MAX = 1_000_000;

    private final Supplier<FleetPlan> plans;
    private final long pause;

    public ReportApplier(FleetPlan plan) {
        this(plan, 0);
    }

    /// @param pause minutes until a unit that gave its command back may be told again; each further time twice as long
    public ReportApplier(FleetPlan plan, long pause) {
        this(() -> plan, pause);
    }

    private ReportApplier(Supplier<FleetPlan> plans, long pause) {
        this.plans = plans;
        this.pause = pause;
    }

    /// For a caller that has to fetch the plan. Only installations and their failures need it.
    public static ReportApplier fetching(Supplier<FleetPlan> plans) {
        return new ReportApplier(plans, 0);
    }

    /// The snapshot after a report that is newer than the machine's last one.
    public UnitSnapshot apply(UnitSnapshot before, NodeReport report) {
        Member member = before.unit().member(report.machine());
        Command answered = answered(before.state().open(), member, report);
        Node node = node(before.node(report.machine()), answered, member, report);
        return unit(before.with(node), answered, report);
    }

    /// What the report says about its machine: the half that needs nothing of its unit.
    ///
    /// @param answered the command that it answers; null if none
    public Node node(Node before, Command answered, Member member, NodeReport report) {
        if (report.seq() - before.seq() > SEQ_STEP_MAX) {
            throw refused(
                    member,
                    report,
                    "its sequence number is too far ahead of the previous one, %d".formatted(before.seq()));
        }
        Node now = before.withSeq(report.seq(), report.memory() == null ? before.memory() : report.memory());
        return switch (report.outcome()) {
            case PROGRESS, DEFERRED, RECONNECTED, NOT_RECONNECTED -> now;
            case OFFLINE -> now.withOnline(false);
            case ONLINE -> now.withOnline(true);
            case FAILED -> failed(now, answered, member, report);
            case INSTALLED, RESTARTED -> installed(now, answered, member, report);
        };
    }

    /// What the unit learns of a report that its machine's node has in it already.
    private UnitSnapshot unit(UnitSnapshot now, Command answered, NodeReport report) {
        return unit(now, answered, report, false);
    }

    /// @param mayRestart whether the machine has a restart command or a slot
    private UnitSnapshot unit(UnitSnapshot before, Command answered, NodeReport report, boolean mayRestart) {
        UnitState state =
                switch (report.outcome()) {
                    case PROGRESS -> before.state();
                    case OFFLINE, ONLINE -> before.state().moved(report.at());
                    case DEFERRED -> answered == null ? before.state() : returned(before.state(), report);
                    case FAILED, INSTALLED, RESTARTED -> ended(before.state(), answered, report);
                    // A reconnection begins no soak, and says nothing about earlier deferrals.
                    case RECONNECTED, NOT_RECONNECTED ->
                        (answered == null ? before.state() : before.state().withdrawn(report.at())).moved(report.at());
                };
        ClusterState cluster = before.cluster();
        if (cluster == null) {
            return before.with(state);
        }
        if (cluster.quorum().mode().pool()) {
            // Only a simulation assumes this time. A real agent waits for the storage before it reports.
            int resync = plans.get().definition().assumptions().storageResyncMinutes();
            cluster = cluster.with(cluster.outages().withResync(resync));
            state = resync > 0 && report.downMinutes() > 0 ? state.soakingFrom(report.at() + resync) : state;
        }
        Member member = before.unit().member(report.machine());
        return before.with(state)
                .with(cluster.reported(member, report, answered == null ? 0 : answered.at(), mayRestart));
    }

    /// The same for reports in order of time, of which one may answer the unit's command.
    public UnitSnapshot learned(UnitSnapshot before, List<NodeReport> reports) {
        return learned(before, reports, Set.of());
    }

    /// A node that goes offline with our permission has handed over its vote: that is no loss.
    ///
    /// @param slotHolders names of machines
    public UnitSnapshot learned(UnitSnapshot before, List<NodeReport> reports, Set<String> slotHolders) {
        UnitSnapshot now = before;
        for (NodeReport report : NodeReport.inTime(reports)) {
            Command open = now.state().open();
            Member member = now.unit().member(report.machine());
            boolean permitted = slotHolders.contains(member.name())
                    || (open != null && open.machine() == member.number() && open.mayHaveRestarted());
            now = unit(now, open != null && open.id() == report.command() ? open : null, report, permitted);
        }
        return now;
    }

    /// The snapshot after a machine went down without a word, or was heard of again.
    public UnitSnapshot reached(UnitSnapshot before, int machine, boolean online, long minute) {
        Member member = before.unit().member(machine);
        UnitSnapshot now = before.with(before.node(machine).withOnline(online))
                .with(before.state().moved(minute));
        if (now.cluster() == null) {
            return now;
        }
        Command open = before.state().open();
        boolean restarting = open != null && open.machine() == machine && open.mayHaveRestarted();
        return now.with(
                online ? now.cluster().seen(member, minute) : now.cluster().silent(member, restarting, minute));
    }

    /// The command that the report answers; null for what a machine did or suffered by itself.
    ///
    /// @param open its unit's; null if there is none
    public Command answered(Command open, Member member, NodeReport report) {
        if (report.command() == 0) {
            if (report.outcome().installs()
                    && !report.isBareRestart()
                    && plans.get().row(member.product(), report.kb()) == null) {
                throw refused(
                        member, report, "'%s' is not a dated release of %s".formatted(report.kb(), member.product()));
            }
            return null;
        }
        if (open == null || open.isWithheld() || open.id() != report.command() || open.machine() != report.machine()) {
            throw refused(member, report, "command %d is not open for this machine".formatted(report.command()));
        }
        if (open.kb() == null ? report.kb() != null : !open.kb().equals(report.kb())) {
            throw refused(member, report, "its command installs %s, not %s".formatted(open.kb(), report.kb()));
        }
        if (report.outcome() == NodeReport.Outcome.PROGRESS) {
            return null;
        }
        if (report.outcome().answersReconnect() && !open.reconnects()) {
            throw refused(member, report, "command %d is no RECONNECT".formatted(report.command()));
        }
        if (report.at() <= open.at()) {
            throw refused(member, report, "its time must be after the start of its command");
        }
        return open;
    }

    /// It contradicts what the fleet was told to do: nothing of its batch is applied.
    private static ReportRefused refused(Member member, NodeReport report, String what) {
        return new ReportRefused("Report %d of machine '%s': %s".formatted(report.seq(), member.name(), what));
    }

    private Node installed(Node node, Command answered, Member member, NodeReport report) {
        boolean restart = report.outcome() == NodeReport.Outcome.RESTARTED;
        if (answered != null && answered.reason() == Reason.Due.REQUESTED) {
            // It also completes pending fixes, but makes no failed update good.
            return (node.fix() == Fix.PENDING ? node.withFix(Fix.DONE) : node)
                    .withInstall(restart, false, report.downSeconds());
        }
        if (answered != null && answered.isForOthers()) {
            return node.withInstall(restart, false, report.downSeconds());
        }
        if (answered != null && answered.action() == Action.FIX) {
            Node fixed = node.withFix(Fix.DONE).withInstall(restart, false, report.downSeconds());
            return fixed.failure() == null ? fixed : fixed.failed(null);
        }
        FleetPlan plan = plans.get();
        boolean uninstalled = answered != null && answered.action() == Action.UNINSTALL;
        if (uninstalled || answered == null) {
            Optional<Node> removed = new Removals(plan, member.product()).after(node, report, uninstalled);
            if (removed.isPresent()) {
                return node.kb() != null && removed.get().kb() == null && plan.isCumulative(member.product(), node.kb())
                        ? new StatedUpdate(plans, member).afterRemoval(removed.get(), report)
                        : removed.get();
            }
        }
        Dated row = plan.row(member.product(), report.kb());
        if (row == null) {
            // the release was removed from the catalogue after the command was issued
            boolean hotpatched = !restart && answered.contents() == Contents.HOTPATCH;
            return node.withInstall(restart, hotpatched, report.downSeconds())
                    .installed(report.kb(), hotpatched ? node.track() : new Track.Unknown());
        }
        Release release = row.release();
        boolean hotpatch = !restart && release.track() == TrackEffect.KEEPS;
        Node updated = node.withInstall(restart, hotpatch, report.downSeconds());
        if (plan.definition().live()
                && ComponentPatches.prerequisite(plan, member, node, row).isPresent()) {
            return updated;
        }
        Standing before = plan.standing(member.product(), node.kb(), node.track());
        Standing after = before.after(release, plan.catalogue());
        String kb = after.last().kb();
        return kb.equals(node.kb()) && after.track().equals(before.track())
                ? updated
                : updated.installed(kb, after.track());
    }

    private Node failed(Node node, Command answered, Member member, NodeReport report) {
        if (answered == null) {
            return isExternalFailure(node, member, report.kb())
                    ? node.failed(Failure.again(node.failure(), Action.INSTALL, report.kb(), report.at()))
                    : node;
        }
        if (answered.reason() == Reason.Due.REQUESTED || answered.isForOthers()) {
            return node;
        }
        if (answered.action() == Action.UNINSTALL && report.is(ReportMeaning.ReportCode.NOT_REMOVABLE)) {
            return answered.kb().equals(node.kb()) ? node.unableToRemove(Mark.line(report), report.at()) : node;
        }
        return node.failed(Failure.again(node.failure(), answered.action(), answered.kb(), report.at()));
    }

    /// Where another tool installs, its failure counts like ours, unless the machine has that release or a newer one.
    private boolean isExternalFailure(Node node, Member member, String kb) {
        FleetPlan plan = plans.get();
        Dated tried = plan.row(member.product(), kb);
        Dated has = plan.row(member.product(), node.kb());
        return plan.definition().policy().installer() == Policy.Installer.EXTERNAL
                && tried != null
                && (has == null || has.appears() < tried.appears());
    }

    private UnitState returned(UnitState before, NodeReport report) {
        return report.confirmsWithdrawal()
                ? before.withdrawn(report.at()).moved(report.at())
                : before.deferred(report.at(), pause);
    }

    private static UnitState ended(UnitState before, Command answered, NodeReport report) {
        if (answered != null) {
            return before.answered(report.at());
        }
        // A command that was carried out although it was withdrawn is followed by the soak like any other.
        UnitState moved = before.moved(report.at());
        return report.command() == 0 ? moved : moved.soakingFrom(report.at());
    }
}
