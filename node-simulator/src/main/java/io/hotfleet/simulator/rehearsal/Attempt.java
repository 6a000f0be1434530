package io.hotfleet.simulator.rehearsal;

import io.hotfleet.rehearsal.RunSet;
import io.hotfleet.rehearsal.simulation.RunProgress;
import io.hotfleet.rehearsal.simulation.RunSpec;
import io.hotfleet.rest.FleetId;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// One attempt at a rehearsal through the services. From the second on, its number is part of the fleet ids, so that
/// what an earlier attempt left behind never mixes with it.
@NullMarked
record Attempt(String rehearsal, int number, RunSet runs) {
    FleetId fleet(RunSpec run) {
        return new FleetId((number == 1 ? rehearsal : rehearsal + "-" + number) + "-" + run.name());
    }

    List<FleetId> fleets() {
        return runs.specs().stream().map(this::fleet).toList();
    }

    List<RunProgress> progress() {
        return runs.progress();
    }
}
