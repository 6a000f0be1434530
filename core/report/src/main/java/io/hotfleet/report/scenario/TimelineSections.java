package io.hotfleet.report.scenario;

import static io.hotfleet.report.wording.Language.tr;

import io.hotfleet.report.scenario.ClusterTimeline.Activity;
import io.hotfleet.report.section.Section;
import io.hotfleet.report.wording.Words;
import io.quarkus.qute.RawString;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Comparator;
import java.util.List;

/// The timeline of a scenario's clusters, for its HTML file and for the console. `report/timeline.css` styles both.
public final class TimelineSections {

    /// The HTML file cannot be paged, so it omits further clusters.
    private static final int CLUSTERS_MAX = 300;

    /// The clusters of a page share these rows, which keeps it to a few megabytes.
    private static final int ROWS_MAX = 4_000;

    private static final int OPEN_CLUSTERS_MAX = 3;

    private TimelineSections() {}

    /// Empty for a scenario without clusters.
    public static List<Section> of(ScenarioVerdict verdict) {
        return of(verdict, worstFirst(verdict));
    }

    /// @param clusters some of the verdict's
    public static List<Section> of(ScenarioVerdict verdict, List<ClusterTimeline> clusters) {
        if (clusters.isEmpty()) {
            return List.of();
        }
        String html = html(
                verdict.from(),
                verdict.to(),
                verdict.zone(),
                clusters.subList(0, Math.min(clusters.size(), CLUSTERS_MAX)));
        Section section = Section.of("timeline", tr("Timeline"), new Section.Picture(new RawString(html)));
        if (clusters.size() <= CLUSTERS_MAX) {
            return List.of(section);
        }
        String omitted = tr("The console shows the other clusters: %s.", Words.count(clusters.size() - CLUSTERS_MAX));
        return List.of(section.with(List.of(new Section.Paragraph(omitted))));
    }

    /// Those that did not serve, then those in which a node or witness failed, then the rest.
    public static List<ClusterTimeline> worstFirst(ScenarioVerdict verdict) {
        return verdict.clusters().stream()
                .sorted(Comparator.comparing(cluster -> TimelineEpisode.severity(cluster, Instant.MIN, Instant.MAX)))
                .toList();
    }

    /// For one service of a stress test, whose lanes include its hosts.
    public static String ofService(Instant from, Instant to, String zone, ClusterTimeline service) {
        int episodesMax = ROWS_MAX / Math.max(1, service.nodes().size());
        return legend()
                + new ClusterPicture(service, new TimeAxis(from, to, ZoneId.of(zone))).html(episodesMax, true, "");
    }

    private static String html(Instant from, Instant to, String zone, List<ClusterTimeline> clusters) {
        TimeAxis whole = new TimeAxis(from, to, ZoneId.of(zone));
        int rows = clusters.stream().mapToInt(cluster -> cluster.nodes().size()).sum();
        int episodesMax = Math.max(1, ROWS_MAX / Math.max(1, rows));
        StringBuilder html = new StringBuilder("<div class='scenario-time'>").append(legend());
        for (int i = 0; i < clusters.size(); i++) {
            ClusterPicture picture = new ClusterPicture(clusters.get(i), whole);
            html.append(picture.html(episodesMax, i < OPEN_CLUSTERS_MAX, picture.members()));
        }
        return html.append("</div>").toString();
    }

    private static String legend() {
        TimeAxis swatch = new TimeAxis(Instant.EPOCH, Instant.EPOCH.plusSeconds(1), ZoneOffset.UTC);
        String item = "<li><svg aria-hidden='true' height='" + ClusterPicture.ROW + "'>%s</svg>%s</li>";
        StringBuilder legend = new StringBuilder("<ul class='key'>");
        for (Activity activity : Activity.values()) {
            String bar = ClusterPicture.bar(swatch, swatch.from(), swatch.to(), activity, 0, "");
            legend.append(item.formatted(bar, ClusterPicture.name(activity)));
        }
        String band = swatch.bar("LOSS", swatch.from(), swatch.to(), 0, ClusterPicture.ROW, "");
        return legend + item.formatted(band, tr("quorum lost, or out of service")) + "</ul>";
    }

    /// For text, and for an attribute in single quotes.
    public static String escaped(String text) {
        return text.replace("&", "&amp;").replace("<", "&lt;").replace("'", "&#39;");
    }
}
