package io.hotfleet.rehearsal.scenario;

import io.hotfleet.domain.cluster.ClusterLoss;
import io.hotfleet.domain.cluster.MachineGroup;
import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.diagnostic.DiagnosticCode;
import io.hotfleet.domain.fleet.FreezeCalendar;
import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.domain.fleet.ScenarioFigure;
import io.hotfleet.domain.message.CommonText;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.ScenarioText;
import io.hotfleet.domain.simulation.Downtime;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.inventory.Cluster;
import io.hotfleet.node.workflow.NodeState;
import io.hotfleet.planner.cluster.FleetOutages;
import io.hotfleet.planner.cluster.Outage;
import io.hotfleet.planner.cluster.OutageFigures;
import io.hotfleet.rehearsal.scenario.ScenarioTerms.Member;
import io.hotfleet.report.scenario.ClusterTimeline;
import io.hotfleet.report.scenario.ScenarioVerdict.Finding;
import io.hotfleet.report.wording.Language;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Computes the figures of a scenario that has ended, and compares them with its limits.
///
/// Each figure is the sum of its incidents. A failure names the incident with which that sum passed the limit.
public final class ScenarioJudge {
    private static final int NAMES_SHOWN_MAX = 5;
    private static final int OUTAGE_NOTES_MAX = 100;

    private final ScenarioTerms terms;
    private final Map<String, MachineLog> logs;
    private final FleetOutages.Result outages;

    /// @param weight what it adds to its figure
    private record Incident(Instant at, List<String> machines, long weight, Message message) {}

    /// @param figures by their keys, in the order of [ScenarioFigure]
    public record Judgement(
            Map<String, Long> figures, List<Finding> failures, List<Finding> notes, List<ClusterTimeline> clusters) {}

    private ScenarioJudge(ScenarioTerms terms, Map<String, MachineLog> logs, FleetOutages.Result outages) {
        this.terms = terms;
        this.logs = logs;
        this.outages = outages;
    }

    /// @param logs of every machine, by its name
    /// @param witnessFailures those that events caused
    public static Judgement judge(ScenarioTerms terms, Map<String, MachineLog> logs, List<Outage> witnessFailures) {
        List<Outage> all = new ArrayList<>(witnessFailures);
        logs.forEach((machine, log) -> log.downtimes()
                .forEach(down -> all.add(Outage.ofMachine(
                        machine,
                        minute(down.fromSeconds()),
                        minute(down.toSeconds()),
                        down.reason().isOrderly()))));
        FleetOutages.Result outages = FleetOutages.count(terms.layouts(), terms.groups(), all, Minutes.of(terms.end()));
        return new ScenarioJudge(terms, logs, outages).judgement();
    }

    /// Outages are counted in whole minutes, rounded up as in the reports of simulated nodes.
    public static long minute(long seconds) {
        return seconds == NodeState.NEVER ? Minutes.NEVER : Minutes.notBefore(Instant.ofEpochSecond(seconds));
    }

    /// The first few names of a long list.
    public static Message names(List<String> machines) {
        int shown = Math.min(machines.size(), NAMES_SHOWN_MAX);
        String first = String.join(", ", machines.subList(0, shown));
        return shown == machines.size()
                ? Message.verbatim(first)
                : CommonText.SPACED.of(first, CommonText.AND_MORE.of(machines.size() - shown));
    }

    private Judgement judgement() {
        Map<String, Long> figures = new LinkedHashMap<>();
        List<Finding> failures = new ArrayList<>();
        Set<Incident> named = new HashSet<>();
        for (ScenarioFigure figure : ScenarioFigure.values()) {
            List<Incident> incidents =
                    incidents(figure).sorted(Comparator.comparing(Incident::at)).toList();
            long value = incidents.stream().mapToLong(Incident::weight).sum();
            figures.put(figure.key(), value);
            long limit = terms.expect().getOrDefault(figure, Long.MAX_VALUE);
            long sum = 0;
            for (Incident incident : incidents) {
                sum += incident.weight();
                if (sum > limit) {
                    Message text = ScenarioText.SCENARIO_EXCEEDED.of(figure.key(), value, limit, incident.message());
                    failures.add(Finding.of(figure.key(), incident.at(), incident.machines(), text));
                    named.add(incident);
                    break;
                }
            }
        }
        return new Judgement(
                figures,
                failures,
                Stream.of(unlimitedHarm().stream(), otherOutages(named), poolNotes().stream())
                        .flatMap(notes -> notes)
                        .toList(),
                terms.clusters().stream().map(this::timeline).toList());
    }

    /// `harmed` has no default limit, because even the best policy lets a faulty update reach its pilots.
    private Optional<Finding> unlimitedHarm() {
        if (terms.expect().containsKey(ScenarioFigure.HARMED)) {
            return Optional.empty();
        }
        return harmed().map(harm ->
                Finding.of(null, harm.at(), harm.machines(), ScenarioText.SCENARIO_HARM_UNLIMITED.of(harm.message())));
    }

    /// The outages that no failure names, so that a scenario without a limit for them does not hide them.
    private Stream<Finding> otherOutages(Set<Incident> named) {
        return Stream.concat(incidents(ScenarioFigure.SERVICE_DOWN_MINUTES), incidents(ScenarioFigure.GROUPS_DOWN))
                .filter(outage -> named.stream().noneMatch(one -> one.message().equals(outage.message())))
                .sorted(Comparator.comparing(Incident::at))
                .limit(OUTAGE_NOTES_MAX)
                .map(outage -> Finding.of(
                        null, outage.at(), outage.machines(), ScenarioText.SCENARIO_OUTAGE.of(outage.message())));
    }

    /// Without `storageResync`, the figures of a pool in which a node had an outage may be too low.
    private List<Finding> poolNotes() {
        if (terms.layouts().stream().anyMatch(layout -> layout.resyncMinutes() > 0)) {
            return List.of();
        }
        return terms.clusters().stream()
                .filter(Cluster::storageSpacesDirect)
                .filter(cluster -> cluster.nodes().stream()
                        .map(this::log)
                        .anyMatch(log -> log.downtimes().size() > log.ordered().size()))
                .map(cluster -> {
                    Diagnostic warning = Diagnostic.of(DiagnosticCode.STORAGE_RESYNC_NOT_ASSUMED, cluster.name());
                    Message text = CommonText.BILINGUAL.of(warning.message(), Language.DE.message(warning));
                    return Finding.of(null, null, cluster.nodes(), text);
                })
                .toList();
    }

    private Stream<Incident> incidents(ScenarioFigure figure) {
        return switch (figure) {
            case QUORUM_LOSSES -> clustersByName().flatMap(this::quorumLosses);
            case GROUPS_DOWN -> terms.groups().stream().flatMap(this::timesDown);
            case SERVICE_DOWN_MINUTES -> clustersByName().flatMap(this::minutesWithoutService);
            case RESTARTS_PER_MACHINE ->
                terms.machines().stream()
                        .map(this::restarts)
                        .max(Comparator.comparingInt(List::size))
                        .orElseThrow()
                        .stream();
            case RESTARTS_OUTSIDE_WINDOWS -> restartsOutsideWindows();
            case NOT_UPDATED -> notUpdated().stream();
            case HARMED -> harmed().stream();
        };
    }

    /// Of two losses in the same minute, a rehearsal also names that of the first cluster by name.
    private Stream<Cluster> clustersByName() {
        return terms.clusters().stream().sorted(Comparator.comparing(Cluster::name));
    }

    private Stream<Incident> quorumLosses(Cluster cluster) {
        return losses(cluster).stream()
                .filter(loss -> loss.kind() == ClusterLoss.LossKind.QUORUM)
                .map(loss -> new Incident(loss.from(), loss.down(), 1, loss.message(cluster.name())));
    }

    /// The losses of a cluster and of its pool may overlap, so each counts only the minutes that it adds.
    private Stream<Incident> minutesWithoutService(Cluster cluster) {
        List<Incident> incidents = new ArrayList<>();
        Instant counted = Instant.EPOCH;
        for (ClusterLoss loss : losses(cluster)) {
            Instant from = Collections.max(List.of(counted, loss.from()));
            counted = Collections.max(List.of(from, end(loss)));
            long minutes = Duration.between(from, counted).toMinutes();
            incidents.add(new Incident(loss.from(), loss.down(), minutes, loss.message(cluster.name())));
        }
        return incidents.stream();
    }

    private Stream<Incident> timesDown(MachineGroup group) {
        return outages.groups().getOrDefault(group.name(), List.of()).stream().map(outage -> {
            Instant at = Minutes.instant(outage.from());
            Message text = ScenarioText.SCENARIO_GROUP_DOWN.of(at, group.name(), names(group.machines()));
            return new Incident(at, group.machines(), 1, text);
        });
    }

    private List<Incident> restarts(Member machine) {
        List<Incident> restarts = new ArrayList<>();
        for (Downtime down : log(machine.name()).downtimes()) {
            if (down.reason().isRestart()) {
                Instant at = Instant.ofEpochSecond(down.fromSeconds());
                Message text = ScenarioText.SCENARIO_RESTART.of(at, machine.name(), restarts.size() + 1);
                restarts.add(new Incident(at, List.of(machine.name()), 1, text));
            }
        }
        return restarts;
    }

    private Stream<Incident> restartsOutsideWindows() {
        FreezeCalendar freezes = FreezeCalendar.of(terms.policy());
        return terms.machines().stream().flatMap(machine -> log(machine.name()).ordered().stream()
                .flatMap(restart -> outsideWindow(machine, restart, freezes).stream()));
    }

    /// A restart counts if any minute of it is outside the window, or inside a freeze.
    private Optional<Incident> outsideWindow(Member machine, Downtime restart, FreezeCalendar freezes) {
        long from = Minutes.of(Instant.ofEpochSecond(restart.fromSeconds()));
        long to = Math.min(minute(restart.toSeconds()), Minutes.of(terms.end()));
        List<String> names = List.of(machine.name());
        MaintenanceWindow window = terms.window(machine);
        if (window != null) {
            MaintenanceWindow.Span open = window.at(from);
            if (open.start() > from || open.end() < to) {
                Instant at = Minutes.instant(open.start() > from ? from : open.end());
                return Optional.of(
                        new Incident(at, names, 1, ScenarioText.SCENARIO_OUTSIDE_WINDOW.of(at, machine.name())));
            }
        }
        return freezes.during(machine.ring(), from, to).map(freeze -> {
            Instant at = Minutes.instant(Math.max(from, freeze.start()));
            String name = freeze.freeze().name();
            return new Incident(at, names, 1, ScenarioText.SCENARIO_IN_FREEZE.of(at, machine.name(), name));
        });
    }

    private Optional<Incident> notUpdated() {
        List<String> machines = terms.machines().stream()
                .filter(machine -> Collections.disjoint(
                        log(machine.name()).running(), terms.fixedBy().getOrDefault(machine.product(), List.of())))
                .map(Member::name)
                .toList();
        Message text = ScenarioText.SCENARIO_NOT_UPDATED.of(terms.end(), terms.lastMonth(), names(machines));
        return machines.isEmpty()
                ? Optional.empty()
                : Optional.of(new Incident(terms.end(), machines, machines.size(), text));
    }

    private Optional<Incident> harmed() {
        List<String> machines = terms.machines().stream()
                .map(Member::name)
                .filter(machine -> log(machine).harmedSince().isPresent())
                .toList();
        return machines.stream()
                .flatMap(machine -> log(machine).harmedSince().stream())
                .min(Comparator.naturalOrder())
                .map(at -> new Incident(
                        at, machines, machines.size(), ScenarioText.SCENARIO_HARMED.of(at, names(machines))));
    }

    private ClusterTimeline timeline(Cluster cluster) {
        List<Outage> witnessDown = FleetOutages.allDown(
                cluster.name(),
                List.of(outages.witnesses().getOrDefault(cluster.name(), List.of())),
                Minutes.of(terms.start()),
                Minutes.of(terms.end()));
        return new ClusterTimeline(
                cluster.name(),
                Objects.requireNonNullElse(cluster.witness(), "none"),
                cluster.nodes().stream()
                        .map(node -> new ClusterTimeline.Lane(node, log(node).periods()))
                        .toList(),
                witnessDown.stream()
                        .map(outage -> new ClusterTimeline.Period(
                                ClusterTimeline.Activity.DOWN,
                                Minutes.instant(outage.from()),
                                Minutes.instant(outage.to()),
                                null))
                        .toList(),
                losses(cluster).stream()
                        .map(loss -> new ClusterTimeline.Loss(
                                loss.from(),
                                end(loss),
                                loss.kind() == ClusterLoss.LossKind.QUORUM,
                                loss.down(),
                                loss.witnessDown()))
                        .toList());
    }

    private List<ClusterLoss> losses(Cluster cluster) {
        OutageFigures figures = Objects.requireNonNull(outages.clusters().get(cluster.name()));
        return figures.losses();
    }

    private Instant end(ClusterLoss loss) {
        return loss.to() == null || loss.to().isAfter(terms.end()) ? terms.end() : loss.to();
    }

    private MachineLog log(String machine) {
        return Objects.requireNonNull(logs.get(machine), machine);
    }
}
