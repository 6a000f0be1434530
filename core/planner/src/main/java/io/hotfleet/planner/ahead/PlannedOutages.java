package io.hotfleet.planner.ahead;

import io.hotfleet.domain.application.ApplicationOutage;
import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.diagnostic.DiagnosticCode;
import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.planner.cluster.Outage;
import io.hotfleet.planner.decision.WindowCache;
import io.hotfleet.planner.machine.Mark;
import io.hotfleet.planner.memory.InMemoryLiveFleet;
import io.hotfleet.planner.outage.ApplicationLayout;
import io.hotfleet.planner.outage.ApplicationOutages;
import io.hotfleet.planner.outage.Recovery;
import io.hotfleet.planner.outage.ServerHistory;
import io.hotfleet.planner.outage.UnmetNeed;
import io.hotfleet.planner.topology.Topology;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/// What the restarts of a plan do to applications, and to the servers that need the restarting ones.
final class PlannedOutages {

    private final InMemoryLiveFleet fleet;
    private final Topology topology;
    private final long until;
    private final ApplicationOutages counted;
    private final WindowCache windows = new WindowCache();

    /// @param fleet after the run
    /// @param until the minute before which everything is decided
    PlannedOutages(InMemoryLiveFleet fleet, PlannedWork work, long start, long until) {
        this.fleet = fleet;
        this.topology = fleet.model().topology();
        this.until = until;
        ApplicationLayout layout = ApplicationLayout.of(topology);
        ServerHistory history = layout.servers().isEmpty() ? new ServerHistory() : history(work, topology);
        long end = work.done().stream().mapToLong(PlannedWork.Done::end).reduce(until, Math::max);
        this.counted = new ApplicationOutages(layout, history, this::recovery, start, end);
    }

    private static ServerHistory history(PlannedWork work, Topology topology) {
        ServerHistory history = new ServerHistory();
        for (PlannedWork.Done done : work.done()) {
            if (done.command().restart()) {
                String name = topology.machine(done.command().machine()).name();
                history.addWithConsequences(Outage.ofMachine(name, done.change(), done.end(), true), topology);
            }
        }
        work.reconnections().forEach(ran -> history.addReconnection(ran.server(), ran.minute()));
        return history;
    }

    List<ApplicationOutage> outages() {
        return counted.outages();
    }

    List<Diagnostic> warnings() {
        List<Diagnostic> found = new ArrayList<>();
        found.addAll(byCause(DiagnosticCode.PLAN_NOT_RECONNECTED, this::isLeftInterrupted));
        found.addAll(byCause(DiagnosticCode.PLAN_INTERRUPTED_OUTSIDE_WINDOW, this::isOutsideWindow));
        return found;
    }

    private List<Diagnostic> byCause(DiagnosticCode code, Predicate<UnmetNeed> which) {
        Map<String, Set<String>> servers = new TreeMap<>();
        for (UnmetNeed interruption : counted.interruptions()) {
            if (which.test(interruption)) {
                interruption.causes().forEach(cause -> servers.computeIfAbsent(cause, absent -> new TreeSet<>())
                        .add(interruption.server()));
            }
        }
        return servers.entrySet().stream()
                .map(cause -> Diagnostic.of(code, cause.getKey()).about(cause.getValue()))
                .toList();
    }

    /// The plan does not know the rest of a night in which it ends.
    private boolean isLeftInterrupted(UnmetNeed interruption) {
        return !interruption.isRenewedThatNight() && interruption.to() + UnmetNeed.NIGHT_MINUTES <= until;
    }

    private boolean isOutsideWindow(UnmetNeed interruption) {
        MaintenanceWindow window = topology.window(topology.unitNumberOf(number(interruption.server())));
        if (window == null) {
            return false;
        }
        MaintenanceWindow.Span open = windows.at(window, interruption.from());
        return open.start() > interruption.from() || open.end() < interruption.to();
    }

    private Recovery recovery(String server) {
        boolean hasScript = fleet.node(number(server)).marks().first(Mark.ReconnectScript.class) != null;
        return hasScript ? Recovery.WITH_SCRIPT : Recovery.BY_ITSELF;
    }

    private int number(String server) {
        return topology.find(server).orElseThrow().number();
    }
}
