package io.hotfleet.report.wording;

import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.Passage;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The language of a report's words and numbers. As with gettext, the English text is the key of its translation.
public enum Language {
    EN(Locale.ENGLISH),
    DE(Locale.GERMAN);

    private static final ThreadLocal<Language> CHOSEN = ThreadLocal.withInitial(() -> EN);
    private static final ThreadLocal<Rewording> REWORDING = ThreadLocal.withInitial(() -> Rewording.NONE);

    /// The arguments of diagnostics that are sentences themselves, and that stored reports may have without a code.
    private static final Set<String> PROSE_ARGUMENTS = Set.of("reason", "summary", "resources");

    private final Locale locale;

    Language(Locale locale) {
        this.locale = locale;
    }

    /// @param code `en` or `de`
    public static Optional<Language> ofCode(String code) {
        return Stream.of(values())
                .filter(language -> language.locale.getLanguage().equals(code))
                .findFirst();
    }

    /// What is rendered anywhere else is English.
    public <T> T render(Supplier<T> report) {
        Language outer = CHOSEN.get();
        CHOSEN.set(this);
        try {
            return report.get();
        } finally {
            CHOSEN.set(outer);
        }
    }

    public <T> T render(Rewording rewording, Supplier<T> report) {
        Rewording outer = REWORDING.get();
        REWORDING.set(rewording);
        try {
            return render(report);
        } finally {
            REWORDING.set(outer);
        }
    }

    /// Looks up a fixed text of a gate, a remedy or a step. A text without a translation stays English.
    public String translate(String english) {
        return this == DE ? German.FIXED.getOrDefault(english, english) : english;
    }

    /// A text of a report that may have been stored. It stays English if it has no usable code and is no fixed text.
    public String stored(String english, Message message) {
        if (this == EN && !isReworded(message)) {
            return english;
        }
        return Message.beside(english, message).equals(message) ? render(() -> text(message)) : translate(english);
    }

    private static boolean isReworded(Message message) {
        return message != null && !REWORDING.get().message(message).equals(message);
    }

    /// A known issue's symptom, or a release's note or source. Empty if it has no translation, like any text that a
    /// user has imported or changed.
    public Optional<String> catalogueText(String english) {
        return this == DE ? Optional.ofNullable(German.CATALOGUE.get(english)) : Optional.of(english);
    }

    /// An English passage is translated if it is a fixed text, such as the name of a remedy or a shipped symptom.
    public List<Passage> passages(Message message) {
        return REWORDING.get().message(message).passages(locale).stream()
                .map(passage -> passage.kind() != Passage.Kind.ENGLISH
                        ? passage
                        : catalogueText(passage.value())
                                .or(() -> Optional.ofNullable(German.FIXED.get(passage.value())))
                                .map(text -> new Passage(Passage.Kind.TEXT, text))
                                .orElse(passage))
                .toList();
    }

    /// In the language that is being rendered.
    public static String text(Message message, ZoneId zone) {
        return CHOSEN.get().passages(message).stream()
                .map(passage -> passage.text(locale(), zone))
                .collect(Collectors.joining());
    }

    /// With times in UTC, so that a report is the same on every machine.
    public static String text(Message message) {
        return text(message, ZoneOffset.UTC);
    }

    public static String text(Diagnostic diagnostic) {
        return CHOSEN.get().message(diagnostic);
    }

    /// [#stored] in the language that is being rendered.
    public static String trStored(String english, Message message) {
        return CHOSEN.get().stored(english, message);
    }

    public String message(Diagnostic diagnostic) {
        return sentence(diagnostic).text();
    }

    /// The [#message], with the symptom of a known issue set apart if it stays English.
    public Sentence sentence(Diagnostic diagnostic) {
        Optional<String> reworded = REWORDING.get().warning(diagnostic);
        if (reworded.isPresent()) {
            return Sentence.of(reworded.get());
        }
        return this == EN ? englishSentence(diagnostic) : render(() -> germanSentence(diagnostic));
    }

    private static Sentence englishSentence(Diagnostic diagnostic) {
        Map<String, String> arguments = new HashMap<>(diagnostic.arguments());
        arguments.replaceAll(
                (name, value) -> EN.stored(value, diagnostic.messages().get(name)));
        return Sentence.of(withArguments(diagnostic, arguments).message());
    }

    private static Sentence germanSentence(Diagnostic diagnostic) {
        Map<String, String> arguments = new HashMap<>(diagnostic.arguments());
        arguments.replaceAll((name, value) ->
                germanArgument(name, value, diagnostic.messages().get(name)));
        String english = diagnostic.arguments().get("issue");
        if (english == null) {
            return Sentence.of(germanMessage(diagnostic, arguments));
        }
        Message coded = diagnostic.messages().get("issue");
        Sentence issue = Sentence.of(DE.passages(Message.beside(english, coded)));
        arguments.put("issue", issue.text());
        String message = germanMessage(diagnostic, arguments);
        int start = message.indexOf(issue.text()) + issue.before().length();
        return new Sentence(
                message.substring(0, start),
                issue.english(),
                message.substring(start + issue.english().length()));
    }

    private static String germanArgument(String name, String english, Message message) {
        return message != null || PROSE_ARGUMENTS.contains(name) ? DE.stored(english, message) : english;
    }

    private static String germanMessage(Diagnostic diagnostic, Map<String, String> arguments) {
        String template = diagnostic.code().template();
        return withArguments(diagnostic, arguments)
                .message(text -> text.equals(template) ? German.template(diagnostic.code()) : German.text(text));
    }

    private static Diagnostic withArguments(Diagnostic diagnostic, Map<String, String> arguments) {
        return new Diagnostic(
                diagnostic.code(),
                diagnostic.severity(),
                diagnostic.location(),
                diagnostic.machines(),
                arguments,
                Map.of());
    }

    public static Locale locale() {
        return CHOSEN.get().locale;
    }

    /// Translates a renderer's own text. A text without a translation stays as it is.
    public static String tr(String english, Object... values) {
        String text = REWORDING.get().text(CHOSEN.get() == DE ? German.text(english) : english);
        return values.length == 0 ? text : text.formatted(values);
    }

    /// [#translate] into the language that is being rendered.
    public static String trData(String english) {
        return CHOSEN.get().translate(english);
    }

    /// [#catalogueText] in the language that is being rendered, or else the text as it is.
    public static String trCatalogue(String english) {
        return CHOSEN.get().catalogueText(english).orElse(english);
    }

    /// A result's warnings in the language that is being rendered.
    public static List<String> warnings(List<String> english, List<Diagnostic> diagnostics) {
        return warningSentences(english, diagnostics).stream()
                .map(Sentence::text)
                .toList();
    }

    public static List<Sentence> warningSentences(List<String> english, List<Diagnostic> diagnostics) {
        return Stream.concat(uncoded(english, diagnostics), diagnostics.stream().map(CHOSEN.get()::sentence))
                .distinct()
                .toList();
    }

    /// The warnings that a result has only as text. There are none if it has a diagnostic for each, however an earlier
    /// release worded them.
    public static Stream<Sentence> uncoded(List<String> english, List<Diagnostic> diagnostics) {
        Set<String> coded = new HashSet<>(Diagnostic.messages(diagnostics));
        return english.stream().distinct().count() == coded.size()
                ? Stream.empty()
                : english.stream().filter(text -> !coded.contains(text)).map(text -> Sentence.of(trStored(text, null)));
    }
}
