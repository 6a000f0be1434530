package io.hotfleet.rehearsal.scenario;

import io.hotfleet.domain.Assumptions;
import io.hotfleet.domain.eligibility.Fact;
import io.hotfleet.domain.eligibility.Facts;
import io.hotfleet.domain.simulation.Downtime;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.inventory.FactChanges;
import io.hotfleet.node.workflow.Fault;
import io.hotfleet.planner.simulation.AgentClusterCheck;
import io.hotfleet.planner.simulation.Hosting;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// What happens to the machines of a scenario until its end. node-simulator stores it as JSON.
///
/// @param until a whole minute
/// @param restartingSoftly the nodes whose restarts for updates take `softRestart`
/// @param followsAgent whether every restart takes as long as it does in memory
/// @param reconnectScripts the machines that have one
public record ScenarioScript(
        Instant until,
        List<Event> events,
        List<AgentClusterCheck.Peers> peers,
        List<Hosting> hosts,
        Set<String> restartingSoftly,
        Assumptions.@Nullable Span softRestart,
        boolean followsAgent,
        Set<String> reconnectScripts) {

    /// The scripts that 0.8.0 and earlier have stored lack `reconnectScripts`.
    public ScenarioScript {
        reconnectScripts = Objects.requireNonNullElse(reconnectScripts, Set.of());
    }
    /// @param number the event's position in the script
    /// @param toSeconds [Downtime#LASTING] if it has no end
    public record Occurrence(int number, Event event, long fromSeconds, long toSeconds) {
        public boolean covers(long seconds) {
            return fromSeconds <= seconds && seconds < toSeconds;
        }
    }

    /// The events whose time is known, in order of time.
    ///
    /// @param restarts when each machine began its first restart, as far as it has
    /// @param installations the same for its first installation
    public List<Occurrence> occurrences(
            long startSeconds, Map<String, Long> restarts, Map<String, Long> installations) {
        List<Occurrence> known = new ArrayList<>();
        for (int i = 0; i < events.size(); i++) {
            Event event = events.get(i);
            Optional<Long> trigger = Optional.ofNullable(event.whenRestarting())
                    .map(restarts::get)
                    .or(() -> Optional.ofNullable(event.whenInstalling()).map(installations::get));
            long from = event.at() == null
                    ? trigger.map(began -> Minutes.seconds(Minutes.notBefore(began) + 1))
                            .orElse(Downtime.LASTING)
                    : Math.max(event.at().getEpochSecond(), startSeconds);
            if (from < Downtime.LASTING && from < event.endSeconds(from)) {
                known.add(new Occurrence(i, event, from, event.endSeconds(from)));
            }
        }
        known.sort(Comparator.comparingLong(Occurrence::fromSeconds));
        return known;
    }

    /// Whether an event waits for the machine.
    public boolean awaits(String machine) {
        return events.stream()
                .anyMatch(event -> machine.equals(event.whenRestarting()) || machine.equals(event.whenInstalling()));
    }

    /// The names are stored.
    public enum Kind {
        OFFLINE,
        SHUTDOWN,
        RESTART,
        FAULT,
        HEAL,
        /// The machines are the nodes of the witness's cluster.
        WITNESS_OFFLINE,
        FACTS,
        /// Somebody installs an update without a command.
        INSTALL,
        /// The machine is no longer entitled to hotpatch.
        LICENCE_ENDS
    }

    /// @param at null for an event that waits for a restart or an installation
    /// @param whenRestarting the machine a minute into whose first restart it happens
    /// @param to when an outage or a lasting fault ends; null if it never does
    /// @param minutes its length, in place of `to`; 0 if it has none
    /// @param value of the fault
    /// @param facts of FACTS, as licensing-service takes them. INSTALL has the fact `kb`
    public record Event(
            @Nullable Instant at,
            @Nullable String whenRestarting,
            @Nullable String whenInstalling,
            @Nullable Instant to,
            long minutes,
            List<String> machines,
            Kind kind,
            @Nullable Fault fault,
            int value,
            Map<String, Object> facts) {
        private long endSeconds(long fromSeconds) {
            if (minutes > 0) {
                return fromSeconds + Minutes.seconds(minutes);
            }
            return to == null ? Downtime.LASTING : to.getEpochSecond();
        }

        /// The facts that licensing-service gets at once. The node reports its VBS itself, when a restart changes it.
        public FactChanges declaredFacts() {
            Map<Fact, String> values = new HashMap<>(FactChanges.fromJson(facts).values());
            values.computeIfPresent(Fact.VBS, (fact, value) -> Facts.UNKNOWN.equals(value) ? value : null);
            return new FactChanges(values);
        }

        public String installedKb() {
            return String.valueOf(facts.get(Fact.KB.json()));
        }
    }
}
