package io.hotfleet.inventory.merge;

import io.hotfleet.domain.fleet.ColumnQuestion;
import io.hotfleet.domain.fleet.ColumnUse;
import io.hotfleet.domain.fleet.DeclaredPolicy;
import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.PolicySetting;
import io.hotfleet.domain.fleet.TableChoices;
import io.hotfleet.domain.fleet.TableFindings;
import io.hotfleet.domain.fleet.TableFindings.Turn;
import io.hotfleet.domain.fleet.Window;
import io.hotfleet.domain.ring.RingUnit;
import io.hotfleet.inventory.FleetInvalid;
import io.hotfleet.inventory.FleetRings;
import io.hotfleet.inventory.Machine;
import io.hotfleet.inventory.document.Headings;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
/// Adds the [TableFindings] of a reading to the policy, with the order that follows from them. As with facts, a live
/// fleet keeps what the tables do not mention. Entries of the order that no table has made stay as they are.
///
/// @param prunes whether the machines that the files omit leave the live fleet

@NullMarked
record FindingsMerge(
        List<InventoryFile> files,
        List<Machine> machines,
        MachineLookup lookup,
        TableChoices tables,
        Policy live,
        boolean prunes) {

    private record Place(String ring, String window, int position) {}

    /// @param patchGroups by machine; empty if its ring has the group's name
    DeclaredPolicy added(DeclaredPolicy stated, Map<String, String> patchGroups) {
        TableFindings before = TableFindings.of(live.tables());
        Policy policy = live.equals(Policy.DEFAULT) ? stated.ofNewFleet() : stated.appliedTo(live, DeclaredPolicy.NONE);
        TableFindings found = new TableFindings(groups(before, patchGroups), turns(before, policy), questions(before));
        if (found.equals(TableFindings.NONE) && before.equals(found)) {
            return stated;
        }
        DeclaredPolicy result = stated.with(PolicySetting.TABLES, tables.with(found));
        // Without a table, the order of a fleet file is complete. An export has the entries that tables made.
        boolean exported = stated.order() != null
                && files.stream().allMatch(InventoryFile::isFleetFile)
                && found.turns().equals(before.turns());
        if (exported || (found.turns().isEmpty() && before.turns().isEmpty())) {
            return result;
        }
        List<Policy.Order> derived = found.orders();
        Set<Policy.Order> orders = new LinkedHashSet<>(policy.orders());
        before.orders().stream().filter(order -> !derived.contains(order)).forEach(orders::remove);
        orders.addAll(derived);
        requireFewSteps(orders.size(), Policy.ORDERS_MAX);
        return result.with(PolicySetting.ORDER, List.copyOf(orders));
    }

    private Map<String, List<String>> groups(TableFindings before, Map<String, String> patchGroups) {
        Map<String, String> groupOf = before.groupByMachine();
        files.forEach(file ->
                groupOf.putAll(TableFindings.of(file.settings.policy.tables()).groupByMachine()));
        groupOf.keySet().removeIf(this::leaves);
        groupOf.putAll(patchGroups);
        groupOf.values().removeIf(String::isEmpty);
        return groupOf.keySet().stream()
                .collect(Collectors.groupingBy(groupOf::get, TreeMap::new, Collectors.toList()));
    }

    private List<Turn> turns(TableFindings before, Policy policy) {
        if (tables.columns().stream()
                .noneMatch(mapping ->
                        ColumnUse.in(mapping).equals(Optional.of(ColumnUse.ORDER)) && !mapping.endsWith("="))) {
            return List.of();
        }
        Map<String, Place> places = earlierPlaces(before, policy);
        Map<String, Integer> stated = new HashMap<>();
        files.forEach(file -> file.columns.positions.forEach(
                (name, position) -> lookup.find(name).forEach(machine -> stated.put(machine, position))));
        // A cluster is updated as one unit, in the turn of its earliest node.
        Map<String, Integer> ofClusters = new HashMap<>();
        machines.stream()
                .filter(node -> node.cluster() != null && stated.getOrDefault(node.name(), -1) >= 0)
                .forEach(node -> ofClusters.merge(node.cluster(), stated.get(node.name()), Math::min));

        FleetRings rings = new FleetRings(
                machines,
                policy.with(PolicySetting.ORDER, List.of()),
                FleetRings.DEFAULT_SEED,
                machine -> RingUnit.Takes.UNKNOWN);
        Map<List<?>, String> windows = new HashMap<>();
        for (int i = 0; i < machines.size(); i++) {
            Machine machine = machines.get(i);
            if (lookup.isOnlyInFleetFiles(machine.name())) {
                continue;
            }
            Place earlier = Objects.requireNonNullElse(places.remove(machine.name()), new Place("", "", -1));
            int position =
                    ofClusters.getOrDefault(machine.cluster(), stated.getOrDefault(machine.name(), earlier.position()));
            int ring = rings.stated(i);
            String window = machine.window() == null
                    ? earlier.window()
                    : windows.computeIfAbsent(
                            List.of(ring, machine.window()),
                            unused -> own(machine.window(), policy.windowOfRing(ring)));
            if (position >= 0) {
                places.put(machine.name(), new Place(policy.ringName(ring), window, position));
            }
        }
        Map<Place, List<String>> members = new TreeMap<>(
                Comparator.comparing(Place::ring).thenComparing(Place::window).thenComparingInt(Place::position));
        places.forEach((name, place) ->
                members.computeIfAbsent(place, unused -> new ArrayList<>()).add(name));
        requireFewSteps(members.size(), TableChoices.ENTRIES_MAX);
        return members.entrySet().stream()
                .map(turn -> new Turn(
                        turn.getKey().ring(),
                        turn.getKey().window(),
                        turn.getKey().position(),
                        turn.getValue()))
                .toList();
    }

    /// Since the last table, machines may have been moved and rings renamed.
    private Map<String, Place> earlierPlaces(TableFindings before, Policy policy) {
        List<String> rings = IntStream.range(0, policy.rings().size())
                .mapToObj(policy::ringName)
                .toList();
        Map<String, String> assigned = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        IntStream.range(0, rings.size())
                .forEach(ring -> Stream.ofNullable(policy.rings().get(ring).assigned())
                        .flatMap(List::stream)
                        .forEach(name -> assigned.put(name, rings.get(ring))));
        Map<String, Place> places = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        for (Turn turn : before.turns()) {
            String ring = rings.contains(turn.ring()) ? turn.ring() : rings.get(policy.broadRing());
            turn.machines()
                    .forEach(name -> places.put(
                            name, new Place(assigned.getOrDefault(name, ring), turn.window(), turn.position())));
        }
        places.keySet().removeIf(this::leaves);
        return places;
    }

    private static String own(Window window, @Nullable MaintenanceWindow ofRing) {
        return window.resolve().equals(ofRing) ? "" : window.text();
    }

    private static void requireFewSteps(int steps, int most) {
        if (steps > most) {
            throw new FleetInvalid(
                    "the order of restarts has %d steps, but the limit is %d; give more servers the same number"
                            .formatted(steps, most));
        }
    }

    /// A question stays until it is answered, or its column is read again, or tables replace the whole fleet.
    private List<ColumnQuestion> questions(TableFindings before) {
        Set<String> settled = new HashSet<>();
        files.forEach(file -> settled.addAll(file.columns.headings));
        boolean replaced = !settled.isEmpty() && (prunes || files.stream().anyMatch(InventoryFile::isFleetFile));
        Stream<ColumnQuestion> earlier = before.questions().stream()
                .filter(question -> !replaced && !tables.columns().containsAll(question.no()))
                .filter(question ->
                        question.headings().stream().map(Headings::key).noneMatch(settled::contains));
        return Stream.concat(ColumnFindings.questions(files).stream(), earlier).toList();
    }

    private boolean leaves(String machine) {
        return prunes && lookup.find(machine).isEmpty();
    }
}
