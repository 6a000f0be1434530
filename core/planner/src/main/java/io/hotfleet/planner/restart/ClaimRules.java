package io.hotfleet.planner.restart;

import io.hotfleet.domain.message.WaitText;
import io.hotfleet.planner.cluster.Dependencies.Link;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.Mark;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.unit.UnitSnapshot;
import io.hotfleet.planner.wait.Obstacle;
import io.hotfleet.planner.wait.WaitCode;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The turns between a declared cluster and a stand-alone machine that reports to be one of its nodes. The claim may
/// be false, so the nodes wait for the claimant only during its [Mark.ClaimTurn].
@NullMarked
record ClaimRules(RelatedMachines related, Restraints restraints) {

    /// The claimant for which a node waits; null if there is none.
    @Nullable
    Obstacle restartingClaimant(int node, long minute) {
        for (Link link : related.dependencies().claimants(node)) {
            UnitSnapshot unit = related.units().unit(link.unit());
            Node claimant = unit.node(link.machine());
            boolean hasTurn = claimant.marks().entries().stream()
                    .anyMatch(mark -> mark instanceof Mark.ClaimTurn turn && minute < turn.until());
            boolean isAway = !claimant.online()
                    || claimant.isOutsideCluster()
                    || claimant.marks().restartsWithHost()
                    || !restraints.fences(unit.unit()).isEmpty();
            if (hasTurn && (isAway || related.busy(link, minute) != null)) {
                return new Obstacle(
                        WaitCode.RELATED_MACHINE, RelatedMachines.reason(unit, link, WaitText.IS_RESTARTING.of()));
            }
        }
        return null;
    }

    /// The node for whose hotpatch a claimant's restart waits; null if there is none. [RelatedMachines] finds the nodes
    /// that restart or are down.
    @Nullable
    Obstacle hotpatchingNode(int claimant) {
        for (Link link : related.dependencies().claimedNodes(claimant)) {
            UnitSnapshot unit = related.units().unit(link.unit());
            Command open = unit.state().open();
            if (open != null
                    && !open.restart()
                    && open.machine() == link.machine()
                    && unit.node(link.machine()).online()) {
                return new Obstacle(
                        WaitCode.RELATED_MACHINE, RelatedMachines.reason(unit, link, WaitText.IS_BEING_UPDATED.of()));
            }
        }
        return null;
    }
}
