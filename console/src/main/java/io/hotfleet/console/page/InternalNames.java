package io.hotfleet.console.page;

import io.hotfleet.domain.cluster.ControllerDomains;
import io.hotfleet.domain.cluster.GroupNames;
import io.quarkus.qute.RawString;
import io.quarkus.qute.TemplateExtension;
import io.quarkus.qute.TemplateExtension.TemplateAttribute;
import java.time.YearMonth;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/// Puts words in the place of the names that programs use: the ids of products and rollouts, the names that Hotfleet
/// gives to groups, and those of facts and signals.
@NullMarked
public final class InternalNames {
    private static final Pattern ID = Pattern.compile(
            "(?:(\\d{4}-(?:0[1-9]|1[0-2]))-)?(windows-(?:server-\\d{4}(?:-azure-edition)?|11-\\d\\dh\\d))(?:-(KB\\d+))?");

    private static final String OWNER = String.join(
            "|",
            GroupNames.NAMES,
            GroupNames.POOL,
            GroupNames.APPLICATION,
            GroupNames.PARTNERS,
            GroupNames.DOUBTFUL_CLUSTER,
            "role");
    private static final String PART = "\\.[\\w-]++";

    /// A server's full name, such as `app.corp.example`, looks like a group's with several parts. In a sentence, such a
    /// name therefore counts only after the word for a group.
    private static final Pattern GROUP = Pattern.compile("(?<![\\w./=-])(?:%s)(?![\\w-]|\\.\\w)"
            .formatted(String.join(
                    "|",
                    "(?:%s)%s".formatted(OWNER, PART),
                    "(?<=[Gg]roup |Gruppe )(?:%s)(?:%s)+".formatted(OWNER, PART),
                    "(?:writable\\.)?%s(?:%s)*".formatted(ControllerDomains.NAME, PART),
                    GroupNames.NAMED_LIKE_CONTROLLERS)));

    private static final Pattern CAMEL_CASE = Pattern.compile("(?<![\\w./-])[a-z]+(?:[A-Z][a-z]+)+\\b");

    /// What is in backticks is meant to be typed.
    private static final Pattern OUTSIDE_BACKTICKS = Pattern.compile("(`[^`]*`)|[^`]+");
    private static final Pattern OUTSIDE_TAGS = Pattern.compile("(<code.*?</code>|<[^>]*>)|[^<]+");

    private InternalNames() {}

    @TemplateExtension
    public static String withoutIds(String text, @TemplateAttribute("locale") Object locale) {
        return replaced(OUTSIDE_BACKTICKS, text, part -> inWords(part, locale));
    }

    /// The words contain nothing that HTML has to escape.
    public static RawString withoutIdsInMarkup(RawString html, Object locale) {
        return new RawString(replaced(OUTSIDE_TAGS, html.toString(), part -> inWords(part, locale)));
    }

    /// Such as `web (similar names)` for `names.web`. A name that the user has chosen stays.
    @TemplateExtension
    public static String asGroup(String name, @TemplateAttribute("locale") Object locale) {
        String readable = GroupNames.readable(name);
        if (Texts.known("groupNamed", readable)) {
            return Texts.word("groupNamed", readable, locale);
        }
        String[] parts = readable.split("\\.", 2);
        if (parts.length < 2 || !Texts.known("groupOf", parts[0])) {
            return readable;
        }
        return Texts.word("groupOf", parts[0], asGroup(parts[1], locale), locale);
    }

    /// @param part has the first group if it must stay as it is
    private static String inWords(MatchResult part, Object locale) {
        if (part.group(1) != null) {
            return part.group();
        }
        String text = replaced(ID, part.group(), id -> {
            String month = id.group(1) == null ? "" : Formats.inWords(YearMonth.parse(id.group(1)), locale) + ", ";
            return month + Texts.word("product", id.group(2), locale) + (id.group(3) == null ? "" : ", " + id.group(3));
        });
        text = replaced(GROUP, text, group -> asGroup(group.group(), locale));
        return replaced(CAMEL_CASE, text, name -> Texts.word("factOrSignal", name.group(), locale));
    }

    private static String replaced(Pattern pattern, String text, Function<MatchResult, String> replacement) {
        return pattern.matcher(text).replaceAll(match -> Matcher.quoteReplacement(replacement.apply(match)));
    }
}
