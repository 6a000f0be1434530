package io.hotfleet.report.plan;

import static io.hotfleet.report.wording.Language.tr;

import io.hotfleet.domain.fleet.FleetProblem;
import io.hotfleet.domain.fleet.UpdatePlan;
import io.hotfleet.domain.fleet.UpdatePlan.Entry;
import io.hotfleet.domain.message.ProblemText;
import io.hotfleet.report.TextReport;
import io.hotfleet.report.section.Section;
import io.hotfleet.report.section.Section.Column;
import io.hotfleet.report.section.Section.Row;
import io.hotfleet.report.section.WarningDigest;
import io.hotfleet.report.wording.Words;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// A plan as text: one screen with what is wrong and the days of each ring, and then the tables of [PlanSections].
@NullMarked
record PlanText(PlanSections words) {
    private static final int NAMES_MAX = 3;
    private static final int PROBLEMS_MAX = 4;
    private static final int HELD_MAX = 2;

    String render(int rowsMax) {
        UpdatePlan plan = words.plan();
        WarningDigest warnings = WarningDigest.afterAlerts(plan.warnings(), plan.diagnostics());
        List<Section> first = new ArrayList<>();
        List<String> wrong = wrong();
        if (!wrong.isEmpty()) {
            first.add(Section.of("attention", tr("Needs attention"), Section.Bullets.of(wrong)));
        }
        first.add(warnings.section());
        if (!plan.timed().isEmpty()) {
            first.add(rings());
        }
        first.add(Section.of("next", tr("Next step"), new Section.Paragraph(next())));

        List<Section> details = warnings.inDetails(words.outline(rowsMax)).stream()
                .map(section -> section.id().equals("problems") ? problems() : section)
                .toList();
        return TextReport.page(words.title(), words.verdict(), first, details);
    }

    /// Every removal and urgent problem, and the first of the other problems and of the reasons for held machines.
    private List<String> wrong() {
        List<String> lines = new ArrayList<>();
        for (List<Entry> removal : words.grouped(
                entry -> entry.action() == UpdatePlan.Action.UNINSTALL, entry -> String.valueOf(entry.kb()))) {
            lines.add(PlanSections.update(removal.getFirst()) + ": " + names(removal));
        }
        int omitted = 0;
        List<FleetProblem> problems = words.plan().problems();
        for (int index = 0; index < problems.size(); index++) {
            if (index < PROBLEMS_MAX || problems.get(index).urgent()) {
                lines.add(brief(problems.get(index)));
            } else {
                omitted++;
            }
        }
        Collection<List<Entry>> held =
                words.grouped(entry -> entry.held() != null, entry -> String.valueOf(entry.reason()));
        held.stream()
                .sorted(Comparator.comparing(List::size, Comparator.reverseOrder()))
                .limit(HELD_MAX)
                .forEach(group -> lines.add(tr("Held (%s): %s", names(group), PlanSections.reason(group.getFirst()))));
        omitted += Math.max(0, held.size() - HELD_MAX);
        if (omitted > 0) {
            lines.add(tr("Further problems and reasons in the details: %s.", Words.count(omitted)));
        }
        return lines;
    }

    private String brief(FleetProblem problem) {
        return words.text(problem.heading()) + (problem.machineCount() == 0 ? "" : ": " + words.text(problem.who()));
    }

    /// Three columns of prose would not fit into a line.
    private Section problems() {
        return Section.of(
                "problems",
                words.text(ProblemText.PROBLEMS_HEADING.of()),
                Section.Bullets.of(words.plan().problems().stream()
                        .map(problem -> String.join(
                                " ",
                                sentence(brief(problem)),
                                words.text(problem.times()),
                                sentence(words.text(problem.cause().words())),
                                sentence(words.text(problem.remedy().words()))))
                        .toList()));
    }

    private Section rings() {
        List<Row> rows = words.grouped(entry -> entry.start() != null, Entry::ring).stream()
                .sorted(Comparator.comparingInt(
                        ring -> words.plan().rings().indexOf(ring.getFirst().ring())))
                .map(ring -> Row.of(
                        ring.getFirst().ring(),
                        PlanSections.nights(ring),
                        Words.count(ring.stream().map(Entry::name).distinct().count()),
                        Words.count(ring.stream().filter(Entry::restart).count())))
                .toList();
        List<Column> columns = List.of(
                Column.text(tr("Ring")),
                Column.text(tr("Nights")),
                Column.number(tr("Servers")),
                Column.number(tr("Restarts")));
        return Section.of("rings", tr("Rings"), new Section.Table("", columns, rows));
    }

    private String next() {
        List<FleetProblem> problems = words.plan().problems();
        return problems.isEmpty()
                ? tr("For a change board, add --html plan.html. The details have the time of each server.")
                : words.text(problems.getFirst().heading()) + ". "
                        + sentence(words.text(problems.getFirst().remedy().words()));
    }

    private static String sentence(String text) {
        return text.endsWith(".") ? text : text + ".";
    }

    private static String names(List<Entry> group) {
        return Words.names(group.stream().map(Entry::name).distinct().toList(), NAMES_MAX);
    }
}
