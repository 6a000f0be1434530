package io.hotfleet.console.page;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.domain.eligibility.Gate;
import io.hotfleet.planner.progress.MachineConcern.ConcernKind;
import io.hotfleet.planner.wait.WaitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.MessageFormat;
import java.util.Locale;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TextsTest {
    private static final Path RESOURCES = Path.of("src/main/resources");
    private static final Pattern USED = Pattern.compile("\\{t:(\\w+)");
    private static final Pattern CHOSEN = Pattern.compile("\\{word:(\\w+)");

    @Test
    void eachLanguageHasAllTexts() throws IOException {
        assertThat(names("texts_de.properties")).isEqualTo(names("texts.properties"));
    }

    /// A text that is missing would be an error on the page; one that nobody uses would be translated for ever.
    @Test
    void templatesUseAllTextsAndNoOthers() throws IOException {
        Set<String> known = names("texts.properties");
        Set<String> single = new TreeSet<>();
        Set<String> groups = new TreeSet<>();
        known.forEach(name -> {
            int dot = name.indexOf('.');
            (dot < 0 ? single : groups).add(dot < 0 ? name : name.substring(0, dot));
        });

        assertThat(found(USED)).isEqualTo(single);
        // ConsoleWording and InternalNames choose these.
        groups.removeAll(Set.of("inConsole", "groupNamed", "groupOf", "factOrSignal"));
        assertThat(found(CHOSEN)).isEqualTo(groups);
    }

    @Test
    void everyReasonToWaitAndEveryConcernHasAText() throws IOException {
        assertThat(names("texts.properties"))
                .containsAll(
                        Stream.of(WaitCode.values()).map(code -> "wait." + code).toList())
                .containsAll(Stream.of(ConcernKind.values())
                        .map(kind -> "concern." + kind)
                        .toList());
    }

    @Test
    void everyGateHasAText() throws IOException {
        assertThat(names("texts.properties"))
                .containsAll(
                        Stream.of(Gate.values()).map(gate -> "gate." + gate).toList());
    }

    /// A text with values is a pattern, in which a stray brace or apostrophe would be an error or vanish.
    @ParameterizedTest
    @ValueSource(
            strings = {
                "texts.properties",
                "texts_de.properties",
                "texts-first-server.properties",
                "texts-first-server_de.properties",
                "texts-audit.properties",
                "texts-audit_de.properties",
                "texts-month.properties",
                "texts-month_de.properties",
                "texts-warnings.properties",
                "texts-warnings_de.properties",
                "texts-decision.properties",
                "texts-decision_de.properties",
                "texts-setup.properties",
                "texts-setup_de.properties",
                "texts-services.properties",
                "texts-services_de.properties",
                "texts-chores.properties",
                "texts-chores_de.properties"
            })
    void everyTextIsAValidPattern(String file) throws IOException {
        Properties texts = new Properties();
        texts.load(Files.newBufferedReader(RESOURCES.resolve(file)));

        assertThat(texts.values())
                .allSatisfy(text -> assertThat(new MessageFormat((String) text).format(new Object[] {2, 3, 4, 5}))
                        .doesNotContain("{", "}"));
        assertThat(texts.values()).noneMatch(text -> text.toString().contains("'"));
    }

    private static Set<String> names(String file) throws IOException {
        Properties texts = Texts.read(file.contains("_de") ? Locale.GERMAN : Locale.ENGLISH);
        return new TreeSet<>(texts.stringPropertyNames());
    }

    private static Set<String> found(Pattern pattern) throws IOException {
        Set<String> found = new TreeSet<>();
        try (Stream<Path> files = Files.walk(RESOURCES.resolve("templates"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                pattern.matcher(Files.readString(file)).results().forEach(match -> found.add(match.group(1)));
            }
        }
        return found;
    }
}
