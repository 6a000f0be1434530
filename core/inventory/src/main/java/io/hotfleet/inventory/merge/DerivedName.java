package io.hotfleet.inventory.merge;

import io.hotfleet.domain.Names;
import io.hotfleet.domain.cluster.GroupNames;
import java.util.Collection;
import java.util.Comparator;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/// The name that a group gets from cells of a table. It lacks their punctuation, so "Shop A+" and "Shop A-" give the
/// same name, and only their source tells the two groups apart.
///
/// @param source the cells as [Names#key] returns them, one on each line
@NullMarked
record DerivedName(String name, String source) implements Comparable<DerivedName> {
    private static final Comparator<DerivedName> ORDER = Comparator.comparing(
                    DerivedName::name, String.CASE_INSENSITIVE_ORDER)
            .thenComparing(DerivedName::source);

    /// @param owner such as [GroupNames#POOL]
    static DerivedName of(String owner, String cell) {
        return new DerivedName(owner, owner).and(cell);
    }

    /// The name of a part of this group.
    DerivedName and(String cell) {
        return new DerivedName(GroupNames.of(name, cell), source + "\n" + Names.key(cell));
    }

    /// Gives each of these groups a name of its own. Where several have the same, none keeps it, because a live fleet
    /// would add the members of that one to whichever it has stored under the name.
    static Function<DerivedName, String> distinctAmong(Collection<DerivedName> groups) {
        Map<String, Set<String>> sources = groups.stream()
                .collect(Collectors.groupingBy(
                        group -> NameIndex.lower(group.name),
                        Collectors.mapping(DerivedName::source, Collectors.toSet())));
        return group ->
                sources.getOrDefault(NameIndex.lower(group.name), Set.of()).size() > 1
                        ? GroupNames.withChecksum(group.name, group.source)
                        : group.name;
    }

    @Override
    public int compareTo(DerivedName other) {
        return ORDER.compare(this, other);
    }
}
