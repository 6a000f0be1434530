package io.hotfleet.inventory.propose;

import io.hotfleet.domain.Names;
import io.hotfleet.domain.NaturalOrder;
import io.hotfleet.domain.apply.SetupProposal.PatchGroup;
import io.hotfleet.inventory.FleetInvalid;
import io.hotfleet.inventory.merge.RingCells;
import io.hotfleet.inventory.read.OrderCells;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/// The patch groups that the cells of a column name, and what their names say about them.
public final class PatchGroups {
    static final int GROUPS_MAX = 500;
    private static final int RING_NAME_CHARS_MAX = 40;
    private static final Pattern PILOT = Pattern.compile("pilot|canary|early");
    private static final Pattern CRITICAL = Pattern.compile("(?<![a-z]|non.|nicht.)(critical|kritisch)");
    private static final Pattern PRODUCTION_WORD = Pattern.compile(
            "(?iu)(pro?d(u(?!ct$|kt$)\\p{L}{2,7})?|live|прод\\p{L}*|生[产產].{0,2}|本番.{0,2})([-_ ]?[0-9a-d])?");
    private static final int PRODUCTION = 3;

    private PatchGroups() {}

    /// Test groups first, then by their numbers, or else critical and exempt ones last.
    /// Cells are one group if [Names] says that they are the
    /// same. A cell that is no name is left to the merge, whose message has its row.
    ///
    /// @param ofEnvironments whether production also follows the groups whose names are not understood
    public static List<PatchGroup> of(Map<String, Integer> cells, boolean ofEnvironments) {
        Map<String, PatchGroup> groups = new LinkedHashMap<>();
        cells.forEach((cell, rows) -> {
            if (Names.isValid(cell) && !RingCells.isUnknown(cell)) {
                groups.merge(
                        Names.key(cell),
                        new PatchGroup(cell, rows),
                        (first, more) -> new PatchGroup(first.name(), first.machines() + rows));
            }
        });
        if (groups.size() > GROUPS_MAX) {
            throw new FleetInvalid("the column of patch groups has more than " + GROUPS_MAX
                    + " different values; choose another column, or name test servers instead");
        }
        List<String> written = groups.values().stream().map(PatchGroup::name).toList();
        groups.replaceAll((key, group) -> new PatchGroup(RingCells.ringName(group.name(), written), group.machines()));
        Comparator<String> order =
                order(groups.values().stream().map(PatchGroup::name).toList(), ofEnvironments);
        return groups.values().stream()
                .sorted(Comparator.comparing(PatchGroup::name, order))
                .toList();
    }

    private static Comparator<String> order(List<String> groups, boolean ofEnvironments) {
        Comparator<String> byKind = Comparator.comparingInt(PatchGroups::rank)
                .thenComparing(group -> ofEnvironments && isProduction(group))
                .thenComparing(NaturalOrder::compare);
        return areNumbered(groups)
                ? Comparator.<String, Boolean>comparing(group -> !isPilot(group))
                        .thenComparingInt(OrderCells::number)
                        .thenComparing(byKind)
                : byKind;
    }

    /// Whether each production group has a number of its own.
    public static boolean areNumbered(Collection<String> groups) {
        List<Integer> numbers = groups.stream()
                .filter(group -> !isPilot(group))
                .map(OrderCells::number)
                .toList();
        return !numbers.contains(-1) && Set.copyOf(numbers).size() == numbers.size() && numbers.size() > 1;
    }

    /// The name of a ring that these groups share. That of one group would mislabel the servers of the others.
    public static String ringName(List<String> groups) {
        String all = String.join("+", groups);
        String abridged = groups.getFirst() + "+" + (groups.size() - 1) + "-more";
        String name = groups.size() == 1 || all.length() <= RING_NAME_CHARS_MAX ? all : abridged;
        return Names.isValid(name) ? name : groups.getFirst();
    }

    public static boolean isPilot(String group) {
        return rank(group) < PRODUCTION;
    }

    public static boolean isProduction(String environment) {
        return PRODUCTION_WORD.matcher(environment).matches();
    }

    /// A server without a group is unlikely to be critical or exempt.
    public static boolean takesOthers(String group) {
        return rank(group) == PRODUCTION;
    }

    private static int rank(String group) {
        if (new PatchGroup(group, 0).seemsExempt()) {
            return PRODUCTION + 2;
        }
        String name = group.toLowerCase(Locale.ROOT);
        List<Pattern> early = List.of(PatchGroup.TEST, PatchGroup.TRIAL, PILOT);
        return IntStream.range(0, early.size())
                .filter(rank -> early.get(rank).matcher(name).find())
                .findFirst()
                .orElse(CRITICAL.matcher(name).find() ? PRODUCTION + 1 : PRODUCTION);
    }
}
