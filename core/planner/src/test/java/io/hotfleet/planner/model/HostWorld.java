package io.hotfleet.planner.model;

import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.planner.model.VirtualEstate.Server;
import io.hotfleet.planner.problem.Problem;
import io.hotfleet.planner.problem.ProblemKind;
import io.hotfleet.planner.problem.Problems;
import io.hotfleet.planner.rollout.Rollout;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The ground truth of one [HostHistory]: its estate, its month, and the fleet under test.
final class HostWorld {
    /// Each feature is drawn on its own, so that any two can meet.
    enum Feature {
        /// Without it, the hosts report their guests.
        DECLARED_PLACEMENTS(2),
        MOVES(2),
        /// Machines fail, start late, defer their commands or are put on hold.
        FAULTS(3),
        NO_HEARTBEATS(5),
        EXTERNAL_INSTALLER(10),
        WINDOW(3),
        /// Some machines take the hotpatch, and the others the cumulative update. Without it, all take a baseline.
        HOTPATCH_MONTH(3),
        FREEZES(4),
        EXPEDITES(4),
        REQUESTS(4),
        UNDO(5),
        RESTORE(6),

        /// The operator pauses the fleet or the rollout for a while.
        PAUSES(4),

        /// See [GuestHold].
        GUEST_HOLD(4),

        /// Some guests install for much longer than is assumed.
        SLOW_GUESTS(5),
        FOREIGN_VMS(3),

        /// Another host has a running or stopped copy of a guest.
        COPY(3),

        /// After the month's update, some hosts start no virtual machine until they are repaired.
        BROKEN_HOSTS(5),

        // These two shape the estate, and are drawn from streams of their own.
        DOMAINS(13),
        FARM(13);

        private final int oneIn;

        Feature(int oneIn) {
            this.oneIn = oneIn;
        }
    }

    final Dice dice;
    final VirtualEstate estate;
    final Set<Feature> features = EnumSet.allOf(Feature.class);
    final OtherVms otherVms;
    final Vendor vendor = new Vendor();
    final Coverage coverage = new Coverage();
    final List<String> log = new ArrayList<>();
    /// Null if the machines can be updated at any time.
    final MaintenanceWindow window;

    FleetUnderTest fleet;
    Policy policy;
    long now;
    int step;
    /// Null unless an operator has undone an update.
    Update undone;

    boolean stepsMayFail;

    private List<Problem> problems;
    private long listedAt;

    HostWorld(long seed) {
        dice = new Dice(seed);
        Set<Feature> shaping = Set.of(Feature.DOMAINS, Feature.FARM);
        features.removeIf(feature ->
                shaping.contains(feature) && !Dice.forFeature(seed, feature).oneIn(feature.oneIn));
        estate = new VirtualEstate(dice, has(Feature.DOMAINS), has(Feature.FARM));
        features.removeIf(feature -> !shaping.contains(feature) && !dice.oneIn(feature.oneIn));
        window = has(Feature.WINDOW) ? MaintenanceWindow.parse("saturday 22:00 6 UTC") : null;
        otherVms = new OtherVms(this);
        for (int months = has(Feature.HOTPATCH_MONTH) ? 2 : 4; months > 0; months--) {
            vendor.publishMonth();
        }
        now = vendor.newest().appears + 60;
        Update previous = vendor.newest(update -> update.appears < vendor.newest().appears)
                .orElseThrow();
        for (Server server : estate.servers) {
            server.has = previous;
            server.due = has(Feature.HOTPATCH_MONTH) && dice.oneIn(2)
                    ? vendor.newest(Update::isCumulative).orElseThrow()
                    : vendor.newest();
        }
    }

    boolean has(Feature feature) {
        return features.contains(feature);
    }

    boolean hasAny(Feature... any) {
        return Stream.of(any).anyMatch(this::has);
    }

    String rollout() {
        return vendor.newest().rollout;
    }

    boolean isIdle() {
        return estate.servers.stream().allMatch(server -> server.up && server.job == null);
    }

    boolean isWindowOpen() {
        return window == null || window.at(now).start() <= now;
    }

    String ringOf(Server server) {
        return policy.ringName(
                fleet.with(in -> in.topology().unitOf(server.number).ring()));
    }

    /// As they were at the first call in this step, which follows its round.
    List<Problem> problems() {
        if (listedAt != now) {
            listedAt = now;
            problems = fleet.with(Problems::of);
        }
        return problems;
    }

    /// Listing the problems takes long, so it is not done in every step.
    boolean looksAtProblems() {
        return step % 3 == 2;
    }

    Set<String> namedIn(ProblemKind kind) {
        return problems().stream()
                .filter(problem -> problem.kind() == kind)
                .flatMap(problem -> problem.names().stream())
                .collect(Collectors.toSet());
    }

    List<Rollout> rollouts() {
        return fleet.with(in -> in.state().rollouts().all().get());
    }

    void setPolicy(Policy changed) {
        policy = changed;
        fleet.setPolicy(changed);
    }

    void log(Object... words) {
        log.add(now % World.DAY + " " + Stream.of(words).map(String::valueOf).collect(Collectors.joining(" ")));
    }
}
