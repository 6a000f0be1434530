package io.hotfleet.benchmarks.command;

import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.NullMarked;

/// Measures commands as whole processes, from the launcher's start to the last byte of the output.
///
/// A second checkout runs the same jobs on the same files. The two take turns, so that a change in the speed of the
/// host affects both, and their ratio is more reliable than either time.
@NullMarked
final class CommandBench {
    /// A checkout repeats a job only until it has spent this long on it.
    static final int REPEAT_SECONDS_MAX = 60;

    private static final JsonMapper JSON = JsonMapper.builder().build();
    private static final int RESULT_SHOWN = 19;

    private final int runsMax;
    private final boolean json;
    private final PrintStream out;
    private final ArrayNode rows = JSON.createArrayNode();
    private boolean right = true;

    CommandBench(int runsMax, boolean json, PrintStream out) {
        this.runsMax = runsMax;
        this.json = json;
        this.out = out;
    }

    /// @param checkouts this one, and possibly the one that it is compared with
    void measure(Job job, List<Checkout> checkouts) {
        List<Measurement> measured = runInTurns(job, checkouts);
        right &= measured.stream().allMatch(Measurement::right);
        if (rows.isEmpty()) {
            print("%-34s %4s %9s %12s %9s  %s", "job", "runs", "seconds", "processor s", "peak MiB", "result");
        }
        Measurement own = measured.getFirst();
        ObjectNode row = rows.addObject().put("job", job.name());
        row.setAll(JSON.<ObjectNode>valueToTree(own));
        print(job.name(), job, own);
        if (measured.size() > 1) {
            compare(job, own, measured.getLast(), row);
        }
    }

    /// @return whether every result was right
    boolean finish() {
        if (json) {
            ObjectNode all = JSON.createObjectNode()
                    .put("processors", Runtime.getRuntime().availableProcessors());
            out.println(all.set("jobs", rows).toPrettyString());
        }
        return right;
    }

    private List<Measurement> runInTurns(Job job, List<Checkout> checkouts) {
        List<List<Checkout.Run>> runs = new ArrayList<>();
        checkouts.forEach(_ -> runs.add(new ArrayList<>()));
        for (int turn = 0; turn < runsMax; turn++) {
            for (int i = 0; i < checkouts.size(); i++) {
                double spent = runs.get(i).stream()
                        .mapToDouble(run -> run.usage().seconds())
                        .sum();
                if (spent < REPEAT_SECONDS_MAX) {
                    runs.get(i).add(checkouts.get(i).run(job.arguments()));
                }
            }
        }
        return runs.stream().map(each -> Measurement.of(job, each)).toList();
    }

    private void compare(Job job, Measurement own, Measurement other, ObjectNode row) {
        double seconds = other.seconds() / own.seconds();
        double cpuSeconds = other.cpuSeconds() / own.cpuSeconds();
        double peakMiB = other.peakMiB() / own.peakMiB();
        boolean same = own.result().equals(other.result()) && own.digest().equals(other.digest());
        row.set("beside", JSON.valueToTree(other));
        row.putObject("ratios")
                .put("seconds", seconds)
                .put("cpuSeconds", cpuSeconds)
                .put("peakMiB", peakMiB);
        row.put("sameResult", same);
        print("  the other checkout", job, other);
        print(
                "%-39s %8.1fx %11.1fx %8.1fx  %s",
                "  other / this", seconds, cpuSeconds, peakMiB, same ? "the same" : "DIFFERENT");
    }

    private void print(String name, Job job, Measurement measured) {
        String result = measured.result();
        print(
                "%-34s %4d %9.2f %12.2f %9.0f  %s",
                name,
                measured.runs(),
                measured.seconds(),
                measured.cpuSeconds(),
                measured.peakMiB(),
                measured.right()
                        ? result.substring(0, Math.min(RESULT_SHOWN, result.length()))
                        : "WRONG: %s; every run must give %s and the same digest".formatted(result, job.expected()));
    }

    @SuppressWarnings("AnnotateFormatMethod") // Error Prone's annotations are not on the class path
    private void print(String format, Object... values) {
        if (!json) {
            out.println(String.format(Locale.ROOT, format, values));
        }
    }
}
