package io.hotfleet.patch.fleet.registry;

import io.hotfleet.patch.fleet.MemberTables;
import io.hotfleet.patch.fleet.body.ClusterBody;
import io.hotfleet.patch.fleet.body.ImportResult;
import io.hotfleet.patch.fleet.body.MachineBody;
import io.hotfleet.patch.fleet.body.WindowBody;
import io.hotfleet.planner.policy.FleetDefinition;
import io.hotfleet.planner.registry.Membership;
import io.hotfleet.planner.topology.MachineSpec;
import io.hotfleet.planner.topology.RegisteredCluster;
import io.hotfleet.rest.ProblemException;
import io.hotfleet.rest.ProblemType;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/// Registers clusters and machines over REST. Repeating the body with which one was registered changes nothing, and
/// another body is a conflict. Only a cluster's witness host and quorum mode may change this way.
@NullMarked
record MemberImport(MemberTables tables) {
    ImportResult clusters(List<ClusterBody> bodies) {
        List<String> names = bodies.stream().map(ClusterBody::cluster).toList();
        Map<String, String> known = tables.clusterFingerprints(names);
        int before = known.size();
        Set<String> updated = new HashSet<>();
        tables.change(known.keySet(), membership -> {
            for (ClusterBody body : bodies) {
                String stored = known.putIfAbsent(body.cluster(), body.toString());
                if (stored == null) {
                    membership.add(
                            body.stated(WindowBody.window(
                                    body.window(), membership.definition().policy())),
                            body.toString());
                    continue;
                }
                if (!Fingerprints.sameCluster(stored, body.toString())) {
                    throw new ProblemException(
                            ProblemType.CLUSTER_DIFFERS,
                            "Cluster '%s' is already registered with different settings. Use hotfleet apply to change it, and register or delete machines to change its nodes."
                                    .formatted(body.cluster()));
                }
                RegisteredCluster cluster = membership.cluster(body.cluster());
                RegisteredCluster now = cluster.withQuorumOf(
                        body.stated(cluster.window()), tables.row().clock() - 1);
                if (!now.equals(cluster)) {
                    membership.change(now);
                    updated.add(now.name());
                }
            }
        });
        int created = known.size() - before;
        return new ImportResult(bodies.size(), created, bodies.size() - created - updated.size(), updated.size());
    }

    ImportResult machines(List<MachineBody> bodies, boolean anyTime) {
        Map<String, String> known = tables.machineFingerprints(
                bodies.stream().map(MachineBody::machine).toList());
        int before = known.size();
        List<String> clusters = bodies.stream()
                .map(MachineBody::cluster)
                .filter(Objects::nonNull)
                .distinct()
                .toList();
        tables.change(clusters, membership -> {
            List<MachineBody> added = new ArrayList<>();
            for (int i = 0; i < bodies.size(); i++) {
                MachineBody body = bodies.get(i);
                String stored = known.putIfAbsent(body.machine(), body.fingerprint());
                if (stored == null) {
                    add(membership, body, "/" + i);
                    added.add(body);
                } else if (!Fingerprints.sameMachine(stored, body.fingerprint())) {
                    throw new ProblemException(
                            ProblemType.MACHINE_DIFFERS,
                            "Machine '%s' is already registered with different settings.".formatted(body.machine()));
                }
            }
            if (membership.definition().hasRealMachines() && !added.isEmpty()) {
                NewMachineWindows.require(
                        membership.definition().policy(), anyTime ? List.of() : withoutWindow(added, membership));
            }
        });
        int created = known.size() - before;
        return new ImportResult(bodies.size(), created, bodies.size() - created);
    }

    private static List<String> withoutWindow(List<MachineBody> added, Membership membership) {
        return added.stream()
                .filter(body -> body.cluster() == null
                        ? body.window() == null
                        : membership.cluster(body.cluster()).window() == null)
                .map(MachineBody::machine)
                .toList();
    }

    private static void add(Membership membership, MachineBody body, String pointer) {
        MachineSpec spec = body.spec(
                WindowBody.window(body.window(), membership.definition().policy()));
        FleetDefinition fleet = membership.definition();
        membership.refusal(spec).ifPresent(refusal -> {
            throw new ProblemException(
                    ProblemType.MACHINE_REFUSED, pointer + refusal.where() + ": " + refusal.detail());
        });
        if (fleet.clock() == null && !spec.told().tells()) {
            throw new ProblemException(
                    ProblemType.MACHINE_REFUSED,
                    pointer
                            + "/kb: the installed update of a live machine is required: specify kb, installed, or \"kb\": \"unknown\"");
        }
        membership.add(spec, body::fingerprint);
    }
}
