package io.hotfleet.inventory.merge;

import io.hotfleet.inventory.fact.PairSides;
import io.hotfleet.windows.HostName;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/// Finds the names that differ only in a last number, letter or side. A name belongs to the first of these that it
/// shares with another:
///
/// 1. a last word that is a side, if another side occurs too: `DHCP1-PRI` goes with `DHCP1-SEC`;
/// 2. a last letter, if A and B both occur: `SQL1A` goes with `SQL1B`, not with `SQL2A`;
/// 3. its last number: `WEB01P` goes with `WEB02P`, not with `WEB01T`;
/// 4. any last letter after a digit or a separator, as in `FS-N` and `FS-S`. `FILE` and `FILM` are no series.
@NullMarked
final class NameSeries {
    private static final Pattern LONE_LETTER = Pattern.compile("(.*[0-9_-])[a-z]");
    private static final Pattern LAST_WORD = Pattern.compile("(.+)[_-]([a-z]+)");

    /// These are sides only in a name, and only together: alone, `SEC` may stand for security.
    private static final Set<String> SHORT_SIDES = Set.of("pri", "sec");

    private final Map<String, Integer> sidesByStem = new HashMap<>();
    /// The labels that end in no digit.
    private final Set<String> unnumbered = new HashSet<>();

    private NameSeries(Collection<String> labels) {
        for (String label : labels) {
            if (!isDigit(label.charAt(label.length() - 1))) {
                unnumbered.add(label);
                withoutSide(label).ifPresent(stem -> sidesByStem.merge(stem, 1, Integer::sum));
            }
        }
    }

    /// For each machine, what the names of its series have in common, in lower case; empty if it belongs to none.
    static List<String> stems(List<String> names) {
        List<String> labels = names.stream().map(HostName::label).toList();
        Map<String, List<String>> stemsByLabel = HashMap.newHashMap(labels.size());
        labels.forEach(label -> stemsByLabel.put(label, List.of()));
        NameSeries series = new NameSeries(stemsByLabel.keySet());
        stemsByLabel.replaceAll((label, unused) -> series.stems(label));
        Map<String, Integer> sizes = new HashMap<>();
        stemsByLabel.values().forEach(stems -> stems.forEach(stem -> sizes.merge(stem, 1, Integer::sum)));
        return labels.stream()
                .map(label -> firstShared(stemsByLabel.getOrDefault(label, List.of()), sizes))
                .toList();
    }

    private static String firstShared(List<String> stems, Map<String, Integer> sizes) {
        for (String stem : stems) {
            if (sizes.getOrDefault(stem, 0) > 1) {
                return stem;
            }
        }
        return "";
    }
    /// Distinct, and in order of preference.
    private List<String> stems(String label) {
        if (!unnumbered.contains(label)) {
            String stem = withoutNumber(label);
            return stem.isEmpty() ? List.of() : List.of(stem);
        }
        Set<String> stems = new LinkedHashSet<>();
        withoutSide(label).filter(stem -> sidesByStem.getOrDefault(stem, 0) > 1).ifPresent(stems::add);
        String withoutLast = label.substring(0, label.length() - 1);
        if (Character.isLetter(label.charAt(label.length() - 1))
                && unnumbered.contains(withoutLast + "a")
                && unnumbered.contains(withoutLast + "b")) {
            stems.add(trimmed(withoutLast));
        }
        stems.add(withoutNumber(label));
        if (LONE_LETTER.matcher(label).matches()) {
            stems.add(trimmed(withoutLast));
        }
        stems.remove("");
        return List.copyOf(stems);
    }

    /// Empty if it has no number. By hand, because this runs for every server.
    private static String withoutNumber(String label) {
        int end = label.length();
        while (end > 0 && !isDigit(label.charAt(end - 1))) {
            end--;
        }
        int start = end;
        while (start > 0 && isDigit(label.charAt(start - 1))) {
            start--;
        }
        String before = trimmed(label.substring(0, start));
        if (start == end) {
            return "";
        }
        return end == label.length() ? before : trimmed(before + "_" + trimmed(label.substring(end)));
    }

    private static Optional<String> withoutSide(String label) {
        Matcher parts = LAST_WORD.matcher(label);
        boolean hasSide = parts.matches() && (SHORT_SIDES.contains(parts.group(2)) || PairSides.isSide(parts.group(2)));
        return hasSide ? Optional.of(trimmed(parts.group(1))) : Optional.empty();
    }

    private static String trimmed(String part) {
        int start = 0;
        int end = part.length();
        while (start < end && isSeparator(part.charAt(start))) {
            start++;
        }
        while (end > start && isSeparator(part.charAt(end - 1))) {
            end--;
        }
        return part.substring(start, end);
    }

    private static boolean isSeparator(char c) {
        return c == '_' || c == '-';
    }

    private static boolean isDigit(char c) {
        return c >= '0' && c <= '9';
    }
}
