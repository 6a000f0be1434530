package io.hotfleet.report.scenario;

import static io.hotfleet.report.scenario.TimelineSections.escaped;
import static io.hotfleet.report.wording.Language.tr;

import io.hotfleet.domain.message.TimeText;
import io.hotfleet.report.scenario.ClusterTimeline.Activity;
import io.hotfleet.report.scenario.ClusterTimeline.Lane;
import io.hotfleet.report.scenario.ClusterTimeline.Loss;
import io.hotfleet.report.scenario.ClusterTimeline.Period;
import io.hotfleet.report.scenario.TimelineEpisode.Severity;
import io.hotfleet.report.wording.Language;
import io.hotfleet.report.wording.Words;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;

/// One cluster as HTML: a strip of the whole scenario, and below it each episode enlarged, with a row for each node.
/// Activities differ in height as well as in colour, and each picture is repeated in words.
final class ClusterPicture {

    /// In pixels, as in `timeline.css`.
    static final int ROW = 24;

    private static final int LABELS_HEIGHT = 20;
    private static final int NAMES_MAX = 5;

    private final ClusterTimeline cluster;
    private final TimeAxis whole;
    private final ZoneId zone;
    private final List<TimelineEpisode> episodes;

    ClusterPicture(ClusterTimeline cluster, TimeAxis whole) {
        this.cluster = cluster;
        this.whole = whole;
        this.zone = whole.zone();
        this.episodes = TimelineEpisode.of(cluster);
    }

    /// @param episodesMax how many are enlarged, the worst first
    String html(int episodesMax, boolean open, String subtitle) {
        String enlarged = episodes.stream()
                .sorted(Comparator.comparing(TimelineEpisode::severity))
                .limit(episodesMax)
                .sorted(Comparator.comparing(TimelineEpisode::first))
                .map(this::figure)
                .collect(Collectors.joining("\n"));
        String note = episodes.isEmpty() ? tr("No node installed an update, restarted or failed.") : "";
        if (episodes.size() > episodesMax) {
            note = tr(
                    "The %s most serious of %s stretches of activity are enlarged. The verdict's JSON has all of them.",
                    episodesMax, episodes.size());
        }
        return """
                <details class='cluster-time'%s><summary><b>%s</b> <span>%s</span> %s%s</summary>
                <div class='episodes'>%s</div>%s</details>
                """.formatted(
                        open ? " open" : "",
                        escaped(cluster.cluster()),
                        escaped(subtitle),
                        outcome(),
                        strip(),
                        enlarged,
                        note.isEmpty() ? "" : "<p class='note'>" + note + "</p>");
    }

    String members() {
        int nodes = cluster.nodes().size();
        return hasWitness() ? tr("Nodes: %s. Witness: %s.", nodes, witness()) : tr("Nodes: %s. No witness.", nodes);
    }

    private boolean hasWitness() {
        return !cluster.witness().equals("none");
    }

    private String witness() {
        return switch (cluster.witness()) {
            case "disk" -> tr("disk");
            case "file-share" -> tr("file share");
            case "cloud" -> tr("cloud");
            default -> cluster.witness();
        };
    }

    private String outcome() {
        if (cluster.losses().isEmpty()) {
            return "<span>" + tr("It served throughout.") + "</span>";
        }
        // The losses of the quorum, the pool and availability groups can overlap.
        Duration down = Duration.ZERO;
        Instant counted = Instant.EPOCH;
        for (Loss loss : cluster.losses()) {
            Instant from = Collections.max(List.of(counted, loss.from()));
            counted = Collections.max(List.of(from, loss.to()));
            down = down.plus(Duration.between(from, counted));
        }
        return "<strong>" + tr("Out of service: %s.", TimeText.of(down, Language.locale())) + "</strong>";
    }

    /// Long outages have their true length. Periods that would be drawn alike are drawn once.
    private String strip() {
        List<String> bars = new ArrayList<>();
        for (Activity activity : Activity.values()) {
            lanes().stream()
                    .flatMap(lane -> lane.periods().stream())
                    .filter(period -> period.activity() == activity)
                    .map(period -> bar(whole, whole.coarse(period.from()), whole.coarse(period.to()), activity, 0, ""))
                    .distinct()
                    .forEach(bars::add);
        }
        cluster.losses()
                .forEach(loss ->
                        bars.add(whole.bar("LOSS", whole.coarse(loss.from()), whole.coarse(loss.to()), 0, ROW, "")));
        return "<svg aria-hidden='true' height='%s'><rect class='lane' width='100%%' height='%s'/>%s%s</svg>"
                .formatted(ROW + LABELS_HEIGHT, ROW, whole.grid(ROW), String.join("", bars));
    }

    private List<Lane> lanes() {
        List<Lane> lanes = new ArrayList<>(cluster.nodes());
        if (hasWitness()) {
            lanes.add(new Lane(tr("Witness"), cluster.witnessDown()));
        }
        return lanes;
    }

    private String figure(TimelineEpisode episode) {
        TimeAxis axis = TimeAxis.around(episode.first(), episode.last(), zone);
        List<Lane> lanes = lanes();
        int bottom = lanes.size() * ROW;
        StringBuilder names = new StringBuilder();
        StringBuilder svg = new StringBuilder();
        StringBuilder losses = new StringBuilder();
        StringBuilder words = new StringBuilder();
        for (int row = 0; row < lanes.size(); row += 2) {
            svg.append("<rect class='lane' y='%s' width='100%%' height='%s'/>".formatted(row * ROW, ROW));
        }
        svg.append(axis.grid(bottom));
        for (Loss loss : cluster.losses()) {
            if (episode.shows(loss.from(), loss.to())) {
                svg.append(axis.bar("LOSS", loss.from(), loss.to(), 0, bottom, sentence(loss)));
                losses.append("<p class='loss'>").append(sentence(loss)).append("</p>");
            }
        }
        for (int row = 0; row < lanes.size(); row++) {
            Lane lane = lanes.get(row);
            names.append("<span title='%1$s'>%1$s</span>".formatted(escaped(lane.machine())));
            for (Period period : lane.periods()) {
                if (episode.shows(period.from(), period.to())) {
                    String sentence = sentence(lane, period);
                    svg.append(bar(axis, period.from(), period.to(), period.activity(), row, sentence));
                    words.append("<li>").append(sentence).append("</li>");
                }
            }
        }
        return """
                <figure%s><figcaption>%s <span>%s</span></figcaption>
                <div class='lanes' aria-hidden='true'><div>%s</div><svg height='%s'>%s</svg></div>
                %s<details><summary>%s</summary><ul>%s</ul></details></figure>""".formatted(
                        episode.severity() == Severity.LOSS ? " class='lost'" : "",
                        TimeText.withWeekday(episode.first(), Language.locale(), zone),
                        escaped(updates(episode)),
                        names,
                        bottom + LABELS_HEIGHT,
                        svg,
                        losses,
                        tr("Exact times"),
                        words);
    }

    private String updates(TimelineEpisode episode) {
        return cluster.nodes().stream()
                .flatMap(lane -> lane.periods().stream())
                .filter(period -> episode.shows(period.from(), period.to()))
                .map(Period::kb)
                .filter(Objects::nonNull)
                .distinct()
                .collect(Collectors.joining(", "));
    }

    static String bar(TimeAxis axis, Instant from, Instant to, Activity activity, int row, String title) {
        int height =
                switch (activity) {
                    case DRAINING -> 2;
                    case INSTALLING -> 6;
                    case RESTARTING -> 12;
                    case DOWN -> 18;
                };
        return axis.bar(activity.name(), from, to, row * ROW + (ROW - height) / 2, height, title);
    }

    static String name(Activity activity) {
        return switch (activity) {
            case DRAINING -> tr("draining");
            case INSTALLING -> tr("installing");
            case RESTARTING -> tr("restarting or shut down");
            case DOWN -> tr("down after a failure");
        };
    }

    private String sentence(Lane lane, Period period) {
        String update = period.kb() == null ? "" : " (" + period.kb() + ")";
        return escaped("%s: %s%s, %s"
                .formatted(lane.machine(), name(period.activity()), update, when(period.from(), period.to())));
    }

    private String sentence(Loss loss) {
        String when = when(loss.from(), loss.to());
        List<String> absent = new ArrayList<>(loss.machines());
        if (loss.witnessDown()) {
            absent.addFirst(tr("Witness"));
        }
        String names = Words.names(absent, NAMES_MAX);
        if (loss.group() != null) {
            return escaped(tr("Group %s down %s. Unavailable: %s.", loss.group(), when, names));
        }
        return escaped(
                loss.quorum()
                        ? tr("Quorum lost %s. Unavailable: %s.", when, names)
                        : tr("Storage pool offline %s. Unavailable: %s.", when, names));
    }

    private String when(Instant from, Instant to) {
        return tr(
                "on %s, for %s",
                TimeText.withSeconds(from, Language.locale(), zone),
                TimeText.of(Duration.between(from, to), Language.locale()));
    }
}
