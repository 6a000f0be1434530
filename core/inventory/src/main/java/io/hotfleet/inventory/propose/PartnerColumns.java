package io.hotfleet.inventory.propose;

import io.hotfleet.inventory.fact.PairSides;
import io.hotfleet.inventory.read.PartnerCells;
import java.util.regex.Pattern;

/// Finds the columns whose labels may name pairs, farms or clusters.
final class PartnerColumns {
    private static final Pattern HEADING = HeadingWords.beginning(
            ".*cluster fail.?over availability.?(group|set) high.?avail always.?on load.?balanc redundan hochverf anti.?affin"
                    + " ha$ ag$ dag$ nlb$ lb$ vip$ wsfc pair paar farm .*partner peer buddy");
    private static final Pattern CLUSTER_HEADING =
            Pattern.compile("^((windows|sql|ms|failover|wsfc) ?)*(cluster|wsfc)( ?name)?$");

    private PartnerColumns() {}

    static boolean isHeaded(String heading) {
        String words = HeadingWords.of(ColumnCells.shortened(heading));
        return HEADING.matcher(words).find()
                && !HeadingWords.OF_PLACES.matcher(words).find()
                && !HeadingWords.OF_OTHER_WORK.matcher(words).find();
    }

    /// Whether two rows name each other, which a host and its guests never do.
    static boolean isMutual(ColumnCells column) {
        return column.any(cell -> column.machines(cell).stream()
                .anyMatch(machine ->
                        !machine.equals(cell) && column.machines(machine).contains(cell)));
    }

    /// Such as Primary and Secondary, or Active and Passive.
    static boolean hasSides(ColumnCells column) {
        return column.all(cell -> PairSides.isSide(cell) || !PartnerCells.isLabel(cell))
                && column.values().stream()
                                .filter(cell -> PairSides.isSide(cell) && !cell.matches("(?i)node.*"))
                                .count()
                        > 1;
    }

    static boolean namesClusters(ColumnCells column) {
        return column.isHeaded(CLUSTER_HEADING);
    }
}
