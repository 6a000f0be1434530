package io.hotfleet.benchmarks.command;

import io.hotfleet.stack.Failure;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Measures what users wait for, on a [GeneratedTable]. A second checkout gets the same files. The two take turns, so
/// that a change in the speed of the host affects both.
@NullMarked
final class WaitBench {
    /// Waits that users have together.
    private record Sum(String name, List<String> parts) {}

    private static final List<Sum> SUMS = List.of(
            new Sum("init, check and plan", List.of("command/init", "command/check", "command/plan")),
            new Sum("the three answers", List.of("console/savings", "console/failures", "console/nights")));

    private static final String ROW = "%-22s %7s %4s %9s %12s %18s%n";

    private final List<UserWait> waits;
    private final int runsMax;
    private final PrintStream out;

    WaitBench(List<UserWait> waits, int runsMax, PrintStream out) {
        this.waits = waits;
        this.runsMax = runsMax;
        this.out = out;
    }

    /// One checkout's runs with one table.
    private static final class Side {
        private final TableUser user;
        private final Map<String, WaitCost> medians = new HashMap<>();
        private final List<WaitCost> runs = new ArrayList<>();
        private @Nullable String failure;

        Side(TableUser user) {
            this.user = user;
        }

        void run(UserWait wait) {
            double spent = runs.stream().mapToDouble(WaitCost::seconds).sum();
            if (failure != null || spent >= CommandBench.REPEAT_SECONDS_MAX) {
                return;
            }
            try {
                runs.add(wait.measure(user).cost());
            } catch (Failure e) {
                failure = String.valueOf(e.getMessage());
            }
        }
    }

    /// Returns whether this checkout gave every answer. The other one may fail, which is printed.
    ///
    /// @param checkouts this one, and possibly the one that it is compared with
    boolean run(List<Integer> sizes, List<Checkout> checkouts) {
        List<MeasuredStack> stacks = checkouts.stream().map(MeasuredStack::new).toList();
        try {
            checkouts.forEach(Checkout::prepare);
            out.printf(ROW, "wait", "servers", "runs", "seconds", "processor s", "without compilers");
            boolean right = true;
            for (int servers : sizes) {
                GeneratedTable table = new GeneratedTable(servers);
                List<Side> sides = new ArrayList<>();
                for (int i = 0; i < checkouts.size(); i++) {
                    sides.add(new Side(new TableUser(checkouts.get(i), stacks.get(i), table)));
                }
                for (UserWait wait : waits) {
                    right &= measure(wait, servers, sides);
                }
                SUMS.forEach(sum -> printSum(sum, servers, sides));
            }
            return right;
        } finally {
            stacks.forEach(MeasuredStack::close);
        }
    }

    private boolean measure(UserWait wait, int servers, List<Side> sides) {
        for (int turn = 0; turn < runsMax; turn++) {
            sides.forEach(side -> side.run(wait));
        }
        Side own = sides.getFirst();
        List<WaitCost> costs = new ArrayList<>();
        for (Side side : sides) {
            String name = side == own ? wait.name() : "  the other checkout";
            if (side.failure == null) {
                costs.add(WaitCost.median(side.runs));
                side.medians.put(wait.name(), costs.getLast());
                print(name, servers, Integer.toString(side.runs.size()), costs.getLast());
            } else {
                out.printf(Locale.ROOT, "%-22s %7d  FAILED: %s%n", name, servers, side.failure);
            }
            side.runs.clear();
            side.failure = null;
        }
        printRatios(costs);
        return own.medians.containsKey(wait.name());
    }

    private void printSum(Sum sum, int servers, List<Side> sides) {
        List<WaitCost> costs = new ArrayList<>();
        for (Side side : sides) {
            if (!side.medians.keySet().containsAll(sum.parts())) {
                return;
            }
            WaitCost total = sum.parts().stream().map(side.medians::get).reduce(WaitCost.NONE, WaitCost::plus);
            print(costs.isEmpty() ? sum.name() : "  the other checkout", servers, "", total);
            costs.add(total);
        }
        printRatios(costs);
    }

    private void print(String name, int servers, String runs, WaitCost cost) {
        out.printf(
                ROW,
                name,
                servers,
                runs,
                figure(cost.seconds()),
                figure(cost.processorSeconds()),
                figure(cost.withoutCompilers()));
    }

    private void printRatios(List<WaitCost> costs) {
        if (costs.size() < 2) {
            return;
        }
        WaitCost own = costs.getFirst();
        WaitCost other = costs.getLast();
        out.printf(
                ROW,
                "  other / this",
                "",
                "",
                ratio(other.seconds(), own.seconds()),
                ratio(other.processorSeconds(), own.processorSeconds()),
                ratio(other.withoutCompilers(), own.withoutCompilers()));
    }

    private static String ratio(double other, double own) {
        return own > 0 ? figure(other / own) + "x" : "-";
    }

    private static String figure(double value) {
        return String.format(Locale.ROOT, "%.2f", value);
    }
}
