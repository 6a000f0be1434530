package io.hotfleet.report.check;

import static io.hotfleet.report.wording.Language.tr;
import static io.hotfleet.report.wording.Language.trData;

import io.hotfleet.report.rehearsal.FleetSections;
import io.hotfleet.report.rehearsal.WorkListSection;
import io.hotfleet.report.section.Section;
import io.hotfleet.report.section.Section.Block;
import io.hotfleet.report.section.Section.Bullets;
import io.hotfleet.report.section.Section.Column;
import io.hotfleet.report.section.Section.Paragraph;
import io.hotfleet.report.section.Section.Row;
import io.hotfleet.report.section.Section.Table;
import io.hotfleet.report.wording.Language;
import io.hotfleet.report.wording.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// An explanation below its verdict, in the order in which it is read.
public final class Explained {
    private Explained() {}

    public static List<Section> outline(Explanation one) {
        List<Section> sections = new ArrayList<>();
        if (one.next() != null) {
            sections.add(next(one.next()));
        }
        if (one.knownIssues() != null && !one.knownIssues().isEmpty()) {
            List<String> issues =
                    one.knownIssues().stream().map(Explained::issue).toList();
            sections.add(Section.of("issues", tr("Known issues of the installed updates"), Bullets.of(issues)));
        }
        sections.add(gates(one.relevantGates()));
        sections.add(track(one));
        sections.add(facts(one.facts()));
        if (!one.remarks().isEmpty()) {
            sections.add(FleetSections.warnings(one.remarks(), one.diagnostics()));
        }
        return sections;
    }

    private static Section next(Explanation.Next next) {
        String update = next.update() == null ? "" : " " + update(next.update());
        Paragraph summary =
                new Paragraph(tr("%s. Effort: %s.", trData(next.step()), Language.text(next.effort())) + update);
        return Section.of("next", tr("Next step"), summary)
                .with(WorkListSection.steps(next.steps(), WorkListSection::commandOf));
    }

    private static String issue(Explanation.KnownIssue issue) {
        List<String> whom = new ArrayList<>();
        if (!issue.roles().isEmpty()) {
            whom.add(tr("role %s", String.join(tr(" or "), issue.roles())));
        }
        issue.builds().forEach(build -> whom.add(tr("build %s", build)));
        String cures = issue.fixedBy().stream().map(Explanation.Update::kb).collect(Collectors.joining(tr(" or ")));
        String ways = issue.fixedBy().stream().map(Explained::update).collect(Collectors.joining(" "));
        String fix = cures.isEmpty()
                ? tr("No fix is known.")
                : tr("%s fixes it, as does any later cumulative update.", cures) + " " + ways;
        return "%s: %s%s. %s"
                .formatted(
                        issue.kb(),
                        Language.trCatalogue(issue.symptom()),
                        whom.isEmpty() ? "" : " (" + String.join(", ", whom) + ")",
                        fix);
    }

    /// Where a release is available, and whether this machine is offered it.
    private static String update(Explanation.Update update) {
        if (update.released() == null) {
            return tr("The release date and the channels of %s are unknown.", update.kb());
        }
        String channels = update.channels() == null
                ? tr("the usual channels")
                : update.channels().stream()
                        .map(channel -> tr(Words.CHANNELS.getOrDefault(channel, channel)))
                        .collect(Collectors.joining(", "));
        String offered =
                switch (update.offered()) {
                    case "yes" -> tr("this machine's update source offers it");
                    case "no" -> tr("this machine's update source does not offer it");
                    default -> tr("it is unknown whether this machine's update source offers it");
                };
        return tr("%s was released on %s through %s; %s.", update.kb(), update.released(), channels, offered);
    }

    private static Section gates(List<Explanation.Gate> gates) {
        if (gates.isEmpty()) {
            return Section.of("gates", tr("Gates"), new Paragraph(tr("All passed.")));
        }
        List<Row> rows = gates.stream()
                .map(gate -> Row.of(
                        gate.gate(),
                        gate.answer().equals("FAIL") ? tr("fails") : tr("unknown"),
                        Language.text(gate.whatItMeans()),
                        gate.found() == null ? "" : Language.text(gate.whatIsFound()),
                        gate.wanted() == null ? "" : Language.text(gate.whatIsWanted())))
                .toList();
        List<Column> columns = List.of(
                Column.text(tr("Gate")),
                Column.wrapped(tr("Result")),
                Column.wrapped(tr("Meaning")),
                Column.wrapped(tr("Found")),
                Column.wrapped(tr("Required")));
        return Section.of("gates", tr("Gates not passed"), new Table("", columns, rows));
    }

    private static Section track(Explanation one) {
        Explanation.Track track = one.track();
        String reason = track.kb() == null
                ? tr("No file specifies the installed update, so the latest release before that day is assumed.")
                : tr("The deciding update is %s.", track.kb());
        String answer =
                switch (track.answer()) {
                    case "on" -> tr("The machine is on the hotpatch track.") + " " + reason;
                    case "off" ->
                        tr("The machine is off the hotpatch track.") + " "
                                + missed(one).orElse(reason);
                    case "none" -> tr("No update can put this installation on the hotpatch track.");
                    default -> tr("It is unknown whether the machine is on the hotpatch track.");
                };
        Section section = Section.of("track", tr("Track"), new Paragraph(answer));
        if (track.history().isEmpty()) {
            return section;
        }
        List<Column> columns = List.of(
                Column.text(tr("Released")),
                Column.text(tr("KB")),
                Column.text(tr("Kind")),
                Column.text(tr("Track")),
                Column.text(tr("Decides")));
        List<Row> rows = track.history().stream()
                .map(row -> Row.of(
                        row.released() == null ? "" : row.released(),
                        row.kb(),
                        row.kind(),
                        row.effect(),
                        row.decides() ? tr("yes") : ""))
                .toList();
        return section.with(List.of(new Table("", columns, rows)));
    }

    /// The reason of gate BASELINE, unless an installed update took the machine off the track.
    private static Optional<String> missed(Explanation one) {
        boolean broken = one.track().history().stream()
                .anyMatch(row -> row.decides() && row.effect().equals("BREAKS"));
        return one.gates().stream()
                .filter(gate -> gate.gate().equals("BASELINE") && gate.found() != null && !broken)
                .map(gate -> Language.text(gate.whatIsFound()))
                .findFirst();
    }

    private static Section facts(List<Explanation.Fact> facts) {
        List<Row> rows = new ArrayList<>();
        for (Explanation.Fact fact : facts) {
            String value = trData(fact.value());
            if (fact.told().isEmpty()) {
                rows.add(Row.of(fact.fact(), value, "", tr("assumed; the fleet file omits it")));
            }
            for (Explanation.Told told : fact.told()) {
                boolean first = told == fact.told().getFirst();
                rows.add(Row.of(
                        first ? fact.fact() : "",
                        first ? value : "",
                        told.counts() ? "" : told.value(),
                        Language.text(told.source())));
            }
        }
        List<Block> table = List.of(new Table(
                "",
                List.of(
                        Column.text(tr("Fact")),
                        Column.wrapped(tr("Value")),
                        Column.wrapped(tr("Value not used")),
                        Column.wrapped(tr("Source"))),
                rows));
        return Section.of("facts", tr("Facts and their sources")).with(table);
    }
}
