package io.hotfleet.inventory.merge;

import io.hotfleet.inventory.Machine;
import io.hotfleet.inventory.fact.PairSides;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// Roles such as "Always On AG secondary", which say that their server has a partner, but not which one.
@NullMarked
public final class RoleSides {
    /// What is left of a role that is only a side, such as "Primary".
    private static final String REPLICA = "replica";

    private RoleSides() {}

    public static boolean hasOne(Machine machine) {
        return machine.facts().roles().stream()
                .anyMatch(role -> role.equals(REPLICA) || !without(role).equals(role));
    }

    /// The role that the partners share. A side is its last word, or its first unless that begins "Active Directory".
    static String without(String role) {
        List<String> words = new ArrayList<>(List.of(role.split("-", -1)));
        if (PairSides.isSide(words.getLast())) {
            words.removeLast();
        } else if (PairSides.isSide(words.getFirst()) && !words.getFirst().equals("active")) {
            words.removeFirst();
        }
        return words.isEmpty() ? REPLICA : String.join("-", words);
    }
}
