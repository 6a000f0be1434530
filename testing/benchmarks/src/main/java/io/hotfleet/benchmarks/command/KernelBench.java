package io.hotfleet.benchmarks.command;

import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.PrintStream;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.NullMarked;

/// Measures how the engine of `rehearse` scales with the number of machines and of threads. Each fleet is rehearsed by
/// a JVM that sees one processor, and by one that sees several. Both must give the same report.
@NullMarked
final class KernelBench {
    private static final JsonMapper JSON = JsonMapper.builder().build();

    private final Checkout checkout;
    private final int threads;
    private final boolean json;
    private final PrintStream out;
    private final ArrayNode rows = JSON.createArrayNode();
    private boolean right = true;

    /// @param seconds and `cpuSeconds` with one thread
    /// @param secondsTogether and `peakMiB` with `threads` threads
    /// @param repeated whether both runs gave the expected restarts and the same digest
    private record Row(
            int machines,
            double seconds,
            double cpuSeconds,
            int threads,
            double secondsTogether,
            double peakMiB,
            String digest,
            boolean repeated) {}

    KernelBench(Checkout checkout, int threads, boolean json, PrintStream out) {
        this.checkout = checkout;
        this.threads = threads;
        this.json = json;
        this.out = out;
    }

    void measure(int machines, Job job) {
        Checkout.Run alone = checkout.run(job.arguments(), "-XX:ActiveProcessorCount=1");
        Checkout.Run together = checkout.run(job.arguments(), "-XX:ActiveProcessorCount=" + threads);
        Row row = new Row(
                machines,
                alone.usage().seconds(),
                alone.usage().cpuSeconds(),
                threads,
                together.usage().seconds(),
                together.usage().peakMiB(),
                Job.digest(alone.summary()),
                job.isRight(List.of(alone, together)));
        if (!json) {
            print(row, job);
        }
        rows.add(JSON.<ObjectNode>valueToTree(row));
        right &= row.repeated();
    }

    /// @return whether every result was right
    boolean finish(long seed) {
        if (json) {
            ObjectNode all = JSON.createObjectNode()
                    .put("seed", seed)
                    .put("processors", Runtime.getRuntime().availableProcessors());
            out.println(all.set("sizes", rows).toPrettyString());
        }
        return right;
    }

    private void print(Row row, Job job) {
        if (rows.isEmpty()) {
            out.printf(
                    "%9s %12s %12s %14s %9s  %s%n",
                    "machines", "s, 1 thread", "processor s", "s, " + threads + " threads", "peak MiB", "result");
        }
        out.printf(
                Locale.ROOT,
                "%9d %12.2f %12.2f %14.2f %9.0f  %s%s, and one digest%n",
                row.machines(),
                row.seconds(),
                row.cpuSeconds(),
                row.secondsTogether(),
                row.peakMiB(),
                row.repeated() ? "" : "WRONG: expected ",
                job.expected());
    }
}
