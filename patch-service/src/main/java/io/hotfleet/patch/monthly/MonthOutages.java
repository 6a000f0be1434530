package io.hotfleet.patch.monthly;

import io.hotfleet.domain.application.ApplicationOutage;
import io.hotfleet.patch.fleet.LiveTransaction;
import io.hotfleet.patch.planner.store.PendingReports;
import io.hotfleet.planner.cluster.Outage;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.machine.NodeReport;
import io.hotfleet.planner.machine.ReportMeaning.ReportCode;
import io.hotfleet.planner.outage.ApplicationOutages;
import io.hotfleet.planner.topology.Topology;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// The outages of applications that follow from the downtimes which agents have reported, by the fleet's present needs.
@NullMarked
final class MonthOutages {
    /// A machine reports a downtime after its end, which may be in a later month.
    private static final String DOWNTIMES = """
            select machine, seq, at, command, kb, outcome, down_seconds, state, code, cause
            from history where fleet = $1 and at >= $2 and (down_seconds > 0 or code = $3)""";

    private MonthOutages() {}

    /// @param from the month's first minute, and `to` the first after the report
    static List<ApplicationOutage> of(LiveTransaction in, Topology topology, int from, long to) {
        if (topology.applications().names().isEmpty()) {
            return List.of();
        }
        List<Outage> downtimes = new ArrayList<>();
        for (NodeReport report :
                PendingReports.reports(in.sql().rows(DOWNTIMES, in.fleet(), from, ReportCode.WAS_DOWN.name()))) {
            Member machine = topology.machine(report.machine());
            if (machine != null && report.downMinutes() > 0) {
                downtimes.add(Outage.ofMachine(
                        machine.name(), report.at() - report.downMinutes(), report.at(), !report.isCrash()));
            }
        }
        return ApplicationOutages.of(topology, downtimes, from, to).outages();
    }
}
