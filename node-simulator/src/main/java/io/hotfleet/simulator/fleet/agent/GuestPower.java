package io.hotfleet.simulator.fleet.agent;

import io.hotfleet.domain.simulation.Downtime;
import io.hotfleet.node.signal.FaultPeriod;
import io.hotfleet.node.workflow.NodeState;
import io.hotfleet.planner.simulation.FleetDowntimes;
import io.hotfleet.planner.simulation.Hosting;
import io.hotfleet.postgres.Statements;
import io.hotfleet.simulator.fleet.FleetService.Present;
import io.hotfleet.simulator.fleet.ScenarioProgress;
import io.hotfleet.simulator.fleet.SimulatedFleet;
import io.hotfleet.simulator.fleet.node.InputForm;
import io.hotfleet.simulator.fleet.node.InputLog;
import io.hotfleet.simulator.fleet.node.NodeCache;
import io.hotfleet.simulator.fleet.node.NodeRequests;
import io.hotfleet.simulator.fleet.sharding.Shard;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;

/// Switches the guests of an attached fleet off and on with their hosts. It compares the hosts' downtimes with what the
/// guests' logs already have, so a repeated turn changes nothing, and a guest that is moved off a stopped host starts
/// again. All methods block.
@NullMarked
@ApplicationScoped
class GuestPower {
    /// A verdict takes an input with any other key for a change by hand.
    private static final String KEY = "scenario event of host ";

    private static final String SWITCHED = """
            select node, count(*), max(at_seconds), sum(case when idempotency_key like '% OFFLINE' then 1 else -1 end)
            from live_input where fleet = $1 and starts_with(idempotency_key, $2) group by node""";

    private static final String ACTIVE = """
            select node from live_input where fleet = $1 and (unreported or at_seconds >= $2)
            union select node from live_link where fleet = $1 and (away or outside or due_seconds is not null)""";

    private final Statements sql;
    private final NodeCache nodes;
    private final NodeRequests requests;
    private final InputLog log;
    private final ScenarioProgress scenario;

    GuestPower(Statements sql, NodeCache nodes, NodeRequests requests, InputLog log, ScenarioProgress scenario) {
        this.sql = sql;
        this.nodes = nodes;
        this.requests = requests;
        this.log = log;
        this.scenario = scenario;
    }

    /// How often its hosts have switched a guest, and when they last did.
    private record Switched(long count, long atSeconds, boolean isOff) {
        static final Switched NEVER = new Switched(0, 0, false);
    }

    /// @param isAnyOff whether a guest waits for its host
    /// @param nextSeconds when a stop begins or ends next, as far as that is known
    record Outlook(boolean isAnyOff, long nextSeconds) {
        static final Outlook UNKNOWN = new Outlook(true, NodeState.NEVER);
    }

    /// Follows what the hosts have done from `sinceSeconds` on. That second is included, because a command that is only
    /// a restart takes its node down at the end of the last step.
    Outlook follow(Present present, Shard share, long sinceSeconds, List<Hosting> hosts) {
        Set<String> carriers = new HashSet<>();
        hosts.forEach(hosting -> carriers.addAll(hosting.carriers()));
        // Read before the downtimes, so that these include the cause of whatever another simulator has switched.
        Map<String, Switched> switched = switched(present);
        log.catchUp(present.fleet().number());
        NavigableSet<Long> times = new TreeSet<>(Set.of(NodeState.NEVER));
        boolean hasNewCause = true;
        // Each pass reaches one more level of nested guests.
        for (int pass = 0; hasNewCause && pass <= hosts.size(); pass++) {
            hasNewCause = false;
            for (Map.Entry<String, List<Downtime>> stops :
                    stopsByGuest(present, sinceSeconds, hosts, switched).entrySet()) {
                String guest = stops.getKey();
                Switched before = switched.getOrDefault(guest, Switched.NEVER);
                if (maySwitch(present, share, guest, carriers)) {
                    Switched after = catchUp(present, guest, before, stops.getValue(), sinceSeconds);
                    switched.put(guest, after);
                    hasNewCause |= !after.equals(before) && carriers.contains(guest);
                }
                times.addAll(edges(stops.getValue()));
            }
        }
        return new Outlook(
                switched.values().stream().anyMatch(Switched::isOff),
                times.tailSet(present.nowSeconds(), false).first());
    }

    /// It reads each node once.
    FleetDowntimes downtimes(Present present, List<Hosting> hosts) {
        Map<String, List<Downtime>> known = new HashMap<>();
        Map<String, List<Downtime>> drains = new HashMap<>();
        return new FleetDowntimes(
                hosts,
                node -> known.computeIfAbsent(node, _ -> absences(present, node)),
                node -> drains.computeIfAbsent(node, _ -> requests.drains(present, node)),
                node -> scenario.witnessFailures(present, node));
    }

    static NavigableSet<Long> edges(List<Downtime> stops) {
        NavigableSet<Long> edges = new TreeSet<>();
        stops.forEach(stop -> edges.addAll(List.of(stop.fromSeconds(), stop.toSeconds())));
        return edges;
    }

    /// In a scenario, the inputs of a node keep their order only if the simulators that run it add them. In a practice
    /// fleet, only the host's simulator is sure to notice its downtime.
    private static boolean maySwitch(Present present, Shard share, String guest, Set<String> carriers) {
        SimulatedFleet fleet = present.fleet();
        return fleet.find(guest).isPresent()
                && (fleet.script().isEmpty() || share.has(fleet.number(), guest) || carriers.contains(guest));
    }

    private Switched catchUp(Present present, String guest, Switched before, List<Downtime> stops, long sinceSeconds) {
        NavigableSet<Long> times = edges(stops);
        times.add(present.nowSeconds());
        times.removeIf(at -> at < Math.max(sinceSeconds, before.atSeconds()) || at > present.nowSeconds());
        Switched last = before;
        for (long at : times) {
            boolean isOff = stops.stream().anyMatch(stop -> stop.covers(at));
            if (isOff != last.isOff()) {
                InputForm.Type change = isOff ? InputForm.Type.OFFLINE : InputForm.Type.ONLINE;
                log.append(
                        new InputLog.Key(present.fleet().number(), guest),
                        at,
                        InputForm.of(change),
                        KEY + last.count() + " " + change.name(),
                        true);
                last = new Switched(last.count() + 1, at, isOff);
            }
        }
        return last;
    }

    /// A practice fleet can be large, so its hosts are read only while something happens to them or their guests.
    private Map<String, List<Downtime>> stopsByGuest(
            Present present, long sinceSeconds, List<Hosting> hosts, Map<String, Switched> switched) {
        Set<String> off = new HashSet<>(switched.keySet());
        off.removeIf(guest -> !switched.getOrDefault(guest, Switched.NEVER).isOff());
        List<Hosting> concerned = new ArrayList<>(hosts);
        if (present.fleet().script().isEmpty()) {
            Set<String> active = new HashSet<>();
            sql.query(ACTIVE, present.fleet().number(), sinceSeconds).forEach(row -> active.add(row.getString(0)));
            concerned.removeIf(hosting ->
                    Collections.disjoint(active, hosting.carriers()) && Collections.disjoint(off, hosting.guests()));
        }
        Map<String, List<Downtime>> byGuest = new TreeMap<>();
        off.forEach(guest -> byGuest.put(guest, new ArrayList<>()));
        FleetDowntimes downtimes = downtimes(present, hosts);
        for (Hosting hosting : concerned) {
            List<Downtime> stops = downtimes.stops(hosting);
            hosting.guests().forEach(guest -> byGuest.computeIfAbsent(guest, _ -> new ArrayList<>())
                    .addAll(stops));
        }
        return byGuest;
    }

    private Map<String, Switched> switched(Present present) {
        Map<String, Switched> byGuest = new HashMap<>();
        sql.query(SWITCHED, present.fleet().number(), KEY)
                .forEach(row -> byGuest.put(
                        row.getString(0), new Switched(row.getLong(1), row.getLong(2), row.getLong(3) > 0)));
        return byGuest;
    }

    /// A machine that was registered by hand has no simulated node, and never goes down.
    private List<Downtime> absences(Present present, String node) {
        return present.fleet()
                .find(node)
                .map(place -> nodes.now(present, place, FaultPeriod::absences))
                .orElse(List.of());
    }
}
