package io.hotfleet.rehearsal.setup;

import io.hotfleet.domain.InvalidInput;
import io.hotfleet.domain.apply.ChangeWords;
import io.hotfleet.domain.cluster.MachineGroup;
import io.hotfleet.inventory.Cluster;
import io.hotfleet.inventory.Fleet;
import io.hotfleet.inventory.Machine;
import io.hotfleet.inventory.merge.QuorumRecord;
import io.hotfleet.inventory.setup.FleetText;
import io.hotfleet.windows.HostName;
import io.hotfleet.windows.MachineRole;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/// What the user says about the services of a new fleet, where its tables do not.
///
/// @param witnesses each such as `sql=cloud` or `sql=\\fs-01\witness`
/// @param rolesApart the roles whose servers restart one at a time
public record ServiceAnswers(List<String> witnesses, List<String> rolesApart) {

    public static final ServiceAnswers NONE = new ServiceAnswers(List.of(), List.of());

    /// The clusters whose witness no file states.
    static List<String> withoutWitness(Fleet fleet) {
        return fleet.clusters().stream()
                .map(Cluster::name)
                .filter(name -> !fleet.provenance().stated().witnesses().contains(name))
                .toList();
    }

    /// The entries of the fleet file's section `clusters`.
    ///
    /// @throws InvalidInput if a witness is unclear, or is not that of a cluster which lacks one
    List<Map<String, Object>> clusters(Fleet tables) {
        List<String> open = withoutWitness(tables);
        Map<String, Map<String, Object>> entries = new TreeMap<>();
        for (String answer : witnesses) {
            String[] parts = answer.split("=", 2);
            Cluster cluster = tables.clusters().stream()
                    .filter(one -> one.name().equalsIgnoreCase(parts[0].strip()) && open.contains(one.name()))
                    .findFirst()
                    .orElseThrow(() -> invalidWitness(
                            answer,
                            "must begin with a cluster whose witness the tables do not state: "
                                    + (open.isEmpty() ? "there is none" : ChangeWords.names(open))));
            QuorumRecord witness = QuorumRecord.described(parts.length < 2 ? "" : parts[1])
                    .orElseThrow(
                            () -> invalidWitness(answer, "must end with =cloud, =disk, =none or =file-share:SERVER"));
            if (witness.isOnOneOf(cluster.nodes()) || witness.isOnOneOf(List.of(cluster.name()))) {
                throw invalidWitness(
                        answer, "places the witness inside the cluster, so it would fail together with a node");
            }
            entries.put(
                    cluster.name(),
                    FleetText.fields(
                            "name",
                            cluster.name(),
                            "witness",
                            witness.witness(),
                            "witnessHost",
                            witness.witnessHost()));
        }
        return List.copyOf(entries.values());
    }

    private static InvalidInput invalidWitness(String answer, String why) {
        return new InvalidInput("/witness", "\"%s\" %s".formatted(answer, why));
    }

    /// @param testServers cannot stand in for production, so they are members only if too few others are
    /// @throws InvalidInput if a role has too few or too many servers for a group
    List<MachineGroup> groups(Fleet tables, Set<String> testServers) {
        List<MachineGroup> groups = new ArrayList<>();
        for (String role :
                rolesApart.stream().map(MachineRole::named).distinct().toList()) {
            List<String> servers = tables.machines().stream()
                    .filter(machine -> machine.facts().roles().contains(role))
                    .map(Machine::name)
                    .toList();
            List<String> production =
                    servers.stream().filter(name -> !testServers.contains(name)).toList();
            if (production.size() >= MachineGroup.MACHINES_MIN) {
                servers = production;
            }
            if (servers.size() < MachineGroup.MACHINES_MIN || servers.size() > MachineGroup.MACHINES_MAX) {
                throw new InvalidInput(
                        "/keepApart",
                        "needs a role of %d to %d servers, but \"%s\" has %d"
                                .formatted(MachineGroup.MACHINES_MIN, MachineGroup.MACHINES_MAX, role, servers.size()));
            }
            String name = "role." + role.replace(' ', '-');
            boolean usable = HostName.isValid(name)
                    && groups.stream().map(MachineGroup::name).noneMatch(name::equalsIgnoreCase);
            groups.add(new MachineGroup(
                    usable ? name : "role-" + (groups.size() + 1), MachineGroup.Kind.GENERAL, servers));
        }
        return groups;
    }
}
