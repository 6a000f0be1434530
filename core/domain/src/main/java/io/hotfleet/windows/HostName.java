package io.hotfleet.windows;

import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// When two names mean one host: compared without case, without the domain where one of them tells none, and with what
/// NetBIOS leaves of a name.
public final class HostName {
    /// What machines, clusters and fleets may be called, wherever a name comes in: no path, no other script's letters
    /// that look alike, nothing that cannot be seen. Windows takes letters such as those of `MÜNCHEN-01`. Left out
    /// are those that look like another one, or become one in the other case: eth beside the crossed D, the
    /// dotless i.
    public static final String SPELLING = "(?!.*[×÷ÐðİıĲĳĸĿŀŉ])[A-Za-zÀ-ž0-9][A-Za-zÀ-ž0-9._-]{0,254}";

    public static final String ACCEPTED = "a name of Latin letters, digits, -, . and _, at most 255 characters";
    public static final int NETBIOS_CHARS = 15;

    private static final int CHARS_MAX = 255;
    private static final Pattern PATTERN = Pattern.compile(SPELLING);

    private static final Pattern SHARE = Pattern.compile("(?i)[\\\\/]{2}(?:[?]\\\\UNC\\\\)?([^\\\\/]+)(?:[\\\\/].*)?");

    private HostName() {}

    /// Whether the name matches [#SPELLING]. ASCII names are accepted without the regular expression, because a fleet
    /// may have a million of them.
    public static boolean isValid(String name) {
        if (name.isEmpty() || name.length() > CHARS_MAX) {
            return false;
        }
        for (int i = 0; i < name.length(); i++) {
            char c = name.charAt(i);
            boolean alphanumeric = c >= 'a' && c <= 'z' || c >= 'A' && c <= 'Z' || c >= '0' && c <= '9';
            if (!alphanumeric && (i == 0 || c != '-' && c != '.' && c != '_')) {
                return PATTERN.matcher(name).matches();
            }
        }
        return true;
    }

    /// Whether the host's name is what NetBIOS leaves of the longer one.
    public static boolean isCutOff(String host, String longer) {
        return host.length() == NETBIOS_CHARS
                && longer.length() > NETBIOS_CHARS
                && longer.regionMatches(true, 0, host, 0, NETBIOS_CHARS);
    }

    /// The server in a path such as `\\fs-01\witness`. Any other text is taken to be the server's name.
    public static String ofShare(String pathOrName) {
        Matcher share = SHARE.matcher(pathOrName);
        String host = share.matches() ? share.group(1) : pathOrName;
        return host.endsWith(".") ? host.substring(0, host.length() - 1) : host;
    }

    /// Whether both may mean one host.
    public static boolean mayBeOne(String one, String other) {
        if (one.contains(".") && other.contains(".")) {
            return one.equalsIgnoreCase(other);
        }
        String first = label(one);
        String second = label(other);
        return first.equals(second) || isCutOff(first, second) || isCutOff(second, first);
    }

    /// The first 15 characters of the host's own name, in lower case: equal for all names that may be one.
    public static String stem(String name) {
        String label = label(name);
        return label.substring(0, Math.min(label.length(), NETBIOS_CHARS));
    }

    /// The name without its domain, in lower case.
    public static String label(String name) {
        int dot = name.indexOf('.');
        return (dot < 0 ? name : name.substring(0, dot)).toLowerCase(Locale.ROOT);
    }
}
