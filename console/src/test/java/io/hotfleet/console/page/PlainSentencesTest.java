package io.hotfleet.console.page;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.diagnostic.DiagnosticCode;
import io.hotfleet.domain.message.CheckText;
import io.hotfleet.domain.message.CommonText;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.MessageCode;
import io.hotfleet.domain.message.MessageCodes;
import io.hotfleet.domain.message.ProblemText;
import io.hotfleet.domain.message.SetupText;
import io.hotfleet.report.wording.Language;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// No sentence of the console contains a field of a file, an option or a command.
class PlainSentencesTest {
    private static final Pattern FIELD_OR_COMMAND = Pattern.compile(String.join(
            "|",
            "`",
            "\\bhotfleet [a-z]",
            "(?<![\\w-])--[a-z]",
            "\\b(?!vSphere|vCenter|iCalendar)[a-z]+[A-Z][a-z]\\w*",
            "\\b(hotfleet|policy|assumptions)\\.[a-z]",
            "\\b(Get|Set|Start|Invoke|Install|Confirm|Search|Collect)-[A-Z]\\w+",
            "\\.ps1"));
    private static final Pattern SET_APART = Pattern.compile("<code class=\"typed\">.*?</code>|<[^>]+>");

    @ParameterizedTest
    @ValueSource(strings = {"en", "de"})
    void ownTexts(Locale locale) {
        assertPlain(Texts.read(locale).entrySet().stream()
                .filter(text ->
                        FIELD_OR_COMMAND.matcher(text.getValue().toString()).find())
                .map(Object::toString));
    }

    @ParameterizedTest
    @ValueSource(strings = {"en", "de"})
    void messages(Locale locale) {
        assertPlain(MessageCodes.all().stream()
                .filter(code -> !(code instanceof CommonText))
                .map(code -> code.name() + ": " + sentence(code, locale)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"en", "de"})
    void warnings(Locale locale) {
        assertPlain(Stream.of(DiagnosticCode.values()).map(code -> {
            Object[] arguments =
                    Collections.nCopies(code.argumentNames().size(), "2").toArray();
            return code + ": "
                    + Translations.inWords(Diagnostic.of(code, arguments).about(List.of("web-1")), locale);
        }));
    }

    @ParameterizedTest
    @ValueSource(strings = {"en", "de"})
    void sentencesOfReports(Locale locale) throws IOException {
        List<String> english = new ArrayList<>();
        for (String file : List.of("/report/de.json", "/report/de/checks.json")) {
            try (InputStream translations = Language.class.getResourceAsStream(file)) {
                new ObjectMapper().readTree(translations).fieldNames().forEachRemaining(english::add);
            }
        }

        assertThat(english).anyMatch(FIELD_OR_COMMAND.asPredicate());
        for (String text : english) {
            String shown = ConsoleWording.render(locale, _ -> Language.tr(text));
            assertThat(shown).doesNotContainPattern(FIELD_OR_COMMAND);
            if (!FIELD_OR_COMMAND.matcher(text).find()) {
                Language language = locale.equals(Locale.GERMAN) ? Language.DE : Language.EN;
                assertThat(shown).isEqualTo(language.render(() -> Language.tr(text)));
            }
        }
    }

    @Test
    void templatesSetTheirCommandsApart() throws IOException {
        try (Stream<Path> files = Files.walk(Path.of("src/main/resources/templates"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                assertThat(Files.readString(file))
                        .as("%s", file)
                        .doesNotContainPattern("(?<!<pre><code>|<code class=\"typed\">|#command ')\\bhotfleet [a-z]");
            }
        }
    }

    @Test
    void aVerdictNamesNoGate() {
        Message verdict = CheckText.GATE_FAILS.of("web-1", "it is off the track", "BASELINE");

        assertThat(MessageHtml.inWords(verdict, Locale.ENGLISH).getValue())
                .isEqualTo("web-1 cannot be hotpatched: it is off the track.");
        assertThat(verdict.toString()).as("for the command and REST").contains("(gate BASELINE)");
        assertThat(Stream.of(CheckText.values()).map(code -> sentence(code, Locale.ENGLISH)))
                .noneMatch(Pattern.compile("\\bgates?\\b").asPredicate());
    }

    @Test
    void aCommandWithoutAButtonFollowsItsSentence() {
        Message advice = ProblemText.DO_READ_STATUS.of();

        assertThat(MessageHtml.inWords(advice, Locale.GERMAN).getValue())
                .endsWith(": <code class=\"typed\">hotfleet status</code>");
        assertThat(advice.toString()).as("for the command and REST").contains("Run 'hotfleet status'");
    }

    @Test
    void theReasonWithinAWarningIsRewordedOnlyInTheConsole() {
        Diagnostic warning = Diagnostic.of(
                        DiagnosticCode.EXEMPT_MACHINES_UPDATED, SetupText.EXEMPT_GROUP_UPDATED.of("Never"))
                .about(List.of("web-1"));

        assertThat(Translations.inWords(warning, Locale.ENGLISH)).endsWith("unless you leave it out: web-1");
        assertThat(Language.EN.message(warning)).endsWith("--leave-out auto: web-1");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            /witnessHost: requires a file share | requires a file share | false
            /rings/2/name: is missing | is missing | true
            Fleet 'webApps' already exists. | Fleet 'webApps' already exists. | false
            Fleet 'a' is a scenario. Choose another name with --fleet. | Fleet 'a' is a scenario. | true
            The ring is late. Set whenLate first. Then try again. | The ring is late. Then try again. | true
            """)
    void aRefusalFoldsItsAdviceForTheCommand(String message, String reason, boolean shortened) {
        Rejection rejection = Rejection.of("invalid", message);

        assertThat(rejection.reason()).isEqualTo(reason);
        assertThat(rejection.isShortened()).isEqualTo(shortened);
    }

    private static String sentence(MessageCode code, Locale locale) {
        Message message = code.of(Collections.nCopies(9, "2").toArray());
        return SET_APART
                .matcher(MessageHtml.inWords(message, locale).getValue())
                .replaceAll("");
    }

    private static void assertPlain(Stream<String> sentences) {
        assertThat(sentences.filter(FIELD_OR_COMMAND.asPredicate())).isEmpty();
    }
}
