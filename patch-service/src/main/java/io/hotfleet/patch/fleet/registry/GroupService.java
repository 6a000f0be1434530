package io.hotfleet.patch.fleet.registry;

import io.hotfleet.api.GroupView;
import io.hotfleet.domain.cluster.MachineGroup;
import io.hotfleet.patch.fleet.FleetRow;
import io.hotfleet.patch.fleet.Fleets;
import io.hotfleet.patch.fleet.MemberTables;
import io.hotfleet.patch.fleet.body.GroupBody;
import io.hotfleet.patch.fleet.body.ImportResult;
import io.hotfleet.patch.planner.store.GroupTables;
import io.hotfleet.planner.cluster.Dependencies;
import io.hotfleet.planner.topology.Topology;
import io.hotfleet.postgres.Database;
import io.hotfleet.rest.FleetId;
import io.hotfleet.rest.Page;
import io.hotfleet.rest.PageRequest;
import io.hotfleet.rest.ProblemException;
import io.hotfleet.rest.ProblemType;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/// Stores and lists the groups of machines that must not be unavailable together.
@ApplicationScoped
@NullMarked
public class GroupService {
    public static final int GROUPS_MAX = 100_000;

    private final Database database;
    private final Fleets fleets;

    GroupService(Database database, Fleets fleets) {
        this.database = database;
        this.fleets = fleets;
    }

    /// Adds groups, or replaces those of the same name.
    ImportResult put(FleetId id, List<GroupBody> bodies) {
        return fleets.inTurn(
                id,
                () -> database.inTransaction(transaction -> {
                    FleetRow fleet = fleets.lock(transaction, id);
                    GroupTables tables = new GroupTables(transaction, fleet.number());
                    Map<String, MachineGroup> stored = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
                    tables.all().forEach(group -> stored.put(group.name(), group));
                    int before = stored.size();
                    List<MachineGroup> changed = new ArrayList<>();
                    for (GroupBody body : bodies) {
                        MachineGroup group = body.replacing(stored);
                        if (!group.equals(stored.put(group.name(), group))) {
                            changed.add(group);
                        }
                    }
                    if (stored.size() > GROUPS_MAX) {
                        throw ProblemException.invalid("", "a fleet can have at most %,d groups".formatted(GROUPS_MAX));
                    }
                    new MemberTables(transaction, fleet, fleets)
                            .change(List.of(), members -> changed.forEach(members::change));
                    int created = stored.size() - before;
                    return new ImportResult(
                            bodies.size(), created, bodies.size() - changed.size(), changed.size() - created);
                }));
    }

    void remove(FleetId id, String name) {
        fleets.inTurn(
                id,
                () -> database.inTransaction(transaction -> {
                    FleetRow fleet = fleets.lock(transaction, id);
                    if (!new GroupTables(transaction, fleet.number()).has(name)) {
                        throw new ProblemException(
                                ProblemType.NOT_FOUND, "Fleet '%s' has no group '%s'.".formatted(id, name));
                    }
                    new MemberTables(transaction, fleet, fleets)
                            .change(List.of(), members -> members.removeGroup(name));
                    return name;
                }));
    }

    Page<GroupView> list(FleetId id, PageRequest page) {
        String after = page.after();
        return database.snapshot(transaction -> {
            FleetRow fleet = fleets.read(transaction, id);
            Topology topology = fleets.known(transaction, fleet).topology();
            List<Dependencies.Group> groups = topology.dependencies().groups().stream()
                    .filter(group -> group.name().compareTo(after) > 0)
                    .limit(page.fetch())
                    .toList();
            GroupViews states = GroupViews.read(
                    transaction, fleet.number(), topology, groups.stream().flatMap(group -> group.machines().stream()));
            List<GroupView> views = groups.stream().map(states::of).toList();
            return Page.of(views, page.limit(), GroupView::group);
        });
    }
}
