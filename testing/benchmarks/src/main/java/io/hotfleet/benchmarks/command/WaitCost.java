package io.hotfleet.benchmarks.command;

import java.util.List;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.NullMarked;

/// What one wait costs in the command, the services, the console and PostgreSQL together.
///
/// @param withoutCompilers the processor seconds without the compiler threads of the services and the console
@NullMarked
record WaitCost(double seconds, double processorSeconds, double withoutCompilers) {
    static final WaitCost NONE = new WaitCost(0, 0, 0);

    static WaitCost median(List<WaitCost> runs) {
        return new WaitCost(
                median(runs, WaitCost::seconds),
                median(runs, WaitCost::processorSeconds),
                median(runs, WaitCost::withoutCompilers));
    }

    private static double median(List<WaitCost> runs, ToDoubleFunction<WaitCost> figure) {
        double[] sorted = runs.stream().mapToDouble(figure).sorted().toArray();
        return (sorted[(sorted.length - 1) / 2] + sorted[sorted.length / 2]) / 2;
    }

    WaitCost plus(WaitCost other) {
        return new WaitCost(
                seconds + other.seconds,
                processorSeconds + other.processorSeconds,
                withoutCompilers + other.withoutCompilers);
    }
}
