package io.hotfleet.report.scenario;

import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.ScenarioText;
import io.hotfleet.domain.message.TimeText;
import io.hotfleet.report.TextReport;
import io.hotfleet.report.scenario.StoryEvent.Kind;
import io.hotfleet.report.section.Section;
import io.hotfleet.report.section.Section.Column;
import io.hotfleet.report.section.Section.Row;
import io.hotfleet.report.section.Section.Table;
import io.hotfleet.report.wording.Language;
import io.hotfleet.report.wording.Words;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// The story of a small scenario as a short table, followed by the final state of its machines.
record StorySection(ScenarioVerdict verdict) {
    /// In a terminal, including the table's heading and the note about omitted events.
    private static final int LINES_MAX = 15;

    Optional<Section> section() {
        List<Section.Block> blocks = new ArrayList<>();
        if (!verdict.story().isEmpty()) {
            blocks.addAll(events());
        }
        if (!verdict.nodes().isEmpty()) {
            blocks.add(nodes());
        }
        return blocks.isEmpty()
                ? Optional.empty()
                : Optional.of(new Section("happened", text(ScenarioText.STORY_TITLE.of()), blocks));
    }

    private List<Section.Block> events() {
        Table all = table(verdict.story());
        if (TextReport.height(all) <= LINES_MAX) {
            return List.of(all);
        }
        List<StoryEvent> ranked = mostImportantFirst();
        int shown = Math.min(ranked.size(), LINES_MAX);
        while (shown > 1 && TextReport.height(table(ranked.subList(0, shown))) >= LINES_MAX) {
            shown--;
        }
        return List.of(
                table(ranked.subList(0, shown)),
                new Section.Paragraph(text(ScenarioText.STORY_MORE.of(ranked.size() - shown))));
    }

    /// The first outage and hotpatch, the other outages, the failures, their circumstances, and then the rest from the
    /// beginning. A guest's line repeats its host's failure.
    private List<StoryEvent> mostImportantFirst() {
        Set<StoryEvent> ranked = new LinkedHashSet<>();
        for (Kind kind : List.of(Kind.OUTAGE, Kind.HOTPATCH)) {
            verdict.story().stream()
                    .filter(event -> event.kind() == kind)
                    .findFirst()
                    .ifPresent(ranked::add);
        }
        verdict.story().stream().filter(event -> event.kind() == Kind.OUTAGE).forEach(ranked::add);
        verdict.story().stream()
                .filter(event -> event.kind() == Kind.DISTURBANCE && !StoryEvent.isOfGuest(event))
                .forEach(ranked::add);
        ranked.addAll(withCircumstances(Kind.OUTAGE));
        ranked.addAll(withCircumstances(Kind.DISTURBANCE));
        ranked.addAll(verdict.story());
        return List.copyOf(ranked);
    }

    /// Each event of that kind, followed by those that were under way when it began.
    private Set<StoryEvent> withCircumstances(Kind kind) {
        Set<StoryEvent> events = new LinkedHashSet<>();
        for (StoryEvent event : verdict.story()) {
            if (event.kind() == kind && events.size() < LINES_MAX) {
                events.add(event);
                verdict.story().stream()
                        .filter(other -> other.isUnderWayAt(event.from()))
                        .forEach(events::add);
            }
        }
        return events;
    }

    private Table table(List<StoryEvent> shown) {
        boolean hasVotes = shown.stream().anyMatch(event -> event.votes() != null);
        List<Column> columns = List.of(
                        Column.text(verdict.zone()),
                        Column.wrapped(text(ScenarioText.STORY_EVENT.of())),
                        Column.text(text(ScenarioText.STORY_VOTES.of())))
                .subList(0, hasVotes ? 3 : 2);
        List<Row> rows = verdict.story().stream()
                .filter(Set.copyOf(shown)::contains)
                .map(event -> new Row(cells(event).subList(0, columns.size()), false))
                .toList();
        return new Table("", columns, rows);
    }

    private List<String> cells(StoryEvent event) {
        ZonedDateTime local = event.from().atZone(ZoneId.of(verdict.zone()));
        String time = TimeText.of(local.toLocalDate(), Language.locale()) + ", "
                + local.toLocalTime().truncatedTo(ChronoUnit.MINUTES);
        return List.of(time, text(Message.beside(event.text(), event.message())), votes(event));
    }

    private String votes(StoryEvent event) {
        StoryEvent.Votes votes = event.votes();
        if (votes == null) {
            return "";
        }
        ScenarioText count =
                votes.witness() ? ScenarioText.STORY_VOTES_WITH_WITNESS : ScenarioText.STORY_VOTES_OF_NODES;
        return clusterPrefix(event) + text(count.of(votes.present(), votes.total()));
    }

    /// Empty if there is only one cluster.
    private String clusterPrefix(StoryEvent event) {
        if (verdict.clusters().size() < 2) {
            return "";
        }
        return verdict.clusters().stream()
                .filter(cluster -> cluster.nodes().stream()
                        .anyMatch(node -> event.machines().contains(node.machine())))
                .map(cluster -> cluster.cluster() + ": ")
                .findFirst()
                .orElse("");
    }

    private Table nodes() {
        List<Column> columns = List.of(
                Column.text(text(ScenarioText.STORY_AT_END.of())),
                Column.text("Update"),
                Column.text("VBS"),
                Column.number("Hooks"),
                Column.number(text(ScenarioText.STORY_PATCH_MEMORY.of())));
        return new Table("", columns, verdict.nodes().stream().map(this::row).toList());
    }

    private Row row(NodeAtEnd node) {
        if (!node.up()) {
            return Row.of(text(ScenarioText.STORY_IS_DOWN.of(node.machine())), "", "", "", "");
        }
        ScenarioText vbs =
                switch (node.vbs()) {
                    case "running" -> ScenarioText.STORY_VBS_RUNNING;
                    case "configured" -> ScenarioText.STORY_VBS_CONFIGURED;
                    default -> ScenarioText.STORY_VBS_OFF;
                };
        return Row.of(
                node.machine(),
                node.kb(),
                text(vbs.of()),
                Words.count(node.hooks()),
                Words.count(node.patchKiB()) + " KiB");
    }

    private String text(Message message) {
        return Language.text(message, ZoneId.of(verdict.zone()));
    }
}
