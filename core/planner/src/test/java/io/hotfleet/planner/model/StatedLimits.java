package io.hotfleet.planner.model;

import io.hotfleet.domain.cluster.GroupLimits;
import io.hotfleet.domain.cluster.MemberCount;
import java.util.List;

/// A group's limits as the user wrote them, and what the manual says they mean. It uses none of the engine's
/// arithmetic.
///
/// @param most a number or a share
/// @param least the same; "0" if the group has no minimum
record StatedLimits(String most, String least, boolean isProposed) {
    static final StatedLimits NONE = new StatedLimits("1", "0", false);

    /// Never [#NONE]. The minimum leaves one of three members that can restart.
    static StatedLimits random(Dice dice) {
        StatedLimits limits = new StatedLimits(
                dice.pick(List.of("1", "2", "2", "3", "25%", "50%", "50%", "100%")),
                dice.pick(List.of("0", "0", "1", "2", "50%")),
                dice.oneIn(4));
        return limits.equals(NONE) ? random(dice) : limits;
    }

    boolean hasMinimum() {
        return !least.equals("0");
    }

    /// A share is rounded up, but leaves one member that can restart.
    int needed(int members) {
        double stated = count(least, members);
        return (int) Math.max(1, least.endsWith("%") ? Math.min(Math.ceil(stated), members - 1) : stated);
    }

    /// How many members may be unavailable at once under both limits. A share is rounded down, but is at least 1.
    int spare(int members) {
        return Math.max(0, Math.min(Math.max(1, (int) count(most, members)), members - needed(members)));
    }

    private static double count(String text, int members) {
        int value = Integer.parseInt(text.replace("%", ""));
        return text.endsWith("%") ? value * members / 100.0 : value;
    }

    GroupLimits declared() {
        return new GroupLimits(
                MemberCount.parse(most).orElseThrow(), MemberCount.parse(least).orElseThrow(), isProposed);
    }
}
