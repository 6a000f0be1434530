package io.hotfleet.planner.cluster;

import io.hotfleet.domain.cluster.StoragePool;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/// The votes of a cluster of up to 64 nodes, one bit a node, and the quorum of its storage pool.
///
/// With dynamic quorum, votes are assigned again after each change that the cluster survives: every running node has
/// one; an even number without a usable witness takes one away, and a witness votes only where it makes the total odd.
/// A cluster with a witness never goes below three votes, so its last node depends on the witness. Without dynamic
/// quorum, every node and the witness keep their votes whether they run or not.
///
/// Which node loses its vote is Windows's choice, and it decides only a tie. So here every running node keeps its vote,
/// and a tie is lost: that is the worse case, whatever the nodes are called.
///
/// What happens in one and the same minute is judged by the votes dealt before it, so the order of reports
/// within a minute does not matter: simultaneous losses need the majority, successive ones may leave a last
/// man standing.
///
/// @param up nodes that run
/// @param votes nodes that hold a vote
/// @param witnessVotes whether the witness holds one, too
/// @param basis the votes by which this minute's losses are judged
/// @param basisWitness the witness's part of them
/// @param since the minute of the last change
/// @param running whether the cluster has quorum
/// @param voteless nodes that never get a vote (NodeWeight 0)
/// @param witnessUp false while the machine that hosts the witness is down
public record Quorum(
        int nodes,
        boolean witness,
        long up,
        long votes,
        boolean witnessVotes,
        long basis,
        boolean basisWitness,
        long since,
        boolean running,
        long voteless,
        boolean witnessUp,
        Mode mode) {
    public static final int NODES_MAX = 64;

    private static final int VOTES_WITH_WITNESS_MIN = 3;

    /// @param dynamic the cluster's `DynamicQuorum` property
    /// @param pool whether it uses Storage Spaces Direct
    @Schema(name = "QuorumMode")
    public record Mode(boolean dynamic, boolean pool) {
        public static final Mode DEFAULT = new Mode(true, false);
    }

    /// All nodes up, votes dealt.
    public static Quorum of(int nodes, boolean witness) {
        return of(nodes, witness, 0);
    }

    public static Quorum of(int nodes, boolean witness, long voteless) {
        return of(nodes, witness, voteless, Mode.DEFAULT);
    }

    public static Quorum of(int nodes, boolean witness, long voteless, Mode mode) {
        return new Quorum(nodes, witness, all(nodes), 0, false, 0, false, Long.MIN_VALUE, true, voteless, true, mode)
                .dealt()
                .judgedFrom(Long.MIN_VALUE);
    }

    /// A node is lost without warning.
    Quorum lose(int node, long minute) {
        return at(minute).with(up & ~bit(node), witnessUp).afterLoss();
    }

    public Quorum loseWitness(long minute) {
        return at(minute).with(up, false).afterLoss();
    }

    /// A node leaves in order: it hands its vote over first.
    public Quorum drained(int node, long minute) {
        return at(minute).with(up & ~bit(node), witnessUp).redealt(minute);
    }

    /// A node comes back. A cluster that had lost quorum runs again when the majority of its last votes is there.
    public Quorum join(int node, long minute) {
        return at(minute).with(up | bit(node), witnessUp).afterReturn(((up | bit(node)) & basis) != 0);
    }

    Quorum regainWitness(long minute) {
        return at(minute).with(up, true).afterReturn((up & basis) != 0);
    }

    /// Nodes or the witness come back, before anything else happens in this minute.
    ///
    /// @param hasDatabase whether the newest cluster database is there, which a stopped cluster needs to start
    Quorum returned(long nowUp, boolean nowWitnessUp, boolean hasDatabase, long minute) {
        boolean unchanged = nowUp == up && nowWitnessUp == witnessUp;
        Quorum then = judgedFrom(minute).with(nowUp, nowWitnessUp);
        return unchanged ? then : then.afterReturn(hasDatabase).judgedFrom(minute);
    }

    /// Nodes or the witness go down together. The last voters have nobody to hand their votes to.
    ///
    /// @param orderly the nodes that hand their votes over first
    Quorum departed(long nowUp, boolean nowWitnessUp, long orderly) {
        boolean handsOver = running && (up & orderly) != 0 && (voters() & ~orderly) != 0;
        Quorum then = handsOver ? with(up & ~orderly, witnessUp).redealt(since) : this;
        boolean unchanged = nowUp == then.up && nowWitnessUp == witnessUp;
        return unchanged ? then : then.with(nowUp, nowWitnessUp).afterLoss();
    }

    /// A further node takes its place among the others: it is up and has a vote.
    public Quorum entered(int node, long minute) {
        if (nodes == 0) {
            return of(1, witness, 0, mode).with(1, witnessUp).judgedFrom(minute);
        }
        Quorum before = at(minute);
        Quorum then = new Quorum(
                nodes + 1,
                witness,
                opened(up, node) | bit(node),
                opened(before.votes, node),
                witnessVotes,
                opened(before.basis, node),
                before.basisWitness,
                minute,
                running,
                opened(voteless, node),
                witnessUp,
                mode);
        return running ? then.dealt() : then;
    }

    /// A node leaves for good, up or down: its vote goes along, and the others move up. A cluster that had lost quorum
    /// runs again when the majority of the last votes that are left is there.
    public Quorum left(int node, long minute) {
        Quorum before = at(minute);
        Quorum then = new Quorum(
                nodes - 1,
                witness,
                closed(up, node),
                closed(before.votes, node),
                witnessVotes,
                closed(before.basis, node),
                before.basisWitness,
                minute,
                running,
                closed(voteless, node),
                witnessUp,
                mode);
        return running || then.majority() || then.downCount() == 0 ? then.redealt(minute) : then;
    }

    /// The cluster has gained or lost its witness, or nodes their votes. One without quorum does not regain it by that.
    Quorum configured(boolean nowWitness, long nowVoteless, Mode nowMode, long minute) {
        Quorum then = new Quorum(
                nodes,
                nowWitness,
                up,
                votes,
                witnessVotes,
                basis,
                basisWitness,
                since,
                running,
                nowVoteless,
                witnessUp,
                nowMode);
        return running ? then.redealt(minute) : then;
    }

    /// Whether the node may go down: every other node is up, and after it has handed over its vote the rest keeps the
    /// majority and the pool. A cluster of one node has nobody to hand over to and may restart as a stand-alone
    /// machine does.
    public boolean mayDrain(int node) {
        if (nodes == 1) {
            return isUp(node);
        }
        return running && downCount() == 0 && drained(node, since).serves();
    }

    public boolean isUp(int node) {
        return (up & bit(node)) != 0;
    }

    int downCount() {
        return nodes - Long.bitCount(up);
    }

    /// Whether the cluster serves: it has quorum, and so has its pool if it uses Storage Spaces Direct.
    public boolean serves() {
        return hasQuorum() && poolMargin() >= 0;
    }

    /// Whether it has the majority of its votes, and a running node with a vote.
    boolean hasQuorum() {
        return running && voters() != 0;
    }

    /// Whether it stopped at a tie, which it would have survived if one of the missing nodes had had no vote.
    boolean lostByChance() {
        return !running && mode.dynamic() && !basisWitness && 2 * present() == total(basis, false);
    }

    /// The votes of nodes and witness together, including those that are absent.
    public int totalVotes() {
        int total = total(votes, witnessVotes);
        return mode.dynamic() && total > 0 && total % 2 == 0 ? total - 1 : total;
    }

    /// How many nodes may fail at once, whichever they are, after some have left in order.
    public int margin(long leaving) {
        return margin(leaving, false);
    }

    /// @param witnessLeaving whether the witness's host is about to restart
    public int margin(long leaving, boolean witnessLeaving) {
        if (!running) {
            return 0;
        }
        Quorum then = with(up & ~leaving, witnessUp && !witnessLeaving).dealt().judgedFrom(since);
        int spareVotes = then.present() - (then.total(then.votes, then.witnessVotes) / 2 + 1);
        return Math.max(0, Math.min(spareVotes, then.poolMargin()));
    }

    /// How many more nodes the pool can lose; negative if it is offline.
    int poolMargin() {
        return mode.pool() ? StoragePool.tolerated(nodes, witness && witnessUp) - downCount() : Integer.MAX_VALUE;
    }

    private long voters() {
        return up & ~voteless;
    }

    private Quorum at(long minute) {
        return minute == since ? this : judgedFrom(minute);
    }

    public Quorum judgedFrom(long minute) {
        return new Quorum(
                nodes,
                witness,
                up,
                votes,
                witnessVotes,
                votes,
                witnessVotes,
                minute,
                running,
                voteless,
                witnessUp,
                mode);
    }

    private Quorum with(long nowUp, boolean nowWitnessUp) {
        return new Quorum(
                nodes,
                witness,
                nowUp,
                votes,
                witnessVotes,
                basis,
                basisWitness,
                since,
                running,
                voteless,
                nowWitnessUp,
                mode);
    }

    private Quorum withVotes(long nowVotes, boolean nowWitnessVotes, boolean nowRunning) {
        return new Quorum(
                nodes,
                witness,
                up,
                nowVotes,
                nowWitnessVotes,
                basis,
                basisWitness,
                since,
                nowRunning,
                voteless,
                witnessUp,
                mode);
    }

    private Quorum afterLoss() {
        return !running ? this : majority() ? dealt() : stopped();
    }

    /// If the nodes that had the last votes were removed, the cluster runs again once all remaining nodes are up.
    private Quorum afterReturn(boolean hasDatabase) {
        if (running || (hasDatabase && majority())) {
            return dealt();
        }
        return downCount() == 0 ? redealt(since) : this;
    }

    /// After an orderly change the new votes count at once. They may be no majority if they cannot shrink.
    private Quorum redealt(long minute) {
        Quorum then = dealt().judgedFrom(minute);
        return then.voters() == 0 || then.majority() ? then : then.stopped();
    }

    private Quorum stopped() {
        return withVotes(basis, basisWitness, false);
    }

    private boolean majority() {
        return 2 * present() > total(basis, basisWitness);
    }

    /// The votes of the basis that are there. Beside a last node and the witness, the third vote belongs to a node that
    /// was down, and counts when one comes back.
    public int present() {
        boolean third = total(basis, basisWitness) > Long.bitCount(basis) + 1 && (voters() & ~basis) != 0;
        return Long.bitCount(basis & up) + (basisWitness && witnessUp ? 1 : 0) + (third ? 1 : 0);
    }

    /// The votes of the basis, including those that are absent.
    public int basisTotal() {
        return total(basis, basisWitness);
    }

    private int total(long nodeVotes, boolean witnessVote) {
        int total = Long.bitCount(nodeVotes) + (witnessVote ? 1 : 0);
        return witnessVote && nodeVotes != 0 && keepsThreeVotes() ? Math.max(VOTES_WITH_WITNESS_MIN, total) : total;
    }

    private boolean keepsThreeVotes() {
        return witness && nodes - Long.bitCount(voteless) > 1;
    }

    private Quorum dealt() {
        if (!mode.dynamic()) {
            return withVotes(all(nodes) & ~voteless, witness, true);
        }
        long voters = voters();
        int count = Long.bitCount(voters);
        if (keepsThreeVotes() && count < VOTES_WITH_WITNESS_MIN) {
            return withVotes(voters, true, true);
        }
        return withVotes(voters, count % 2 == 0 && witness && witnessUp, true);
    }

    static long all(int nodes) {
        return nodes == NODES_MAX ? -1L : (1L << nodes) - 1;
    }

    /// Room for one more at a place: whoever stood there or behind it moves back by one.
    private static long opened(long bits, int place) {
        long before = bit(place) - 1;
        return (bits & ~before) << 1 | bits & before;
    }

    /// Without the one at a place: whoever stood behind it moves up by one.
    private static long closed(long bits, int place) {
        long before = bit(place) - 1;
        return bits >>> 1 & ~before | bits & before;
    }

    private static long bit(int node) {
        return 1L << node;
    }
}
