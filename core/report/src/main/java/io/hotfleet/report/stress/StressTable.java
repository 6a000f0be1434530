package io.hotfleet.report.stress;

import static io.hotfleet.report.stress.StressSections.text;

import io.hotfleet.domain.cluster.GroupNames;
import io.hotfleet.domain.message.CommonText;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.ScenarioText;
import io.hotfleet.domain.message.StressText;
import io.hotfleet.report.scenario.TimelineSections;
import io.hotfleet.report.section.Section;
import io.hotfleet.report.stress.StressReport.Advice;
import io.hotfleet.report.stress.StressReport.Subject;
import io.hotfleet.report.wording.Words;
import io.quarkus.qute.RawString;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The answer of a stress test: each service, what stops it, the free remedy, and the risk that remains. Services with
/// equal results share a row, as a cluster and its availability groups usually do.
public final class StressTable {
    private static final int NAMES_MAX = 12;

    private final Map<Result, List<Subject>> rows = new LinkedHashMap<>();

    /// @param assumes empty if the verdict assumes nothing
    private record Result(StressVerdict verdict, String cause, String assumes, String remedy, String risk) {}

    /// @param hasRemedies whether the test has searched for them
    public StressTable(List<Subject> subjects, boolean hasRemedies) {
        StressText noRemedy = hasRemedies ? StressText.STRESS_NONE_FOUND : StressText.STRESS_UNKNOWN;
        subjects.forEach(subject -> rows.computeIfAbsent(result(subject, noRemedy), absent -> new ArrayList<>())
                .add(subject));
    }

    /// The subjects of each row.
    List<List<Subject>> rows() {
        return List.copyOf(rows.values());
    }

    List<Section.Block> asText(int rowsMax) {
        List<Section.Row> lines = new ArrayList<>();
        rows.forEach((result, subjects) -> {
            String cause = String.join(" ", result.verdict().label() + ".", result.cause(), result.assumes());
            lines.add(Section.Row.of("", "", "", ""));
            lines.add(Section.Row.of(names(subjects), cause.replace("  ", " "), result.remedy(), result.risk()));
        });
        List<Section.Column> columns =
                headings().stream().map(Section.Column::wrapped).toList();
        return withRest(new Section.Table("", columns, lines.subList(1, Math.min(lines.size(), 2 * rowsMax))), rowsMax);
    }

    /// `report/timeline.css` styles it.
    public List<Section.Block> asPage(int rowsMax) {
        List<String> headings =
                headings().stream().map(TimelineSections::escaped).toList();
        StringBuilder html = new StringBuilder("<table class='scenario-time stress-table'><thead><tr>");
        headings.forEach(heading -> html.append("<th scope='col'>%s</th>".formatted(heading)));
        html.append("</tr></thead><tbody>");
        rows.keySet().stream().limit(rowsMax).forEach(result -> html.append(row(result, headings)));
        return withRest(
                new Section.Picture(
                        new RawString(html.append("</tbody></table>").toString())),
                rowsMax);
    }

    private String row(Result result, List<String> headings) {
        return "<tr class='%s'><th scope='row'>%s</th><td><b>%s</b> %s<small>%s</small></td><td data-heading='%s'>%s</td><td data-heading='%s'>%s</td></tr>"
                .formatted(
                        result.verdict().style(),
                        TimelineSections.escaped(names(rows.getOrDefault(result, List.of()))),
                        TimelineSections.escaped(result.verdict().label()),
                        TimelineSections.escaped(result.cause()),
                        TimelineSections.escaped(result.assumes()),
                        headings.get(2),
                        TimelineSections.escaped(result.remedy()),
                        headings.get(3),
                        TimelineSections.escaped(result.risk()));
    }

    private List<Section.Block> withRest(Section.Block table, int rowsMax) {
        List<Section.Block> blocks = new ArrayList<>(List.of(table));
        if (rows.size() > rowsMax) {
            blocks.add(new Section.Paragraph(text(ScenarioText.SCENARIO_MORE.of(rows.size() - rowsMax))));
        }
        rows.values().stream()
                .flatMap(List::stream)
                .flatMap(subject -> subject.assumes().stream())
                .filter(StressTable::isAboutAgents)
                .findFirst()
                .ifPresent(assumption ->
                        blocks.add(new Section.Paragraph(text(StressText.STRESS_ASSUMES.of(assumption.message())))));
        return blocks;
    }

    /// In a new fleet, every row would have it.
    private static boolean isAboutAgents(StressReport.Assumption assumption) {
        return assumption.message().is(StressText.STRESS_UNSEEN_RUN);
    }

    private static List<String> headings() {
        return Stream.of(
                        StressText.STRESS_SERVICE,
                        StressText.STRESS_WHAT_STOPS,
                        StressText.STRESS_FREE_REMEDY,
                        StressText.STRESS_RISK_LEFT)
                .map(heading -> text(heading.of()))
                .toList();
    }

    static String names(List<Subject> subjects) {
        return Words.names(
                subjects.stream()
                        .map(subject -> GroupNames.readable(subject.name()))
                        .toList(),
                NAMES_MAX);
    }

    private static Result result(Subject subject, StressText ifEndangered) {
        List<Message> assumed = subject.assumes().stream()
                .filter(assumption -> !isAboutAgents(assumption))
                .map(StressReport.Assumption::message)
                .toList();
        Advice free = subject.freeRemedy();
        StressVerdict verdict = StressVerdict.of(subject);
        StressText noRemedy = verdict == StressVerdict.SURVIVES ? StressText.STRESS_NOT_NEEDED : ifEndangered;
        return new Result(
                verdict,
                cause(subject),
                assumed.isEmpty() ? "" : text(StressText.STRESS_ASSUMES.of(Message.joined("; ", assumed))),
                text(free == null ? noRemedy.of() : free.withRule()),
                text(free == null ? presentRisk(subject) : riskAfter(free, subject)));
    }

    private static String cause(Subject subject) {
        List<Message> sentences = new ArrayList<>();
        if (subject.notTested() != null) {
            sentences.add(StressText.STRESS_SENTENCE.of(subject.notTested()));
        }
        if (subject.pair() && subject.freeRemedy() == null) {
            sentences.add(StressText.STRESS_AS_PAIR.of());
        } else if (subject.failure() != null) {
            Message when = subject.failure().message();
            sentences.add(
                    subject.outageMinutes() > 0
                            ? StressText.STRESS_STOPS_FOR.of(subject.outageMinutes(), when)
                            : StressText.STRESS_STOPS.of(when));
        }
        if (!subject.heldHosts().isEmpty()) {
            sentences.add(StressText.STRESS_HOST_HELD.of(String.join(", ", subject.heldHosts())));
        }
        return sentences.stream().map(StressSections::text).collect(Collectors.joining(" "));
    }

    private static Message presentRisk(Subject subject) {
        return switch (StressVerdict.of(subject)) {
            case STOPPED, OUTAGE -> StressText.STRESS_OUTAGE_STAYS.of();
            case SINGLE_POINT -> StressText.STRESS_ALWAYS.of();
            case NOT_TESTED -> StressText.STRESS_UNKNOWN.of();
            case AT_RISK, PAIR -> StressText.STRESS_MINUTES.of(Objects.requireNonNullElse(subject.minutesAtRisk(), 0L));
            case SURVIVES -> StressText.STRESS_NO_RISK.of();
        };
    }

    private static Message riskAfter(Advice advice, Subject subject) {
        if (advice.remaining() == null) {
            return StressText.STRESS_NO_RISK.of();
        }
        if (advice.failsWithoutPatching()) {
            return StressText.STRESS_STILL.of(advice.remaining());
        }
        Message minutes = StressText.STRESS_MINUTES.of(Objects.requireNonNullElse(advice.minutesAtRisk(), 0L));
        if (subject.pair()) {
            return StressText.STRESS_INSTEAD_OF.of(minutes, Objects.requireNonNullElse(subject.minutesAtRisk(), 0L));
        }
        return advice.pair()
                ? StressText.STRESS_THEN_PAIR.of(minutes)
                : CommonText.EXPLAINED.of(minutes, StressText.STRESS_STILL.of(advice.remaining()));
    }
}
