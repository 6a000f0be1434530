package io.hotfleet.inventory.merge;

import io.hotfleet.domain.fleet.TableChoices;
import io.hotfleet.domain.fleet.TableFindings.NameOwner;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Gives each group of the tables a name of its own, which it keeps in later tables.
///
/// A live fleet adds the members of a table's group to the stored one of that name. It therefore remembers which group
/// owns a name that other cells could give too, and every rival gets a checksum after that name.
@NullMarked
final class DerivedNames {
    private record Owner(DerivedName group, Collection<String> members) {}

    private final Map<String, NameOwner> remembered;
    /// By name in lower case.
    private final Map<String, Owner> given = new HashMap<>();

    /// @param remembered by the live fleet
    DerivedNames(Map<String, NameOwner> remembered) {
        this.remembered = remembered;
    }

    /// Names the groups. A label that is not among them counts as another spelling if only one of them has its name.
    ///
    /// @param groups with the fleet's names of their members
    Function<DerivedName, String> name(Map<DerivedName, ? extends Collection<String>> groups) {
        Map<String, List<DerivedName>> rivals = HashMap.newHashMap(groups.size());
        groups.keySet()
                .forEach(group -> rivals.computeIfAbsent(NameIndex.lower(group.name()), unused -> new ArrayList<>(1))
                        .add(group));
        Map<String, String> renamed = new HashMap<>();
        rivals.forEach((name, same) -> {
            Optional<DerivedName> owner =
                    same.size() == 1 && remembered.isEmpty() ? Optional.of(same.getFirst()) : owner(name, same, groups);
            for (DerivedName group : same) {
                boolean owns = owner.equals(Optional.of(group));
                if (!owns) {
                    renamed.put(group.source(), group.withChecksum());
                }
                if (!owns || group.isAmbiguous()) {
                    given.put(
                            owns ? name : NameIndex.lower(group.withChecksum()),
                            new Owner(group, Objects.requireNonNull(groups.get(group))));
                }
            }
        });
        if (renamed.isEmpty()) {
            return DerivedName::name;
        }
        return label -> {
            List<DerivedName> same = rivals.getOrDefault(NameIndex.lower(label.name()), List.of());
            String unchanged = same.size() > 1 && !groups.containsKey(label) ? label.withChecksum() : label.name();
            return renamed.getOrDefault((same.size() == 1 ? same.getFirst() : label).source(), unchanged);
        };
    }

    /// The group that gets the name without a checksum. Of several new ones, none does, so that the order of the rows
    /// and of the files does not matter.
    private Optional<DerivedName> owner(
            String name, List<DerivedName> rivals, Map<DerivedName, ? extends Collection<String>> members) {
        List<DerivedName> unnamed = rivals.stream()
                .filter(group -> remembered.isEmpty() || !remembered.containsKey(NameIndex.lower(group.withChecksum())))
                .sorted()
                .toList();
        NameOwner earlier = remembered.get(name);
        if (earlier == null) {
            return unnamed.size() == 1 ? Optional.of(unnamed.getFirst()) : Optional.empty();
        }
        return unnamed.stream()
                .filter(group -> group.checksum().equals(earlier.source()))
                .findFirst()
                .or(() -> unnamed.stream()
                        .filter(group -> continues(earlier, Objects.requireNonNull(members.get(group))))
                        .findFirst());
    }

    /// Whether at least half of the smaller group is in the other one, as after a label was corrected.
    private static boolean continues(NameOwner earlier, Collection<String> members) {
        Set<String> shared = ignoringCase(earlier.machines());
        shared.retainAll(ignoringCase(members));
        return shared.size() * 2 >= Math.min(earlier.machines().size(), members.size());
    }

    /// A table may list only some members of its group.
    private NameOwner updated(String name, Owner owner) {
        String source = owner.group().checksum();
        Set<String> all = ignoringCase(owner.members());
        NameOwner earlier = remembered.get(name);
        if (earlier != null && earlier.source().equals(source)) {
            all.addAll(earlier.machines());
        }
        return new NameOwner(source, List.copyOf(all));
    }

    /// What the fleet is to remember. If those are too many, the names that it already has come first.
    ///
    /// @param leaves whether a machine leaves the fleet
    Map<String, NameOwner> owners(Predicate<String> leaves) {
        Map<String, NameOwner> owners = new TreeMap<>();
        Stream.concat(remembered.keySet().stream(), given.keySet().stream().sorted())
                .distinct()
                .takeWhile(unused -> owners.size() < TableChoices.ENTRIES_MAX)
                .forEachOrdered(name -> {
                    Owner listed = given.get(name);
                    NameOwner owner =
                            listed == null ? Objects.requireNonNull(remembered.get(name)) : updated(name, listed);
                    List<String> staying =
                            owner.machines().stream().filter(leaves.negate()).toList();
                    if (!staying.isEmpty()) {
                        owners.put(name, new NameOwner(owner.source(), staying));
                    }
                });
        return owners;
    }

    private static Set<String> ignoringCase(Collection<String> machines) {
        Set<String> names = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        names.addAll(machines);
        return names;
    }
}
