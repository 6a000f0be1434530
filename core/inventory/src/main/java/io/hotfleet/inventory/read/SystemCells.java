package io.hotfleet.inventory.read;

import io.hotfleet.inventory.document.PlainText;
import io.hotfleet.inventory.fact.SystemName;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Recognises operating systems and builds by their cells.
public final class SystemCells {
    private static final Pattern WINDOWS =
            Pattern.compile("(?i)(microsoft |ms )?(win|ws ?20|w2k|server 20)(?!.*guest).*");
    /// Not the `20348.1` of `20348.1.amd64fre`, which is the build of the installation media.
    private static final Pattern BUILD = Pattern.compile("(?<![0-9])[12][0-9]{4}\\.[1-9][0-9]{0,4}(?![0-9]|\\.\\w)");

    private static final Pattern WHOLE_BUILD = Pattern.compile("(10\\.0\\.)?[12][0-9]{4}(\\.[0-9]{1,5})?( .*)?");

    private SystemCells() {}

    public static boolean namesVersion(String text) {
        SystemName system = SystemName.of(text);
        return system instanceof SystemName.Supported || system instanceof SystemName.Unsupported;
    }

    /// Stricter than [#namesVersion], which would also accept a year or an asset tag.
    public static boolean namesWindows(String text) {
        return WINDOWS.matcher(text).matches() && (namesVersion(text) || SystemName.isServer2016OrLater(text));
    }

    /// Any operating system, with or without its version.
    public static boolean namesSystem(String text) {
        SystemName system = SystemName.of(text);
        return namesWindows(text) || system instanceof SystemName.NotWindows || system instanceof SystemName.Vague;
    }

    /// The name of Windows within a text that is not understood as a whole, such as "Майкрософт Windows Server 2019".
    public static Optional<String> windowsIn(String text) {
        int start = text.toLowerCase(Locale.ROOT).indexOf("win");
        return start > 0
                        && start < text.length()
                        && !UpdateResults.isKb(text)
                        && SystemName.of(text) instanceof SystemName.Unrecognised
                ? Optional.of(text.substring(start)).filter(SystemCells::namesWindows)
                : Optional.empty();
    }

    /// The last build with a revision in the name of a system.
    public static Optional<String> buildIn(String text) {
        return PlainText.isCut(text)
                ? Optional.empty()
                : BUILD.matcher(text).results().map(MatchResult::group).reduce((first, last) -> last);
    }

    /// 2 for a build with its revision, 1 without it, and otherwise 0.
    public static int buildPrecision(String text) {
        Matcher build = WHOLE_BUILD.matcher(text);
        if (!build.matches()) {
            return 0;
        }
        return build.group(2) == null || build.group(2).equals(".0") ? 1 : 2;
    }
}
