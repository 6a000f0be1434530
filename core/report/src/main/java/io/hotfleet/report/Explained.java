package io.hotfleet.report;

import io.hotfleet.report.Section.Block;
import io.hotfleet.report.Section.Bullets;
import io.hotfleet.report.Section.Column;
import io.hotfleet.report.Section.Command;
import io.hotfleet.report.Section.Paragraph;
import io.hotfleet.report.Section.Row;
import io.hotfleet.report.Section.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// An explanation below its verdict, in the order in which it is read.
final class Explained {
    private Explained() {}

    static List<Section> outline(Explanation one) {
        List<Section> sections = new ArrayList<>();
        if (one.next() != null) {
            sections.add(next(one.next()));
        }
        if (one.knownIssues() != null && !one.knownIssues().isEmpty()) {
            List<String> issues =
                    one.knownIssues().stream().map(Explained::issue).toList();
            sections.add(Section.of("issues", "Known issues of what is installed", new Bullets(issues)));
        }
        sections.add(gates(one.gates()));
        sections.add(track(one));
        sections.add(facts(one.facts()));
        if (!one.remarks().isEmpty()) {
            sections.add(Section.of("remarks", "Remarks", new Bullets(one.remarks())));
        }
        return sections;
    }

    private static Section next(Explanation.Next next) {
        String update = next.update() == null ? "" : " " + update(next.update());
        Paragraph step = new Paragraph(next.step() + ". It costs " + next.cost() + "." + update);
        return next.command() == null
                ? Section.of("next", "Next step", step)
                : Section.of("next", "Next step", step, new Command(next.gate() + ":", next.command()));
    }

    private static String issue(Explanation.KnownIssue issue) {
        List<String> whom = new ArrayList<>();
        if (!issue.roles().isEmpty()) {
            whom.add("role " + String.join(" or ", issue.roles()));
        }
        issue.builds().forEach(build -> whom.add("build " + build));
        String cures = issue.fixedBy().stream().map(Explanation.Update::kb).collect(Collectors.joining(" or "));
        String ways = issue.fixedBy().stream().map(Explained::update).collect(Collectors.joining(" "));
        String fix = cures.isEmpty()
                ? "No fix is known."
                : cures + " fixes it, as does any later cumulative update. " + ways;
        return "%s: %s%s. %s"
                .formatted(
                        issue.kb(), issue.symptom(), whom.isEmpty() ? "" : " (" + String.join(", ", whom) + ")", fix);
    }

    /// Where a release is to be had, and whether this machine gets it by itself.
    private static String update(Explanation.Update update) {
        if (update.released() == null) {
            return "When and where " + update.kb() + " came out is not known.";
        }
        String channels = update.channels() == null
                ? "the usual channels"
                : update.channels().stream()
                        .map(channel -> Words.CHANNELS.getOrDefault(channel, channel))
                        .collect(Collectors.joining(" and "));
        String offered =
                switch (update.offered()) {
                    case "yes" -> "this machine finds it where it looks for updates";
                    case "no" -> "this machine does not find it where it looks for updates";
                    default -> "nobody knows whether this machine finds it where it looks for updates";
                };
        return "%s of %s comes by %s; %s.".formatted(update.kb(), update.released(), channels, offered);
    }

    private static Section gates(List<Explanation.Gate> gates) {
        if (gates.isEmpty()) {
            return Section.of("gates", "Gates", new Paragraph("All passed."));
        }
        List<Row> rows = gates.stream()
                .map(gate -> Row.of(
                        gate.gate(),
                        gate.answer().equals("FAIL") ? "fails" : "unknown",
                        gate.meaning(),
                        gate.found() == null ? "" : gate.found(),
                        gate.wanted() == null ? "" : gate.wanted()))
                .toList();
        List<Column> columns = List.of(
                Column.text("Gate"),
                Column.text("Answer"),
                Column.wrapped("Meaning"),
                Column.wrapped("Found"),
                Column.wrapped("Wanted"));
        return Section.of("gates", "Gates not passed", new Table("", columns, rows));
    }

    private static Section track(Explanation one) {
        Explanation.Track track = one.track();
        String by = track.kb() == null
                ? ": no file tells what is installed, so the newest release before that day counts."
                : ", by " + track.kb() + ".";
        String answer =
                switch (track.answer()) {
                    case "on" -> "On the hotpatch track" + by;
                    case "off" -> "Off the hotpatch track" + missed(one).orElse(by);
                    case "none" -> "None: what the gates found keeps it from hotpatches, whatever is installed.";
                    default -> "Nobody knows whether it is on the hotpatch track.";
                };
        Section section = Section.of("track", "Track", new Paragraph(answer));
        if (track.history().isEmpty()) {
            return section;
        }
        List<Column> columns = List.of(
                Column.text("Released"),
                Column.text("KB"),
                Column.text("Kind"),
                Column.text("Track"),
                Column.text("Decides"));
        List<Row> rows = track.history().stream()
                .map(row -> Row.of(
                        row.released() == null ? "" : row.released(),
                        row.kb(),
                        row.kind(),
                        row.effect(),
                        row.decides() ? "yes" : ""))
                .toList();
        return section.with(List.of(new Table("", columns, rows)));
    }

    /// No update that a machine has is why it lacks a baseline.
    private static Optional<String> missed(Explanation one) {
        boolean broken = one.track().history().stream()
                .anyMatch(row -> row.decides() && row.effect().equals("BREAKS"));
        return one.gates().stream()
                .filter(gate -> gate.gate().equals("BASELINE") && gate.found() != null && !broken)
                .map(gate -> ": " + gate.found())
                .findFirst();
    }

    private static Section facts(List<Explanation.Fact> facts) {
        List<Row> rows = new ArrayList<>();
        for (Explanation.Fact fact : facts) {
            if (fact.told().isEmpty()) {
                rows.add(Row.of(fact.fact(), fact.value(), "", "left out in a fleet file"));
            }
            for (Explanation.Told told : fact.told()) {
                boolean first = told == fact.told().getFirst();
                rows.add(Row.of(
                        first ? fact.fact() : "",
                        first ? fact.value() : "",
                        told.counts() ? "" : told.value(),
                        told.place()));
            }
        }
        List<Block> table = List.of(new Table(
                "",
                List.of(
                        Column.text("Fact"),
                        Column.wrapped("Holds"),
                        Column.wrapped("Told otherwise"),
                        Column.wrapped("By")),
                rows));
        return Section.of("facts", "What tells it").with(table);
    }
}
