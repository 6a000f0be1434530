package io.hotfleet.planner.cluster;

import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.WaitText;
import io.hotfleet.planner.cluster.Outage.Part;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.machine.NodeReport;
import io.hotfleet.planner.wait.Obstacle;
import io.hotfleet.planner.wait.WaitCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/// What only a cluster has.
///
/// @param quorum the votes as they were last reported, on which decisions rest
/// @param outages the source of the figures, on which no decision rests
/// @param work appearance of the offer that was worked on last, and `workWindow` the start of the window
/// @param overruns further windows that the work for one offer needed
public record ClusterState(Quorum quorum, OutageLog outages, long work, long workWindow, int overruns) {
    /// A cluster to which nothing has happened yet.
    public static ClusterState fresh(ClusterLayout layout) {
        return new ClusterState(layout.quorum(), OutageLog.of(layout), 0, 0, 0);
    }

    /// The votes without the nodes whose Cluster service has stopped.
    public Quorum activeVotes() {
        List<String> nodes = outages.earlier().nodes();
        Quorum votes = quorum;
        for (int position = 0; position < nodes.size(); position++) {
            if (votes.isUp(position) && outages.isOutside(nodes.get(position))) {
                votes = votes.lose(position, votes.since());
            }
        }
        return votes;
    }

    /// Counts a further window for the same work.
    public ClusterState working(long offer, long window) {
        int more = work == offer && workWindow != window ? 1 : 0;
        return new ClusterState(quorum, outages, offer, window, overruns + more);
    }

    /// A node reports.
    ///
    /// @see OutageLog#reported
    public ClusterState reported(Member node, NodeReport report, long issued, boolean mayRestart) {
        int position = node.position();
        Quorum now = quorum;
        if (report.outcome() == NodeReport.Outcome.ONLINE) {
            now = quorum.join(position, report.at());
        } else if (report.outcome() == NodeReport.Outcome.OFFLINE) {
            boolean handsOver = mayRestart && quorum.nodes() > 1 && quorum.mayDrain(position);
            now = handsOver ? quorum.drained(position, report.at()) : quorum.lose(position, report.at());
        }
        return with(now, outages.reported(Part.MACHINE, node.name(), report, issued, mayRestart));
    }

    /// A node falls silent.
    ///
    /// @param restarting whether it has a restart command
    public ClusterState silent(Member node, boolean restarting, long minute) {
        Outage.Kind kind = restarting ? Outage.Kind.SILENT_RESTART : Outage.Kind.SILENCE;
        return with(quorum.lose(node.position(), minute), outages.began(Part.MACHINE, node.name(), kind, minute));
    }

    /// A node is seen again.
    public ClusterState seen(Member node, long minute) {
        return with(quorum.join(node.position(), minute), outages.ended(Part.MACHINE, node.name(), minute));
    }

    /// The witness's host reports.
    public ClusterState witnessHostReported(NodeReport report, long issued) {
        boolean up =
                switch (report.outcome()) {
                    case OFFLINE -> false;
                    case ONLINE -> true;
                    default -> quorum.witnessUp();
                };
        return with(withWitness(up, report.at()), outages.reported(Part.WITNESS_HOST, "", report, issued, false));
    }

    /// The witness's host goes down or comes back without a report.
    public ClusterState witnessHostIs(boolean up, long minute) {
        return with(
                withWitness(up, minute),
                up
                        ? outages.ended(Part.WITNESS_HOST, "", minute)
                        : outages.began(Part.WITNESS_HOST, "", Outage.Kind.SILENCE, minute));
    }

    private Quorum withWitness(boolean up, long minute) {
        if (up == quorum.witnessUp()) {
            return quorum;
        }
        return up ? quorum.regainWitness(minute) : quorum.loseWitness(minute);
    }

    /// A node joins the cluster, up; an empty cluster begins anew with it.
    ///
    /// @param nodes with the new one, in order of name
    public ClusterState entered(List<String> nodes, int position, long minute) {
        return changed(nodes, outages.earlier().diskWitness(), votes -> votes.entered(position, minute), minute);
    }

    /// A node leaves for good.
    public ClusterState left(int position, long minute) {
        List<String> nodes = new ArrayList<>(outages.earlier().nodes());
        nodes.remove(position);
        return changed(nodes, outages.earlier().diskWitness(), votes -> votes.left(position, minute), minute);
    }

    /// @param voteless a bit for each node whose NodeWeight is 0
    public ClusterState configured(ClusterLayout.Witness kind, long voteless, Quorum.Mode mode, long minute) {
        boolean witness = kind != ClusterLayout.Witness.NONE;
        boolean disk = kind == ClusterLayout.Witness.DISK;
        boolean same = witness == quorum.witness()
                && disk == outages.earlier().diskWitness()
                && voteless == quorum.voteless()
                && mode.equals(quorum.mode());
        if (same) {
            return this;
        }
        // No agent may be left to report the return of a witness that has been removed or replaced.
        boolean isOtherWitness =
                witness != quorum.witness() || disk != outages.earlier().diskWitness();
        ClusterState before =
                isOtherWitness && outages.hasFailedWitness() ? with(outages.ended(Part.WITNESS, "", minute)) : this;
        return before.changed(
                outages.earlier().nodes(), disk, votes -> votes.configured(witness, voteless, mode, minute), minute);
    }

    private ClusterState changed(List<String> nodes, boolean diskWitness, UnaryOperator<Quorum> change, long minute) {
        return with(change.apply(quorum), outages.changed(nodes, diskWitness, change, minute));
    }

    /// Why a node that asks, and so is up, may not go down; empty if it may.
    public Optional<Obstacle> refusal(Member node, List<Member> members, long minute) {
        Quorum votes = quorum.isUp(node.position()) ? quorum : quorum.join(node.position(), minute);
        return votes.mayDrain(node.position())
                ? Optional.empty()
                : Optional.of(new Obstacle(
                        votes.downCount() > 0 ? WaitCode.NODE_DOWN : WaitCode.QUORUM, obstacle(votes, node, members)));
    }

    private static Message obstacle(Quorum quorum, Member node, List<Member> members) {
        List<String> down = members.stream()
                .filter(member -> !quorum.isUp(member.position()))
                .map(Member::name)
                .sorted()
                .toList();
        if (!down.isEmpty()) {
            return WaitText.NODES_DOWN.of(String.join(", ", down), down.size());
        }
        if (!quorum.witnessUp()) {
            return WaitText.WITNESS_OFFLINE.of(node.name());
        }
        if (quorum.drained(node.position(), quorum.since()).hasQuorum()) {
            return WaitText.POOL_NEEDS_WITNESS.of(node.name());
        }
        return WaitText.CLUSTER_QUORUM.of(
                node.name(), quorum.mode().dynamic() ? WaitText.ADD_VOTE.of() : WaitText.ENABLE_DYNAMIC_QUORUM.of());
    }

    public ClusterState with(OutageLog now) {
        return with(quorum, now);
    }

    @SuppressWarnings("ReferenceEquality") // most reports change neither
    private ClusterState with(Quorum votes, OutageLog log) {
        return votes == quorum && log == outages ? this : new ClusterState(votes, log, work, workWindow, overruns);
    }
}
