package io.hotfleet.patch.fleet;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.hotfleet.domain.apply.Change;
import io.hotfleet.planner.policy.FleetDefinition;
import io.hotfleet.planner.registry.FleetDifference;
import io.hotfleet.planner.topology.RegisteredMachine;
import io.hotfleet.planner.topology.Roster;
import io.hotfleet.postgres.audit.DifferenceSource;
import jakarta.inject.Singleton;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// What one audited request has written to a fleet's policy and members, as [MemberTables] reports it.
///
/// It holds only the members that the request has touched, so its cost does not grow with the fleet. A write counts
/// once its transaction has been committed, so a request that fails halfway shows what it has done.
@NullMarked
final class EditJournal {

    private static final ThreadLocal<EditJournal> CURRENT = new ThreadLocal<>();

    private final Roster before = new Roster();
    private final Roster after = new Roster();
    private final Set<String> machinesSeen = new HashSet<>();
    private final Set<String> clustersSeen = new HashSet<>();
    private final Set<String> groupsSeen = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    private @Nullable FleetDefinition earlier;
    private @Nullable FleetDefinition later;

    /// Makes the journals of the audit trail. `apply` calls another audited endpoint, whose entry gets the difference.
    @Singleton
    record Source(ObjectMapper json) implements DifferenceSource {

        @Override
        public Supplier<Optional<JsonNode>> observe() {
            EditJournal outer = CURRENT.get();
            EditJournal journal = new EditJournal();
            CURRENT.set(journal);
            return () -> {
                CURRENT.set(outer);
                return Optional.of(journal.difference())
                        .filter(changes -> !changes.isEmpty())
                        .map(json::valueToTree);
            };
        }
    }

    /// Empty outside an audited request, as for a round or an agent's report.
    static Optional<EditJournal> current() {
        return Optional.ofNullable(CURRENT.get());
    }

    /// Call it before the edit is written.
    void saving(MemberTables tables, Roster.Edit edit) {
        List<String> changed =
                edit.changedMachines.stream().map(RegisteredMachine::name).toList();
        List<String> clusters = Stream.concat(edit.changedClusters.keySet().stream(), edit.removedClusters.stream())
                .toList();
        Set<String> groups = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        groups.addAll(edit.removedGroups);
        edit.groups.forEach(group -> groups.add(group.name()));

        Roster stored = new Roster();
        if (!changed.isEmpty()) {
            stored.machines.putAll(tables.machines(changed));
        }
        tables.clusters(clusters).forEach(cluster -> stored.clusters.put(cluster.name(), cluster));
        if (!groups.isEmpty()) {
            tables.groups().stream()
                    .filter(group -> groups.contains(group.name()))
                    .forEach(group -> stored.groups.put(group.name(), group));
        }
        record(tables, () -> {
            rememberFirst(stored);
            edit.newMachines.forEach(
                    arrival -> machinesSeen.add(arrival.machine().name()));
            edit.newClusters.keySet().forEach(cluster -> clustersSeen.add(cluster.name()));
            groupsSeen.addAll(groups);
            after.apply(edit);
        });
    }

    void removing(MemberTables tables, String machine) {
        Roster stored = new Roster();
        stored.machines.putAll(tables.machines(List.of(machine)));
        record(tables, () -> {
            rememberFirst(stored);
            after.machines.remove(machine);
        });
    }

    void defining(MemberTables tables, FleetDefinition definition) {
        record(tables, () -> later = definition);
    }

    private void record(MemberTables tables, Runnable change) {
        FleetDefinition stored = earlier == null ? tables.definition() : earlier;
        tables.sql().afterCommit(() -> {
            earlier = Objects.requireNonNullElse(earlier, stored);
            change.run();
        });
    }

    private void rememberFirst(Roster stored) {
        rememberFirst(stored.machines, machinesSeen, before.machines);
        rememberFirst(stored.clusters, clustersSeen, before.clusters);
        rememberFirst(stored.groups, groupsSeen, before.groups);
    }

    private static <T> void rememberFirst(Map<String, T> stored, Set<String> seen, Map<String, T> first) {
        stored.forEach((name, member) -> {
            if (seen.add(name)) {
                first.put(name, member);
            }
        });
    }

    private List<Change> difference() {
        return earlier == null
                ? List.of()
                : FleetDifference.between(earlier, before, Objects.requireNonNullElse(later, earlier), after);
    }
}
