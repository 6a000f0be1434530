package io.hotfleet.report.wording;

import static io.hotfleet.report.wording.Language.tr;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Translates a [KnownIssue#sentence], which stored reports contain only as English text. The symptom may be the
/// user's own, so it is translated as a whole or not at all.
@NullMarked
final class UncodedIssue {
    private static final Pattern SENTENCE = Pattern.compile(
            "(?<kb>\\S+): (?<symptom>.+?)(?: on machines with the role (?<roles>[^;]+))?;"
                    + " (?:no fix is known|(?<cures>KB[^;]+) fixes it)\\.",
            Pattern.DOTALL);
    private static final Pattern LIMITED_CURE = Pattern.compile("(\\S+) \\(from (.+) alone\\)");

    private UncodedIssue() {}

    /// Call this while German is being rendered.
    static Sentence inGerman(String english) {
        Matcher parts = SENTENCE.matcher(english);
        if (!parts.matches()) {
            return new Sentence("", english, "");
        }
        String roles = parts.group("roles");
        String cures = parts.group("cures");
        String before = parts.group("kb") + ": ";
        String after = (roles == null ? "" : " (" + tr("role %s", roles.replace(" or ", tr(" or "))) + ")") + ". "
                + (cures == null ? tr("No fix is known.") : tr("%s fixes it.", cures(cures)));
        Optional<String> symptom = Language.DE.catalogueText(parts.group("symptom"));
        return symptom.map(german -> Sentence.of(before + german + after))
                .orElseGet(() -> new Sentence(before, parts.group("symptom"), after));
    }

    /// @param english such as `WSUS and the Microsoft Update Catalog`
    static String channels(String english) {
        return Stream.of(english.split(" and ")).map(Language::tr).collect(Collectors.joining(tr(" and ")));
    }

    private static String cures(String english) {
        return Stream.of(english.split(" or ")).map(UncodedIssue::cure).collect(Collectors.joining(tr(" or ")));
    }

    private static String cure(String english) {
        Matcher limited = LIMITED_CURE.matcher(english);
        return limited.matches() ? tr("%s (from %s alone)", limited.group(1), channels(limited.group(2))) : english;
    }
}
