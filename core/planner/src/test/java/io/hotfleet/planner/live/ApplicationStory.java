package io.hotfleet.planner.live;

import io.hotfleet.domain.application.ApplicationEntry;
import io.hotfleet.domain.fleet.PolicySetting;
import io.hotfleet.planner.action.AgentModes;
import io.hotfleet.planner.machine.Interruption;
import io.hotfleet.planner.machine.NodeReport.Outcome;
import io.hotfleet.planner.topology.Topology;
import java.util.ArrayList;
import java.util.List;

/// A story about servers that need others. It begins in January: `db-1` lacks the baseline, and the others have it.
abstract class ApplicationStory extends HostStory {

    static final String DATABASE = "db-1 " + BASELINE + " restart";

    private final List<ApplicationEntry> entries = new ArrayList<>();

    void createDatabase(String... settings) {
        inJanuary();
        create(settings);
        servers("db", 1);
        installed = BASELINE;
    }

    /// `web-1` needs `app-1`, which needs `db-1`.
    void createTiers(String... settings) {
        createDatabase(settings);
        addTiers();
    }

    void addTiers() {
        servers("app", 1);
        servers("web", 1);
        needs(List.of("app-1"), "db-1");
        needs(List.of("web-1"), "app-1");
    }

    void needs(List<String> machines, String... needed) {
        entries.add(new ApplicationEntry("erp", machines, List.of(needed)));
        fleet.setPolicy(present().with(PolicySetting.APPLICATIONS, List.copyOf(entries)));
    }

    void withScripts(String... machines) {
        for (String machine : machines) {
            new AgentModes(fleet.context()).recordReconnectScript(number(machine), true);
        }
    }

    /// The servers that the machine's restart interrupts.
    List<String> interruptedBy(String machine) {
        Topology topology = fleet.model().topology();
        return topology.dependencies().needs().interruptedBy(number(machine)).stream()
                .map(one -> topology.machine(one.server().machine()).name())
                .toList();
    }

    @Override
    List<String> open() {
        return super.open().stream()
                .map(command -> command.replace(" null", " reconnect"))
                .toList();
    }

    @Override
    void finish(String machine) {
        if (command(machine).reconnects()) {
            answer(machine, Outcome.RECONNECTED, null);
        } else {
            super.finish(machine);
        }
    }

    /// Finishes the machine's command, and lets the fleet react.
    void complete(String machine) {
        settle();
        finish(machine);
        settle();
    }

    List<Interruption.State> interruptions(String machine) {
        return Interruption.among(node(machine).marks()).stream()
                .map(Interruption::state)
                .toList();
    }
}
