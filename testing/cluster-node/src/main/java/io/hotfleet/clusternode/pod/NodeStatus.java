package io.hotfleet.clusternode.pod;

import io.hotfleet.clusternode.agent.LocalNode;
import io.hotfleet.clusternode.agent.PersistentState;
import io.hotfleet.clusternode.agent.SimulatedWindows;
import io.hotfleet.clusternode.election.Ballot;
import io.hotfleet.clusternode.workload.Sessions;
import io.quarkus.runtime.annotations.RegisterForReflection;
import java.util.Map;
import java.util.Set;

/// A node as others see it.
final class NodeStatus {
    private final LocalNode local;
    private final SimulatedWindows machine;
    private final Sessions sessions;

    NodeStatus(LocalNode local, SimulatedWindows machine, Sessions sessions) {
        this.local = local;
        this.machine = machine;
        this.sessions = sessions;
    }

    /// @param owner null where the node knows none
    @RegisterForReflection(registerFullHierarchy = true)
    record Shown(
            String node,
            String phase,
            boolean ready,
            boolean quorum,
            String owner,
            long term,
            Set<String> voters,
            int sessions,
            int crashes,
            String kb,
            boolean onTrack,
            String vbs,
            int hooks) {
        private static final String PREFIX = "hotfleet.io/";

        /// As columns of a list of pods.
        Map<String, String> labels() {
            return Map.of(
                    PREFIX + "phase",
                    phase,
                    PREFIX + "role",
                    node.equals(owner) ? "owner" : "none",
                    PREFIX + "kb",
                    kb,
                    PREFIX + "track",
                    onTrack ? "on" : "off",
                    PREFIX + "vbs",
                    vbs,
                    PREFIX + "hooks",
                    Integer.toString(hooks));
        }

        Map<String, String> annotations() {
            return Map.of(
                    PREFIX + "voters",
                    String.join(" ", voters),
                    PREFIX + "term",
                    Long.toString(term),
                    PREFIX + "crashes",
                    Integer.toString(crashes));
        }
    }

    /// What a request is answered with: a later term never comes before an earlier one, or two nodes served at once.
    @RegisterForReflection(registerFullHierarchy = true)
    record Served(String node, long term) {}

    boolean isReady() {
        return local.phase().isReady(local.hasQuorum() && local.hasVote());
    }

    Shown show() {
        PersistentState state = local.state();
        Ballot ballot = state.ballot();
        return new Shown(
                local.name(),
                local.phase().word(),
                isReady(),
                local.hasQuorum(),
                local.owner().orElse(null),
                ballot.term(),
                ballot.membership().voters(),
                sessions.count(),
                state.crashesMs().size(),
                state.software().newest(),
                state.software().onTrack(),
                machine.vbs(),
                machine.hooks());
    }

    SimulatedWindows machine() {
        return machine;
    }

    Served served() {
        return new Served(local.name(), local.state().ballot().term());
    }

    Map<String, Object> check(boolean up) {
        return Map.of(
                "name",
                "node",
                "status",
                up ? "UP" : "DOWN",
                "data",
                Map.of("phase", local.phase().word(), "quorum", local.hasQuorum()));
    }
}
