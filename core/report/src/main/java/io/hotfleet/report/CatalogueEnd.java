package io.hotfleet.report;

import static io.hotfleet.report.Language.tr;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// What a reader has to know of the months that the catalogue does not hold.
final class CatalogueEnd {
    private static final String CURE = " ./hotfleet import FILE brings it up to date.";

    private CatalogueEnd() {}

    /// @param ends the last month known, by product; empty where the catalogue knows none of them
    /// @param until the last month that the answer is about
    static Optional<String> sentence(Map<String, String> ends, String until) {
        if (ends.isEmpty()) {
            return Optional.empty();
        }
        boolean beyond = ends.values().stream().anyMatch(end -> end.compareTo(until) < 0);
        String known = tr("The catalogue ends with %s.", months(ends));
        String then = tr(" Beyond it baselines count as planned, and unplanned ones are not known.");
        return Optional.of(known + (beyond ? then : "") + tr(CURE));
    }

    /// `2026-09`, or month by month with its products.
    private static String months(Map<String, String> ends) {
        Map<String, List<String>> byMonth = new TreeMap<>();
        ends.forEach((product, month) ->
                byMonth.computeIfAbsent(month, unused -> new ArrayList<>()).add(product));
        return String.join(
                tr(" and "),
                byMonth.entrySet().stream()
                        .map(entry -> entry.getKey() + " (" + String.join(", ", entry.getValue()) + ")")
                        .toList());
    }
}
