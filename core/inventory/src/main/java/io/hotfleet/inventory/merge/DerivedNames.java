package io.hotfleet.inventory.merge;

import io.hotfleet.domain.fleet.TableChoices;
import io.hotfleet.domain.fleet.TableFindings.NameOwner;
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
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/// Gives each group of the tables a name of its own, which it keeps in later tables.
///
/// A live fleet adds the members of a table's group to the stored one of that name. It therefore remembers which group
/// owns a name that other cells could give too, and every rival gets a checksum after that name.
@NullMarked
final class DerivedNames {
    private final Map<String, NameOwner> remembered;
    private final Map<String, NameOwner> given = new TreeMap<>();

    /// @param remembered by the live fleet
    DerivedNames(Map<String, NameOwner> remembered) {
        this.remembered = remembered;
    }

    /// Names the groups. A label that is not among them counts as another spelling if only one of them has its name.
    ///
    /// @param groups with the fleet's names of their members
    Function<DerivedName, String> name(Map<DerivedName, ? extends Collection<String>> groups) {
        Map<String, List<DerivedName>> rivals =
                groups.keySet().stream().collect(Collectors.groupingBy(group -> NameIndex.lower(group.name())));
        Map<String, String> renamed = new HashMap<>();
        rivals.forEach((name, same) -> {
            Optional<DerivedName> owner = owner(name, same, groups);
            for (DerivedName group : same) {
                boolean owns = owner.equals(Optional.of(group));
                if (!owns) {
                    renamed.put(group.source(), group.withChecksum());
                }
                if (!owns || group.isAmbiguous()) {
                    remember(owns ? name : group.withChecksum(), group, Objects.requireNonNull(groups.get(group)));
                }
            }
        });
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
    private void remember(String name, DerivedName group, Collection<String> members) {
        Set<String> all = ignoringCase(members);
        NameOwner earlier = remembered.get(NameIndex.lower(name));
        if (earlier != null && earlier.source().equals(group.checksum())) {
            all.addAll(earlier.machines());
        }
        given.put(NameIndex.lower(name), new NameOwner(group.checksum(), List.copyOf(all)));
    }

    /// What the fleet is to remember.
    ///
    /// @param leaves whether a machine leaves the fleet
    Map<String, NameOwner> owners(Predicate<String> leaves) {
        Map<String, NameOwner> all = new TreeMap<>(remembered);
        all.putAll(given);
        Map<String, NameOwner> owners = new TreeMap<>();
        all.forEach((name, owner) -> {
            List<String> staying =
                    owner.machines().stream().filter(leaves.negate()).toList();
            if (!staying.isEmpty() && owners.size() < TableChoices.ENTRIES_MAX) {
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
