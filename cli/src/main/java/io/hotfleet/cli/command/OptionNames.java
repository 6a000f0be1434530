package io.hotfleet.cli.command;

import io.hotfleet.stack.Failure;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.ParseResult;

/// A service names the field or query parameter that it refuses. The user has typed an option, so this names that.
@NullMarked
final class OptionNames {
    /// A parameter, or a pointer to a field of the body or to one of its items.
    private static final Pattern PLACE = Pattern.compile("/?([a-z][A-Za-z]*)(?:/\\d+)?: (.*)", Pattern.DOTALL);

    /// The options that are not spelt like their fields.
    private static final Map<String, List<String>> OPTIONS_BY_FIELD = Map.of(
            "to", List.of("--until", "--email"),
            "url", List.of("--teams"),
            "urlSecret", List.of("--teams-secret"),
            "expiresInMinutes", List.of("--expires"),
            "usesMax", List.of("--machines"));

    private OptionNames() {}

    /// @param given the arguments of the innermost subcommand
    static Failure in(Failure refusal, ParseResult given) {
        Matcher place = PLACE.matcher(String.valueOf(refusal.getMessage()));
        if (refusal.status() != 400 || !place.matches()) {
            return refusal;
        }
        String field = place.group(1);
        String spelt = "--" + field.replaceAll("([A-Z])", "-$1").toLowerCase(Locale.ROOT);
        String name = Stream.concat(Stream.of(spelt), OPTIONS_BY_FIELD.getOrDefault(field, List.of()).stream())
                .filter(given::hasMatchedOption)
                .findFirst()
                .orElse(field);
        return Failure.badInput(name + ": " + place.group(2));
    }
}
