package io.hotfleet.access;

import java.util.Set;

/// The machines of its fleets that a node's token speaks for.
///
/// @param names of machines; one that ends in `*` stands for all that begin like it

public record Share(Set<String> names) {
    private static final String ANY = "*";
    public static final Share WHOLE = new Share(Set.of(ANY));

    public Share {
        names = Set.copyOf(names);
    }

    public boolean isWhole() {
        return names.contains(ANY);
    }

    /// Letter for letter, as patch-service tells machines apart.
    ///
    /// @param machine null is nobody's
    public boolean has(String machine) {
        return machine != null && (names.contains(machine) || names.stream().anyMatch(name -> begins(machine, name)));
    }

    private static boolean begins(String machine, String name) {
        return name.endsWith(ANY) && machine.regionMatches(0, name, 0, name.length() - 1);
    }
}
