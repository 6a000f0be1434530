package io.hotfleet.domain.fleet;

import io.hotfleet.windows.HostName;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Names, and patterns in which `*` stands for any text and `?` for one character. Case does not matter, and neither
/// does a domain that only one side has.
public final class NamePatterns {
    public static final String ACCEPTED = "the name of a machine or cluster, or a pattern with * and ? such as test-*";

    private final Map<String, String> names = new HashMap<>();
    private final Map<String, String> withoutDomain = new HashMap<>();
    private final Map<String, String> patterns = new LinkedHashMap<>();

    private NamePatterns() {}

    public static NamePatterns of(Collection<String> entries) {
        NamePatterns all = new NamePatterns();
        for (String entry : entries) {
            String lower = entry.toLowerCase(Locale.ROOT);
            (isPattern(entry) ? all.patterns : all.names).put(lower, entry);
            if (!isPattern(entry) && lower.contains(".")) {
                all.withoutDomain.put(label(lower), entry);
            }
        }
        return all;
    }

    public static boolean isValid(@Nullable String entry) {
        return entry != null && HostName.isValid(entry.replace('*', 'x').replace('?', 'x'));
    }

    public static boolean isPattern(String entry) {
        return entry.contains("*") || entry.contains("?");
    }

    public boolean matches(String name) {
        return !matching(name).isEmpty();
    }

    /// The entries that match the name, as they were written.
    public List<String> matching(String name) {
        String lower = name.toLowerCase(Locale.ROOT);
        String label = label(lower);
        boolean qualified = label.length() < lower.length();
        List<String> found = new ArrayList<>();
        Optional.ofNullable(names.get(lower)).ifPresent(found::add);
        Optional.ofNullable((qualified ? names : withoutDomain).get(label)).ifPresent(found::add);
        patterns.forEach((pattern, written) -> {
            // A pattern such as *test* must not match every machine of the domain test.example.
            if (fits(pattern, pattern.contains(".") ? lower : label)) {
                found.add(written);
            }
        });
        return found;
    }

    /// Equal for an entry that is no pattern and every name that it matches.
    public static String key(String name) {
        return label(name.toLowerCase(Locale.ROOT));
    }

    private static String label(String name) {
        int dot = name.indexOf('.');
        return dot < 0 ? name : name.substring(0, dot);
    }

    /// Returns only to the last star, whereas a regular expression with many stars can take exponential time.
    private static boolean fits(String pattern, String name) {
        int at = 0;
        int star = -1;
        int resume = 0;
        for (int i = 0; i < name.length(); ) {
            char wanted = at < pattern.length() ? pattern.charAt(at) : 0;
            if (wanted == '*') {
                star = at++;
                resume = i;
            } else if (wanted == '?' || wanted == name.charAt(i)) {
                at++;
                i++;
            } else if (star >= 0) {
                at = star + 1;
                i = ++resume;
            } else {
                return false;
            }
        }
        return pattern.chars().skip(at).allMatch(rest -> rest == '*');
    }
}
