package io.hotfleet.benchmarks.live;

import com.sun.management.UnixOperatingSystemMXBean;
import io.hotfleet.stack.Home;
import io.hotfleet.stack.process.ProgressWait;
import io.hotfleet.stack.supervisor.RunningStack;
import io.hotfleet.stack.supervisor.StackLease;
import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;

/// Live nodes that report, give signs of life and poll, at several numbers of connections, beside what the same
/// PostgreSQL does alone.
public final class ReportBench {
    private static final int[] CONNECTIONS = {1, 8, 32, 128};
    /// A thousand reports each: more would only be refused.
    private static final int[] BATCH_CONNECTIONS = {1, 8};
    private static final int BATCH = 1_000;
    private static final int WARM_CONNECTIONS = 32;

    /// In turns: what the compiler has made for one kind of call alone it throws away at the next.
    private static final int WARM_TURNS = 5;

    private static final Duration WARM = Duration.ofSeconds(2);
    private static final int RAW_ROWS_MIN = 10_000;
    private static final int ROLLOUT_MACHINES = 10_000;
    private static final String UNDECIDED = """
            select count(*) from fleet f where exists (select from pending_report p where p.fleet = f.fleet)
              or (select min(due) from unit_due d where d.fleet = f.fleet) < greatest(f.clock, f.started + 1)""";

    /// New machines are due in their fleet's next minute.
    private static final String NEVER_DECIDED =
            "select count(*) from fleet f where (select min(due) from unit_due d where d.fleet = f.fleet) <= f.clock";

    private static final Duration LOOK_EVERY = Duration.ofMillis(500);

    private final PatchProcess patch;
    private final Postgres postgres;
    private final Duration duration;
    private final PrintStream out;
    /// Reports a second over most connections, by the size of their calls.
    private final Map<Integer, Double> usual = new HashMap<>();

    private ReportBench(PatchProcess patch, Postgres postgres, Duration duration, PrintStream out) {
        this.patch = patch;
        this.postgres = postgres;
        this.duration = duration;
        this.out = out;
    }

    /// @param arguments seconds of each measurement, then the sizes; the launcher has checked them
    public static void main(String[] arguments) {
        Duration duration = Duration.ofSeconds(Integer.parseInt(arguments[0]));
        int[] sizes =
                Arrays.stream(arguments).skip(1).mapToInt(Integer::parseInt).toArray();
        boolean right = RunningStack.use(false, lease -> run(lease, duration, sizes));
        System.exit(right ? 0 : 1);
    }

    private static boolean run(StackLease lease, Duration duration, int[] sizes) {
        try (PatchProcess patch = new PatchProcess(Home.current(), lease)) {
            Postgres postgres = new Postgres(patch.settings(), lease);
            return new ReportBench(patch, postgres, duration, System.out).run(sizes);
        }
    }

    private boolean run(int[] sizes) {
        boolean right = true;
        for (int machines : sizes) {
            right &= run(machines);
        }
        LiveFleet behind = LiveFleet.behind(patch.client(), "behind", ROLLOUT_MACHINES);
        settle();
        out.printf(
                "a rollout over %,d machines, from due to the first commands: %,d ms%n",
                ROLLOUT_MACHINES, behind.firstCommands().toMillis());
        return right;
    }

    /// Until the leader has nothing left to do, which would count against what is measured next.
    private void settle() {
        await(UNDECIDED);
    }

    private void await(String none) {
        patch.await("the leader to catch up", () -> {
            ProgressWait.pause(LOOK_EVERY);
            return postgres.number(none) == 0;
        });
    }

    private LiveFleet enter(int machines) {
        long start = System.nanoTime();
        LiveFleet fleet = LiveFleet.enter(patch.client(), "bench-" + machines, machines);
        long entered = System.nanoTime();
        await(NEVER_DECIDED);
        out.printf(
                "%,d machines: registered in %.1f s, all scheduled %.1f s later%n",
                machines, (entered - start) / 1e9, (System.nanoTime() - entered) / 1e9);
        return fleet;
    }

    private boolean run(int machines) {
        LiveFleet fleet = enter(machines);
        Requests requests = fleet.requests(patch.token());
        Proof proof = new Proof(postgres, fleet);
        warm(requests, proof);
        Raw raw = raw(Math.max(RAW_ROWS_MIN, machines));
        out.printf(
                "PostgreSQL alone, durable: %,.0f rows/s from 32 clients in single rows, %,.0f rows/s from 4"
                        + " clients in batches of %,d with history and a counter%n",
                raw.single(), raw.batches(), BATCH);
        out.println(Row.HEADER);
        boolean right = true;
        for (int connections : CONNECTIONS) {
            right &= row("reports", requests.reports(1), connections, raw.single(), proof);
        }
        for (int connections : BATCH_CONNECTIONS) {
            right &= row("in batches of 1,000", requests.reports(BATCH), connections, raw.batches(), proof);
        }
        for (int connections : CONNECTIONS) {
            right &= row("heartbeats", requests.heartbeats(), connections, raw.single(), null);
        }
        for (int connections : CONNECTIONS) {
            right &= row("empty polls", requests.polls(), connections, raw.single(), null);
        }
        Moments moments = new Moments(patch, fleet, requests, proof, out);
        settle();
        return right
                & moments.rounds()
                & moments.reading()
                & moments.overload(usual.get(1), usual.get(BATCH))
                & moments.longPolls(filesMax());
    }

    /// What the database does alone: the better of two turns.
    private record Raw(double single, double batches) {}

    private Raw raw(int rows) {
        settle();
        RawDatabase raw = new RawDatabase(postgres, rows);
        raw.single(duration);
        Raw measured = new Raw(
                Math.max(raw.single(duration), raw.single(duration)),
                Math.max(raw.batches(duration), raw.batches(duration)));
        raw.drop();
        return measured;
    }

    private static long filesMax() {
        return ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix
                ? unix.getMaxFileDescriptorCount()
                : Long.MAX_VALUE;
    }

    private void warm(Requests requests, Proof proof) {
        try (Connections connections = Connections.open(patch.url(), WARM_CONNECTIONS)) {
            Traffic reports = requests.reports(1);
            for (int turn = 0; turn < WARM_TURNS; turn++) {
                proof.acknowledged(connections
                        .asFastAsPossible(reports, WARM.multipliedBy(3))
                        .done());
                connections.asFastAsPossible(requests.heartbeats(), WARM);
                connections.asFastAsPossible(requests.polls(), WARM);
            }
        }
    }

    /// @param proof null for what leaves nothing to be counted
    private boolean row(String what, Traffic traffic, int count, double raw, Proof proof) {
        settle();
        try (Connections connections = Connections.open(patch.url(), count)) {
            Spent before = Spent.now(patch, postgres);
            Load fast = connections.asFastAsPossible(traffic, duration);
            Spent spent = Spent.now(patch, postgres).since(before);
            Load steady = connections.atRate(traffic, duration, fast.rate() / traffic.size() / 2);
            if (proof != null) {
                proof.acknowledged(fast.done() + steady.done());
                usual.put(traffic.size(), fast.rate());
            }
            String proven = proof == null ? "each returned 200" : proof.told();

            out.println(new Row(what, count, fast, steady, raw, spent, proven).shown());
            return proof == null || proof.holds();
        }
    }
}
