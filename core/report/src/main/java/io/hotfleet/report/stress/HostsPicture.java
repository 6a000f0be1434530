package io.hotfleet.report.stress;

import static io.hotfleet.report.scenario.TimelineSections.escaped;
import static io.hotfleet.report.stress.StressSections.text;

import io.hotfleet.domain.message.CommonText;
import io.hotfleet.domain.message.ScenarioText;
import io.hotfleet.domain.message.StressText;
import io.hotfleet.report.section.Section;
import io.hotfleet.report.stress.StressReport.Place;
import io.hotfleet.report.stress.StressReport.Subject;
import io.quarkus.qute.RawString;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/// A card for each host, rack and site, with the members of each service that are there. `report/timeline.css` styles
/// it.
final class HostsPicture {
    private static final int CARDS_MAX = 48;
    private static final int LINES_MAX = 8;

    private HostsPicture() {}

    /// Empty if no placement is known.
    static Optional<Section> of(List<Subject> subjects) {
        // Services with the same members in a place share a line.
        Map<List<Object>, Map<Place, List<Subject>>> cards = new HashMap<>();
        for (Subject subject : subjects) {
            for (Place place : subject.places()) {
                cards.computeIfAbsent(List.of(place.name(), place.host()), absent -> new LinkedHashMap<>())
                        .computeIfAbsent(place, absent -> new ArrayList<>())
                        .add(subject);
            }
        }
        if (cards.isEmpty()) {
            return Optional.empty();
        }
        String html = cards.values().stream()
                .sorted(Comparator.comparing(
                        card -> worstFirst(card).getFirst(),
                        Comparator.comparing((Place place) -> !place.stops())
                                .thenComparing(place -> !place.host())
                                .thenComparing(Place::name)))
                .limit(CARDS_MAX)
                .map(HostsPicture::card)
                .collect(Collectors.joining("", "<div class='scenario-time stress-hosts'>", "</div>"));
        Section section =
                Section.of("hosts", text(StressText.STRESS_HOSTS.of()), new Section.Picture(new RawString(html)));
        return Optional.of(
                cards.size() <= CARDS_MAX
                        ? section
                        : section.with(List.of(
                                new Section.Paragraph(text(ScenarioText.SCENARIO_MORE.of(cards.size() - CARDS_MAX))))));
    }

    private static List<Place> worstFirst(Map<Place, List<Subject>> card) {
        return card.keySet().stream()
                .sorted(Comparator.comparing(place -> !place.stops()))
                .toList();
    }

    private static String card(Map<Place, List<Subject>> card) {
        List<Place> lines = worstFirst(card);
        Place first = lines.getFirst();
        StringBuilder html = new StringBuilder("<figure class='%s'><figcaption>%s <span>%s</span></figcaption><ul>"
                .formatted(
                        first.stops() ? "fails" : "",
                        escaped(first.name()),
                        escaped(text((first.host() ? StressText.STRESS_A_HOST : StressText.STRESS_A_PLACE).of()))));
        lines.stream().limit(LINES_MAX).forEach(place -> html.append(line(place, card.getOrDefault(place, List.of()))));
        if (lines.size() > LINES_MAX) {
            html.append("<li>%s</li>".formatted(escaped(text(CommonText.AND_MORE.of(lines.size() - LINES_MAX)))));
        }
        return html.append("</ul></figure>").toString();
    }

    private static String line(Place place, List<Subject> subjects) {
        String names = StressTable.names(subjects);
        StringBuilder html = new StringBuilder("<li class='%s'><span>%s</span>"
                .formatted(
                        place.stops() ? "fails" : "",
                        escaped(
                                place.stops()
                                        ? text(StressText.STRESS_STOPS_WITH_IT.of(names, subjects.size()))
                                        : names)));
        place.members().forEach(member -> html.append(" <i>%s</i>".formatted(escaped(member))));
        if (place.witness()) {
            html.append(" <i>%s</i>".formatted(escaped(text(StressText.STRESS_A_WITNESS.of()))));
        }
        return html.append("</li>").toString();
    }
}
