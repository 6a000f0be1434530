package io.hotfleet.clusternode.election;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/// A node stands for election: after an owner's silence, or because an owner gives the role up.
public final class Candidacy {
    private final VoterState state;
    private final int rank;
    /// The latest term that any answer told of: the next candidacy must be later.
    private long knownTerm;

    /// @param rank the lower, the earlier it stands
    Candidacy(VoterState state, int rank) {
        this.state = state;
        this.rank = rank;
    }

    /// A question to all voters, when the owner has been silent for too long.
    public Optional<VoteRequest> probe(long nowMs) {
        Ballot ballot = state.ballot();
        Timing timing = state.timing();
        boolean silent = state.silenceMs(nowMs) > timing.leaseMs() + timing.staggerMs() * (rank + 1);
        boolean stands =
                state.tenure().isEmpty() && silent && ballot.membership().has(ballot.node());
        return stands ? Optional.of(ask(false)) : Optional.empty();
    }

    /// A question to all voters, because an owner gives the role up.
    ///
    /// @param last what it told last
    /// @return empty where the role has found another owner since
    public Optional<VoteRequest> probeFor(OwnerBeat last) {
        if (state.promisedTerm() > last.term()
                || !last.membership().has(state.ballot().node())) {
            return Optional.empty();
        }
        state.note(ballot -> ballot.knowing(last.membership()));
        return Optional.of(ask(true));
    }

    /// Enters a new term as its candidate.
    ///
    /// @param probe that was answered well
    public VoteRequest stand(VoteRequest probe) {
        state.note(ballot -> ballot.stand(nextTerm()));
        state.hold(Optional.empty());
        Ballot ballot = state.ballot();
        return new VoteRequest(ballot.node(), ballot.term(), ballot.membership(), false, probe.handover());
    }

    public boolean wins(VoteRequest ask, Collection<VoteRequest.Answer> answers) {
        answers.forEach(answer -> knownTerm = Math.max(knownTerm, answer.term()));
        List<VoteRequest.Answer> all = new ArrayList<>(answers);
        all.add(state.ballot().own());
        return ask.isWon(all) && !isOvertaken(ask);
    }

    /// Whether another election has reached this node since it sent a probe. Standing now would depose the winner.
    private boolean isOvertaken(VoteRequest ask) {
        Ballot ballot = state.ballot();
        return ask.probe()
                && (ballot.term() >= ask.term() || !ballot.membership().equals(ask.membership()));
    }

    /// Counts the votes of [#stand]; what was asked for in an earlier term counts nothing.
    public boolean elect(VoteRequest ask, Collection<VoteRequest.Answer> answers, long nowMs) {
        Ballot ballot = state.ballot();
        boolean current = ask.term() == ballot.term() && ballot.node().equals(ballot.votedFor());
        if (!current || !wins(ask, answers)) {
            return false;
        }
        Membership confirmed = ballot.membership().in(ballot.term());
        state.note(before -> before.with(confirmed));
        state.hold(Optional.of(Tenure.begin(ballot.node(), confirmed, nowMs)));
        state.promise(ballot.term());
        return true;
    }

    private VoteRequest ask(boolean handover) {
        Ballot ballot = state.ballot();
        return new VoteRequest(ballot.node(), nextTerm(), ballot.membership(), true, handover);
    }

    private long nextTerm() {
        return Math.max(state.ballot().term(), knownTerm) + 1;
    }
}
