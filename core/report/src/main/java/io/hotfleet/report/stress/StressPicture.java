package io.hotfleet.report.stress;

import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.StressText;
import io.hotfleet.report.scenario.TimelineSections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// A subject's failures and moments as a grid, with the timeline of its worst case below. `report/timeline.css` styles
/// it.
///
/// The grid has only the failures that can stop the subject, and the moments that differ from the quiet one.
record StressPicture(StressReport.Subject subject, StressReport.Picture picture) {
    /// @param names of the subjects that share it
    String html(String names, boolean isOpen) {
        StressVerdict verdict = StressVerdict.of(subject);
        StringBuilder html = new StringBuilder(
                "<details class='more scenario-time stress-case'%s><summary class='%s'>%s <b>%s</b></summary>"
                        .formatted(
                                isOpen ? " open" : "",
                                verdict.style(),
                                TimelineSections.escaped(names),
                                TimelineSections.escaped(verdict.label())));
        html.append(paragraph(StressText.STRESS_FAILED_CASES.of(subject.failedCases(), subject.cases())));
        if (subject.failedCases() > 0) {
            html.append(grid());
        }
        long drawn = picture.stops().stream()
                .flatMap(List::stream)
                .filter(stops -> stops)
                .count();
        if (drawn < subject.failedCases()) {
            html.append(paragraph(StressText.STRESS_GRID_PART.of(drawn, subject.failedCases())));
        }
        if (subject.failure() != null) {
            html.append(paragraph(StressText.STRESS_WORST.of(subject.failure().message())));
        }
        html.append(TimelineSections.ofService(picture.from(), picture.to(), picture.zone(), picture.timeline()));
        return html.append("</details>").toString();
    }

    private String grid() {
        List<Integer> failures = IntStream.range(0, picture.failures().size())
                .filter(failure -> picture.stops().get(failure).contains(true))
                .boxed()
                .toList();
        StringBuilder html = new StringBuilder(
                "<div class='stress-grid' role='group' tabindex='0' aria-label='%s'><table><thead><tr><th scope='col'>%s</th>"
                        .formatted(TimelineSections.escaped(subject.name()), escaped(StressText.STRESS_IF.of())));
        failures.forEach(failure -> html.append(
                "<th scope='col'>%s</th>".formatted(escaped(picture.failures().get(failure)))));
        html.append("</tr></thead><tbody>");
        String row = "<tr><th scope='row'>%s</th>%s</tr>";
        String quiet = cells(failures, 0);
        Set<String> rows = new LinkedHashSet<>();
        for (int moment = 1; moment < picture.moments().size(); moment++) {
            if (!cells(failures, moment).equals(quiet)) {
                rows.add(row.formatted(escaped(picture.moments().get(moment)), cells(failures, moment)));
            }
        }
        rows.add(row.formatted(escaped(StressText.STRESS_QUIET.of()), quiet));
        rows.forEach(html::append);
        return html.append("</tbody></table></div>").toString();
    }

    private String cells(List<Integer> failures, int moment) {
        String stops = "<td class='stops'>%s</td>".formatted(escaped(StressText.STRESS_CELL_STOPS.of()));
        String serves = "<td>%s</td>".formatted(escaped(StressText.STRESS_CELL_SERVES.of()));
        return failures.stream()
                .map(failure -> picture.stops().get(failure).get(moment) ? stops : serves)
                .collect(Collectors.joining());
    }

    private static String paragraph(Message message) {
        return "<p>%s</p>".formatted(escaped(message));
    }

    private static String escaped(Message message) {
        return TimelineSections.escaped(StressSections.text(message));
    }
}
