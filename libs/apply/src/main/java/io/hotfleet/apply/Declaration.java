package io.hotfleet.apply;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.hotfleet.domain.Assumptions;
import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.cluster.LimitsBody;
import io.hotfleet.domain.cluster.MachineGroup;
import io.hotfleet.domain.eligibility.Status;
import io.hotfleet.domain.fleet.ClusteredRole;
import io.hotfleet.domain.fleet.DeclaredPolicy;
import io.hotfleet.domain.fleet.Window;
import io.hotfleet.inventory.Cluster;
import io.hotfleet.inventory.Provenance;
import io.hotfleet.windows.HostName;
import io.quarkus.runtime.annotations.RegisterForReflection;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// What the files state about a live fleet, as patch-service takes it.
///
/// @param simulation null for real machines
/// @param partial whether it comes from tables and exports alone
/// @param lines see [Provenance.Stated#lines]
@JsonInclude(JsonInclude.Include.NON_NULL)
@RegisterForReflection(registerFullHierarchy = true)
public record Declaration(
        long seed,
        DeclaredPolicy policy,
        @Nullable Assumptions assumptions,
        @Nullable Simulation simulation,
        Members members,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean partial,
        Map<String, Set<String>> lines,
        @JsonUnwrapped Consent consent) {
    /// @param at what the clock shows when the fleet is created
    /// @param until the end of a scenario; null for a fleet whose clock runs by itself
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Simulation(
            Instant at,
            List<Release> releases,
            @Nullable Instant until,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean practice) {

        public Simulation(Instant at, List<Release> releases) {
            this(at, releases, null, false);
        }
    }

    /// The same simulated fleet as a scenario, whose time moves in steps.
    public Declaration inStepsUntil(Instant end) {
        Simulation free = Objects.requireNonNull(simulation);
        return new Declaration(
                seed,
                policy,
                assumptions,
                new Simulation(free.at(), free.releases(), end, false),
                members,
                partial,
                lines,
                consent);
    }

    Declaration with(Consent given) {
        return new Declaration(seed, policy, assumptions, simulation, members, partial, lines, given);
    }

    /// The same simulated fleet with a clock that waits for every decision.
    Declaration forPractice() {
        Simulation free = Objects.requireNonNull(simulation);
        return new Declaration(
                seed,
                policy,
                assumptions,
                new Simulation(free.at(), free.releases(), null, true),
                members,
                partial,
                lines,
                consent);
    }

    public record Members(List<StatedCluster> clusters, List<Machines> machines, List<Group> groups) {}

    /// Machines with the same settings.
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Machines(
            List<String> names,
            String product,
            @Nullable String kb,
            boolean kbAssumed,
            @Nullable String build,
            Status status,
            List<String> roles,
            @Nullable Window window,
            @Nullable String updateSource,
            Map<String, Object> facts) {}

    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Group(
            String group,
            String kind,
            List<String> machines,
            @Nullable Object maxUnavailable,
            @Nullable Object minAvailable,
            @Nullable Boolean proposed,
            @Nullable LimitsBody initial) {
        static Group of(MachineGroup group) {
            LimitsBody stated = LimitsBody.of(group.stated());
            return new Group(
                    group.name(),
                    group.kind().word(),
                    group.machines(),
                    stated.maxUnavailable(),
                    stated.minAvailable(),
                    stated.proposed(),
                    group.initial() == null ? null : LimitsBody.of(group.initial()));
        }
    }

    /// A quorum setting that no file states is null, and keeps its stored value. It may have come from an export that
    /// is not passed this time, and its default would allow restarts that stop the cluster or its pool.
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record StatedCluster(
            String cluster,
            @Nullable String witness,
            @Nullable List<ClusteredRole> clusteredRoles,
            @Nullable Window window,
            List<String> nodes,
            @Nullable List<String> withoutVote,
            String witnessHost,
            @Nullable Boolean storageSpacesDirect,
            @Nullable Boolean dynamicQuorum) {
        static StatedCluster of(Cluster cluster, Provenance.Stated stated) {
            String host = Stream.of(
                            cluster.witnessHost(),
                            cluster.witnessCluster(),
                            stated.outsideShares().get(cluster.name()))
                    .filter(name -> name != null && HostName.isValid(name))
                    .findFirst()
                    .orElse("");
            return new StatedCluster(
                    cluster.name(),
                    stated.witnesses().contains(cluster.name()) ? cluster.witness() : null,
                    cluster.clusteredRoles(),
                    cluster.window(),
                    cluster.nodes(),
                    cluster.states().isEmpty() ? null : cluster.withoutVote(),
                    host,
                    cluster.statedStorageSpacesDirect(),
                    cluster.statedDynamicQuorum());
        }

        StatedCluster withoutDefaults(Provenance.Stated stated) {
            return new StatedCluster(
                    cluster,
                    witness,
                    stated.roles().contains(cluster) ? clusteredRoles : null,
                    window,
                    nodes,
                    stated.votes().contains(cluster) ? withoutVote : null,
                    witnessHost,
                    storageSpacesDirect,
                    dynamicQuorum);
        }
    }
}
