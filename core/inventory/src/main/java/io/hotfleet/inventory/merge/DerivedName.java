package io.hotfleet.inventory.merge;

import io.hotfleet.domain.Names;
import io.hotfleet.domain.cluster.GroupNames;
import java.util.Comparator;
import java.util.Set;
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

    /// That of servers which only name each other.
    static DerivedName ofPartners(Set<String> machines) {
        return new DerivedName(
                GroupNames.of(GroupNames.PARTNERS, String.join("_", machines)), Names.key(String.join("/", machines)));
    }

    /// Whether the cells of a later table could give the same name.
    boolean isAmbiguous() {
        return source.contains("\n") && GroupNames.isAmbiguous(name);
    }

    String checksum() {
        return GroupNames.checksum(source);
    }

    String withChecksum() {
        return GroupNames.withChecksum(name, checksum());
    }

    @Override
    public int compareTo(DerivedName other) {
        return ORDER.compare(this, other);
    }
}
