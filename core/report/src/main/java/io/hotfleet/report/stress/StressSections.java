package io.hotfleet.report.stress;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.hotfleet.domain.message.CommonText;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.ScenarioText;
import io.hotfleet.domain.message.StressText;
import io.hotfleet.report.Document;
import io.hotfleet.report.Format;
import io.hotfleet.report.HtmlReport;
import io.hotfleet.report.JsonReport;
import io.hotfleet.report.TextReport;
import io.hotfleet.report.section.Section;
import io.hotfleet.report.stress.StressReport.Subject;
import io.hotfleet.report.stress.StressReport.Weakness;
import io.hotfleet.report.wording.Language;
import io.hotfleet.report.wording.Words;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// A stress test in words, in the language that is being rendered.
public record StressSections(StressReport report) {
    private static final int LINES_MAX = 40;
    private static final int NAMES_MAX = 12;

    public Document document(Language language) {
        return new Document(
                Map.of(
                        Format.JSON,
                        () -> JsonReport.bytes(report),
                        Format.TEXT,
                        () -> language.render(() -> TextReport.page(title(), verdict(), sections()))
                                .getBytes(UTF_8),
                        Format.HTML,
                        () -> language.render(
                                        () -> HtmlReport.page(title(), verdict(), List.of(), List.of(), withPictures()))
                                .getBytes(UTF_8)),
                List.of());
    }

    public String title() {
        return text(StressText.STRESS_TITLE.of(report.fleet(), report.month()));
    }

    public List<String> verdict() {
        List<Message> lines = new ArrayList<>();
        List<String> stopped = names(Subject::stoppedByPatching);
        if (!stopped.isEmpty()) {
            lines.add(StressText.STRESS_PATCHING_STOPS.of(Words.names(stopped, NAMES_MAX)));
        }
        long cases = report.subjects().stream().mapToLong(Subject::cases).sum();
        lines.add(
                report.subjects().isEmpty()
                        ? StressText.STRESS_NO_SUBJECTS.of()
                        : StressText.STRESS_SUMMARY.of(
                                names(subject -> Boolean.TRUE.equals(subject.survives()))
                                        .size(),
                                report.subjects().size(),
                                cases));
        return lines.stream().map(StressSections::text).toList();
    }

    public List<Section> withPictures() {
        List<Section> sections = new ArrayList<>(sections());
        report.subjects().forEach(subject -> StressPicture.of(subject, "subject-" + sections.size())
                .ifPresent(sections::add));
        return sections;
    }

    private List<Section> sections() {
        List<Section> sections = new ArrayList<>();
        add(sections, "failures", StressText.STRESS_FAILURES.of(), failures());
        add(sections, "faulty", StressText.STRESS_FAULTY.of(), limited(faultyUpdates(), LINES_MAX));
        List<Message> notes = new ArrayList<>(
                limited(report.warnings().stream().map(Message::english).toList(), 3));
        if (!report.subjects().isEmpty()) {
            notes.add(StressText.STRESS_LIMITS.of());
        }
        add(sections, "notes", ScenarioText.SCENARIO_NOTES.of(), notes);
        add(sections, "year", StressText.STRESS_YEAR.of(), year());
        return sections;
    }

    private List<Message> failures() {
        List<Message> lines = new ArrayList<>();
        List<String> pairs = new ArrayList<>();
        for (Subject subject : report.subjects()) {
            Weakness failure = subject.failure();
            long minutes = Objects.requireNonNullElse(subject.minutesAtRisk(), 0L);
            List<Message> sentences = new ArrayList<>();
            if (subject.notTested() != null) {
                sentences.add(StressText.STRESS_NOT_TESTED.of(subject.name(), subject.notTested()));
            }
            if (subject.pair()) {
                pairs.add(text(StressText.STRESS_PAIR.of(subject.name(), minutes)));
            } else if (failure != null) {
                Message advice = minutes == 0
                        ? advice(failure, StressText.STRESS_NO_REMEDY)
                        : CommonText.SPACED.of(
                                StressText.STRESS_AT_RISK.of(minutes), advice(failure, StressText.STRESS_NO_REMEDY));
                sentences.add(StressText.STRESS_LINE.of(subject.name(), failure.message(), advice));
            }
            if (!sentences.isEmpty()) {
                lines.add(Message.joined(" ", sentences));
            }
        }
        return Stream.concat(
                        limited(lines, LINES_MAX).stream(),
                        pairs.isEmpty()
                                ? Stream.empty()
                                : Stream.of(StressText.STRESS_PAIRS.of(Words.names(pairs, NAMES_MAX))))
                .toList();
    }

    /// The policy decides this, so many subjects share a line.
    private List<Message> faultyUpdates() {
        Map<List<Message>, List<String>> names = new LinkedHashMap<>();
        for (Subject subject : report.subjects()) {
            Weakness faulty = subject.faultyUpdate();
            if (faulty != null) {
                names.computeIfAbsent(
                                List.of(faulty.message(), advice(faulty, StressText.STRESS_NO_SOAK_HELPS)),
                                absent -> new ArrayList<>())
                        .add(subject.name());
            }
        }
        return names.entrySet().stream()
                .map(line -> StressText.STRESS_FAULTY_LINE.of(
                        Words.names(line.getValue(), NAMES_MAX),
                        line.getValue().size(),
                        line.getKey().getFirst(),
                        line.getKey().getLast()))
                .toList();
    }

    private List<Message> year() {
        StressReport.Year year = report.year();
        List<String> omitted = names(subject -> subject.minutesAtRisk() == null);
        List<Message> lines = new ArrayList<>();
        if (year.faultyWithHotpatching() > 0) {
            lines.add(StressText.STRESS_YEAR_FAULTY.of(year.faultyWithHotpatching(), year.faultyWithoutHotpatching()));
        }
        if (!omitted.isEmpty()) {
            lines.add(StressText.STRESS_YEAR_OMITS.of(Words.names(omitted, NAMES_MAX)));
        }
        if (omitted.size() < report.subjects().size()) {
            lines.add(
                    StressText.STRESS_YEAR_MINUTES.of(year.minutesWithHotpatching(), year.minutesWithoutHotpatching()));
        }
        return lines;
    }

    private static Message advice(Weakness weakness, StressText withoutRemedy) {
        if (weakness.remedy() == null) {
            return withoutRemedy.of();
        }
        Message remedy = StressText.STRESS_REMEDY.of(weakness.remedy());
        return weakness.remaining() == null
                ? remedy
                : CommonText.SPACED.of(remedy, StressText.STRESS_REMAINS.of(weakness.remaining()));
    }

    private List<String> names(Predicate<Subject> which) {
        return report.subjects().stream().filter(which).map(Subject::name).toList();
    }

    private static List<Message> limited(List<Message> lines, int limit) {
        return lines.size() <= limit
                ? lines
                : Stream.concat(
                                lines.stream().limit(limit),
                                Stream.of(ScenarioText.SCENARIO_MORE.of(lines.size() - limit)))
                        .toList();
    }

    private static void add(List<Section> sections, String id, Message title, List<Message> lines) {
        if (!lines.isEmpty()) {
            sections.add(Section.of(
                    id,
                    text(title),
                    Section.Bullets.of(lines.stream().map(StressSections::text).toList())));
        }
    }

    static String text(Message message) {
        return Language.text(message, ZoneOffset.UTC);
    }
}
