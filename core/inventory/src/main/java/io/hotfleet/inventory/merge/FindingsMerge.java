package io.hotfleet.inventory.merge;

import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.fleet.ColumnQuestion;
import io.hotfleet.domain.fleet.DeclaredPolicy;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.PolicySetting;
import io.hotfleet.domain.fleet.TableChoices;
import io.hotfleet.domain.fleet.TableFindings;
import io.hotfleet.inventory.Machine;
import io.hotfleet.inventory.document.Headings;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Adds the [TableFindings] of a reading to the policy, with the order that follows from them. As with facts, a
/// live fleet keeps what the tables do not mention. Entries of the order that no table has made stay as they are.
///
/// @param skipped the names of the machines that the files leave out
/// @param prunes whether the machines that the files omit leave the live fleet
@NullMarked
record FindingsMerge(
        List<InventoryFile> files,
        List<Machine> machines,
        List<String> skipped,
        MachineLookup lookup,
        TableChoices tables,
        Policy live,
        boolean prunes,
        Consumer<Diagnostic> warnings) {

    /// An earlier table's stay until a reading has them in the fleet, or prunes.
    private List<String> leftOut(TableFindings before) {
        Set<String> names = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        names.addAll(prunes ? List.of() : before.leftOut());
        names.addAll(skipped);
        machines.forEach(machine -> names.remove(machine.name()));
        return names.stream().limit(TableChoices.ENTRIES_MAX).toList();
    }

    /// @param patchGroups by machine; empty if its ring has the group's name
    DeclaredPolicy added(DeclaredPolicy stated, Map<String, String> patchGroups, DerivedNames names) {
        TableFindings before = TableFindings.of(live.tables());
        Policy policy = stated.appliedTo(live, DeclaredPolicy.NONE);
        TableFindings ordered = new TableOrder(this, before, policy).merged();
        List<ColumnQuestion> open = questions(before);
        TableFindings found = new TableFindings(
                groups(before, patchGroups),
                ordered.turns(),
                ordered.waits(),
                open,
                held(before, open),
                leftOut(before),
                names.owners(this::leaves));
        if (found.equals(TableFindings.NONE) && before.equals(found)) {
            return stated;
        }
        DeclaredPolicy result = stated.with(PolicySetting.TABLES, tables.with(found));
        // Without a table, the order of a fleet file is complete. An export has the entries that tables made.
        boolean exported = stated.order() != null
                && files.stream().allMatch(InventoryFile::isFleetFile)
                && found.turns().equals(before.turns())
                && found.waits().equals(before.waits());
        if (exported || (!found.hasOrder() && !before.hasOrder())) {
            return result;
        }
        Set<Policy.Order> derived = new LinkedHashSet<>(found.orders());
        Set<Policy.Order> orders = new LinkedHashSet<>(policy.orders());
        before.orders().stream().filter(order -> !derived.contains(order)).forEach(orders::remove);
        orders.addAll(derived);
        TableOrder.requireFewSteps(orders.size(), Policy.ORDERS_MAX);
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

    /// A question with which the fleet has already run holds nothing when the same column is read again.
    private Map<String, String> held(TableFindings before, List<ColumnQuestion> open) {
        Set<String> harmless = before.questions().stream()
                .map(ColumnQuestion::forLiveFleet)
                .map(ColumnQuestion::key)
                .collect(Collectors.toCollection(HashSet::new));
        harmless.removeAll(Set.copyOf(before.held().values()));
        Map<String, String> held = new TreeMap<>(before.held());
        Set<String> openKeys = open.stream().map(ColumnQuestion::key).collect(Collectors.toSet());
        held.values().retainAll(openKeys);
        for (InventoryFile file : live.belongsToFleet() ? files : List.<InventoryFile>of()) {
            file.machineNames()
                    .flatMap(name -> lookup.find(name).stream())
                    .forEach(name -> held.computeIfPresent(
                            NameIndex.lower(name), (unused, key) -> file.columns.asks(key) ? null : key));
            for (ColumnQuestion question : file.columns.questions) {
                if (question.canChangeRestart() && !harmless.contains(question.key())) {
                    file.columns
                            .machinesConcernedBy(question)
                            .flatMap(name -> lookup.find(name).stream())
                            .forEach(name -> held.put(NameIndex.lower(name), question.key()));
                }
            }
        }
        return held;
    }

    boolean leaves(String machine) {
        return prunes && lookup.find(machine).isEmpty();
    }
}
