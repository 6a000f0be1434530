package io.hotfleet.simulator.fleet.agent;

import io.hotfleet.domain.simulation.Randoms;
import io.hotfleet.node.protocol.UpdateReport;
import io.hotfleet.node.workflow.Fault;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// The way from the nodes of one fleet to patch-service, with the faults that lie on it. What happens to a report is a
/// draw of (seed, fault, node, number): the same fleet loses the same reports again. Not thread-safe.
final class LossyChannel {
    /// Reports that are overtaken wait here for the next exchange; a further one is lost.
    private static final int LATE_MAX = 1_000;

    private static final int PER_CENT = 100;
    private static final int STEP_SECONDS = 60;

    private final long seed;
    private List<UpdateReport> late = new ArrayList<>();
    private List<UpdateReport> overtaken = new ArrayList<>();
    private final List<UpdateReport> arriving = new ArrayList<>();

    /// @param prompt what was sent now
    /// @param overtaken what the exchange before held back; it comes after `prompt`, so not in one batch with it: a
    /// batch is taken in order of time
    record Arrival(List<UpdateReport> prompt, List<UpdateReport> overtaken) {}

    LossyChannel(long seed) {
        this.seed = seed;
    }

    void send(UpdateReport report, Map<Fault, Integer> faults) {
        if (strikes(Fault.REPORT_LOST, report, report.seq(), faults)) {
            return;
        }
        if (strikes(Fault.REPORT_REORDERED, report, report.seq(), faults)) {
            if (overtaken.size() < LATE_MAX) {
                overtaken.add(report);
            }
            return;
        }
        arriving.add(report);
        if (strikes(Fault.REPORT_DUPLICATED, report, report.seq(), faults)) {
            arriving.add(report);
        }
    }

    /// A scenario's step may be repeated, or continued by another simulator. So its draws depend on the time in
    /// place of the number, and nothing waits here: the node's repetition of an overtaken result arrives late.
    ///
    /// @param sinceSeconds when the node entered the state that it reports
    void sendInStep(UpdateReport report, Map<Fault, Integer> faults, long nowSeconds, long sinceSeconds) {
        boolean isNews = nowSeconds - sinceSeconds < STEP_SECONDS;
        if (strikes(Fault.REPORT_LOST, report, nowSeconds, faults)
                || (isNews && strikes(Fault.REPORT_REORDERED, report, nowSeconds, faults))) {
            return;
        }
        arriving.add(report);
        if (strikes(Fault.REPORT_DUPLICATED, report, nowSeconds, faults)) {
            arriving.add(report);
        }
    }

    /// Whether a node with these faults may have to repeat a report.
    static boolean losesReports(Map<Fault, Integer> faults) {
        return faults.containsKey(Fault.REPORT_LOST) || faults.containsKey(Fault.REPORT_REORDERED);
    }

    /// What arrives in this exchange.
    Arrival arrive() {
        Arrival arrival = new Arrival(List.copyOf(arriving), late);
        arriving.clear();
        late = overtaken;
        overtaken = new ArrayList<>();
        return arrival;
    }

    private boolean strikes(Fault fault, UpdateReport report, long number, Map<Fault, Integer> faults) {
        double drawn = Randoms.uniform(seed, Randoms.key(fault.name()), Randoms.key(report.machine()), number);
        return drawn * PER_CENT < faults.getOrDefault(fault, 0);
    }
}
