package io.hotfleet.patch.monthly;

import io.hotfleet.patch.fleet.LiveTransaction;
import io.hotfleet.patch.planner.store.PendingReports;
import io.hotfleet.planner.cluster.Outage;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.machine.NodeReport;
import io.hotfleet.planner.machine.ReportMeaning.ReportCode;
import io.hotfleet.planner.outage.ApplicationLayout;
import io.hotfleet.planner.outage.ObservedOutages;
import io.hotfleet.planner.outage.ServerHistory;
import io.hotfleet.planner.topology.Topology;
import io.hotfleet.report.monthly.MonthlyReport.MonthlyOutage;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// The outages of applications that follow from the reported downtimes and reconnections, by the present needs.
@NullMarked
@SuppressWarnings("EnumOrdinal") // the history stores the position of each outcome
final class MonthOutages {
    /// A machine reports a downtime after its end, which may be in a later month.
    private static final String DOWNTIMES = """
            select machine, seq, at, command, kb, outcome, down_seconds, state, code, cause
            from history where fleet = $1 and at >= $2 and (down_seconds > 0 or code = $3 or outcome = $4)""";

    private MonthOutages() {}

    /// @param from the month's first minute, and `to` the first after the report
    static List<MonthlyOutage> of(LiveTransaction in, Topology topology, int from, long to) {
        if (topology.applications().names().isEmpty()) {
            return List.of();
        }
        ServerHistory history = new ServerHistory();
        for (NodeReport report : PendingReports.reports(in.sql()
                .rows(
                        DOWNTIMES,
                        in.fleet(),
                        from,
                        ReportCode.WAS_DOWN.name(),
                        NodeReport.Outcome.RECONNECTED.ordinal()))) {
            Member machine = topology.machine(report.machine());
            if (machine != null && report.outcome() == NodeReport.Outcome.RECONNECTED) {
                history.addReconnection(machine.name(), report.at());
            } else if (machine != null && report.downMinutes() > 0) {
                history.addWithConsequences(
                        Outage.ofMachine(
                                machine.name(), report.at() - report.downMinutes(), report.at(), !report.isCrash()),
                        topology);
            }
        }
        ObservedOutages observed = new ObservedOutages(ApplicationLayout.of(topology), history, from, to);
        return observed.atLeast().stream()
                .map(one -> new MonthlyOutage(
                        one.application(),
                        one.from(),
                        one.to(),
                        observed.confirmedEnd(one).orElse(null),
                        one.causes(),
                        one.interrupted()))
                .toList();
    }
}
