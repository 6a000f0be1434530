package io.hotfleet.rehearsal.simulation;

import io.hotfleet.assessment.Assessor;
import io.hotfleet.domain.catalog.Catalogue;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.domain.vendor.VendorData;
import io.hotfleet.inventory.FactChanges;
import io.hotfleet.inventory.Fleet;
import io.hotfleet.planner.machine.NodeReport;
import io.hotfleet.planner.machine.NodeReport.Outcome;
import io.hotfleet.planner.memory.VirtualTime;
import io.hotfleet.planner.policy.Strategy;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// One strategy run on [SampleReleases] with the real scheduler, which records what the nodes report.
final class RecordedRun {
    /// A report with the name of its machine.
    record Reported(String machine, int seq, long minute, String kb, Outcome outcome, String state, int downSeconds) {}

    /// The reports that end a piece of work.
    final List<Reported> reports = new ArrayList<>();

    /// Those reports and the changes of facts, in the order in which they arrived.
    final List<String> log = new ArrayList<>();

    final RunResult result;

    RecordedRun(Fleet fleet, Period period, Strategy strategy) {
        this(fleet, period, strategy, false, Optional.empty());
    }

    RecordedRun(Fleet fleet, Period period, Strategy strategy, boolean detail, Optional<String> packageFault) {
        VendorData vendor = SampleReleases.vendorData();
        Catalogue catalogue = vendor.catalogue();
        Timeline timeline =
                Timeline.of(fleet, period, catalogue::find, product -> catalogue.releases(product).stream());
        SimulationInput input = SimulationInput.of(
                fleet, Assessor.assess(fleet, catalogue, period.start()), period, 1, timeline.events());
        RunSpec spec =
                new RunSpec(List.of(strategy.name()), List.of(), "dated", detail, new RunProgress(strategy, period));
        result = new StrategyRun(input, spec, vendor, (_, _) -> packageFault) {
            @Override
            public void deliver(NodeReport report, VirtualTime to) {
                super.deliver(report, to);
                noteReport(new Reported(
                        input.names()[SimulationInput.indexOfNumber(report.machine())],
                        report.seq(),
                        report.at(),
                        report.kb(),
                        report.outcome(),
                        report.state(),
                        report.downSeconds()));
            }

            @Override
            void changeFacts(int index, long minute, FactChanges facts) {
                super.changeFacts(index, minute, facts);
                log.add("%s %s %s".formatted(facts.json(), input.names()[index], Minutes.instant(minute)));
            }
        }.run();
    }

    private void noteReport(Reported report) {

        reports.add(report);
        log.add("%s %s %s %s"
                .formatted(report.outcome(), report.machine(), Minutes.instant(report.minute()), report.kb()));
    }
}
