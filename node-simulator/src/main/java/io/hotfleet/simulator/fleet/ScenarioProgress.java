package io.hotfleet.simulator.fleet;

import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.cluster.Outage;
import io.hotfleet.postgres.Statements;
import io.hotfleet.rehearsal.scenario.ScenarioScript;
import io.hotfleet.rehearsal.scenario.ScenarioScript.Occurrence;
import io.hotfleet.simulator.fleet.FleetService.Present;
import io.quarkus.runtime.annotations.RegisterForReflection;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/// How far scenarios have come: which of their events have happened, and whether they have ended. All methods block.
@NullMarked
@RegisterForReflection(targets = ScenarioScript.class, registerFullHierarchy = true)
@ApplicationScoped
public class ScenarioProgress {

    private static final String FIRSTS = """
            select node, at_seconds, true from live_first_restart where fleet = $1
            union all select node, at_seconds, false from live_first_installation where fleet = $1""";

    private static final String NOTE_REFUSALS = """
            insert into live_refusal values ($1, $2, $3, $4)
            on conflict (fleet) do update set at_seconds = $2, commands = $3, reasons = $4
            where live_refusal.at_seconds < $2""";

    private static final String REFUSALS =
            "select unnest(commands), unnest(reasons) from live_refusal where fleet = $1 and at_seconds = $2";

    private final Statements sql;

    ScenarioProgress(Statements sql) {
        this.sql = sql;
    }

    /// Whether every node has reported at the scenario's end, and the scheduler has processed that.
    public boolean hasEnded(Present present) {
        return sql.query(
                                "select from live_fleet where number = $1 and ended",
                                present.fleet().number())
                        .size()
                > 0;
    }

    public void end(Present present) {
        sql.query(
                "update live_fleet set ended = true where number = $1",
                present.fleet().number());
    }

    /// The events that have begun, in order of time.
    public List<Occurrence> occurrences(Present present) {
        return scheduled(present).stream()
                .filter(occurrence -> occurrence.fromSeconds() <= present.nowSeconds())
                .toList();
    }

    /// The same, and the events to come whose time is known.
    public List<Occurrence> scheduled(Present present) {
        Map<String, Long> restarts = new HashMap<>();
        Map<String, Long> installations = new HashMap<>();
        if (present.fleet().scriptedEvents().stream().anyMatch(event -> event.at() == null)) {
            sql.query(FIRSTS, present.fleet().number()).forEach(row -> (row.getBoolean(2) ? restarts : installations)
                    .put(row.getString(0), row.getLong(1)));
        }
        return present.fleet()
                .script()
                .map(script -> script.occurrences(present.fleet().fromSeconds(), restarts, installations))
                .orElse(List.of());
    }

    /// The times in which events make the witness of the node's cluster fail.
    public List<Outage> witnessFailures(Present present, String node) {
        return scheduled(present).stream()
                .filter(one -> one.event().kind() == ScenarioScript.Kind.WITNESS_OFFLINE
                        && one.event().machines().contains(node))
                .map(one ->
                        Outage.ofWitness("", Minutes.notBefore(one.fromSeconds()), Minutes.notBefore(one.toSeconds())))
                .toList();
    }

    /// The refusals that the first simulator has read in this step. A later one could see the effect of that one's
    /// reports, and the verdict would depend on their order.
    public Map<Long, String> firstRefusals(Present present, Map<Long, String> read) {
        long fleet = present.fleet().number();
        Map<Long, String> sorted = new TreeMap<>(read);
        sql.query(
                NOTE_REFUSALS,
                fleet,
                present.nowSeconds(),
                sorted.keySet().toArray(Long[]::new),
                sorted.values().toArray(String[]::new));
        Map<Long, String> first = new HashMap<>();
        sql.query(REFUSALS, fleet, present.nowSeconds()).forEach(row -> first.put(row.getLong(0), row.getString(1)));
        return first;
    }

    /// Starts the events that wait for this node's first restart. They may concern the nodes of other simulators.
    public void restarted(Present present, String node, long atSeconds) {
        if (present.fleet().scriptedEvents().stream().anyMatch(event -> node.equals(event.whenRestarting()))) {
            sql.query(
                    "insert into live_first_restart values ($1, $2, $3) on conflict do nothing",
                    present.fleet().number(),
                    node,
                    atSeconds);
        }
    }

    /// The same for its first installation.
    public void installing(Present present, String node, long atSeconds) {
        if (present.fleet().scriptedEvents().stream().anyMatch(event -> node.equals(event.whenInstalling()))) {
            sql.query(
                    "insert into live_first_installation values ($1, $2, $3) on conflict do nothing",
                    present.fleet().number(),
                    node,
                    atSeconds);
        }
    }
}
