package io.hotfleet.console.map;

import io.hotfleet.domain.fleet.FleetProblem;
import io.hotfleet.planner.wait.WaitCode;
import io.quarkus.qute.TemplateExtension;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// One line in a list of problems: an incident, or a problem without one.
public record Need(String fleet, FleetProblem problem, List<FleetProblem> related) {

    /// The most urgent of its problems that names machines.
    public @Nullable FleetProblem withMachines() {
        return Stream.concat(Stream.of(problem), related.stream())
                .filter(one -> !one.machines().isEmpty())
                .findFirst()
                .orElse(null);
    }

    /// The rollouts that are held because of this one's update.
    public long heldElsewhere() {
        return related.stream()
                .filter(one -> one.id().equals(WaitCode.SUSPECTED_UPDATE.name()))
                .count();
    }

    /// In the engine's order. The pages show a fleet's pause once, and not again for each rollout.
    @TemplateExtension
    static List<Need> asNeeds(List<FleetProblem> problems, String fleet) {
        List<FleetProblem> shown = problems.stream()
                .filter(problem -> !problem.id().equals(WaitCode.FLEET_PAUSED.name()))
                .toList();
        return FleetProblem.entries(shown).stream()
                .map(entry -> new Need(fleet, entry.problem(), entry.related()))
                .toList();
    }
}
