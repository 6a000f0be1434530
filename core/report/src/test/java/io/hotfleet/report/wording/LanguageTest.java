package io.hotfleet.report.wording;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.diagnostic.DiagnosticCode;
import io.hotfleet.domain.eligibility.Gate;
import io.hotfleet.domain.eligibility.Remedy;
import io.hotfleet.domain.eligibility.Route;
import io.hotfleet.domain.eligibility.Step;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.TrackText;
import io.hotfleet.report.Golden;
import io.hotfleet.report.HtmlReport;
import io.hotfleet.report.JsonReport;
import io.hotfleet.report.Samples;
import io.hotfleet.report.TextReport;
import io.hotfleet.report.rehearsal.Report;
import io.hotfleet.windows.HostName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LanguageTest {
    private static final Pattern TRANSLATED = Pattern.compile("(?:\\btr\\(|Map\\.entry\\([^,]+,)\\s*\"([^\"]*)\"");
    private static final Pattern VALUE = Pattern.compile("%(\\d\\$)?s");

    @Test
    void everyTextHasATranslationWithAsManyValues() throws IOException {
        Map<String, String> german = German.TEXTS;
        List<String> texts = new ArrayList<>();
        try (Stream<Path> files = Files.walk(Path.of("src/main/java/io/hotfleet/report"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                String joined = Files.readString(file).replaceAll("\"\\s+\\+ \"", "");
                TRANSLATED.matcher(joined).results().forEach(found -> texts.add(found.group(1)));
            }
        }

        assertThat(texts)
                .isNotEmpty()
                .allMatch(german::containsKey)
                .allMatch(text -> values(text) == values(german.get(text)));
    }

    @Test
    void everySampleCanBeToldInGerman() {
        Samples.all().forEach((name, report) -> {
            String text = Language.DE.render(() -> TextReport.render(report));
            Golden.keep(name + "-de.txt", text);

            assertThat(text)
                    .startsWith("Probelauf für")
                    .doesNotContain("%s", "three figures", "schedule", "Hotpatching saves");
            assertThat(Language.DE.render(() -> HtmlReport.render(report)))
                    .contains("<html lang=\"de\">", "\"Seite \"");
        });
    }

    @Test
    void aGermanPageMarksAndEscapesASymptomWithoutTranslation() throws IOException {
        Diagnostic issue = Diagnostic.of(
                        DiagnosticCode.KNOWN_ISSUE,
                        TrackText.ISSUE_WITHOUT_FIX.of("KB5066835", Message.english("<b>DHCP</b> stops")))
                .about("dhcp-1");
        JsonMapper mapper = new JsonMapper();
        ObjectNode json = (ObjectNode) mapper.readTree(Golden.read(Golden.CONTRACT.resolve("report.json")));
        json.putArray("warnings").add(issue.message());
        json.putArray("diagnostics").add(mapper.<ObjectNode>valueToTree(issue));
        Report report = JsonReport.read(mapper.writeValueAsBytes(json));

        assertThat(Language.DE.render(() -> HtmlReport.render(report)))
                .contains("<li>KB5066835: <span lang=\"en\">&lt;b&gt;DHCP&lt;/b&gt; stops</span>. Es ist keine"
                        + " Korrektur bekannt. Betroffen: dhcp-1</li>");
        assertThat(HtmlReport.render(report)).doesNotContain("<span lang");
    }

    @Test
    void everyGateRemedyAndStepHasATranslation() {
        List<String> texts = new ArrayList<>();
        Stream.of(Gate.values()).forEach(gate -> texts.addAll(List.of(gate.failure(), gate.question())));
        Stream.of(Step.StepPlace.values()).forEach(place -> texts.add(place.description()));
        for (Remedy remedy : Remedy.values()) {
            texts.add(remedy.description());
            Stream.of(Route.values())
                    .flatMap(route -> remedy.steps(route).stream())
                    .forEach(step -> texts.add(step.text()));
        }

        texts.add(HostName.ACCEPTED);
        assertThat(German.read("de/messages.json").keySet()).containsAll(texts);
    }

    @Test
    void everyDiagnosticHasATranslationWithTheSamePlaceholders() {
        Map<String, String> german = German.read("de/diagnostics.json");

        assertThat(german.keySet())
                .containsExactlyInAnyOrderElementsOf(
                        Stream.of(DiagnosticCode.values()).map(Enum::name).toList());
        assertThat(DiagnosticCode.values()).allSatisfy(code -> assertThat(placeholders(german.get(code.name())))
                .as(code.name())
                .isEqualTo(placeholders(code.template())));
    }

    @Test
    void aDiagnosticIsTranslatedWithItsValuesUnchanged() {
        Diagnostic warning = Diagnostic.of(DiagnosticCode.PRODUCT_UNSUPPORTED, "Windows Server 2019 $1 %s")
                .about(List.of("a", "b", "c", "unknown", "e", "f", "g"))
                .at("list.csv", 3);

        assertThat(Language.DE.message(warning))
                .isEqualTo("list.csv:3: Ausgeschlossen, weil Hotfleet Windows Server 2019 $1 %s nicht unterstützt:"
                        + " a, b, c, unknown, e und 2 weitere");
        assertThat(Language.EN.message(warning)).isEqualTo(warning.message());
    }

    @Test
    void aSentenceThatWasStoredWithoutACodeStaysEnglish() {
        String english = "g.json: 3 rows read: 2 machines, 1 joined to their machine, with $1";

        assertThat(Language.DE.stored(english, null)).isEqualTo(english);
    }

    private static Set<String> placeholders(String template) {
        return Pattern.compile("[{]\\w+}")
                .matcher(template)
                .results()
                .map(MatchResult::group)
                .collect(Collectors.toSet());
    }

    private static long values(String text) {
        return VALUE.matcher(text).results().count();
    }
}
