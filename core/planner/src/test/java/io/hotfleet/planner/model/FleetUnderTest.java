package io.hotfleet.planner.model;

import io.hotfleet.domain.apply.DeclarationResult;
import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.cluster.MachineGroup;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.action.Steering;
import io.hotfleet.planner.cluster.ReportedVm;
import io.hotfleet.planner.entitlement.Entitlement;
import io.hotfleet.planner.machine.AgentStep;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.NodeReport;
import io.hotfleet.planner.policy.FleetDefinition;
import io.hotfleet.planner.registry.FleetDeclaration;
import io.hotfleet.planner.registry.Membership;
import io.hotfleet.planner.restart.FleetHold;
import io.hotfleet.planner.rollout.ActionRefused;
import io.hotfleet.planner.rollout.Remark;
import io.hotfleet.planner.rollout.RolloutId;
import io.hotfleet.planner.state.LiveContext;
import io.hotfleet.planner.topology.ClusterSpec;
import io.hotfleet.planner.topology.MachineSpec;
import io.hotfleet.planner.wait.WaitCode;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/// A live fleet in either store, as operators and agents use it. Its time stands still unless a test moves it.
public interface FleetUnderTest {
    Duration LEASE = Duration.ofHours(2);

    @FunctionalInterface
    interface Factory {
        FleetUnderTest create(FleetDefinition definition, List<Release> releases, Instant start);
    }

    enum Action {
        PAUSE,
        RESUME,
        ABORT,
        UNDO,
        ACCEPT,
        SKIP,
        OFFER
    }

    enum StepVerdict {
        GRANTED,
        REFUSED,
        WITHDRAWN
    }

    record Heartbeat(int machine, int seq) {}

    /// Runs in one transaction, under the fleet's lock.
    <T> T with(Function<LiveContext, T> work);

    void move(Duration time);

    /// Returns the number of units that only the sweep woke.
    int round();

    /// Ends an outage of the service, with a new leader.
    void restartService();

    void register(ClusterSpec cluster);

    void register(MachineGroup group);

    /// Machines are numbered from 1, in order of registration.
    void register(MachineSpec machine);

    void reportFacts(int machine, Membership.Reported facts);

    void reportGuests(int host, List<ReportedVm> vms);

    /// Ignores what this host reports about the guest.
    void dismissGuest(int guest, int host);

    void remove(int machine);

    void setPolicy(Policy policy);

    /// Empty if it is refused because a machine is busy.
    ///
    /// @throws io.hotfleet.domain.InvalidInput if the resulting policy is contradictory
    Optional<DeclarationResult> apply(FleetDeclaration declaration);

    /// The service notices that its present state is that of a backup.
    void restore();

    /// Resumes the fleet, and trusts the backup's state for the machines that are missing.
    void trustBackup();

    void importReleases(List<Release> releases);

    void entitle(List<Integer> machines, Entitlement entitlement);

    void requireFix(int machine);

    /// @param hold its end is in the fleet's time
    void hold(FleetHold hold);

    void lift(String hold);

    void setPaused(boolean paused);

    void setApproved(String rollout, boolean approved);

    void setBlocked(String kb, boolean blocked);

    /// Returns false if the action is refused.
    default boolean steer(String rollout, Action action, List<String> machines) {
        try {
            with(in -> {
                Steering steering = Steering.of(in, new RolloutId(rollout), new Remark("operator", null));
                return switch (action) {
                    case PAUSE -> steering.pause();
                    case RESUME -> steering.resume();
                    case ABORT -> steering.abort();
                    case UNDO -> steering.undo();
                    case ACCEPT -> steering.accept(machines);
                    case SKIP -> steering.skip(machines);
                    case OFFER -> steering.offer(machines);
                };
            });
            return true;
        } catch (ActionRefused e) {
            return false;
        }
    }

    void heartbeats(List<Heartbeat> heartbeats);

    /// Throws if the report is refused.
    void report(NodeReport report, boolean canUninstall);

    List<Command> feed();

    StepRoutes steps();

    /// The next minute at which a step counts as unanswered, if the history must not pass it without a round.
    default long nextStepDeadline() {
        return Minutes.NEVER;
    }

    /// Returns why the slot is refused, or nothing if it is granted for [#LEASE].
    Optional<WaitCode> requestSlot(int machine, String holder);

    /// Renews an agent's slot for the next step of its command.
    StepVerdict requestStep(int machine, AgentStep step);

    void releaseSlot(int machine);

    /// By reader, the machines that the service around the engine shows as protected.
    default Map<String, Set<String>> shownAsProtected() {
        return Map.of();
    }
}
