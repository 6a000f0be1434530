package io.hotfleet.scenarios.chaos;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.scenarios.chaos.SimulatedFleet.NodeState;
import io.hotfleet.scenarios.kubernetes.Workload;
import io.hotfleet.scenarios.suite.LiveFleet.Rollout;
import io.hotfleet.scenarios.suite.Outcome;
import io.hotfleet.scenarios.suite.ReplicatedDatabase;
import io.hotfleet.scenarios.suite.Suite;
import io.hotfleet.stack.Failure;
import io.hotfleet.stack.Service;
import io.hotfleet.stack.process.ProgressWait;
import io.hotfleet.stack.terminal.Messages;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;

/// Runs a month of hotpatches and cumulative updates twice on the overlay `ha`. In the second run, the Kubernetes node
/// with the primary database and one replica of each service is cut off until the others accept writes again.
@NullMarked
public final class Failover {
    public static final String NAME = "failover";

    /// Fleet seconds in a second.
    private static final int FACTOR = 120;
    private static final Duration STEP_MAX = Duration.ofMinutes(10);
    private static final Duration TURN = Duration.ofMillis(500);

    private final Suite suite;
    private final ReplicatedDatabase database;
    private final SimulatedFleet simulated;
    private final AtomicBoolean isCut = new AtomicBoolean();

    /// @param reportSeconds from the cut to the next accepted report; the other two likewise
    /// @param simulatedSeconds to the first report of a simulated node that the scenario saw after that
    /// @param loadAverage of this machine, for the minute before that report
    record Figures(
            int doneAtCut, double reportSeconds, double licenceSeconds, double simulatedSeconds, double loadAverage) {}

    public Failover(Suite suite) {
        this.suite = suite;
        this.database = new ReplicatedDatabase(suite.namespace());
        this.simulated = SimulatedFleet.ofHotpatchMonth(suite);
    }

    /// @param executables whether the images contain native executables
    public Outcome play(boolean executables) {
        suite.deployReplicated(executables);
        long begin = System.nanoTime();
        Messages.print("the undisturbed run");
        simulated.define();
        simulated.begin(FACTOR);
        Map<String, NodeState> expected = finish();

        Messages.print("the run with a failover");
        simulated.define();
        try (AcknowledgedWrites writes = new AcknowledgedWrites(suite)) {
            writes.define();
            database.awaitStandbys();
            String before = database.primary();
            String leader = leader();
            simulated.begin(FACTOR);
            writes.start();
            Figures figures = disturb(writes);
            String after = database.primary();
            Map<String, NodeState> actual = finish();
            database.awaitStandbys();
            suite.services().forEach(Workload::awaitRollout);

            Outcome outcome = new Outcome(NAME, Duration.ofNanos(System.nanoTime() - begin), figures)
                    .text(text(figures))
                    .note("primary: %s, then %s; leader: %s, then %s".formatted(before, after, leader, leader()))
                    .note("the former primary is a synchronous standby, and all replicas are ready")
                    .promise("a standby becomes the primary", !after.isEmpty() && !after.equals(before))
                    .promise("the cut interrupts the rollout", figures.doneAtCut() < SimulatedFleet.NODES);
            writes.judge(outcome);
            judge(outcome, expected, actual);
            return outcome.promise(
                    "no simulated cluster loses its quorum",
                    simulated.fleet().summary().required("quorumLosses").asInt() == 0);
        } finally {
            end();
        }
    }

    /// Reconnects the node, if it is cut off.
    public void end() {
        if (isCut.getAndSet(false)) {
            Messages.print("reconnecting node " + suite.victim());
            suite.machinery().join(suite.victim());
        }
    }

    private Figures disturb(AcknowledgedWrites writes) {
        await(
                "the first writes",
                () -> writes.reports().hasReceipts() && writes.changes().hasReceipts());
        // The other clusters' first nodes are then installing, and restart during the cut. Later, each cluster might be
        // waiting for a node of the simulator that is cut off, so that the other would have nothing to report.
        await("the first hotpatches", () -> simulated.fleet().machines().stream()
                .anyMatch(machine -> machine.required("hotpatches").asInt() > 0));
        int done = simulated.fleet().rollout().done();
        requireOnVictim(database.primary());
        Messages.print("disconnecting node %s; %d nodes are done".formatted(suite.victim(), done));
        isCut.set(true);
        suite.machinery().cut(suite.victim());
        long cut = System.nanoTime();

        await("an accepted report", () -> writes.reports().resumedAfter(cut).isPresent());
        double load = ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage();
        await("a report of a simulated node", () -> simulated.hasReportedAfter(cut));
        Duration nodes = Duration.ofNanos(System.nanoTime() - cut);
        await(
                "an accepted licence change",
                () -> writes.changes().resumedAfter(cut).isPresent());
        end();
        return new Figures(
                done,
                seconds(writes.reports().resumedAfter(cut).orElseThrow()),
                seconds(writes.changes().resumedAfter(cut).orElseThrow()),
                seconds(nodes),
                load);
    }

    private void requireOnVictim(String primary) {
        String node = suite.namespace()
                .client()
                .pods()
                .withName(primary)
                .require()
                .getSpec()
                .getNodeName();
        if (!node.equals(suite.victim())) {
            throw Failure.of("the primary moved to node %s before the cut".formatted(node));
        }
    }

    private Map<String, NodeState> finish() {
        await("the end of the rollout", () -> {
            Rollout rollout = simulated.fleet().rollout();
            return rollout.id().startsWith(SimulatedFleet.HOTPATCH_MONTH) && rollout.isFinished();
        });
        return simulated.states();
    }

    private String leader() {
        JsonNode leader = suite.api(Service.PATCH).get("/api/v1/leader");
        return "%s in term %d"
                .formatted(leader.path("leader").asText(), leader.path("term").asInt());
    }

    private void await(String what, BooleanSupplier condition) {
        Messages.print("waiting for " + what);
        long begin = System.nanoTime();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - begin > STEP_MAX.toNanos()) {
                throw Failure.of("timed out waiting for %s; rollout %s"
                        .formatted(what, simulated.fleet().rollout()));
            }
            ProgressWait.pause(TURN);
        }
    }

    static void judge(Outcome outcome, Map<String, NodeState> expected, Map<String, NodeState> actual) {
        List<String> differing = expected.keySet().stream()
                .filter(node -> !Objects.equals(expected.get(node), actual.get(node)))
                .toList();
        differing.stream()
                .findFirst()
                .ifPresent(node -> outcome.note("%d nodes differ, such as %s: expected %s, but found %s"
                        .formatted(differing.size(), node, expected.get(node), actual.get(node))));
        long hooked = expected.values().stream()
                .filter(node -> !node.hooks().isEmpty())
                .count();
        long restarted =
                expected.values().stream().filter(node -> node.restarts() > 0).count();
        outcome.note("undisturbed: %d nodes have hooks, and %d restarted".formatted(hooked, restarted));
        outcome.promise("the month has both hotpatches and restarts", hooked > 0 && restarted > 0);
        outcome.promise("no node restarts twice", actual.values().stream().allMatch(node -> node.restarts() <= 1));
        outcome.promise(
                "each node ends with the VBS, hooks and patch memory of the undisturbed run", differing.isEmpty());
    }

    private static double seconds(Duration duration) {
        return duration.toMillis() / 1_000.0;
    }

    private static String text(Figures figures) {
        return """
              from the cut to the next accepted report: %.1f s (aim: 60 s), at a load average of %.1f
              to the next accepted licence change: %.1f s; to the next report of a simulated node: at most %.1f s
            """.formatted(
                figures.reportSeconds(), figures.loadAverage(), figures.licenceSeconds(), figures.simulatedSeconds());
    }
}
