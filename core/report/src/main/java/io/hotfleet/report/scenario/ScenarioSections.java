package io.hotfleet.report.scenario;

import io.hotfleet.domain.fleet.ScenarioFigure;
import io.hotfleet.domain.message.ApplicationOutageText;
import io.hotfleet.domain.message.CommonText;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.MessageCode;
import io.hotfleet.domain.message.ScenarioText;
import io.hotfleet.domain.message.TimeText;
import io.hotfleet.report.section.ApplicationOutageTable;
import io.hotfleet.report.section.Section;
import io.hotfleet.report.section.Section.Column;
import io.hotfleet.report.section.Section.Row;
import io.hotfleet.report.wording.Language;
import io.hotfleet.report.wording.Words;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/// A verdict in words and tables that fit on one screen, in the language that is being rendered.
public record ScenarioSections(ScenarioVerdict result) {
    private static final int FAILURES_SHOWN_MAX = 20;
    private static final int NOTES_SHOWN_MAX = 10;
    private static final int OUTAGES_SHOWN_MAX = 20;

    public String title() {
        return text(ScenarioText.SCENARIO_TITLE.of(result.fleet(), day(result.from()), day(result.to())));
    }

    public List<String> verdict() {
        if (!result.finished()) {
            return List.of(text(ScenarioText.SCENARIO_RUNNING.of(result.at())));
        }
        int failures = result.failures().size();
        Message headline = failures > 0
                ? ScenarioText.SCENARIO_FAILED.of(result.machines(), result.seed(), failures)
                : ScenarioText.SCENARIO_PASSED.of(result.machines(), result.seed());
        List<String> unjudged = result.notes().stream()
                .map(ScenarioVerdict.Finding::message)
                .filter(note -> note.is(ScenarioText.SCENARIO_OUTAGE_UNJUDGED))
                .map(note -> note.arguments().getLast().toString())
                .distinct()
                .toList();
        return List.of(text(
                unjudged.isEmpty()
                        ? headline
                        : CommonText.SPACED.of(
                                headline,
                                ScenarioText.SCENARIO_UNJUDGED.of(String.join(", ", unjudged), unjudged.size()))));
    }

    public List<Section> sections() {
        List<Section> sections = new ArrayList<>();
        if (!result.failures().isEmpty()) {
            sections.add(findings("failures", ScenarioText.SCENARIO_FAILURES, result.failures(), FAILURES_SHOWN_MAX));
        }
        new StorySection(result).section().ifPresent(sections::add);
        ApplicationOutageTable.section(result.outages(), ZoneId.of(result.zone()), OUTAGES_SHOWN_MAX)
                .ifPresent(sections::add);
        if (result.finished()) {
            sections.add(Section.of("figures", text(ScenarioText.SCENARIO_FIGURES.of()), figures()));
        }
        if (!result.notes().isEmpty()) {
            sections.add(findings("notes", ScenarioText.SCENARIO_NOTES, result.notes(), NOTES_SHOWN_MAX));
        }
        return sections;
    }

    private Section.Table figures() {
        List<Row> rows = new ArrayList<>();
        for (ScenarioFigure figure : ScenarioFigure.values()) {
            Long value = result.figures().get(figure.key());
            if (value == null) {
                // The fleet has no applications, or the verdict was stored before this figure existed.
                continue;
            }
            Long limit = result.expect().get(figure.key());
            String meaning = text(meaning(figure).of());
            if (limit == null) {
                rows.add(Row.of(figure.key(), Words.count(value), "", "", meaning));
            } else {
                ScenarioText met = value > limit ? ScenarioText.SCENARIO_LIMIT_MISSED : ScenarioText.SCENARIO_LIMIT_MET;
                rows.add(Row.of(figure.key(), Words.count(value), Words.count(limit), text(met.of()), meaning));
            }
        }
        List<Column> columns = List.of(
                Column.text(text(ScenarioText.SCENARIO_FIGURE.of())),
                Column.number(text(ScenarioText.SCENARIO_VALUE.of())),
                Column.number(text(ScenarioText.SCENARIO_LIMIT.of())),
                Column.text(text(ScenarioText.SCENARIO_RESULT.of())),
                Column.wrapped(text(ScenarioText.SCENARIO_MEANING.of())));
        return new Section.Table("", columns, rows);
    }

    private static MessageCode meaning(ScenarioFigure figure) {
        return switch (figure) {
            case QUORUM_LOSSES -> ScenarioText.SCENARIO_COUNTS_QUORUM;
            case GROUPS_DOWN -> ScenarioText.SCENARIO_COUNTS_GROUPS;
            case SERVICE_DOWN_MINUTES -> ScenarioText.SCENARIO_COUNTS_MINUTES;
            case RESTARTS_PER_MACHINE -> ScenarioText.SCENARIO_COUNTS_RESTARTS;
            case RESTARTS_OUTSIDE_WINDOWS -> ScenarioText.SCENARIO_COUNTS_OUTSIDE;
            case NOT_UPDATED -> ScenarioText.SCENARIO_COUNTS_NOT_UPDATED;
            case DOWN_AT_END -> ScenarioText.SCENARIO_COUNTS_DOWN;
            case HARMED -> ScenarioText.SCENARIO_COUNTS_HARMED;
            case APPLICATION_DOWN_MINUTES -> ApplicationOutageText.SCENARIO_COUNTS_APP_MINUTES;
            case NOT_RECONNECTED -> ApplicationOutageText.SCENARIO_COUNTS_NOT_RECONNECTED;
        };
    }

    private Section findings(String id, ScenarioText title, List<ScenarioVerdict.Finding> findings, int shownMax) {
        List<String> items = new ArrayList<>();
        Map<Object, Object> figureByIncident = new HashMap<>();
        for (ScenarioVerdict.Finding finding : findings.subList(0, Math.min(findings.size(), shownMax))) {
            Message sentence = Message.beside(
                    finding.text(), Objects.requireNonNullElse(finding.explanation(), finding.message()));
            items.add(text(withoutRepetition(sentence, figureByIncident)));
        }
        if (findings.size() > shownMax) {
            items.add(text(ScenarioText.SCENARIO_MORE.of(findings.size() - shownMax)));
        }
        return Section.of(id, text(title.of()), Section.Bullets.of(items));
    }

    /// An outage that exceeds several limits is explained only for the first of them.
    private static Message withoutRepetition(Message sentence, Map<Object, Object> figureByIncident) {
        if (!sentence.is(ScenarioText.SCENARIO_EXCEEDED)) {
            return sentence;
        }
        List<Object> arguments = new ArrayList<>(sentence.arguments());
        Object incident = arguments.removeLast();
        Object earlierFigure = figureByIncident.putIfAbsent(incident, arguments.getFirst());
        arguments.add(earlierFigure == null ? incident : ScenarioText.SCENARIO_SAME_OUTAGE.of(earlierFigure));
        return new Message(sentence.code(), arguments);
    }

    private String day(Instant time) {
        return TimeText.of(LocalDate.ofInstant(time, ZoneId.of(result.zone())), Language.locale());
    }

    private String text(Message message) {
        return Language.text(message, ZoneId.of(result.zone()));
    }
}
