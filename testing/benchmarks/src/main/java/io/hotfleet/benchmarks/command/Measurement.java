package io.hotfleet.benchmarks.command;

import java.util.List;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.NullMarked;

/// The runs of one job in one checkout. Figures are medians.
///
/// @param result of the first run
/// @param digest of the first run; empty for a check
/// @param right whether every run gave the expected result and the same digest
@NullMarked
record Measurement(
        int runs, double seconds, double cpuSeconds, double peakMiB, String result, String digest, boolean right) {

    static Measurement of(Job job, List<Checkout.Run> runs) {
        return new Measurement(
                runs.size(),
                median(runs, ProcessUsage::seconds),
                median(runs, ProcessUsage::cpuSeconds),
                median(runs, ProcessUsage::peakMiB),
                job.result().apply(runs.getFirst().summary()),
                Job.digest(runs.getFirst().summary()),
                job.isRight(runs));
    }

    private static double median(List<Checkout.Run> runs, ToDoubleFunction<ProcessUsage> figure) {
        double[] sorted = runs.stream()
                .map(Checkout.Run::usage)
                .mapToDouble(figure)
                .sorted()
                .toArray();
        return (sorted[(sorted.length - 1) / 2] + sorted[sorted.length / 2]) / 2;
    }
}
