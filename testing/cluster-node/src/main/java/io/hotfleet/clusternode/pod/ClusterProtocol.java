package io.hotfleet.clusternode.pod;

import io.hotfleet.clusternode.agent.LocalNode;
import io.hotfleet.clusternode.agent.NodePhase;
import io.hotfleet.clusternode.election.Ordinal;
import io.hotfleet.clusternode.election.OwnerBeat;
import io.hotfleet.clusternode.election.Timing;
import io.hotfleet.clusternode.election.VoteRequest;
import io.hotfleet.clusternode.pod.Peers.MembershipAnswer;
import io.hotfleet.clusternode.pod.Peers.MembershipRequest;
import io.hotfleet.clusternode.pod.Peers.TakeOver;
import io.quarkus.logging.Log;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// What a node does for its cluster at each beat, and what it answers its peers.
final class ClusterProtocol {
    private final LocalNode local;
    private final Peers peers;

    ClusterProtocol(LocalNode local, Peers peers) {
        this.local = local;
        this.peers = peers;
    }

    /// An owner tells that it is there; any other node looks for one, or stands for election itself.
    void beat() {
        Optional<OwnerBeat> beat = local.vote(elector -> elector.ownership().beat(Timing.nowMs()));
        if (beat.isPresent()) {
            tell(beat.get());
        } else if (local.phase().takesPart()) {
            boolean lost = local.vote(elector -> elector.candidacy().probe(Timing.nowMs()))
                    .filter(probe -> !stand(probe))
                    .isPresent();
            // the cluster may have gone on without a newcomer
            if (!isVoter() || lost && local.state().ballot().newcomer()) {
                askForVote();
            }
        }
    }

    /// Nodes that are not wanted any more and fell silent cannot give their votes away: they leave all the same.
    void evict(int wanted) {
        local.vote(elector -> elector.ownership().evict(node -> Ordinal.of(node) >= wanted, Timing.nowMs()))
                .ifPresent(node -> Log.warnf("%s was scaled in while it was down, so its vote has been removed", node));
    }

    OwnerBeat.Answer hear(OwnerBeat beat) {
        return local.vote(elector -> elector.hear(beat, Timing.nowMs()));
    }

    VoteRequest.Answer judge(VoteRequest ask) {
        return local.vote(elector -> elector.judge(ask, Timing.nowMs()));
    }

    /// Only the owner changes a vote; all others say who it is.
    MembershipAnswer setVote(MembershipRequest ask) {
        Optional<MembershipAnswer> changed = local.serves() ? change(ask) : Optional.empty();
        if (changed.isPresent()) {
            changed.filter(answer -> !answer.settled())
                    .map(MembershipAnswer::beat)
                    .ifPresent(this::tell);
            return changed.get();
        }
        if (ask.member()) {
            greet(ask.node());
        }
        return new MembershipAnswer(local.owner().orElse(null), null, false);
    }

    private Optional<MembershipAnswer> change(MembershipRequest ask) {
        return local.vote(elector -> elector.ownership().setVote(ask.node(), ask.member(), Timing.nowMs())
                ? elector.ownership()
                        .beat(Timing.nowMs())
                        .map(beat -> new MembershipAnswer(
                                local.name(), beat, elector.ownership().isSettled()))
                : Optional.empty());
    }

    /// With a vote the node may be needed for the majority, which must be bound by promises: it gives its own when it
    /// hears the owner, and gets the vote the next time that it asks. Without this an owner that is left alone
    /// stays so.
    private void greet(String node) {
        local.vote(elector -> elector.ownership().beat(Timing.nowMs())).ifPresent(beat -> tell(Set.of(node), beat));
    }

    /// The owner has given up: stands for election while nobody else can, the others' promises being the owner's.
    boolean takeOver(TakeOver ask) {
        return local.phase().takesPart()
                && local.vote(elector -> elector.candidacy().probeFor(ask.last()))
                        .filter(this::stand)
                        .isPresent();
    }

    /// Gives the role up, and hands it over to the first node that takes it; a node without anybody to hand it to has
    /// done so.
    ///
    /// @return whether another node owns it
    boolean handOver() {
        Optional<OwnerBeat> last = others().isEmpty() ? Optional.empty() : giveUp();
        if (last.isEmpty()) {
            return true;
        }
        TakeOver ask = new TakeOver(last.get());
        boolean taken = others().stream().anyMatch(node -> peers.takeOver(node, ask));
        if (taken) {
            forget();
        }
        return taken;
    }

    /// Nobody took what this node gave up: it owns it again, or does not know whether it does.
    void takeBack() {
        giveUp().ifPresent(last -> {
            if (!takeOver(new TakeOver(last))) {
                forget();
            }
        });
    }

    private Optional<OwnerBeat> giveUp() {
        return local.vote(elector -> elector.ownership().giveUp(Timing.nowMs()));
    }

    private void forget() {
        local.vote(elector -> {
            elector.ownership().handedOver(Timing.nowMs());
            return elector;
        });
    }

    /// Gives the own vote away. The owner's word alone may be lost with it: the cluster would count on a node that is
    /// not there any more.
    ///
    /// @return whether a majority knows it, or there is nobody to give it to
    boolean giveVoteAway() {
        if (others().isEmpty() || hasLeft()) {
            return true;
        }
        Optional<MembershipAnswer> answer = askOwner(new MembershipRequest(local.name(), false));
        answer.map(MembershipAnswer::beat).ifPresent(this::hear);
        return answer.filter(MembershipAnswer::settled).isPresent() && !isVoter();
    }

    private void askForVote() {
        askOwner(new MembershipRequest(local.name(), true))
                .map(MembershipAnswer::beat)
                .ifPresent(this::hear);
    }

    /// Who has no vote hears of no new owner: it asks the last one that it knows of, then the others.
    ///
    /// @return what the owner answers; empty where none is found
    private Optional<MembershipAnswer> askOwner(MembershipRequest ask) {
        Set<String> nodes = new LinkedHashSet<>();
        local.owner().ifPresent(nodes::add);
        nodes.addAll(others());
        nodes.remove(local.name());
        for (String node : nodes) {
            Optional<MembershipAnswer> answer = peers.setVote(node, ask);
            String owner = answer.map(MembershipAnswer::owner).orElse(local.name());
            if (!owner.equals(local.name())) {
                return owner.equals(node) ? answer : peers.setVote(owner, ask);
            }
        }
        return Optional.empty();
    }

    /// @return whether it was elected
    private boolean stand(VoteRequest probe) {
        List<VoteRequest.Answer> would = peersOf(probe);
        Optional<VoteRequest> standing =
                local.vote(elector -> elector.candidacy().wins(probe, would)
                        ? Optional.of(elector.candidacy().stand(probe))
                        : Optional.empty());
        if (standing.isEmpty()) {
            return false;
        }
        VoteRequest ask = standing.get();
        List<VoteRequest.Answer> answers = peersOf(ask);
        boolean elected = local.vote(elector -> elector.candidacy().elect(ask, answers, Timing.nowMs()));
        if (elected) {
            Log.infof("%s owns the role in term %d", local.name(), ask.term());
            local.vote(elector -> elector.ownership().beat(Timing.nowMs())).ifPresent(this::tell);
        }
        return elected;
    }

    private List<VoteRequest.Answer> peersOf(VoteRequest ask) {
        Set<String> voters = new TreeSet<>(ask.membership().voters());
        voters.remove(local.name());
        return peers.ask(voters, ask);
    }

    private void tell(OwnerBeat beat) {
        Set<String> voters = beat.membership().voters().stream()
                .filter(node -> !node.equals(local.name()))
                .collect(Collectors.toSet());
        tell(voters, beat);
    }

    private void tell(Set<String> nodes, OwnerBeat beat) {
        peers.beat(
                nodes,
                beat,
                (answer, sentMs) -> local.vote(elector -> {
                    elector.ownership().answered(beat, answer, sentMs);
                    return answer;
                }));
    }

    /// Still on its way up from a restart, before which it had given its vote away.
    private boolean hasLeft() {
        return local.phase() instanceof NodePhase.Booting && local.state().exitedMs() > 0 && !isVoter();
    }

    /// As far as it knows; a newcomer may be mistaken.
    private boolean isVoter() {
        return local.state().ballot().membership().has(local.name());
    }

    private Set<String> others() {
        Set<String> others = new TreeSet<>(local.state().ballot().membership().voters());
        others.remove(local.name());
        return others;
    }
}
