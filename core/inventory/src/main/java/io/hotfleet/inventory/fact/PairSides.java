package io.hotfleet.inventory.fact;

import io.hotfleet.inventory.document.Headings;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/// Words that say which side of a pair a server is, such as Primary or Passive.
@NullMarked
public final class PairSides {
    private static final Set<String> SIDES = Set.of(
            "primary secondary active passive standby aktiv passiv primaer sekundaer replica principal mirror node1 node2 node3 node4"
                    .split(" ", -1));
    private static final int CHARS_MAX = 9;

    private PairSides() {}

    public static boolean isSide(String word) {
        return !word.isEmpty()
                && word.length() <= CHARS_MAX
                && Character.isLetter(word.charAt(0))
                && SIDES.contains(Headings.key(word));
    }
}
