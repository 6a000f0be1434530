package io.hotfleet.planner.outage;

import io.hotfleet.domain.application.ApplicationOutage;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.cluster.FleetOutages;
import io.hotfleet.planner.cluster.Outage;
import io.hotfleet.planner.outage.ApplicationLayout.Part;
import io.hotfleet.planner.outage.ApplicationLayout.Server;
import io.hotfleet.planner.topology.Topology;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;

/// Turns the downtimes of servers into the outages of applications.
///
/// - A server is out of service while it is down, and from an [UnmetNeed] until its [Recovery].
/// - A group is out of service while too few of its members are in service, and a cluster also without its quorum.
/// - A server is interrupted while a server, cluster or group that it needs is out of service.
/// - An application has an outage while one of its single servers, clusters or groups is out of service.
///
/// A restart or reconnect script ends an interruption only if everything that the server needs is in service by then.
public final class ApplicationOutages {

    private final ApplicationLayout layout;
    private final ServerHistory history;
    private final Function<String, Recovery> recovery;
    private final Map<String, Server> servers = new HashMap<>();
    private final Map<String, List<Gap>> gapsByServer = new HashMap<>();
    private final Map<Integer, List<Gap>> gapsByPart = new HashMap<>();
    private final Map<String, List<UnmetNeed>> interruptionsByServer = new HashMap<>();
    private final long start;
    private final long end;

    /// @param recovery by the name of a server
    /// @param start with `end`, the minutes to which the outages are cut
    public ApplicationOutages(
            ApplicationLayout layout,
            ServerHistory history,
            Function<String, Recovery> recovery,
            long start,
            long end) {
        this.layout = layout;
        this.history = history;
        this.recovery = recovery;
        this.start = start;
        this.end = end;
        layout.servers().forEach(server -> servers.put(server.name(), server));
    }

    /// For a fleet of which only the machines' own downtimes are known. Its applications are taken to reconnect by
    /// themselves.
    public static ApplicationOutages of(Topology topology, List<Outage> downtimes, long start, long end) {
        ServerHistory history = new ServerHistory();
        downtimes.forEach(downtime -> history.addWithConsequences(downtime, topology));
        return new ApplicationOutages(
                ApplicationLayout.of(topology), history, server -> Recovery.BY_ITSELF, start, end);
    }

    /// In order of time.
    public List<ApplicationOutage> outages() {
        Map<String, List<Server>> byApplication = layout.servers().stream()
                .filter(server -> server.application() != null)
                .collect(Collectors.groupingBy(server -> Objects.requireNonNull(server.application())));
        List<ApplicationOutage> outages = new ArrayList<>();
        byApplication.forEach((application, members) -> outages.addAll(outagesOf(application, members)));
        outages.sort(Comparator.comparing(ApplicationOutage::from).thenComparing(ApplicationOutage::application));
        return outages;
    }

    /// Also those of servers without an application, by server and then in order of time.
    public List<UnmetNeed> interruptions() {
        return layout.servers().stream()
                .flatMap(server -> interruptionsOf(server.name()).stream())
                .toList();
    }

    private List<ApplicationOutage> outagesOf(String application, List<Server> members) {
        List<Gap> gaps = Gap.joined(members.stream()
                .flatMap(server -> server.memberOf().stream())
                .distinct()
                .flatMap(part -> gapsOfPart(part).stream())
                .filter(gap -> gap.overlaps(start, end))
                .toList());
        NavigableMap<Long, Gap> byEnd = new TreeMap<>();
        gaps.forEach(gap -> byEnd.put(gap.to(), gap));
        Map<Long, Set<String>> interruptedByStart = new HashMap<>();
        for (Server server : members) {
            for (UnmetNeed interruption : interruptionsOf(server.name())) {
                for (Gap gap : byEnd.tailMap(interruption.from(), false).values()) {
                    if (gap.from() >= interruption.to()) {
                        break;
                    }
                    interruptedByStart
                            .computeIfAbsent(gap.from(), absent -> new TreeSet<>())
                            .add(server.name());
                }
            }
        }
        return gaps.stream()
                .map(gap -> new ApplicationOutage(
                        application,
                        Minutes.instant(Math.max(start, gap.from())),
                        Minutes.instant(Math.min(end, gap.to())),
                        List.copyOf(gap.causes()),
                        List.copyOf(interruptedByStart.getOrDefault(gap.from(), Set.of()))))
                .toList();
    }

    private List<UnmetNeed> interruptionsOf(String server) {
        gapsOfServer(server);
        return interruptionsByServer.getOrDefault(server, List.of());
    }

    private List<Gap> gapsOfPart(int position) {
        List<Gap> known = gapsByPart.get(position);
        if (known != null) {
            return known;
        }
        Part part = layout.parts().get(position);
        List<List<Gap>> members =
                part.members().stream().map(this::gapsOfServer).toList();
        List<Gap> gaps = members.size() == 1 ? members.getFirst() : tooFewInService(members, part.needed());
        if (part.cluster() != null) {
            List<Gap> withLosses = new ArrayList<>(gaps);
            withLosses.addAll(history.losses(part.cluster()));
            gaps = Gap.joined(withLosses);
        }
        gapsByPart.put(position, gaps);
        return gaps;
    }

    private List<Gap> tooFewInService(List<List<Gap>> members, int needed) {
        List<List<Outage>> outages =
                members.stream().map(ApplicationOutages::asOutages).toList();
        List<Gap> gaps = new ArrayList<>();
        for (Outage time : FleetOutages.tooFewUp("", outages, needed, start, end)) {
            Set<String> causes = members.stream()
                    .flatMap(List::stream)
                    .filter(gap -> gap.overlaps(time.from(), time.to()))
                    .flatMap(gap -> gap.causes().stream())
                    .collect(Collectors.toCollection(TreeSet::new));
            gaps.add(new Gap(time.from(), time.to(), causes));
        }
        return gaps;
    }

    private static List<Outage> asOutages(List<Gap> gaps) {
        return gaps.stream()
                .map(gap -> Outage.ofMachine("", gap.from(), gap.to(), true))
                .toList();
    }

    private List<Gap> gapsOfServer(String name) {
        List<Gap> known = gapsByServer.get(name);
        if (known != null) {
            return known;
        }
        List<Gap> down = Gap.joined(history.downtimes(name));
        // A group can gain a member that needs it. Such a cycle ends at this entry.
        gapsByServer.put(name, down);
        Server server = servers.get(name);
        if (server == null || server.needs().isEmpty()) {
            return down;
        }
        List<Gap> lacking = Gap.joined(server.needs().stream()
                .flatMap(part -> gapsOfPart(part).stream())
                .toList());
        NavigableSet<Long> renewals = renewals(name, lacking);
        List<UnmetNeed> interruptions = new ArrayList<>();
        List<Gap> gaps = new ArrayList<>(down);
        for (Gap gap : lacking) {
            boolean startsAfterwards = down.stream()
                    .anyMatch(own -> own.covers(gap) && history.starts(name).contains(own.to()));
            if (!startsAfterwards) {
                long renewed = Objects.requireNonNullElse(renewals.ceiling(gap.to()), Minutes.NEVER);
                UnmetNeed interruption = new UnmetNeed(name, gap.causes(), gap.from(), gap.to(), renewed);
                interruptions.add(interruption);
                gaps.add(gap.until(recovery.apply(name).minuteAfter(interruption)));
            }
        }
        interruptionsByServer.put(name, interruptions);
        List<Gap> joined = Gap.joined(gaps);
        gapsByServer.put(name, joined);
        return joined;
    }

    /// The minutes in which the server has started or run its script, and found everything that it needs.
    private NavigableSet<Long> renewals(String server, List<Gap> lacking) {
        NavigableSet<Long> minutes = new TreeSet<>(history.reconnections(server));
        minutes.addAll(history.starts(server));
        lacking.forEach(
                gap -> minutes.subSet(gap.from(), false, gap.to(), false).clear());
        return minutes;
    }
}
