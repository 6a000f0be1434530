package io.hotfleet.clusternode.election;

import java.util.Optional;
import java.util.function.Predicate;

/// What a node may do as the owner of the clustered role; in any other node all of it comes to nothing.
public final class RoleOwnership {
    private final VoterState state;
    /// The last beat of the term that this node owned and gave up, until it knows who owns the next one.
    private Optional<OwnerBeat> yielded = Optional.empty();

    RoleOwnership(VoterState state) {
        this.state = state;
    }

    /// Whether this node owns the role, and nobody else can.
    public boolean serves(long nowMs) {
        boolean holds =
                state.tenure().filter(own -> own.holds(nowMs, leaseMs())).isPresent();
        return holds && yielded.filter(last -> last.term() == term()).isEmpty();
    }

    /// What an owner tells the voters now; empty for all other nodes. An owner whose lease is over ends here.
    public Optional<OwnerBeat> beat(long nowMs) {
        if (state.tenure().filter(own -> own.isOver(nowMs, leaseMs())).isPresent()) {
            state.lose(nowMs);
        }
        return state.tenure().map(own -> new OwnerBeat(node(), term(), own.membership()));
    }

    /// @param sentMs when the beat was sent
    public void answered(OwnerBeat beat, OwnerBeat.Answer answer, long sentMs) {
        if (!answer.heard() && answer.term() > term()) {
            state.hold(Optional.empty());
        }
        state.hold(state.tenure()
                .filter(own -> beat.term() == term())
                .map(own -> answer.heard() ? own.answered(answer.node(), beat.membership(), sentMs) : own));
    }

    /// Gives the role up, for good in this term.
    ///
    /// @return the last word of the owner that this node was; empty where others know better who owns the role
    public Optional<OwnerBeat> giveUp(long nowMs) {
        if (serves(nowMs)) {
            yielded = beat(nowMs);
        }
        return yielded.filter(last -> state.promisedTerm() <= last.term());
    }

    /// Another node owns the role that this one gave up.
    public void handedOver(long nowMs) {
        state.lose(nowMs);
        yielded = Optional.empty();
    }

    /// Gives a node its vote (back), or takes it away; only a serving owner can.
    ///
    /// @return whether the node's vote is as wished; if not, the same may succeed later
    public boolean setVote(String node, boolean member, long nowMs) {
        if (!serves(nowMs) || node.equals(node())) {
            return false;
        }
        if (membership().has(node) != member) {
            Membership wished = member ? membership().with(node) : membership().without(node);
            state.hold(state.tenure().map(own -> own.change(wished, nowMs, leaseMs())));
            state.tenure().ifPresent(own -> state.note(ballot -> ballot.with(own.membership())));
        }
        return membership().has(node) == member;
    }

    /// Takes the vote of one voter that has not answered for a whole lease; only a serving owner can.
    ///
    /// @return whose it was
    public Optional<String> evict(Predicate<String> unwanted, long nowMs) {
        return state.tenure().stream()
                .flatMap(own -> own.silent(nowMs, leaseMs()).stream())
                .filter(unwanted)
                .findFirst()
                .filter(node -> setVote(node, false, nowMs));
    }

    /// Whether the membership lasts: a majority knows them, so nobody is elected who does not.
    public boolean isSettled() {
        return state.tenure().filter(Tenure::isSettled).isPresent();
    }

    private String node() {
        return state.ballot().node();
    }

    private long term() {
        return state.ballot().term();
    }

    private Membership membership() {
        return state.ballot().membership();
    }

    private long leaseMs() {
        return state.timing().leaseMs();
    }
}
