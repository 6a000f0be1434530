package io.hotfleet.inventory.merge;

import io.hotfleet.domain.Assumptions;
import io.hotfleet.domain.apply.GroupProposal;
import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.Window;
import io.hotfleet.inventory.Machine;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntUnaryOperator;
import org.jspecify.annotations.NullMarked;

/// Whether the servers of a proposed group can take turns without one of them losing its window.
@NullMarked
final class WindowTurns {
    private static final int SECONDS_A_MINUTE = 60;

    private final List<Machine> machines;
    private final Policy policy;
    private final IntUnaryOperator rings;
    private final List<MaintenanceWindow> ofRings;
    private final long usualSeconds;
    /// The last turn begins only if it would still fit at its longest.
    private final long lastSeconds;

    private final IdentityHashMap<Window, MaintenanceWindow> resolved = new IdentityHashMap<>();
    /// Thousands of groups share a few.
    private final Map<Turns, Boolean> fitting = new HashMap<>();

    /// @param windows of a group's members
    /// @param stepSeconds the usual time of the steps before each turn
    private record Turns(List<MaintenanceWindow> windows, long stepSeconds) {}

    /// @param rings by the position of a machine
    WindowTurns(List<Machine> machines, Policy policy, IntUnaryOperator rings, Assumptions assumed) {
        this.machines = machines;
        this.policy = policy;
        this.rings = rings;
        this.ofRings = policy.windowsOfRings();
        long usual =
                (long) assumed.cumulativeInstall().seconds() + assumed.restart().seconds();
        long longest = assumed.longestSeconds(assumed.cumulativeInstall(), true, 0);
        if (policy.installsOtherUpdates()) {
            usual += assumed.furtherInstall().seconds();
            longest += assumed.furtherInstall().longestSeconds();
        }
        this.usualSeconds = usual;
        this.lastSeconds = (long) policy.clusterSoak() * SECONDS_A_MINUTE + longest;
    }

    /// Similar names are weak evidence, so they apply by default only if all turns fit into one opening of their
    /// window.
    GroupProposal judged(GroupCandidates.Candidate candidate) {
        GroupProposal proposal = candidate.proposal();
        if (proposal.evidence() != GroupProposal.Evidence.NAMES || !proposal.lacksAnswer()) {
            return proposal;
        }
        List<MaintenanceWindow> windows = new ArrayList<>();
        long stepMinutes = 0;
        for (GroupCandidates.Server server : candidate.servers()) {
            Machine machine = machines.get(server.position());
            stepMinutes =
                    Math.max(stepMinutes, policy.stepMinutesFor(machine.facts().roles()));
            Window own = machine.window();
            MaintenanceWindow window = own == null
                    ? ofRings.get(rings.applyAsInt(server.position()))
                    : resolved.computeIfAbsent(own, Window::resolve);
            if (window != null) {
                windows.add(window);
            }
        }
        return fitting.computeIfAbsent(new Turns(windows, stepMinutes * SECONDS_A_MINUTE), this::fit)
                ? proposal.preselecting()
                : proposal.costingAWindow();
    }

    private boolean fit(Turns group) {
        return group.windows().stream().allMatch(window -> {
            int turns = Collections.frequency(group.windows(), window);
            return turns == 1
                    || turns * group.stepSeconds() + (turns - 1) * usualSeconds + lastSeconds <= window.seconds();
        });
    }
}
