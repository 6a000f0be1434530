package io.hotfleet.report.stress;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.hotfleet.domain.cluster.GroupNames;
import io.hotfleet.domain.fleet.UpdateFault;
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
import io.hotfleet.report.stress.StressOmission.Part;
import io.hotfleet.report.stress.StressReport.ProposedGroup;
import io.hotfleet.report.stress.StressReport.Subject;
import io.hotfleet.report.stress.StressReport.Weakness;
import io.hotfleet.report.wording.Language;
import io.hotfleet.report.wording.Words;
import io.quarkus.qute.RawString;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// A stress test in words, in the language that is being rendered.
public record StressSections(StressReport report) {
    private static final int LINES_MAX = 40;
    private static final int NAMES_MAX = 12;
    private static final int PAGE_ROWS_MAX = 500;

    public Document document(Language language) {
        return new Document(
                Map.of(
                        Format.JSON,
                        () -> JsonReport.bytes(report),
                        Format.TEXT,
                        () -> language.render(() -> TextReport.page(title(), verdict(), asText()))
                                .getBytes(UTF_8),
                        Format.HTML,
                        () -> language.render(
                                        () -> HtmlReport.page(title(), verdict(), List.of(), List.of(), withPictures()))
                                .getBytes(UTF_8)),
                List.of());
    }

    public String title() {
        return text(StressText.STRESS_TITLE.of(report.fleet(), Words.period(report.month(), report.month())));
    }

    public List<String> verdict() {
        List<Message> lines = new ArrayList<>(summary());
        if (report.omitted() != null) {
            lines.addFirst(report.omitted().message());
        }
        if (report.serversWithoutService() > 0) {
            lines.add(StressText.STRESS_WITHOUT_SERVICE.of(report.serversWithoutService()));
        }
        return lines.stream().map(StressSections::text).toList();
    }

    private List<Message> summary() {
        List<Subject> all = report.services();
        if (all.isEmpty()) {
            boolean hasGuesses =
                    !report.proposedGroups().isEmpty() || !report.subjects().isEmpty();
            return List.of((hasGuesses ? StressText.STRESS_ONLY_GUESSES : StressText.STRESS_NO_SUBJECTS).of());
        }
        List<Message> lines = new ArrayList<>();
        List<String> stopped = names(Subject::stoppedByPatching);
        if (!stopped.isEmpty()) {
            lines.add(StressText.STRESS_PATCHING_STOPS.of(Words.names(stopped, NAMES_MAX)));
        }
        List<Message> counts = new ArrayList<>();
        count(counts, StressText.STRESS_COUNT_STOPPED, subject -> StressVerdict.of(subject) == StressVerdict.STOPPED);
        countEndangered(counts);
        count(
                counts,
                StressText.STRESS_COUNT_UNTESTED,
                subject -> StressVerdict.of(subject) == StressVerdict.NOT_TESTED);
        count(counts, StressText.STRESS_COUNT_PAIRS, Subject::pair);
        count(counts, StressText.STRESS_COUNT_SAFE, subject -> Boolean.TRUE.equals(subject.survives()));
        lines.add(StressText.STRESS_SUMMARY.of(all.size(), Message.joined("; ", counts)));
        if (report.hotpatchMonth()) {
            lines.add(StressText.STRESS_HOTPATCH_MONTH.of());
        }
        return lines;
    }

    /// Those that stop at any time are the ones that a live fleet lists as services in danger.
    private void countEndangered(List<Message> counts) {
        List<Subject> endangered = report.services().stream()
                .filter(subject -> subject.failure() != null && !subject.pair())
                .toList();
        if (endangered.isEmpty()) {
            return;
        }
        long atAnyTime =
                endangered.stream().filter(Subject::failsWithoutPatching).count();
        long duringPatching = endangered.size() - atAnyTime;
        Message all = StressText.STRESS_COUNT_ENDANGERED.of(endangered.size());
        counts.add(duringPatching == 0 ? all : StressText.STRESS_COUNT_BY_TIME.of(all, atAnyTime, duringPatching));
    }

    private void count(List<Message> counts, StressText text, Predicate<Subject> which) {
        long count = report.services().stream().filter(which).count();
        if (count > 0) {
            counts.add(text.of(count));
        }
    }

    public List<Section> withPictures() {
        StressTable table = table();
        List<Section> sections = new ArrayList<>(answer(() -> table.asPage(PAGE_ROWS_MAX)));
        HostsPicture.of(report.services()).ifPresent(sections::add);
        sections.addAll(advice());
        cases(table).ifPresent(sections::add);
        sections.addAll(notes());
        return sections;
    }

    private List<Section> asText() {
        List<Section> sections = new ArrayList<>(answer(() -> table().asText(LINES_MAX)));
        sections.addAll(advice());
        sections.addAll(notes());
        return sections;
    }

    private StressTable table() {
        return new StressTable(rows(), report.contains(Part.REMEDIES));
    }

    /// A domain's only controller comes first. It needs no test, so it is not among the report's subjects.
    private List<Subject> rows() {
        Stream<Subject> controllers = report.notes().stream()
                .filter(note -> note.is(StressText.STRESS_ONLY_CONTROLLER))
                .map(note -> Subject.singlePoint(note.arguments().getFirst().toString(), note));
        return Stream.concat(controllers, report.services().stream()).toList();
    }

    private List<Section> answer(Supplier<List<Section.Block>> table) {
        List<Section> sections = new ArrayList<>();
        if (!rows().isEmpty()) {
            sections.add(new Section("failures", text(StressText.STRESS_FAILURES.of()), table.get()));
        }
        MoveSection.of(report).ifPresent(sections::add);
        add(sections, "proposed", StressText.STRESS_PROPOSED.of(), proposedGroups());
        return sections;
    }

    private List<Message> proposedGroups() {
        List<ProposedGroup> groups = report.proposedGroups();
        if (groups.isEmpty()) {
            return List.of();
        }
        List<Message> stopping = groups.stream()
                .filter(group -> !group.stoppingHosts().isEmpty())
                .map(group -> StressText.STRESS_PROPOSED_STOPS.of(
                        GroupNames.readable(group.name()),
                        Message.joined(
                                StressText.STRESS_OR.of(),
                                group.stoppingHosts().stream()
                                        .map(Message::verbatim)
                                        .toList())))
                .toList();
        List<String> names = groups.stream()
                .map(ProposedGroup::name)
                .map(GroupNames::readable)
                .toList();

        List<Message> lines = new ArrayList<>(limited(stopping, LINES_MAX));
        lines.add(StressText.STRESS_PROPOSED_UNTESTED.of(groups.size(), Words.names(names, NAMES_MAX)));
        return lines;
    }

    private List<Section> advice() {
        List<Section> sections = new ArrayList<>();
        add(sections, "additions", StressText.STRESS_MORE_MACHINES.of(), sharedLines(StressSections::addedMachines));
        add(sections, "faulty", StressText.STRESS_FAULTY.of(), faultyUpdates());
        add(sections, "year", StressText.STRESS_YEAR.of(), year());
        return sections;
    }

    private List<Section> notes() {
        List<Message> notes = new ArrayList<>(limited(
                report.notes().stream()
                        .filter(note -> !note.is(StressText.STRESS_ONLY_CONTROLLER))
                        .toList(),
                LINES_MAX));
        if (!report.services().isEmpty()) {
            notes.add(StressText.STRESS_LIMITS.of());
        }
        List<Section> sections = new ArrayList<>();
        add(sections, "limits", ScenarioText.SCENARIO_NOTES.of(), notes);
        return sections;
    }

    /// The subjects of a row that have the same members share a picture.
    private static Optional<Section> cases(StressTable table) {
        StringBuilder html = new StringBuilder();
        for (List<Subject> row : table.rows()) {
            Map<Set<String>, List<Subject>> byMembers = new LinkedHashMap<>();
            row.forEach(subject -> byMembers
                    .computeIfAbsent(Set.copyOf(subject.members()), absent -> new ArrayList<>())
                    .add(subject));
            for (List<Subject> alike : byMembers.values()) {
                StressReport.Picture picture = alike.getFirst().picture();
                if (picture != null) {
                    html.append(new StressPicture(alike.getFirst(), picture)
                            .html(StressTable.names(alike), html.isEmpty()));
                }
            }
        }
        return html.isEmpty()
                ? Optional.empty()
                : Optional.of(Section.of(
                        "cases",
                        text(StressText.STRESS_CASES.of()),
                        new Section.Paragraph(text(StressText.STRESS_CASES_MEAN.of())),
                        new Section.Picture(new RawString(html.toString()))));
    }

    /// Subjects with the same statement share its line.
    private List<Message> sharedLines(Function<Subject, Optional<Message>> statement) {
        Map<Message, List<Subject>> lines = new LinkedHashMap<>();
        for (Subject subject : report.services()) {
            statement.apply(subject).ifPresent(line -> lines.computeIfAbsent(line, absent -> new ArrayList<>())
                    .add(subject));
        }
        return limited(
                lines.entrySet().stream()
                        .map(line -> CommonText.EXPLAINED.of(StressTable.names(line.getValue()), line.getKey()))
                        .toList(),
                LINES_MAX);
    }

    private static Optional<Message> addedMachines(Subject subject) {
        StressReport.Advice added = subject.addedMachines();
        if (added == null) {
            return Optional.empty();
        }
        Message change = subject.freeRemedy() == null ? added.message() : StressText.STRESS_ALSO.of(added.message());
        if (added.remaining() == null) {
            return Optional.of(StressText.STRESS_THEN_SURVIVES.of(change));
        }
        return Optional.of(CommonText.SPACED.of(
                StressText.STRESS_SENTENCE.of(change), StressText.STRESS_REMAINS.of(added.remaining())));
    }

    private List<Message> faultyUpdates() {
        List<Message> lines = new ArrayList<>(sharedLines(StressSections::faultyUpdate));
        if (report.services().stream().anyMatch(subject -> subject.crashMinutes() != null)) {
            lines.add(StressText.STRESS_FAULTY_COVERS.of(UpdateFault.DEFAULT_DELAY));
        }
        List<String> untried = names(subject -> subject.survives() != null && subject.survivesFaultyUpdate() == null);
        if (!untried.isEmpty()) {
            lines.add(StressText.STRESS_FAULTY_UNTRIED.of(Words.names(untried, NAMES_MAX)));
        }
        return lines;
    }

    private static Optional<Message> faultyUpdate(Subject subject) {
        Optional<Message> limit = Optional.ofNullable(subject.crashMinutes())
                .map(minutes -> minutes == 0
                        ? StressText.STRESS_FAULTY_NO_TIME.of()
                        : StressText.STRESS_FAULTY_LIMIT.of(Duration.ofMinutes(minutes)));
        Weakness faulty = subject.faultyUpdate();
        if (faulty == null) {
            return limit;
        }
        Message stops = StressText.STRESS_FAULTY_LINE.of(faulty.message(), remedyOf(faulty));
        return Optional.of(limit.map(crashes -> StressText.STRESS_FAULTY_BUT.of(stops, crashes))
                .orElse(stops));
    }

    private List<Message> year() {
        StressReport.Year year = report.year();
        if (year == null) {
            return List.of();
        }
        List<String> omitted = names(subject -> subject.minutesAtRisk() == null);
        List<Message> lines = new ArrayList<>();
        if (year.faultyWithHotpatching() > 0) {
            lines.add(StressText.STRESS_YEAR_FAULTY.of(year.faultyWithHotpatching(), year.faultyWithoutHotpatching()));
        }
        if (!omitted.isEmpty()) {
            lines.add(StressText.STRESS_YEAR_OMITS.of(Words.names(omitted, NAMES_MAX)));
        }
        if (omitted.size() < report.services().size()) {
            lines.add(
                    StressText.STRESS_YEAR_MINUTES.of(year.minutesWithHotpatching(), year.minutesWithoutHotpatching()));
        }
        List<String> always = names(subject -> subject.failsWithoutPatching() && subject.minutesAtRisk() != null);
        if (!always.isEmpty()) {
            lines.add(StressText.STRESS_YEAR_ALWAYS.of(Words.names(always, NAMES_MAX)));
        }
        return lines;
    }

    private static Message remedyOf(Weakness weakness) {
        if (weakness.remedy() == null) {
            return StressText.STRESS_NO_SOAK_HELPS.of();
        }
        Message remedy = StressText.STRESS_REMEDY.of(weakness.remedy());
        return weakness.remaining() == null
                ? remedy
                : CommonText.SPACED.of(remedy, StressText.STRESS_REMAINS.of(weakness.remaining()));
    }

    private List<String> names(Predicate<Subject> which) {
        return report.services().stream()
                .filter(which)
                .map(Subject::name)
                .map(GroupNames::readable)
                .toList();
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
