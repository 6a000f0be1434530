package io.hotfleet.report.plan;

import static io.hotfleet.report.wording.Language.tr;

import io.hotfleet.domain.Product;
import io.hotfleet.domain.application.ApplicationOutage;
import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.fleet.UpdatePlan;
import io.hotfleet.domain.fleet.UpdatePlan.Entry;
import io.hotfleet.domain.message.ApplicationOutageText;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.ProblemText;
import io.hotfleet.domain.message.TimeText;
import io.hotfleet.report.rehearsal.FleetSections;
import io.hotfleet.report.section.ApplicationOutageTable;
import io.hotfleet.report.section.LateWords;
import io.hotfleet.report.section.Section;
import io.hotfleet.report.section.Section.Column;
import io.hotfleet.report.section.Section.Row;
import io.hotfleet.report.section.Section.Table;
import io.hotfleet.report.wording.Language;
import io.hotfleet.report.wording.Words;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// A plan in words and tables. A machine's times are in its own zone.
@NullMarked
record PlanSections(UpdatePlan plan) {

    private static final int NAMES_MAX = 10;
    private static final DateTimeFormatter CLOCK = DateTimeFormatter.ofPattern("HH:mm", Locale.ROOT);

    String title() {
        return tr(
                "Update plan for %s, %s",
                plan.fleet(), Words.period(plan.month().toString(), plan.month().toString()));
    }

    List<String> verdict() {
        UpdatePlan.Totals totals = plan.totals();
        List<String> sentences = new ArrayList<>();
        sentences.add(
                plan.timed().isEmpty()
                        ? tr("No update is planned.")
                        : tr(
                                "Planned for %s: %s of %s, with %s.",
                                nights(plan.timed()),
                                Words.count(plan.timed().stream()
                                        .map(Entry::name)
                                        .distinct()
                                        .count()),
                                Words.counted(totals.machines(), "server"),
                                Words.counted(totals.restarts(), "restart")));
        plan.days().stream()
                .filter(days -> days.month().equals(plan.month()) && days.half() != null)
                .forEach(days -> {
                    sentences.add(text(days.words()));
                    Stream.ofNullable(days.pace())
                            .forEach(pace -> sentences.add(tr("The pace is set by %s.", text(pace.words()))));
                });
        if (totals.held() > 0) {
            sentences.add(tr("Held, without a time: %s.", Words.servers(totals.held())));
        }
        List<String> stopped = plan.outages().stream()
                .map(ApplicationOutage::application)
                .distinct()
                .sorted(String.CASE_INSENSITIVE_ORDER)
                .toList();
        if (!stopped.isEmpty()) {
            sentences.add(text(
                    ApplicationOutageText.APP_OUTAGES_PLANNED.of(stopped.size(), Words.names(stopped, NAMES_MAX))));
        }
        if (!plan.problems().isEmpty()) {
            sentences.add(text(ProblemText.PROBLEMS_IN_PLAN.of(plan.problems().size())));
        }
        if (plan.late() != null) {
            sentences.add(LateWords.verdict(plan.late()));
        }
        if (plan.paused()) {
            sentences.add(tr("The fleet is paused. These times apply if it is resumed now, with its agents running."));
        }
        ZonedDateTime from = plan.from().atZone(zone());
        sentences.add(tr(
                "The plan begins on %s at %s. It assumes approval of every rollout, that nothing fails, and that each update takes its usual time.",
                day(from.toLocalDate()), CLOCK.format(from) + " " + zoneName()));
        List<String> unapproved = plan.machines().stream()
                .filter(Entry::awaitsApproval)
                .map(Entry::rollout)
                .distinct()
                .toList();
        if (!unapproved.isEmpty()) {
            sentences.add(tr("Not approved yet: %s.", String.join(", ", unapproved)));
        }
        return FleetSections.alerted(plan.diagnostics(), sentences);
    }

    /// @param rowsMax of each table
    List<Section> outline(int rowsMax) {
        List<Diagnostic> others =
                plan.diagnostics().stream().filter(one -> !one.comesFirst()).toList();
        List<Section> sections = new ArrayList<>();
        if (plan.diagnostics().isEmpty() || !others.isEmpty()) {
            sections.add(FleetSections.warnings(Diagnostic.messages(others), others));
        }
        LateWords.section(plan.late(), zone())
                .filter(unused -> !List.of().equals(plan.late()))
                .ifPresent(sections::add);
        Column ring = Column.text(tr("Ring"));
        Column update = Column.wrapped(tr("Update"));
        Column names = Column.wrapped(tr("Servers"));
        Tables tables = new Tables(sections, rowsMax);
        tables.add(
                "problems",
                text(ProblemText.PROBLEMS_HEADING.of()),
                List.of(
                        Column.wrapped(text(ProblemText.PROBLEMS_CAUSE.of())),
                        names,
                        Column.wrapped(text(ProblemText.PROBLEMS_REMEDY.of()))),
                plan.problems(),
                problem -> Row.of(
                        text(problem.heading()) + ". " + text(problem.times()) + " "
                                + text(problem.cause().words()),
                        text(problem.who()),
                        text(problem.remedy().words())));
        tables.add(
                "held",
                tr("Held"),
                List.of(names, ring, update, Column.wrapped(tr("Reason"))),
                grouped(
                        entry -> entry.held() != null,
                        entry -> Arrays.asList(entry.ring(), entry.kb(), entry.reason())),
                group -> Row.of(
                        names(group), group.getFirst().ring(), update(group.getFirst()), reason(group.getFirst())));
        tables.add(
                "nights",
                tr("Nights"),
                List.of(
                        Column.text(tr("Night")),
                        ring,
                        Column.wrapped(tr("Product")),
                        update,
                        Column.number(tr("Servers")),
                        Column.number(tr("Restarts"))),
                grouped(
                        entry -> entry.start() != null,
                        entry -> Arrays.asList(
                                entry.evening(),
                                entry.ring(),
                                entry.product(),
                                entry.action(),
                                entry.kb(),
                                entry.others())),
                group -> Row.of(
                        TimeText.night(
                                group.getFirst().evening(),
                                group.stream().anyMatch(Entry::afterMidnight),
                                Language.locale()),
                        group.getFirst().ring(),
                        group.getFirst().product(),
                        update(group.getFirst()),
                        Words.count(group.size()),
                        Words.count(group.stream().filter(Entry::restart).count())));
        ApplicationOutageTable.section(plan.outages(), zone(), rowsMax).ifPresent(sections::add);
        tables.add(
                "servers",
                tr("Servers"),
                List.of(
                        Column.text(tr("Server")),
                        ring,
                        update,
                        Column.text(tr("Restart")),
                        Column.text(tr("Local time")),
                        Column.text(tr("Time zone"))),
                plan.timed(),
                entry -> Row.of(
                        entry.name(),
                        plan.ringLabel(entry),
                        update(entry),
                        entry.restart() ? tr("yes") : tr("no"),
                        span(entry.localStart(), entry.localEnd()),
                        entry.zone()));
        tables.add(
                "nothing-due",
                tr("Nothing due"),
                List.of(ring, names),
                grouped(entry -> entry.action() == UpdatePlan.Action.NONE, Entry::ring),
                group -> Row.of(group.getFirst().ring(), names(group)));
        return sections;
    }

    private record Tables(List<Section> sections, int rowsMax) {

        <T> void add(String id, String title, List<Column> columns, Collection<T> items, Function<T, Row> row) {
            if (!items.isEmpty()) {
                String caption = items.size() <= rowsMax
                        ? ""
                        : tr(
                                "The first %s of %s rows. CSV and JSON list every server.",
                                Words.count(rowsMax), Words.count(items.size()));
                sections.add(Section.of(
                        id,
                        title,
                        new Table(
                                caption,
                                columns,
                                items.stream().limit(rowsMax).map(row).toList())));
            }
        }
    }

    static String update(Entry entry) {
        return Stream.concat(Stream.of(mainUpdate(entry)), entry.others().stream())
                .distinct()
                .collect(Collectors.joining(" + "));
    }

    private static String mainUpdate(Entry entry) {
        String kb = Objects.toString(entry.kb(), "");
        return switch (entry.action()) {
            case NONE -> tr("Nothing due");
            case RESTART -> tr("Restart");
            case UNINSTALL -> tr("Removal of %s", kb);
            case INSTALL ->
                !entry.forecast()
                        ? kb
                        : entry.kind() == Release.Kind.HOTPATCH
                                ? tr("expected hotpatch")
                                : entry.kind() == Release.Kind.BASELINE
                                                && !Product.SERVER_2022.is(entry.product())
                                                && !Product.predatesHotpatching(entry.product())
                                        ? tr("expected baseline")
                                        : tr("expected cumulative");
        };
    }

    static String span(ZonedDateTime start, ZonedDateTime end) {
        return day(start.toLocalDate()) + ", " + CLOCK.format(start) + "-" + CLOCK.format(end);
    }

    /// From the first evening to the date of the last start.
    static String nights(List<Entry> timed) {
        NavigableSet<LocalDate> dates = new TreeSet<>();
        timed.forEach(entry ->
                dates.addAll(List.of(entry.evening(), entry.localStart().toLocalDate())));
        return Words.range(day(dates.first()), day(dates.last()));
    }

    private static String day(LocalDate date) {
        return TimeText.withWeekday(date, Language.locale());
    }

    Collection<List<Entry>> grouped(Predicate<Entry> which, Function<Entry, Object> key) {
        return plan.machines().stream()
                .filter(which)
                .collect(Collectors.groupingBy(key, LinkedHashMap::new, Collectors.toList()))
                .values();
    }

    private static String names(List<Entry> group) {
        return Words.names(group.stream().map(Entry::name).toList(), NAMES_MAX);
    }

    /// The zone of the times that belong to no machine: the one that all machines share, or else UTC.
    ZoneId zone() {
        return ZoneId.of(zoneName());
    }

    private String zoneName() {
        List<String> zones =
                plan.machines().stream().map(Entry::zone).distinct().limit(2).toList();
        return zones.size() == 1 ? zones.getFirst() : "UTC";
    }

    String text(Message message) {
        return Language.text(message, zone());
    }

    static String reason(Entry entry) {
        Message why = entry.why();
        return why == null ? "" : Language.text(why, ZoneId.of(entry.zone()));
    }
}
