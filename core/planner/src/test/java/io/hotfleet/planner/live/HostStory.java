package io.hotfleet.planner.live;

import io.hotfleet.domain.cluster.Placement;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.PolicySetting;
import io.hotfleet.planner.cluster.ReportedVm;
import io.hotfleet.planner.machine.NodeReport;
import io.hotfleet.planner.machine.ReportMeaning;
import io.hotfleet.planner.problem.ProblemKind;
import io.hotfleet.planner.problem.Problems;
import io.hotfleet.planner.registry.Membership;
import java.util.List;
import java.util.stream.Stream;

/// A story about hosts and the virtual machines on them.
abstract class HostStory extends FleetStory {
    static final String FIRST_HOST = "hv-1 " + BASELINE + " restart";
    static final String SECOND_HOST = "hv-2 " + BASELINE + " restart";

    void createHosts(String... settings) {
        inJanuary();
        create(Stream.concat(Stream.of(AUTO), Stream.of(settings)).toArray(String[]::new));
        roles = List.of("hyper-v");
        servers("hv", 2);
        installed = BASELINE;
        roles = List.of("domain-controller");
        servers("dc", 2);
        roles = List.of();
    }

    void createReported(String... settings) {
        createHosts(settings);
        lists("hv-1", "dc-1");
        lists("hv-2", "dc-2");
    }

    void lists(String host, String... guests) {
        fleet.reportGuests(
                number(host),
                Stream.of(guests)
                        .map(name -> new ReportedVm(name, null, null, true, false, false))
                        .toList());
    }

    void place(String host, String... guests) {
        fleet.setPolicy(
                present().with(PolicySetting.PLACEMENTS, List.of(Placement.on(host, List.of(guests), List.of()))));
    }

    void reportDomain(String domain, String... controllers) {
        for (String controller : controllers) {
            fleet.reportFacts(number(controller), new Membership.Reported(List.of(), null, null, null, domain));
        }
    }

    Policy present() {
        return fleet.model().plan().definition().policy();
    }

    List<String> guestsOf(String host) {
        return fleet.model().topology().guestsOf(number(host));
    }

    List<String> problems(ProblemKind kind) {
        return Problems.of(fleet.context()).stream()
                .filter(problem -> problem.kind() == kind)
                .flatMap(problem -> problem.names().stream())
                .toList();
    }

    void listsVms(String host, ReportedVm... vms) {
        fleet.reportGuests(number(host), List.of(vms));
    }

    void notice(String machine, ReportMeaning.ReportCode code) {
        NodeReport.Outcome progress = NodeReport.Outcome.PROGRESS;
        NodeReport report = new NodeReport(
                number(machine), node(machine).seq() + 1, fleet.minute(), 0, null, progress, null, 0, 0, 0, null);
        fleet.report(report.restated(0, progress, null, new ReportMeaning(code, null, null)), true);
    }

    static ReportedVm running(String name) {
        return new ReportedVm(name, null, null, true, false, false);
    }

    static ReportedVm stopped(String name) {
        return new ReportedVm(name, null, null, false, false, false);
    }
}
