package io.hotfleet.patch.fleet.query;

import io.hotfleet.api.ClusterView;
import io.hotfleet.api.ServiceView;
import io.hotfleet.api.ServiceView.ServiceMember;
import io.hotfleet.api.ServiceView.ServiceMove;
import io.hotfleet.domain.NaturalOrder;
import io.hotfleet.patch.fleet.query.ServiceRows.Row;
import io.hotfleet.patch.fleet.registry.GroupViews;
import io.hotfleet.planner.cluster.Dependencies.Place;
import io.hotfleet.planner.cluster.Service;
import io.hotfleet.planner.registry.ServiceRemedies.Remedy;
import io.hotfleet.planner.registry.ServiceRisks.Verdict;
import io.hotfleet.planner.topology.StatedCluster;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Describes services for the API.
///
/// @param clusters by name
@NullMarked
record ServiceViews(ServiceRows rows, GroupViews states, Map<String, ClusterView> clusters) {

    static ServiceView brief(ServiceRows rows, Row row) {
        return new ServiceView(
                row.service().name(),
                row.service().kind().name(),
                row.risk().verdict().name(),
                rows.risks().causes(row.risk()),
                List.of(),
                null,
                List.of(),
                null,
                List.of());
    }

    ServiceView whole(Row row) {
        Service service = row.service();
        ClusterView cluster = service.kind() == Service.Kind.CLUSTER ? clusters.get(service.name()) : null;
        Optional<Remedy> remedy = rows.remedies().remedyFor(service);
        return new ServiceView(
                service.name(),
                service.kind().name(),
                verdict(row, cluster).name(),
                rows.risks().causes(row.risk()),
                members(row, cluster),
                remedy.map(found -> found.action().name()).orElse(null),
                remedy.stream()
                        .flatMap(found -> found.moves().stream())
                        .map(move -> new ServiceMove(move.machine(), move.from(), move.to()))
                        .toList(),
                cluster,
                row.groups().stream().map(states::of).toList());
    }

    /// The engine does not know the kind of a witness. A share on an unknown server may be on a node's host.
    private static Verdict verdict(Row row, @Nullable ClusterView cluster) {
        boolean hasUnknownShare = cluster != null
                && Set.of(StatedCluster.FILE_SHARE, StatedCluster.UNKNOWN_WITNESS)
                        .contains(cluster.witness())
                && row.service().participants().equals(row.service().members());
        Verdict verdict = row.risk().verdict();
        return verdict == Verdict.SURVIVES && hasUnknownShare ? Verdict.HOSTS_UNKNOWN : verdict;
    }

    private List<ServiceMember> members(Row row, @Nullable ClusterView cluster) {
        List<ServiceMember> members = new ArrayList<>();
        Set<Place> own = Set.copyOf(row.service().members());
        for (Place place : row.service().participants()) {
            String name = rows.risks().services().name(place.machine());
            members.add(new ServiceMember(
                    name, rows.risks().hostsOf(place.machine()), state(name, cluster), !own.contains(place)));
        }
        for (String name : unregistered(row, cluster)) {
            members.add(new ServiceMember(name, List.of(), "unregistered", false));
        }
        members.sort(Comparator.comparing(ServiceMember::witness)
                .thenComparing(ServiceMember::machine, NaturalOrder::compare));
        return members;
    }

    private List<String> unregistered(Row row, @Nullable ClusterView cluster) {
        if (cluster != null) {
            return cluster.nodes().stream()
                    .filter(node -> states.topology().find(node).isEmpty())
                    .toList();
        }
        return row.groups().stream()
                .flatMap(group -> group.unregistered().stream())
                .distinct()
                .toList();
    }

    /// A node that has left its cluster counts as down, although Windows runs.
    private String state(String machine, @Nullable ClusterView cluster) {
        if (states.neverSeen().contains(machine)) {
            return "never-seen";
        }
        boolean isNode = cluster != null && cluster.nodes().contains(machine);
        List<String> downNodes = cluster == null ? List.of() : cluster.down();
        if (isNode ? downNodes.contains(machine) : states.down().contains(machine)) {
            return "down";
        }
        return cluster != null && machine.equals(cluster.updating()) ? "updating" : "up";
    }
}
