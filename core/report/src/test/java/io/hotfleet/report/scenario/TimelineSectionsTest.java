package io.hotfleet.report.scenario;

import static io.hotfleet.report.scenario.ClusterTimeline.Activity.DOWN;
import static io.hotfleet.report.scenario.ClusterTimeline.Activity.INSTALLING;
import static io.hotfleet.report.scenario.ClusterTimeline.Activity.RESTARTING;
import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.report.HtmlReport;
import io.hotfleet.report.scenario.ClusterTimeline.Activity;
import io.hotfleet.report.scenario.ClusterTimeline.Lane;
import io.hotfleet.report.scenario.ClusterTimeline.Loss;
import io.hotfleet.report.scenario.ClusterTimeline.Period;
import io.hotfleet.report.wording.Language;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class TimelineSectionsTest {
    private static final Instant FROM = Instant.parse("2026-10-13T17:00:00Z");
    private static final Instant NIGHT = Instant.parse("2026-10-17T20:00:00Z");
    private static final int DAY = 1_440;

    /// sql-2 loses power while sql-1 restarts.
    static final ClusterTimeline SQL = new ClusterTimeline(
            "sql",
            "none",
            List.of(
                    new Lane("sql-1", List.of(period(INSTALLING, 0, 20), period(RESTARTING, 20, 30))),
                    new Lane("sql-2", List.of(period(DOWN, 21, 27)))),
            List.of(),
            List.of(new Loss(minute(21), minute(27), true, List.of("sql-1", "sql-2"), false, null)));

    @Test
    void minutesOfOneNightAreEnlargedWithinAYear() {
        String html = page(List.of(SQL));

        // The axis has 30 minutes and a twelfth on each side: 35 in all.
        assertThat(html)
                .contains("<rect class='RESTARTING' x='64.29%' y='6' width='28.57%' height='12'>")
                .contains("<rect class='DOWN' x='67.14%' y='27' width='17.14%' height='18'>")
                .contains("<rect class='LOSS' x='67.14%' y='0' width='17.14%' height='48'>")
                .contains("Quorum lost on 17 Oct 2026, 22:21 CEST, for 6 minutes. Unavailable: sql-1, sql-2.")
                .contains("<li>sql-1: installing (KB1), on 17 Oct 2026, 22:00 CEST, for 20 minutes</li>")
                .contains(">22:10</text>", "Out of service: 6 minutes.");
    }

    @Test
    void germanKeepsTheDecimalPointsOfTheDrawing() {
        assertThat(Language.DE.render(() -> page(List.of(SQL))))
                .contains("x='64.29%'", "Quorum verloren am 17.10.2026, 22:21 MESZ", "Kein Zeuge.");
    }

    @Test
    void aLongOutageOfTheWitnessDoesNotSqueezeTheNightWithinIt() {
        ClusterTimeline cluster =
                new ClusterTimeline("sql", "cloud", SQL.nodes(), List.of(period(DOWN, -DAY, 9 * DAY)), List.of());

        assertThat(TimelineEpisode.of(cluster))
                .extracting(TimelineEpisode::first)
                .containsExactly(minute(-DAY), NIGHT, minute(9 * DAY));
        assertThat(page(List.of(cluster)))
                .contains("<rect class='DOWN' x='0.00%' y='51' width='100.00%'", "x='64.29%'", "served throughout");
    }

    @Test
    void aYearOfManyClustersIsBoundedAndShowsALateLossFirst() {
        List<ClusterTimeline> clusters = new ArrayList<>(
                IntStream.range(0, 309).mapToObj(i -> year("c" + i, List.of())).toList());
        Instant late = minute(330 * DAY + 21);
        clusters.add(year("unlucky", List.of(new Loss(late, late.plusSeconds(60), false, List.of("n1"), true, null))));

        String html = page(clusters);

        assertThat(html.length()).isLessThan(6_000_000);
        assertThat(Pattern.compile("<details class='cluster-time'")
                        .matcher(html)
                        .results())
                .hasSize(300);
        assertThat(html.indexOf("<b>unlucky</b>")).isPositive().isLessThan(html.indexOf("<b>c0</b>"));
        assertThat(html)
                .contains("Storage pool offline on 12 Sep 2027, 22:21 CEST, for 1 minute. Unavailable: Witness, n1.")
                .contains("The 3 most serious of 12 stretches", "The console shows the other clusters: 10.");
    }

    @Test
    void namesStayText() {
        String name = "<i>'x'&";
        Lane lane = new Lane(name, List.of(new Period(INSTALLING, NIGHT, minute(1), name)));
        Loss loss = new Loss(NIGHT, minute(1), true, List.of(name), false, null);

        assertThat(page(List.of(new ClusterTimeline(name, name, List.of(lane), List.of(), List.of(loss)))))
                .contains("&lt;i>&#39;x&#39;&amp;")
                .doesNotContain("<i>", "'x'");
    }

    static ClusterTimeline year(String name, List<Loss> losses) {
        List<Lane> lanes = new ArrayList<>();
        for (int node = 0; node < 4; node++) {
            List<Period> periods = new ArrayList<>();
            for (int month = 0; month < 12; month++) {
                int start = month * 30 * DAY + node * 35;
                periods.add(period(INSTALLING, start, start + 20));
                periods.add(period(RESTARTING, start + 20, start + 30));
            }
            lanes.add(new Lane("n" + node, periods));
        }
        return new ClusterTimeline(name, "cloud", lanes, List.of(), losses);
    }

    static String page(List<ClusterTimeline> clusters) {
        Instant to = FROM.plus(Duration.ofDays(364));
        ScenarioVerdict verdict = new ScenarioVerdict(
                "f",
                1,
                true,
                true,
                FROM,
                to,
                to,
                "Europe/Berlin",
                1,
                2,
                Map.of(),
                Map.of(),
                List.of(),
                List.of(),
                clusters,
                List.of(),
                List.of(),
                List.of());
        return HtmlReport.page("f", List.of(), List.of(), List.of(), TimelineSections.of(verdict));
    }

    private static Period period(Activity activity, int fromMinute, int toMinute) {
        return new Period(activity, minute(fromMinute), minute(toMinute), activity == DOWN ? null : "KB1");
    }

    private static Instant minute(int minute) {
        return NIGHT.plus(Duration.ofMinutes(minute));
    }
}
