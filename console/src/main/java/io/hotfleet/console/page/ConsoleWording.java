package io.hotfleet.console.page;

import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.PageText;
import io.hotfleet.report.wording.Language;
import io.hotfleet.report.wording.Rewording;
import io.hotfleet.report.wording.Words;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Keeps commands, options and the fields of files out of the sentences that the console shares with the command.
/// A message gets its [PageText], and a warning its text `inConsole.CODE`. `PlainSentencesTest` checks them all.
@NullMarked
public record ConsoleWording(Language language) implements Rewording {
    private static final int NAMES_MAX = 5;

    /// Renders a part of a report in the page's language and in the console's words.
    public static <T> T render(Object locale, Function<Language, T> part) {
        Language language = locale.equals(Locale.GERMAN) ? Language.DE : Language.EN;
        return language.render(new ConsoleWording(language), () -> part.apply(language));
    }

    @Override
    public Message message(Message message) {
        return PageText.withoutOptions(message);
    }

    @Override
    public String text(String template) {
        return Jargon.removedFrom(template);
    }

    @Override
    public Optional<String> warning(Diagnostic diagnostic) {
        if (!Texts.known("inConsole", diagnostic.code())) {
            return Optional.empty();
        }
        String place = diagnostic.location() == null ? "" : diagnostic.location() + ": ";
        Locale locale = language == Language.DE ? Locale.GERMAN : Locale.ENGLISH;
        return Optional.of(place + Texts.word("inConsole", diagnostic.code(), values(diagnostic), locale));
    }

    /// The diagnostic's arguments in their order, and then its machines.
    private static List<String> values(Diagnostic diagnostic) {
        return Stream.concat(
                        diagnostic.code().argumentNames().stream().map(name -> argument(diagnostic, name)),
                        Stream.of(Words.names(diagnostic.machines(), NAMES_MAX)))
                .toList();
    }

    private static String argument(Diagnostic diagnostic, String name) {
        Message message = diagnostic.messages().get(name);
        return message == null ? diagnostic.arguments().getOrDefault(name, "?") : Language.text(message);
    }
}
