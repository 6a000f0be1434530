package io.hotfleet.report.stress;

import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.StressText;
import io.hotfleet.report.scenario.TimelineSections;
import io.hotfleet.report.section.Section;
import io.quarkus.qute.RawString;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// A subject's failures and moments as a grid, with the timeline of its worst case below. `report/timeline.css` styles
/// it.
final class StressPicture {
    private StressPicture() {}

    static Optional<Section> of(StressReport.Subject subject, String id) {
        StressReport.Picture picture = subject.picture();
        if (picture == null) {
            return Optional.empty();
        }
        List<Section.Block> blocks = new ArrayList<>();
        blocks.add(new Section.Picture(new RawString(grid(subject.name(), picture))));
        int shown = picture.failures().size() * picture.moments().size();
        if (shown < subject.cases()) {
            blocks.add(
                    new Section.Paragraph(StressSections.text(StressText.STRESS_GRID_PART.of(shown, subject.cases()))));
        }
        if (subject.failure() != null) {
            blocks.add(new Section.Paragraph(StressSections.text(
                    StressText.STRESS_WORST.of(subject.failure().message()))));
        }
        blocks.add(new Section.Picture(new RawString(
                TimelineSections.html(picture.from(), picture.to(), picture.zone(), List.of(picture.timeline())))));
        return Optional.of(new Section(id, subject.name(), blocks));
    }

    private static String grid(String name, StressReport.Picture picture) {
        StringBuilder html = new StringBuilder(
                "<div class='scenario-time stress-grid' role='group' tabindex='0' aria-label='%s'><table><thead><tr>"
                        .formatted(TimelineSections.escaped(name)));
        Stream.concat(Stream.of(StressText.STRESS_IF.of()), picture.moments().stream())
                .forEach(moment -> html.append("<th scope='col'>%s</th>".formatted(escaped(moment))));
        html.append("</tr></thead><tbody>");
        String stops = "<td class='stops'>%s</td>".formatted(escaped(StressText.STRESS_CELL_STOPS.of()));
        String serves = "<td>%s</td>".formatted(escaped(StressText.STRESS_CELL_SERVES.of()));
        for (int row = 0; row < picture.failures().size(); row++) {
            html.append("<tr><th scope='row'>%s</th>"
                    .formatted(escaped(picture.failures().get(row))));
            picture.stops().get(row).forEach(isStopped -> html.append(isStopped ? stops : serves));
            html.append("</tr>");
        }
        return html.append("</tbody></table></div>").toString();
    }

    private static String escaped(Message message) {
        return TimelineSections.escaped(StressSections.text(message));
    }
}
