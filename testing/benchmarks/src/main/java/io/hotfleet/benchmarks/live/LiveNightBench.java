package io.hotfleet.benchmarks.live;

import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hotfleet.benchmarks.live.StackUsage.Used;
import io.hotfleet.stack.Home;
import io.hotfleet.stack.Service;
import io.hotfleet.stack.client.ServiceClient;
import io.hotfleet.stack.postgres.PostgresServer;
import io.hotfleet.stack.process.ProgressWait;
import io.hotfleet.stack.supervisor.RunningStack;
import io.hotfleet.stack.supervisor.StackLease;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// The first 100 minutes of a baseline night of a [HostedEstate] in one ring, and then one host's changed list.
///
/// The fleet's clock stands still, and moves in steps once the scheduler has nothing left to do. Every build therefore
/// gives the same commands, however slow it is. Each measurement lasts until the stack is quiet again.
@NullMarked
public final class LiveNightBench {
    private static final String FLEET = "night";
    private static final String INSTALLED_MONTH = "2026-07";
    private static final int STEPS = 10;
    private static final Duration STEP = Duration.ofMinutes(10);

    /// One step before the window.
    private static final String CLOCK = "\"clock\": {\"at\": \"2026-10-14T20:50:00Z\", \"factor\": 0}";

    private static final Duration POLL = Duration.ofMillis(100);
    private static final Duration QUIET_SPAN = Duration.ofSeconds(5);
    private static final Duration IDLE_SPAN = Duration.ofSeconds(20);
    private static final double QUIET_PROCESSOR_MS = 300;
    private static final int QUIET_SPANS_MAX = 12;

    /// As in a fleet that has been running. Sending them one by one would take older builds longer than the night.
    private static final String STORE_LISTS = """
            with lists as (update machine set vms = l.value from json_each_text(?::json) l where name = l.key returning 1),
              raised as (update fleet set topology = topology + 1 returning 1)
            select count(*) from lists""";

    /// Only a simulated fleet's clock can skip by itself, and its heartbeats do not count.
    private static final String MOVE_CLOCK =
            "with moved as (update live_fleet set fleet_ms = fleet_ms + ? returning 1) select count(*) from moved";

    private static final String IS_SETTLED = """
            select count(*) from fleet f join live_fleet l using (fleet)
            where f.clock > l.fleet_ms / 60000
              and not exists (select from unit_due where fleet = f.fleet and due < f.clock)
              and not exists (select from pending_report where fleet = f.fleet)
              and not exists (select from heartbeat where fleet = f.fleet and back)""";

    private static final String UNSEEN_ANSWERS =
            "select count(*) from step_run where state = 'OFFERED' and before_result is not null";

    private final StackLease lease;
    private final PatchProcess patch;
    private final Postgres postgres;
    private final Connection watching;
    private final HostedEstate estate;
    private final LiveFleet fleet;
    private final NightAgents agents;
    private final NightScripts scripts;
    private final NightScripts.Answers answers;
    private double longestRoundSeconds;
    private boolean restartedHosts;

    private LiveNightBench(
            StackLease lease, PatchProcess patch, Connection watching, int size, NightScripts.Answers answers) {
        Map<String, String> kbs = new HashMap<>();
        this.lease = lease;
        this.patch = patch;
        this.postgres = new Postgres(patch.settings(), lease);
        this.watching = watching;
        this.estate = new HostedEstate(
                size,
                product -> kbs.computeIfAbsent(
                        product, _ -> LiveFleet.restartKb(patch.client(), product, INSTALLED_MONTH)));
        this.fleet = new LiveFleet(patch.client(), FLEET, estate.machines().size(), "");
        this.agents = new NightAgents(fleet, estate);
        this.scripts = new NightScripts(fleet, answers);
        this.answers = answers;
    }

    /// @param arguments whether each night is repeated with steps, and then the numbers of machines, which share one
    ///     stack
    public static void main(String[] arguments) {
        List<NightScripts.Answers> nights = Boolean.parseBoolean(arguments[0])
                ? List.of(NightScripts.Answers.values())
                : List.of(NightScripts.Answers.NO_STEPS);
        Home home = Home.current();
        System.out.println(home.checkout());
        boolean right = RunningStack.use(true, lease -> {
            try (PatchProcess patch = new PatchProcess(home, lease);
                    Connection watching = new Postgres(patch.settings(), lease).connect()) {
                List<Boolean> results = new ArrayList<>();
                for (String size : Stream.of(arguments).skip(1).toList()) {
                    results.add(compare(nights.stream()
                            .map(answers -> new LiveNightBench(lease, patch, watching, Integer.parseInt(size), answers))
                            .toList()));
                }
                return !results.contains(false);
            } catch (SQLException e) {
                throw Postgres.unavailable(e);
            }
        });
        System.exit(right ? 0 : 1);
    }

    /// Returns whether all were right. The first has no steps.
    ///
    /// A night with steps waits for more rounds, and a stack also works while it waits. Real nights are equally
    /// long, so the second ratio adds that idle work to the night without steps.
    private static boolean compare(List<LiveNightBench> nights) {
        LiveNightBench first = nights.getFirst();
        Used plain = first.play();
        double idleMsPerSecond = nights.size() == 1 ? 0 : first.idleMsPerSecond();
        first.changeOneList();
        boolean isRight = first.end();
        for (LiveNightBench night : nights.subList(1, nights.size())) {
            Used used = night.play();
            double idleMs = idleMsPerSecond * Math.max(0, used.seconds() - plain.seconds());
            System.out.printf(
                    "  %.2f times the night without steps, or %.2f times if that had lasted as long%n",
                    used.totalMs() / plain.totalMs(), used.totalMs() / (plain.totalMs() + idleMs));
            isRight &= night.end();
        }
        return isRight;
    }

    private Used play() {
        register();
        Used used = measure("%,d machines, the night%s".formatted(fleet.machines(), answers.words), this::playNight);
        System.out.printf(
                "  %,d commands, %,d slots, %,d changed lists. Longest round: %.1f s%n",
                agents.reports(), agents.slots(), agents.changedLists(), longestRoundSeconds);
        restartedHosts = agents.changedLists() > 0;
        return used;
    }

    private double idleMsPerSecond() {
        Used idle = measure("  idle", () -> ProgressWait.pause(IDLE_SPAN));
        return idle.totalMs() / idle.seconds();
    }

    private void changeOneList() {
        for (boolean running : List.of(false, true)) {
            measure(running ? "  one list, a guest starts" : "  one list, a guest stops", () -> {
                agents.switchGuest("b0-host-0", running);
                settle();
            });
        }
    }

    /// Deletes the fleet, and returns whether its night was right.
    private boolean end() {
        boolean isRight = restartedHosts
                && scripts.haveUndone(agents.reports())
                && fleet.counted() == agents.reports()
                && patch.metric("hotfleet_patch_missed_wakeups_total") == 0;
        System.out.print(
                isRight ? "" : "WRONG: no host restarted, a report or a step was lost, or a unit missed a wake-up\n");
        for (Service service : List.of(Service.PATCH, Service.LICENSING)) {
            ServiceClient client = patch.client(service);
            client.send(client.request("api/v1/fleets/" + FLEET).DELETE().build());
        }
        vacuum();
        return isRight;
    }

    /// Otherwise the next night would pay for removing this one's rows.
    private void vacuum() {
        try (Statement statement = watching.createStatement()) {
            statement.execute("vacuum");
        } catch (SQLException e) {
            throw Postgres.unavailable(e);
        }
    }

    private void register() {
        String path = "api/v1/fleets/" + FLEET;

        // No machine falls silent while a slow build works.
        LiveFleet.put(patch.client(), path, """
            {%s, "heartbeatSeconds": 3600,
             "policy": {"rings": [{"name": "all", "sharePercent": 100}], "clusterSoakMinutes": 30%s}}""".formatted(CLOCK, scripts.policy()));
        LiveFleet.put(patch.client(Service.LICENSING), path, "{" + CLOCK + "}");
        AppliedEstate.register(patch, path, estate.entries());
        ObjectNode lists = JsonMapper.builder().build().createObjectNode();
        estate.guestsByHost().keySet().forEach(host -> lists.put(host, agents.usualList(host)));
        number(STORE_LISTS, lists.toString());
        await("the entitlements", () -> number("select count(*) from entitlement") >= fleet.machines());
        beat();
        awaitQuiet();
    }

    private void playNight() {
        for (int step = 0; step < STEPS; step++) {
            number(MOVE_CLOCK, STEP.toMillis());
            agents.finishCommands();
            settle();
            beat();
            scripts.work(this::awaitAnswers);
            agents.beginCommands();
            longestRoundSeconds = Math.max(longestRoundSeconds, patch.metric("hotfleet_patch_round_seconds_max"));
        }
        number(MOVE_CLOCK, STEP.toMillis());
        agents.finishCommands();
        settle();
        scripts.work(this::awaitAnswers);
    }

    private void beat() {
        long sentMs = System.currentTimeMillis();
        agents.sendHeartbeats();
        await("the heartbeats", () -> number("select count(*) from heartbeat where seen_ms < ?", sentMs) == 0);
        settle();
    }

    private void awaitAnswers() {
        await("the steps", () -> number(UNSEEN_ANSWERS) == 0);
        settle();
    }

    private void settle() {
        await("the scheduler", () -> number(IS_SETTLED) == 1);
    }

    private long number(String sql, Object... parameters) {
        return Postgres.number(watching, sql, parameters);
    }

    /// It asks less often than [PatchProcess#await] would, because the queries are part of what is measured.
    private void await(String what, BooleanSupplier done) {
        patch.await(what, () -> {
            ProgressWait.pause(POLL);
            return done.getAsBoolean();
        });
    }

    /// A change can have effects after its round, such as a census or a renewal of the entitlements.
    private void awaitQuiet() {
        for (int span = 0; span < QUIET_SPANS_MAX; span++) {
            StackUsage before = StackUsage.of(lease, patch, postgres);
            ProgressWait.pause(QUIET_SPAN);
            if (StackUsage.of(lease, patch, postgres).since(before).totalMs() < QUIET_PROCESSOR_MS) {
                return;
            }
        }
        System.out.println("The stack did not come to rest, so its background work is included.");
    }

    private Used measure(String what, Runnable work) {
        StackUsage before = StackUsage.of(lease, patch, postgres);
        long wal = postgres.walBytes();
        work.run();
        awaitQuiet();
        Used used = StackUsage.of(lease, patch, postgres).since(before);
        System.out.printf(
                "%s: %.2f processor s (patch-service %.2f, PostgreSQL %.2f) in %.0f s, %,d KiB of WAL%n",
                what,
                used.totalMs() / 1_000,
                used.processorMs(Service.PATCH.module()) / 1_000,
                used.processorMs(PostgresServer.NAME) / 1_000,
                used.seconds(),
                (postgres.walBytes() - wal) >> 10);
        return used;
    }
}
