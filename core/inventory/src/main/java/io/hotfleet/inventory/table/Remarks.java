package io.hotfleet.inventory.table;

import io.hotfleet.domain.fleet.Window;
import java.time.Duration;
import java.util.Locale;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
/// The words with which free text relates a server to others, or restricts its restarts.

final class Remarks {
    private static final Set<String> RELATING = words(
            "cluster clustered clusters clusterknoten failovercluster wsfc mscs fci failover alwayson availability ag aag dag nlb farm ha"
                    + " node knoten pair paired paar partner partners peer twin buddy replica replicates mirror mirrored standby secondary redundant"
                    + " balanced balancing balancer loadbalanced together simultaneously zusammen gleichzeitig zeitgleich");
    private static final Set<String> RESTRICTING = words(
            "reboot reboots rebooted restart restarted neustart neustarten patchen never nie only nur before after vor nach"
                    + " first zuerst zuletzt until during während except avoid manual manually manuell call ask notify anrufen absprache"
                    + " decom decommissioned retired stillgelegt approval freeze blackout downtime drain depends weekend weekends wochenende monatsende"
                    + " monday tuesday wednesday thursday friday saturday sunday samstag sonntag");
    private static final Set<String> OF_PATCHING = words("patch patches patched patching gepatcht patcht");
    private static final Set<String> ANY = Stream.of(
                    RELATING, RESTRICTING, OF_PATCHING, words("not no nicht kein keine"))
            .flatMap(Set::stream)
            .collect(Collectors.toSet());
    private static final Pattern CLAUSES = Pattern.compile("[.,;] ");
    private static final Pattern APART = Pattern.compile(
            "(?i)\\b(not|never|don.t|nie|nicht)\\b[^,;.]{0,30}\\b(with|mit|while|same (time|night|window)|together|simultaneously)\\b");
    private static final Pattern NEGATED =
            Pattern.compile("(?i)\\b(not|no|nicht|keine?) (at|in|on|between|am|im|zum|patch|updat|touch|be )");
    private static final Pattern RESTRICTING_HEADING =
            Pattern.compile("blackout|freeze|sperrzeit|depend|abhängig|restrict|constraint|einschränk"
                    + "|(boot|start|patch(ing)?|maintenance) ?(after|before|nach|vor|order|seq|gr)|(next|planned|scheduled) (patch|maint|reboot|start|date)"
                    + "|^(patch(ing)?|maintenance|wartungs) ?(date|termin)|waits? for|prerequi|^after$"
                    + "|au(ß|ss)er betrieb|out of service|decom|^retired");

    private static final Pattern TIMESTAMP = Pattern.compile("\\p{L}+, [\\p{L}0-9., ]{1,20} 20[0-9]{2}\\b[0-9:, APM]*");

    private static final long MINUTES_COMPARED = Duration.ofDays(62).toMinutes();

    private Remarks() {}

    /// Runs for each cell of a column of unique values, so it uses no regular expression.
    static boolean mayMatter(String cell) {
        return cell.indexOf(' ') > 0 && hasWord(cell, ANY::contains);
    }

    static boolean relates(String cell) {
        return cell.indexOf(' ') > 0
                && (hasWord(cell, RELATING::contains)
                        || (mayMatter(cell) && APART.matcher(cell).find()));
    }

    /// The cell without the clauses that only keep its server apart from another.
    private static String withoutPartners(String cell, Predicate<String> namesServer) {
        return CLAUSES.splitAsStream(cell)
                .filter(APART.asPredicate().and(namesServer).negate())
                .collect(Collectors.joining(", "));
    }

    /// The cells of the column that may restrict their servers.
    static Stream<String> restricting(ColumnCells column, Predicate<String> namesServer) {
        if (column.isHeaded(HeadingWords.OF_OTHER_WORK)) {
            return column.values().stream().filter(cell -> runsInWindow(column, cell));
        }
        if (column.isHeaded(HeadingWords.OF_PLACES) || ColumnChoices.namesPatchGroups(column.heading())) {
            return Stream.empty();
        }
        if (column.isSparse()
                && column.all(cell -> !cell.matches("[0-9.]{5}")
                        && WindowCells.DATE.matcher(cell).find())) {
            return column.values().stream();
        }
        boolean isFreeText = column.isHeaded(ColumnReview.FILLED_BY_PEOPLE);
        Predicate<String> restricts = column.isHeaded(RESTRICTING_HEADING)
                        && !column.all(cell -> OrderCells.position(cell) >= 0 && cell.length() < 3)
                ? cell -> !MachineRows.namesNoCluster(cell)
                : cell -> mayMatter(cell)
                        && !TIMESTAMP.matcher(cell).matches()
                        && restricts(withoutPartners(cell, namesServer), isFreeText);
        return column.values().stream().filter(restricts);
    }

    /// Whether the cell has the hours of other work, such as a backup, during which its server may restart.
    private static boolean runsInWindow(ColumnCells column, String cell) {
        return WindowCells.TIMES.matcher(cell).find()
                && WindowCells.parsed(cell).or(() -> WindowCells.parsed("daily " + cell)).stream()
                        .anyMatch(work -> column.slots(cell).stream()
                                .flatMap(GroupWindow::window)
                                .filter(window -> window.name() == null)
                                .map(Window::resolve)
                                .anyMatch(window -> window.overlaps(
                                        work.orIn(window.zone().getId()).resolve(), 0, MINUTES_COMPARED)));
    }

    private static boolean restricts(String text, boolean isFreeText) {
        return (isFreeText && hasWord(text, OF_PATCHING::contains))
                || hasWord(text, RESTRICTING::contains)
                || NEGATED.matcher(text).find()
                || APART.matcher(text).find();
    }

    private static boolean hasWord(String cell, Predicate<String> test) {
        int start = 0;
        for (int i = 0; i <= cell.length(); i++) {
            if (i == cell.length() || !Character.isLetter(cell.charAt(i))) {
                if (i > start + 1 && test.test(cell.substring(start, i).toLowerCase(Locale.ROOT))) {
                    return true;
                }
                start = i + 1;
            }
        }
        return false;
    }

    private static Set<String> words(String words) {
        return Set.of(words.split(" ", -1));
    }
}
