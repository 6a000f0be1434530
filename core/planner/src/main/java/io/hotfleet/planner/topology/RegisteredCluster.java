package io.hotfleet.planner.topology;

import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.planner.cluster.ClusterLayout.Witness;
import io.hotfleet.planner.cluster.ClusterState;
import io.hotfleet.planner.cluster.Quorum;
import io.hotfleet.planner.machine.Member;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// A cluster as it is stored. A node's position among the votes is that of its name among the sorted names.
///
/// @param roles see [ClusterSpec#typesAndCounts]
/// @param nodes they need not be registered
@NullMarked
public record RegisteredCluster(
        int unit,
        String name,
        String witness,
        List<String> roles,
        @Nullable MaintenanceWindow window,
        List<String> nodes,
        @Nullable String witnessHost,
        WitnessSource witnessSource,
        ClusterState state) {
    /// Whether the witness may be on a machine that restarts together with a node.
    public static boolean isUnknown(String witness, @Nullable String host, WitnessSource source) {
        boolean lacksPlace = witness.equals(StatedCluster.UNKNOWN_WITNESS)
                || (witness.equals(StatedCluster.FILE_SHARE) && host == null);
        return lacksPlace && source != WitnessSource.ASSUMED;
    }

    public boolean hasUnknownWitness() {
        return isUnknown(witness, witnessHost, witnessSource);
    }

    /// In a simulated fleet, a cluster whose witness nobody has stated has none.
    public RegisteredCluster simulated(long minute) {
        String kind = witness.equals(StatedCluster.UNKNOWN_WITNESS) ? StatedCluster.NO_WITNESS : witness;
        return hasUnknownWitness() ? withWitness(kind, null, WitnessSource.ASSUMED, mode(), minute) : this;
    }

    public RegisteredCluster withWitness(
            String kind, @Nullable String host, WitnessSource source, Quorum.Mode mode, long minute) {
        ClusterState now = state.configured(Witness.of(kind), state.quorum().voteless(), mode, minute);
        return new RegisteredCluster(unit, name, kind, roles, window, nodes, host, source, now);
    }

    public Quorum.Mode mode() {
        return state.quorum().mode();
    }

    public @Nullable String windowText() {
        return window == null ? null : window.text();
    }

    /// In order of name.
    public List<String> withoutVote() {
        return nodes.stream()
                .filter(node -> (state.quorum().voteless() >>> position(node) & 1) == 1)
                .sorted()
                .toList();
    }

    /// The node is up.
    public RegisteredCluster joinedBy(String node, long minute) {
        List<String> all =
                Stream.concat(nodes.stream(), Stream.of(node)).sorted().toList();
        return with(all, state.entered(all, position(node), minute));
    }

    /// For a node that was down when it joined.
    public RegisteredCluster missing(RegisteredMachine node, long minute) {
        Member member =
                new Member(node.number(), node.name(), node.product(), Set.of(), position(node.name()), 0, null);
        return with(nodes, state.silent(member, false, minute));
    }

    public RegisteredCluster leftBy(String node, long minute) {
        return with(nodes.stream().filter(other -> !other.equals(node)).toList(), state.left(position(node), minute));
    }

    public RegisteredCluster with(List<String> nodes, ClusterState state) {
        return new RegisteredCluster(unit, name, witness, roles, window, nodes, witnessHost, witnessSource, state);
    }

    public RegisteredCluster with(@Nullable MaintenanceWindow window) {
        return new RegisteredCluster(unit, name, witness, roles, window, nodes, witnessHost, witnessSource, state);
    }

    /// Takes only the witness's host and the quorum's mode.
    public RegisteredCluster withQuorumOf(StatedCluster stated, long minute) {
        String host = stated.host(witness, witnessHost);
        Quorum.Mode mode = stated.mode(mode());
        if (witnessSource == WitnessSource.REPORTED) {
            // A user may know the machine behind a share's alias, and may ask for more caution than the report needs.
            host = host == null ? witnessHost : host;
            mode = new Quorum.Mode(mode.dynamic() && mode().dynamic(), mode.pool() || mode().pool());
        }
        return Objects.equals(host, witnessHost) && mode.equals(mode())
                ? this
                : withWitness(witness, host, witnessSource, mode, minute);
    }

    /// Takes everything but the nodes and a reported witness. Those that the request does not list keep their votes.
    public RegisteredCluster withSettingsOf(StatedCluster stated, long minute) {
        long voteless = state.quorum().voteless();
        if (stated.withoutVote() != null) {
            for (String node : stated.nodes()) {
                long bit = 1L << position(node);
                voteless = stated.withoutVote().contains(node) ? voteless | bit : voteless & ~bit;
            }
        }
        RegisteredCluster wanted = stated.registered(unit);
        boolean keepsWitness =
                stated.witness() == null || stated.witness().equals(witness) || witnessSource == WitnessSource.REPORTED;
        String kind = keepsWitness ? witness : wanted.witness;
        ClusterState now = state.configured(Witness.of(kind), voteless, mode(), minute);
        return new RegisteredCluster(
                        unit,
                        name,
                        kind,
                        wanted.roles,
                        wanted.window,
                        nodes,
                        witnessHost,
                        keepsWitness ? witnessSource : WitnessSource.STATED,
                        now)
                .withQuorumOf(stated, minute);
    }

    private int position(String node) {
        return (int) nodes.stream().filter(other -> other.compareTo(node) < 0).count();
    }
}
