package io.hotfleet.report.plan;

import static io.hotfleet.report.wording.Language.tr;

import io.hotfleet.domain.application.ApplicationOutage;
import io.hotfleet.domain.fleet.LateMachines;
import io.hotfleet.domain.fleet.UpdatePlan;
import io.hotfleet.domain.fleet.UpdatePlan.Entry;
import io.hotfleet.report.Document;
import io.hotfleet.report.Format;
import io.hotfleet.report.HtmlReport;
import io.hotfleet.report.JsonReport;
import io.hotfleet.report.section.CsvField;
import io.hotfleet.report.section.Section;
import io.hotfleet.report.section.WarningDigest;
import io.hotfleet.report.wording.Language;
import io.quarkus.qute.RawString;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// An [UpdatePlan] as text, HTML, CSV and JSON.
@NullMarked
public final class PlanReport {

    private static final String CSV_HEADER =
            "name,cluster,ring,product,action,kb,restart,start,end,zone,localStart,localEnd,night,rollout,awaitsApproval,held,reason,others,missedDeadline,lateCause,patchGroup,stopsApplications\r\n";

    private static final List<String> LAST_ON_PAGE = List.of("warnings", "servers", "nothing-due");
    private static final int TEXT_ROWS_MAX = 200;
    private static final int PAGE_ROWS_MAX = 2_000;

    private PlanReport() {}

    public static Document of(UpdatePlan plan, Language language) {
        PlanSections words = new PlanSections(plan);
        return new Document(
                Map.of(
                        Format.JSON, () -> JsonReport.render(plan),
                        Format.CSV, () -> bytes(csv(plan)),
                        Format.TEXT, () -> bytes(language.render(() -> new PlanText(words).render(TEXT_ROWS_MAX))),
                        Format.HTML, () -> bytes(language.render(() -> page(words)))),
                plan.warnings());
    }

    /// The sentences that the text and the page start with.
    public static List<String> verdict(UpdatePlan plan, Language language) {
        return language.render(new PlanSections(plan)::verdict);
    }

    /// The zone of the times in the [#verdict].
    public static ZoneId zone(UpdatePlan plan) {
        return new PlanSections(plan).zone();
    }

    /// An SVG element, whose colours come from the page's style sheet; empty if nothing is planned.
    public static String timeline(UpdatePlan plan, Language language) {
        return language.render(() -> PlanTimeline.svg(plan));
    }

    /// The update and the local time of an entry, in words.
    public record Labels(String update, String time) {}

    public static Labels labels(Entry entry, Language language) {
        return language.render(() -> new Labels(
                PlanSections.update(entry),
                entry.start() == null
                        ? ""
                        : PlanSections.span(entry.localStart(), entry.localEnd()) + " " + entry.zone()));
    }

    private static String page(PlanSections words) {
        List<Section> sections = new ArrayList<>(WarningDigest.onPage(
                words.outline(PAGE_ROWS_MAX), List.of(), words.plan().diagnostics(), true));
        sections.sort(Comparator.comparingInt(section -> LAST_ON_PAGE.indexOf(section.id())));
        if (!words.plan().timed().isEmpty()) {
            sections.addFirst(Section.of(
                    "timeline", tr("Timeline"), new Section.Picture(new RawString(PlanTimeline.svg(words.plan())))));
        }
        return HtmlReport.page(words.title(), words.verdict(), List.of(), List.of(), sections);
    }

    private static String csv(UpdatePlan plan) {
        StringBuilder csv = new StringBuilder(CSV_HEADER);
        Map<String, LateMachines> firstMissed = new HashMap<>();
        Objects.requireNonNullElse(plan.late(), List.<LateMachines>of())
                .forEach(group -> group.machines().forEach(name -> firstMissed.putIfAbsent(name, group)));
        Map<String, List<ApplicationOutage>> byCause = new HashMap<>();
        for (ApplicationOutage outage : plan.outages()) {
            outage.causes().forEach(cause -> byCause.computeIfAbsent(cause, absent -> new ArrayList<>())
                    .add(outage));
        }
        for (Entry entry : plan.machines()) {
            LateMachines late = firstMissed.get(entry.name());
            boolean timed = entry.start() != null;
            csv.append(Stream.of(
                            entry.name(),
                            entry.cluster(),
                            entry.ring(),
                            entry.product(),
                            entry.action(),
                            entry.kb(),
                            entry.restart(),
                            entry.start(),
                            entry.end(),
                            entry.zone(),
                            timed ? entry.localStart().toLocalDateTime() : null,
                            timed ? entry.localEnd().toLocalDateTime() : null,
                            entry.night(),
                            entry.rollout(),
                            entry.awaitsApproval(),
                            entry.held(),
                            entry.reason(),
                            String.join(" ", entry.others()),
                            late == null ? null : late.due(),
                            late == null ? null : late.cause(),
                            plan.patchGroups().get(entry.name()),
                            stoppedBy(entry, byCause.getOrDefault(entry.name(), List.of())))
                    .map(value -> CsvField.of(Objects.toString(value, "")))
                    .collect(Collectors.joining(",", "", "\r\n")));
        }
        return csv.toString();
    }

    /// @param outages those that the entry's machine causes, in any of its entries
    private static String stoppedBy(Entry entry, List<ApplicationOutage> outages) {
        Instant end = entry.end();
        if (!entry.restart() || end == null) {
            return "";
        }
        return outages.stream()
                .filter(outage -> outage.from().isBefore(end) && !outage.to().isBefore(end))
                .map(ApplicationOutage::application)
                .distinct()
                .sorted(String.CASE_INSENSITIVE_ORDER)
                .collect(Collectors.joining("; "));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
