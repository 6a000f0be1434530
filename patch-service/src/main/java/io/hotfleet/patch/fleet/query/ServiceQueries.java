package io.hotfleet.patch.fleet.query;

import io.hotfleet.api.ClusterView;
import io.hotfleet.api.ServicePage;
import io.hotfleet.api.ServiceView;
import io.hotfleet.patch.fleet.LiveFleets;
import io.hotfleet.patch.fleet.LiveTransaction;
import io.hotfleet.patch.fleet.NaturalPage;
import io.hotfleet.patch.fleet.RecentAnswers;
import io.hotfleet.patch.fleet.query.ServiceRows.Row;
import io.hotfleet.patch.fleet.registry.GroupViews;
import io.hotfleet.planner.cluster.Dependencies.Place;
import io.hotfleet.planner.cluster.Service;
import io.hotfleet.planner.registry.ServiceRisks;
import io.hotfleet.rest.FleetId;
import io.hotfleet.rest.Page;
import io.hotfleet.rest.PageRequest;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Lists the [ServiceRows] of a live fleet. Only the machines of the requested page are read. All methods block.
@NullMarked
@ApplicationScoped
class ServiceQueries {
    private static final String SMALL_CLUSTERS =
            "select name, nodes from cluster where fleet = $1 and cardinality(nodes) < 2";

    private final LiveFleets fleets;
    private final FleetQueries queries;
    private final RecentAnswers<ServiceRows> recent = new RecentAnswers<>();

    ServiceQueries(LiveFleets fleets, FleetQueries queries) {
        this.fleets = fleets;
        this.queries = queries;
    }

    ServicePage endangered(FleetId fleet, @Nullable String name, PageRequest request) {
        ServiceRows rows = fleets.scan(fleet, this::rows);
        Page<ServiceView> page = page(rows.endangered(), name, request).map(row -> ServiceViews.brief(rows, row));
        return new ServicePage(page.items(), page.next(), rows.endangered().size(), List.of());
    }

    ServicePage all(FleetId fleet, @Nullable String name, PageRequest request) {
        return fleets.read(fleet, in -> {
            ServiceRows rows = rows(in);
            Page<Row> page = page(rows.all(), name, request);
            List<Service> services = page.items().stream().map(Row::service).toList();
            GroupViews states = GroupViews.read(
                    in.sql(),
                    in.fleet(),
                    in.model().topology(),
                    services.stream()
                            .flatMap(service -> service.participants().stream())
                            .map(Place::machine));
            ServiceViews views = new ServiceViews(rows, states, clusters(in, services));
            return new ServicePage(
                    page.map(views::whole).items(),
                    page.next(),
                    rows.endangered().size(),
                    rows.remedies().hosts());
        });
    }

    private ServiceRows rows(LiveTransaction in) {
        return recent.get(in, () -> {
            Map<String, List<String>> small = new HashMap<>();
            in.sql()
                    .rows(SMALL_CLUSTERS, in.fleet())
                    .forEach(row -> small.put(row.getString(0), List.of(row.getArrayOfStrings(1))));
            ServiceRisks risks = ServiceRisks.of(
                    in.model().topology(), in.plan().definition().policy());
            return ServiceRows.of(risks, small);
        });
    }

    private Map<String, ClusterView> clusters(LiveTransaction in, List<Service> services) {
        List<String> names = services.stream()
                .filter(service -> service.kind() == Service.Kind.CLUSTER)
                .map(Service::name)
                .toList();
        Map<String, ClusterView> byName = new HashMap<>();
        queries.clusters(in.sql(), in.row(), names).forEach(cluster -> byName.put(cluster.cluster(), cluster));
        return byName;
    }

    private static Page<Row> page(List<Row> rows, @Nullable String name, PageRequest request) {
        NaturalPage<Row> page = new NaturalPage<>(request, false);
        for (Row row : rows) {
            if (name == null || row.has(name)) {
                page.add(
                        rank(row) + " " + row.service().name(),
                        row.service().kind().name(),
                        row);
            }
        }
        return page.page();
    }

    /// The services that need nothing stay in order of name, whatever is known about their hosts.
    private static int rank(Row row) {
        return switch (row.risk().verdict()) {
            case ENDANGERED -> 0;
            case ALLOWED, HOSTS_UNKNOWN, SURVIVES -> 1;
            case GUESS -> 2;
            case NO_SERVICE -> 3;
        };
    }
}
