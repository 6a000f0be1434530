package io.hotfleet.console.page;

import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/// Removes the advice for users of the command from a text that has no wording for the console.
@NullMarked
final class Jargon {
    /// A field in camel case. A name in quotation marks is the user's.
    private static final String FIELD = "(?<![\\w'\"./-])(?!vSphere|vCenter)(?:[a-z]+\\.)?[a-z]+(?:[A-Z][a-z]+)+\\b";

    private static final String OPTION = "(?<![\\w-])--[a-z][a-z-]*";
    private static final Pattern ASIDE = Pattern.compile(" \\((?:" + FIELD + "|" + OPTION + ")\\)");
    private static final Pattern ANY = Pattern.compile(FIELD + "|" + OPTION + "|`|\\bhotfleet [a-z]");
    private static final Pattern SENTENCE_END = Pattern.compile("(?<=\\.) (?=[A-ZÄÖÜ`'])");

    private Jargon() {}

    /// Drops a field or option in parentheses, and then every sentence that still names one, or a command.
    static String removedFrom(String text) {
        return SENTENCE_END
                .splitAsStream(ASIDE.matcher(text).replaceAll(""))
                .filter(ANY.asPredicate().negate())
                .collect(Collectors.joining(" "));
    }
}
