package io.hotfleet.benchmarks.live;

import io.hotfleet.stack.Failure;
import io.hotfleet.stack.Home;
import io.hotfleet.stack.client.ServiceClient;
import io.hotfleet.stack.process.Program;
import io.hotfleet.stack.supervisor.RunningStack;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/// Times `hotfleet report` as a whole process, for an open month of a fleet with a year of history.
@NullMarked
public final class MonthlyReportBench {
    private static final String KB = "KB5131080";
    private static final int CVES = 150;
    private static final int BATCH = 1_000;
    private static final int RUNS = 3;
    /// Five reports for each machine in each of the eleven months before: one restart, and progress.
    private static final String EARLIER = """
            with added as (
              insert into history (fleet, machine, seq, at, outcome, fix, kb, roles, drain_seconds, install_seconds,
                down_seconds, track_moved, hooks, patch_kib, retained_kib)
              select fleet, machine, -n, at - 43200 * ((n + 4) / 5), case n % 5 when 0 then 1 else 5 end, false, kb,
                0, 0, 0, 0, false, 0, 0, 0
              from history, generate_series(1, 55) n returning 1)
            select count(*) from added""";

    private MonthlyReportBench() {}

    /// @param arguments the number of machines
    public static void main(String[] arguments) {
        int machines = Integer.parseInt(arguments[0]);
        boolean right = RunningStack.use(false, lease -> {
            try (PatchProcess patch = new PatchProcess(Home.current(), lease)) {
                prepare(patch.client(), machines);
                System.out.printf(
                        "%,d machines, %d CVEs, %,d earlier reports%n",
                        machines, CVES, new Postgres(patch.settings(), lease).number(EARLIER));
                return measure(Home.current(), machines);
            } catch (IOException e) {
                throw Failure.of("cannot read the report", e);
            }
        });
        System.exit(right ? 0 : 1);
    }

    private static void prepare(ServiceClient patch, int machines) {
        LiveFleet.put(patch, "api/v1/fixed-cves", """
                [{"product": "windows-server-2025", "kb": "%s", "cves": %s}]""".formatted(
                        KB,
                        IntStream.range(0, CVES)
                                .mapToObj("\"CVE-2026-9%04d\""::formatted)
                                .toList()));
        LiveFleet fleet = LiveFleet.enter(patch, "audited", machines, "KB5126646", """
                {"clock": {"at": "2026-11-14T18:00:00Z", "factor": 0}, "policy": {"installer": "external"}}""");
        IntStream.range(0, machines)
                .mapToObj(machine -> """
                        {"machine": "%s", "seq": 1, "kb": "%s", "outcome": "RESTARTED"}""".formatted(Requests.name(machine), KB))
                .gather(Gatherers.windowFixed(BATCH))
                .forEach(batch -> fleet.post("reports", batch.toString()));
    }

    private static boolean measure(Home home, int machines) throws IOException {
        Path file = home.log("report");
        List<String> command = List.of(
                home.checkout().resolve("hotfleet").toString(),
                "report",
                "audited",
                "--local",
                "--month",
                "2026-11",
                "--html",
                file + ".html",
                "--xlsx",
                file + ".xlsx",
                "--csv",
                file + ".csv");
        for (int run = 1; run <= RUNS; run++) {
            long start = System.nanoTime();
            new Program("hotfleet report", command, System.getenv(), file).run(_ -> {});
            System.out.printf(
                    "run %d: %.1f s for text, HTML, Excel and CSV together%n", run, (System.nanoTime() - start) / 1e9);
        }
        long right = Files.readAllLines(Path.of(file + ".csv")).stream()
                .filter(row -> row.contains("PATCHED," + KB) && row.contains(",4.0,") && row.contains("," + CVES + ","))
                .count();
        System.out.printf("%,d machines have the expected update, days exposed and CVEs%n", right);
        return right == machines;
    }
}
