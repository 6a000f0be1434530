package io.hotfleet.inventory.merge;

import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.diagnostic.DiagnosticCode;
import io.hotfleet.domain.fleet.ColumnUse;
import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.PolicySetting;
import io.hotfleet.domain.fleet.TableChoices;
import io.hotfleet.domain.fleet.TableEdit;
import io.hotfleet.domain.fleet.TableFindings;
import io.hotfleet.domain.fleet.TableFindings.Turn;
import io.hotfleet.domain.fleet.TableFindings.Wait;
import io.hotfleet.domain.fleet.Window;
import io.hotfleet.domain.message.ColumnText;
import io.hotfleet.domain.ring.RingUnit;
import io.hotfleet.inventory.FleetInvalid;
import io.hotfleet.inventory.FleetRings;
import io.hotfleet.inventory.Machine;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Merges the order that the tables of a reading state with the one that the fleet remembers of earlier tables. A row
/// replaces only what is remembered of its own machine.
@NullMarked
final class TableOrder {
    private final FindingsMerge reading;
    private final TableFindings before;
    private final Policy policy;

    private final Map<String, Slot> slots = byName();
    private final Map<String, Integer> positions = byName();

    /// By machine, those that it waits for.
    private final Map<String, Set<String>> firsts = byName();

    /// @param window empty for that of the ring
    private record Slot(String ring, String window) {}

    private record Place(Slot slot, int position) {}

    private record Waiting(Slot slot, List<String> after) {}

    TableOrder(FindingsMerge reading, TableFindings before, Policy policy) {
        this.reading = reading;
        this.before = before;
        this.policy = policy;
    }

    /// Findings with only turns and waits.
    TableFindings merged() {
        long columns = TableEdit.among(reading.tables().edits(), TableEdit.OfColumn.class).stream()
                .filter(edit -> edit.is(ColumnUse.ORDER) && !edit.switchesOff())
                .count();
        if (columns == 0) {
            return TableFindings.NONE;
        }
        remember();
        Map<String, Integer> numbers = statedPositions();
        Map<String, Set<String>> named = statedFirsts();
        if (columns == 1 && numbers.isEmpty() && !named.isEmpty()) {
            // The turns come from another column, or from a release that stored waits as positions.
            before.ordersOfTurns().forEach(order -> remember(order.first(), order.then()));
            positions.clear();
        } else if (columns == 1 && named.isEmpty()) {
            numbers.keySet().forEach(firsts::remove);
        }
        positions.putAll(numbers);
        firsts.putAll(named);
        place();
        slots.keySet().removeIf(reading::leaves);
        positions.keySet().removeIf(machine -> !slots.containsKey(machine));
        firsts.keySet().removeIf(machine -> !slots.containsKey(machine));
        firsts.values().forEach(names -> names.removeIf(name -> !slots.containsKey(name)));
        List<Turn> turns = turns();
        removeCycles(turns);
        return new TableFindings(Map.of(), turns, waits(), List.of());
    }

    /// Since the last table, machines may have been moved and rings renamed.
    private void remember() {
        List<String> rings = IntStream.range(0, policy.rings().size())
                .mapToObj(policy::ringName)
                .toList();
        Map<String, String> assigned = byName();
        IntStream.range(0, rings.size())
                .forEach(ring -> Stream.ofNullable(policy.rings().get(ring).assigned())
                        .flatMap(List::stream)
                        .forEach(name -> assigned.put(name, rings.get(ring))));
        BiConsumer<Slot, List<String>> place = (slot, machines) -> {
            String ring = rings.contains(slot.ring()) ? slot.ring() : rings.get(policy.broadRing());
            machines.forEach(name -> slots.put(name, new Slot(assigned.getOrDefault(name, ring), slot.window())));
        };
        for (Turn turn : before.turns()) {
            place.accept(new Slot(turn.ring(), turn.window()), turn.machines());
            turn.machines().forEach(name -> positions.put(name, turn.position()));
        }
        for (Wait wait : before.waits()) {
            place.accept(new Slot(wait.ring(), wait.window()), wait.machines());
            remember(wait.after(), wait.machines());
        }
    }

    private void remember(List<String> first, List<String> then) {
        then.forEach(name -> firsts.computeIfAbsent(name, unused -> names()).addAll(first));
    }

    private Map<String, Integer> statedPositions() {
        Map<String, Integer> stated = new HashMap<>();
        reading.files()
                .forEach(file -> file.columns.positions.forEach((name, position) ->
                        reading.lookup().find(name).forEach(machine -> stated.put(machine, position))));
        // A cluster is updated as one unit, in the turn of its earliest node.
        Map<String, Integer> ofClusters = new HashMap<>();
        reading.machines().stream()
                .filter(node -> node.cluster() != null && stated.getOrDefault(node.name(), -1) >= 0)
                .forEach(node -> ofClusters.merge(node.cluster(), stated.get(node.name()), Math::min));
        reading.machines().stream()
                .filter(node -> ofClusters.containsKey(node.cluster()))
                .forEach(node -> stated.put(node.name(), ofClusters.get(node.cluster())));
        return stated;
    }

    /// A table with only some of the servers cannot resolve the names of the others, so such a cell keeps its waits.
    private Map<String, Set<String>> statedFirsts() {
        Map<String, Set<String>> stated = byName();
        for (InventoryFile file : reading.files()) {
            file.columns.waits.forEach((row, named) -> {
                for (String machine : reading.lookup().find(row)) {
                    Set<String> own = stated.computeIfAbsent(machine, unused -> names());
                    named.forEach(name -> own.addAll(reading.lookup().find(name)));
                    if (file.columns.waitsBeyond.contains(row)) {
                        firsts.getOrDefault(machine, Set.of()).stream()
                                .filter(name -> reading.lookup().find(name).isEmpty())
                                .forEach(own::add);
                    }
                }
            });
        }
        return stated;
    }

    private void place() {
        FleetRings rings = new FleetRings(
                reading.machines(),
                policy.with(PolicySetting.ORDER, List.of()),
                FleetRings.DEFAULT_SEED,
                machine -> RingUnit.Takes.UNKNOWN);
        Map<List<?>, String> windows = new HashMap<>();
        for (int i = 0; i < reading.machines().size(); i++) {
            Machine machine = reading.machines().get(i);
            if (reading.lookup().isOnlyInFleetFiles(machine.name())) {
                continue;
            }
            Slot earlier = Objects.requireNonNullElse(slots.remove(machine.name()), new Slot("", ""));
            int ring = rings.stated(i);
            String window = machine.window() == null
                    ? earlier.window()
                    : windows.computeIfAbsent(
                            List.of(ring, machine.window()),
                            unused -> own(machine.window(), policy.windowOfRing(ring)));
            slots.put(machine.name(), new Slot(policy.ringName(ring), window));
        }
    }

    private static String own(Window window, @Nullable MaintenanceWindow ofRing) {
        return window.resolve().equals(ofRing) ? "" : window.text();
    }

    private List<Turn> turns() {
        Map<Place, List<String>> members = new TreeMap<>(Comparator.comparing((Place place) -> place.slot.ring)
                .thenComparing(place -> place.slot.window)
                .thenComparingInt(Place::position));
        slots.forEach((name, slot) -> {
            int position = positions.getOrDefault(name, -1);
            if (position >= 0) {
                members.computeIfAbsent(new Place(slot, position), unused -> new ArrayList<>())
                        .add(name);
            }
        });
        requireFewSteps(members.size(), TableChoices.ENTRIES_MAX);
        List<Turn> turns = new ArrayList<>();
        members.forEach(
                (place, names) -> turns.add(new Turn(place.slot.ring, place.slot.window, place.position, names)));
        return turns;
    }

    /// Naming a node means its cluster, so a wait within one cluster is a cycle too.
    private void removeCycles(List<Turn> turns) {
        Map<String, String> clusters = byName();
        reading.machines().stream()
                .filter(node -> node.cluster() != null)
                .forEach(node -> clusters.put(node.name(), node.cluster()));
        WaitCycles cycles = new WaitCycles(name -> clusters.getOrDefault(name, name));
        firsts.forEach((name, after) -> after.stream()
                .filter(first -> Objects.equals(slots.get(first), slots.get(name)))
                .forEach(first -> cycles.add(first, name)));
        new TableFindings(Map.of(), turns, List.of(), List.of()).orders().forEach(cycles::add);
        cycles.search();
        List<String> circling = new ArrayList<>();
        firsts.forEach((name, after) -> {
            if (after.removeIf(first -> cycles.contain(first, name))) {
                circling.add(name);
            }
        });
        if (!circling.isEmpty()) {
            reading.warnings()
                    .accept(Diagnostic.of(DiagnosticCode.COLUMN_NOT_FOLLOWED, ColumnText.ORDER_HAS_CYCLE.of())
                            .about(circling));
        }
    }

    private List<Wait> waits() {
        Set<String> awaited = names();
        firsts.values().forEach(awaited::addAll);
        Map<Waiting, List<String>> members = new LinkedHashMap<>();
        slots.forEach((name, slot) -> {
            List<String> after = List.copyOf(firsts.getOrDefault(name, Set.of()));
            if (!after.isEmpty() || awaited.contains(name)) {
                members.computeIfAbsent(new Waiting(slot, after), unused -> new ArrayList<>())
                        .add(name);
            }
        });
        requireFewSteps(members.size(), TableChoices.ENTRIES_MAX);
        List<Wait> waits = new ArrayList<>();
        members.forEach((key, names) -> waits.add(new Wait(key.slot.ring, key.slot.window, key.after, names)));
        return waits;
    }

    static void requireFewSteps(int steps, int most) {
        if (steps > most) {
            throw new FleetInvalid(
                    "the order of restarts has %d steps, but the limit is %d; give more servers the same number, or let them wait for the same servers"
                            .formatted(steps, most));
        }
    }

    private static <V> Map<String, V> byName() {
        return new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    }

    private static Set<String> names() {
        return new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    }
}
