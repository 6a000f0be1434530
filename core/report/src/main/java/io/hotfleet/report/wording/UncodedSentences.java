package io.hotfleet.report.wording;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/// Translates English sentences that already contain their values.
///
/// Earlier versions stored reports without the codes of their sentences. It serves only those. An entry
/// describes a finished sentence, with a placeholder for each value. The placeholder's name says what it matches:
///
/// - `{n…}`: a number
/// - `{any…}`: any text, which is kept as it is
/// - `{text…}`: any text, which is translated in turn
/// - every other name: one word, which is kept as it is
///
/// A text that matches no entry is translated part by part, split at `:`, `;` and `,`. Unknown parts stay English.
@NullMarked
final class UncodedSentences {
    /// Matching takes more than linear time, so a longer text is not translated.
    private static final int CHARS_MAX = 2_000;

    private static final Pattern PLACEHOLDER = Pattern.compile("\\{([a-z][A-Za-z0-9]*)}");
    private static final Pattern SEPARATOR = Pattern.compile("[:;,] ");

    private final Map<String, String> translations;
    private final List<Template> templates;

    /// @param literals the English text around the placeholders
    private record Template(Pattern english, List<String> literals, String translation) {
        static Template of(String english, String translation) {
            StringBuilder regex = new StringBuilder();
            List<String> literals = new ArrayList<>();
            Matcher placeholder = PLACEHOLDER.matcher(english);
            int end = 0;
            while (placeholder.find()) {
                literals.add(english.substring(end, placeholder.start()));
                regex.append(Pattern.quote(literals.getLast()));
                regex.append("(?<%s>%s)".formatted(placeholder.group(1), matched(placeholder.group(1))));
                end = placeholder.end();
            }
            literals.add(english.substring(end));
            regex.append(Pattern.quote(literals.getLast()));
            return new Template(Pattern.compile(regex.toString(), Pattern.DOTALL), literals, translation);
        }

        private static String matched(String placeholder) {
            if (placeholder.startsWith("text") || placeholder.startsWith("any")) {
                return ".+?";
            }
            return placeholder.matches("n\\d?") ? "\\d+" : "\\S+";
        }

        int length() {
            return literals.stream().mapToInt(String::length).sum();
        }
    }

    UncodedSentences(Map<String, String> translations) {
        this.translations = translations;
        this.templates = translations.entrySet().stream()
                .filter(entry -> PLACEHOLDER.matcher(entry.getKey()).find())
                .map(entry -> Template.of(entry.getKey(), entry.getValue()))
                .sorted(Comparator.comparingInt(Template::length).reversed())
                .toList();
    }

    String translate(String english) {
        if (english.length() > CHARS_MAX) {
            return english;
        }
        StringBuilder done = new StringBuilder();
        String rest = english;
        while (true) {
            Optional<String> whole = whole(rest);
            Matcher separator = SEPARATOR.matcher(rest);
            if (whole.isPresent() || !separator.find()) {
                return done + whole.orElse(rest);
            }
            String part = rest.substring(0, separator.start());
            done.append(whole(part).orElse(part)).append(separator.group());
            rest = rest.substring(separator.end());
        }
    }

    private Optional<String> whole(String english) {
        String exact = translations.get(english);
        if (exact != null) {
            return Optional.of(exact);
        }
        for (Template template : templates) {
            if (template.literals().stream().allMatch(english::contains)) {
                Matcher values = template.english().matcher(english);
                if (values.matches()) {
                    return Optional.of(fill(template.translation(), values));
                }
            }
        }
        return Optional.empty();
    }

    private String fill(String translation, Matcher values) {
        return PLACEHOLDER.matcher(translation).replaceAll(placeholder -> {
            String value = values.group(placeholder.group(1));
            return Matcher.quoteReplacement(placeholder.group(1).startsWith("text") ? translate(value) : value);
        });
    }
}
