package io.hotfleet.inventory.read;

import java.util.Locale;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The words with which free text relates a server to others, or restricts its restarts.
public final class Remarks {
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
    private static final Pattern APART = Pattern.compile(
            "(?i)\\b(not|never|don.t|nie|nicht)\\b[^,;.]{0,30}\\b(with|mit|while|same (time|night|window)|together|simultaneously)\\b");
    private static final Pattern CLAUSES = Pattern.compile("[.,;] ");
    private static final Pattern NEGATED =
            Pattern.compile("(?i)\\b(not|no|nicht|keine?) (at|in|on|between|am|im|zum|patch|updat|touch|be )");

    private Remarks() {}

    /// Runs for each cell of a column of unique values, so it uses no regular expression.
    public static boolean mayMatter(String cell) {
        return cell.indexOf(' ') > 0 && hasWord(cell, ANY::contains);
    }

    public static boolean relates(String cell) {
        return cell.indexOf(' ') > 0
                && (hasWord(cell, RELATING::contains)
                        || (mayMatter(cell) && APART.matcher(cell).find()));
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

    /// The cell without the clauses that only keep its server apart from another.
    public static String withoutPartners(String cell, Predicate<String> namesServer) {
        return CLAUSES.splitAsStream(cell)
                .filter(APART.asPredicate().and(namesServer).negate())
                .collect(Collectors.joining(", "));
    }

    public static boolean restricts(String text, boolean isFreeText) {
        return (isFreeText && hasWord(text, OF_PATCHING::contains))
                || hasWord(text, RESTRICTING::contains)
                || NEGATED.matcher(text).find()
                || APART.matcher(text).find();
    }
}
