package io.hotfleet.benchmarks.command;

import io.hotfleet.stack.Service;
import io.hotfleet.stack.process.NativeExecutable;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/// Compares code that is compiled beforehand with the JVM, for the forecast of a year in node-simulator. Each gets a
/// new stack, whose first request is the cold one, and whose last is the warm one.
///
/// @param checkouts returns the checkout for a value of `HOTFLEET_PACKAGE`
@NullMarked
record NativeYearBench(Path root, Function<String, Checkout> checkouts, int runs, PrintStream out) {

    /// Returns whether all forecasts of a table had the same digest.
    boolean run(List<Integer> sizes) {
        Optional<NativeExecutable> executable = NativeExecutable.of(Service.SIMULATOR.jar(root));
        boolean hasNative = executable.filter(found -> !found.stale()).isPresent();
        if (!hasNative) {
            out.printf(
                    "Only the JVM is measured, because %s. docs/native.md shows how to compile it.%n",
                    executable.isEmpty()
                            ? "node-simulator has no native executable"
                            : "the native executable of node-simulator is older than its jar");
        }
        out.printf("%-7s %7s %7s %9s %12s%n", "runs as", "servers", "request", "seconds", "processor s");
        boolean right = true;
        for (int servers : sizes) {
            Set<String> digests = new HashSet<>(measure("JVM", "jvm", servers));
            if (hasNative) {
                // The other services need not have executables.
                digests.addAll(measure("native", "auto", servers));
            }
            if (digests.size() > 1) {
                out.println("WRONG: the forecasts have different digests");
                right = false;
            }
        }
        return right;
    }

    /// Returns the digest of each forecast.
    private List<String> measure(String kind, String packaging, int servers) {
        try (Checkout checkout = checkouts.apply(packaging);
                MeasuredStack stack = new MeasuredStack(checkout)) {
            TableUser user = new TableUser(checkout, stack, new GeneratedTable(servers));
            List<String> digests = new ArrayList<>();
            for (int request = 1; request <= runs; request++) {
                UserWait.Answer year = UserWait.YEAR.measure(user);
                digests.add(Job.digest(MeasuredStack.json(year.output())));
                out.printf(
                        Locale.ROOT,
                        "%-7s %7d %7d %9.2f %12.2f%n",
                        kind,
                        servers,
                        request,
                        year.cost().seconds(),
                        year.cost().processorSeconds());
            }
            return digests;
        }
    }
}
