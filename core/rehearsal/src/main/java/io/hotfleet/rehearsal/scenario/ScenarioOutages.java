package io.hotfleet.rehearsal.scenario;

import io.hotfleet.domain.cluster.ClusterLoss;
import io.hotfleet.domain.cluster.MachineGroup;
import io.hotfleet.domain.fleet.ScenarioFigure;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.OutageText;
import io.hotfleet.domain.message.ScenarioText;
import io.hotfleet.domain.simulation.Downtime;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.inventory.Cluster;
import io.hotfleet.planner.cluster.FleetOutages;
import io.hotfleet.planner.cluster.Outage;
import io.hotfleet.planner.cluster.Quorum;
import io.hotfleet.planner.simulation.FleetDowntimes;
import io.hotfleet.planner.simulation.Hosting;
import io.hotfleet.report.scenario.ClusterTimeline;
import io.hotfleet.report.scenario.ClusterTimeline.Loss;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The times in which the clusters and groups of a scenario did not serve, each with its cause.
public final class ScenarioOutages {
    private static final Duration FAILOVER_MAX = Duration.ofMinutes(30);

    private final ScenarioTerms terms;
    private final Map<String, MachineLog> logs;
    private final FleetDowntimes downtimes;
    private final FleetOutages.Result counted;
    private final Map<String, Cluster> clusterOf = new HashMap<>();
    private final Set<String> groupMembers = new HashSet<>();
    private final List<ServiceOutage> all = new ArrayList<>();

    /// @param subject the name of the cluster or group
    /// @param cluster whose minutes it adds to; null for a group that is no availability group
    public record ServiceOutage(String subject, @Nullable String cluster, Loss loss, Message message) {
        public boolean isOfGroup() {
            return loss.group() != null;
        }

        boolean countsFor(ScenarioFigure figure) {
            return switch (figure) {
                case QUORUM_LOSSES -> loss.quorum();
                case GROUPS_DOWN -> isOfGroup();
                case SERVICE_DOWN_MINUTES -> cluster != null;
                default -> false;
            };
        }
    }

    private record HostStop(Hosting hosting, Downtime time) {}

    /// @param logs of every machine, by its name
    /// @param witnessFailures those that events caused
    ScenarioOutages(ScenarioTerms terms, Map<String, MachineLog> logs, List<Outage> witnessFailures) {
        this.terms = terms;
        this.logs = logs;
        terms.clusters().forEach(cluster -> cluster.nodes().forEach(node -> clusterOf.put(node, cluster)));
        terms.groups().forEach(group -> groupMembers.addAll(group.machines()));
        Map<String, List<Outage>> byCluster = witnessFailures.stream().collect(Collectors.groupingBy(Outage::name));
        this.downtimes = new FleetDowntimes(
                terms.hosts(),
                this::downtimesOf,
                machine -> log(machine).drains(),
                node -> byCluster.getOrDefault(
                        Objects.requireNonNull(clusterOf.get(node)).name(), List.of()));
        this.counted = downtimes.count(terms.layouts(), terms.groups(), Minutes.of(terms.end()));
        counted.clusters()
                .forEach((cluster, figures) -> figures.losses().forEach(loss -> all.add(ofCluster(cluster, loss))));
        terms.groups().forEach(group -> counted.groups()
                .getOrDefault(group.name(), List.of())
                .forEach(time -> all.add(ofGroup(group, time))));
        all.sort(Comparator.comparing(outage -> outage.loss().from()));
    }

    /// In order of time.
    public List<ServiceOutage> all() {
        return all;
    }

    public ClusterTimeline timeline(Cluster cluster) {
        List<Outage> witnessDown = FleetOutages.joined(
                counted.witnesses().getOrDefault(cluster.name(), List.of()),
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
                                isHostRestart(cluster, outage)
                                        ? ClusterTimeline.Activity.RESTARTING
                                        : ClusterTimeline.Activity.DOWN,
                                Minutes.instant(outage.from()),
                                Minutes.instant(outage.to()),
                                null))
                        .toList(),
                all.stream()
                        .filter(outage -> cluster.name().equals(outage.cluster()))
                        .map(ServiceOutage::loss)
                        .toList());
    }

    /// Whether the witness was down for all that time because its server, or a host of either, had left in order.
    private boolean isHostRestart(Cluster cluster, Outage time) {
        String server = cluster.witnessHost();
        List<Downtime> stops =
                new ArrayList<>(server == null ? List.of() : log(server).downtimes());
        for (Hosting hosting : terms.hosts()) {
            boolean hasServer = server != null && hosting.guests().contains(server);
            if (hasServer || hosting.witnessed().stream().anyMatch(cluster.nodes()::containsAll)) {
                stops.addAll(downtimes.stops(hosting));
            }
        }
        List<Outage> orderly = stops.stream()
                .filter(stop -> stop.reason().isOrderly())
                .map(stop -> Outage.ofMachine(
                        "", Minutes.notBefore(stop.fromSeconds()), Minutes.notBefore(stop.toSeconds()), true))
                .toList();
        // The count can put a return into the next minute.
        return FleetOutages.joined(orderly, time.from(), time.to()).stream()
                .anyMatch(restart -> restart.from() == time.from() && restart.to() >= time.to() - 1);
    }

    /// The service of a cluster's node is its Cluster service. That of any other member of a group is unknown, so
    /// whichever an update stops counts.
    List<Downtime> downtimesOf(String machine) {
        MachineLog log = log(machine);
        return clusterOf.containsKey(machine) || log.stoppedServices().isEmpty()
                ? log.downtimes()
                : Stream.concat(log.stoppedServices().stream(), log.downtimes().stream())
                        .toList();
    }

    /// Empty if the machine was up. A stopped service counts only in a cluster or group.
    Optional<Message> whyDown(String machine, Instant at) {
        return hostStop(machine, at)
                .filter(stop -> !wentDownAlone(machine, at))
                .map(stop -> stop.hosting().clusters().isEmpty()
                        ? ScenarioText.SCENARIO_DOWN_WITH_HOST.of(
                                machine, text(stop.time().reason()).of(causeOf(stop)))
                        : ScenarioText.SCENARIO_DOWN_WITH_CLUSTER.of(
                                machine, stop.hosting().host()))
                .or(() -> ownDowntime(machine, at));
    }

    /// Such a guest may have caused its host's stop, as its witness, and does not return with that host.
    private boolean wentDownAlone(String guest, Instant at) {
        return log(guest)
                .downtimeAt(at)
                .filter(down -> down.reason() != Downtime.Reason.CLUSTER_SERVICE)
                .filter(down -> down.reason() != Downtime.Reason.OFFLINE
                        || hostStop(guest, Minutes.instant(Minutes.notBefore(down.fromSeconds())))
                                .isEmpty())
                .isPresent();
    }

    /// The guests that could migrate, but have stayed down with a failed node for longer than a failover takes.
    List<String> withoutFailover() {
        return terms.hosts().stream()
                .filter(hosting -> !hosting.refuges().isEmpty())
                .filter(hosting -> downtimes.stops(hosting).stream()
                        .anyMatch(stop -> stop.toSeconds() - stop.fromSeconds() > FAILOVER_MAX.toSeconds()))
                .flatMap(hosting -> hosting.guests().stream())
                .distinct()
                .toList();
    }

    /// The host or cluster of hosts that keeps a guest down.
    Optional<String> downWith(String machine, Instant at) {
        return hostStop(machine, at).map(this::causeOf);
    }

    private String causeOf(HostStop stop) {
        return downtimes.causeOf(stop.hosting(), stop.time());
    }

    private Optional<HostStop> hostStop(String guest, Instant at) {
        for (Hosting hosting : terms.hosts()) {
            List<Downtime> stops = hosting.guests().contains(guest) ? downtimes.stops(hosting) : List.of();
            for (Downtime stop : stops.reversed()) {
                if (stop.covers(at.getEpochSecond())) {
                    return Optional.of(new HostStop(hosting, stop));
                }
            }
        }
        return Optional.empty();
    }

    private Optional<Message> ownDowntime(String machine, Instant at) {
        return downtimesOf(machine).reversed().stream()
                .filter(down -> down.covers(at.getEpochSecond()))
                .flatMap(down -> words(machine, down.reason()).stream())
                .findFirst();
    }

    private Optional<Message> words(String machine, Downtime.Reason reason) {
        if (reason != Downtime.Reason.CLUSTER_SERVICE || clusterOf.containsKey(machine)) {
            return Optional.of(text(reason).of(machine));
        }
        return groupMembers.contains(machine)
                ? Optional.of(ScenarioText.SCENARIO_DOWN_SERVICE.of(machine))
                : Optional.empty();
    }

    Quorum votes(String cluster, Instant at) {
        return Objects.requireNonNull(counted.logs().get(cluster)).votesAt(Minutes.of(at));
    }

    /// The machine itself, and the other nodes of its cluster.
    List<String> withPeers(String machine) {
        return Stream.concat(
                        Stream.of(machine),
                        Stream.ofNullable(clusterOf.get(machine))
                                .flatMap(cluster -> Stream.concat(
                                        cluster.nodes().stream(), Stream.ofNullable(cluster.witnessHost()))))
                .distinct()
                .toList();
    }

    private ServiceOutage ofCluster(String cluster, ClusterLoss loss) {
        boolean isQuorum = loss.kind() == ClusterLoss.LossKind.QUORUM;
        List<Message> causes =
                causes(loss.down().isEmpty() ? List.of() : withPeers(loss.down().getFirst()), loss.from());
        if (isQuorum) {
            Quorum votes = votes(cluster, loss.from());
            causes.add(ScenarioText.SCENARIO_VOTES.of(votes.present(), votes.basisTotal(), votes.basisTotal() / 2 + 1));
        }
        Instant to = loss.to() == null || loss.to().isAfter(terms.end()) ? terms.end() : loss.to();
        return new ServiceOutage(
                cluster,
                cluster,
                new Loss(loss.from(), to, isQuorum, loss.down(), loss.witnessDown(), null),
                explained(loss.message(cluster), causes));
    }

    /// An availability group outside any cluster adds its own minutes.
    private ServiceOutage ofGroup(MachineGroup group, Outage time) {
        Instant from = Minutes.instant(time.from());
        Instant to = Minutes.instant(time.to());
        String owner = group.machines().stream()
                .map(clusterOf::get)
                .filter(Objects::nonNull)
                .map(Cluster::name)
                .findFirst()
                .orElse(group.name());
        int needed = group.limits().needed(group.machines().size());
        List<String> down = group.machines().stream()
                .filter(machine -> needed == 1 || whyDown(machine, from).isPresent())
                .toList();
        Message state = needed == 1
                ? ScenarioText.SCENARIO_GROUP_DOWN.of(from, group.name(), ScenarioJudge.names(down))
                : ScenarioText.SCENARIO_GROUP_TOO_SMALL.of(from, group.name(), ScenarioJudge.names(down), needed);
        Message what = OutageText.LOSS_LASTED.of(state, Duration.between(from, to));
        return new ServiceOutage(
                group.name(),
                group.kind() == MachineGroup.Kind.AVAILABILITY_GROUP ? owner : null,
                new Loss(from, to, false, down, false, group.name()),
                explained(what, causes(down, from)));
    }

    private List<Message> causes(List<String> machines, Instant at) {
        return machines.stream()
                .flatMap(machine -> whyDown(machine, at).stream())
                .limit(Quorum.NODES_MAX)
                .collect(Collectors.toCollection(ArrayList::new));
    }

    private static Message explained(Message what, List<Message> causes) {
        return causes.isEmpty() ? what : ScenarioText.SCENARIO_CAUSE.of(what, Message.joined("; ", causes));
    }

    static ScenarioText text(Downtime.Reason reason) {
        return switch (reason) {
            case UPDATE -> ScenarioText.SCENARIO_DOWN_FOR_UPDATE;
            case REQUESTED -> ScenarioText.SCENARIO_DOWN_REQUESTED;
            case STOP_ERROR -> ScenarioText.SCENARIO_DOWN_STOP_ERROR;
            case POWER_LOSS -> ScenarioText.SCENARIO_DOWN_POWER_LOSS;
            case OFFLINE -> ScenarioText.SCENARIO_DOWN_OFFLINE;
            case SHUTDOWN -> ScenarioText.SCENARIO_DOWN_SHUTDOWN;
            case BOOT_LOOP -> ScenarioText.SCENARIO_DOWN_BOOT_LOOP;
            case CLUSTER_SERVICE -> ScenarioText.SCENARIO_DOWN_CLUSTER_SERVICE;
        };
    }

    private MachineLog log(String machine) {
        return Objects.requireNonNull(logs.get(machine), machine);
    }
}
