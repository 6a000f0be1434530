package io.hotfleet.console.fleet;

import io.hotfleet.api.ClusterView;
import io.hotfleet.api.GroupView;
import io.hotfleet.api.HostRisks;
import io.hotfleet.api.ServiceView;
import io.hotfleet.api.ServiceView.ServiceMember;
import io.hotfleet.domain.NaturalOrder;
import io.hotfleet.domain.cluster.GroupLimits;
import io.hotfleet.planner.cluster.Service;
import io.hotfleet.planner.registry.ServiceRisks.Verdict;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// One row of the page Services.
///
/// @param stoppedNowBy the further hosts that would stop it while some of its machines are down
@NullMarked
public record ServiceRow(ServiceView service, List<String> stoppedNowBy) {
    private static final int UNFOLDED_MEMBERS_MAX = 12;

    /// The members that share a host.
    ///
    /// @param host empty if it is unknown
    /// @param stops whether its failure would stop the service
    public record HostBox(String host, boolean stops, List<ServiceMember> members) {}

    static ServiceRow of(ServiceView service, HostRisks present) {
        boolean isJudged = !has(service, Verdict.GUESS) && !has(service, Verdict.NO_SERVICE);
        List<String> further = present.items().stream()
                .filter(risk -> isJudged && risk.service().equals(service.service()))
                .filter(risk -> risk.cluster() == isCluster(service))
                .flatMap(risk -> risk.hosts().stream())
                .filter(host -> !service.stoppedBy().contains(host))
                .toList();
        return new ServiceRow(service, further);
    }

    /// The verdict, unless the present state is worse: DOWN or WEAKENED.
    public String standing() {
        if (has(service, Verdict.GUESS) || has(service, Verdict.NO_SERVICE)) {
            return service.verdict();
        }
        if (isDown()) {
            return "DOWN";
        }
        boolean isWeakened = !stoppedNowBy.isEmpty() || count("down") > 0;
        return isWeakened && service.stoppedBy().isEmpty() ? "WEAKENED" : service.verdict();
    }

    /// Null for a cluster, and for controllers that are known by their role.
    public @Nullable GroupView group() {
        return service.groups().stream()
                .filter(group -> !isCluster(service) && group.group().equals(service.service()))
                .findAny()
                .orElse(null);
    }

    /// The groups that have the same members, and no row of their own.
    public List<GroupView> repeats() {
        return service.groups().stream().filter(one -> !one.equals(group())).toList();
    }

    /// Those that would stop the service come first, and the members without a host last.
    public List<HostBox> boxes() {
        Map<String, List<ServiceMember>> byHost = new TreeMap<>(NaturalOrder::compare);
        for (ServiceMember member : service.members()) {
            for (String host : member.hosts().isEmpty() ? List.of("") : member.hosts()) {
                byHost.computeIfAbsent(host, _ -> new ArrayList<>()).add(member);
            }
        }
        return byHost.entrySet().stream()
                .map(box -> new HostBox(box.getKey(), service.stoppedBy().contains(box.getKey()), box.getValue()))
                .sorted(Comparator.comparing((HostBox box) -> !box.stops())
                        .thenComparing(box -> box.host().isEmpty()))
                .toList();
    }

    public boolean isLarge() {
        return service.members().size() > UNFOLDED_MEMBERS_MAX;
    }

    /// The members in this state, without the host of the witness.
    public long count(String state) {
        return service.members().stream()
                .filter(member -> !member.witness() && member.state().equals(state))
                .count();
    }

    public int registered() {
        return service.members().size() - (int) count("unregistered");
    }

    private boolean isDown() {
        ClusterView cluster = service.cluster();
        if (cluster != null) {
            return !cluster.serves() && !cluster.quorumUnknown();
        }
        GroupView group = group();
        GroupLimits limits = group == null ? GroupLimits.NONE : group.limits();
        return registered() - count("down") < limits.needed(registered());
    }

    private static boolean isCluster(ServiceView service) {
        return service.kind().equals(Service.Kind.CLUSTER.name())
                || service.kind().equals(Service.Kind.CLAIMED_CLUSTER.name());
    }

    private static boolean has(ServiceView service, Verdict verdict) {
        return service.verdict().equals(verdict.name());
    }
}
