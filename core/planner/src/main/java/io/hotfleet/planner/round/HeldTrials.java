package io.hotfleet.planner.round;

import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.progress.RolloutCount;
import io.hotfleet.planner.progress.RolloutCounts;
import io.hotfleet.planner.progress.UnitProgress;
import io.hotfleet.planner.progress.UnitReader;
import io.hotfleet.planner.ring.Clearance;
import io.hotfleet.planner.ring.Expedite;
import io.hotfleet.planner.rollout.Rollout;
import io.hotfleet.planner.topology.Topology;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/// Finds the roles that would reach later rings untried, because a rollout has passed a machine that is on hold
/// or late. Each waits until a machine of any product has soaked the month's update, or the passed one is no longer
/// expected to.
@NullMarked
final class HeldTrials {
    private final UnitReader reader;
    private final RolloutCounts counts;
    private final Rollout rollout;
    private final List<Rollout> month;
    private final Map<String, Clearance.HeldTrial> trials = new HashMap<>();
    private final Map<String, Long> tried;
    private long review = Minutes.NEVER;

    HeldTrials(UnitReader reader, RolloutCounts counts, Rollout rollout, List<Rollout> month) {
        this.reader = reader;
        this.counts = counts;
        this.rollout = rollout;
        this.month = month;
        this.tried = new HashMap<>(rollout.clearance().triedRoles());
    }

    Map<String, Clearance.HeldTrial> byRole() {
        if (rollout.clearance().heldTrials().isEmpty()
                && rollout.rings().passed().isEmpty()
                && counts.of(rollout).onHold().findAny().isEmpty()) {
            return Map.of();
        }
        Topology topology = reader.in().topology();
        rollout.clearance().heldTrials().values().stream()
                .map(Clearance.HeldTrial::machine)
                .distinct()
                .sorted()
                .flatMap(name -> topology.find(name).stream())
                .forEach(this::add);
        counts.of(rollout).onHold().mapToObj(topology::machine).forEach(this::add);
        rollout.rings().passed().forEach(ring -> addLate(ring.ring()));
        return Map.copyOf(trials);
    }

    /// A machine that has just installed the update has not tried it yet either.
    private void addLate(int ring) {
        RolloutCount count = counts.of(rollout);
        boolean justPassed = rollout.rings().opened().get(ring + 1) == reader.minute();
        if (justPassed || count.progress().ring(ring).pending() > 0) {
            count.units(tally -> tally.ring() == ring && (justPassed || tally.pending() > 0))
                    .mapToObj(reader.in().topology()::unit)
                    .flatMap(unit -> unit.members().stream())
                    .filter(member -> member.product().equals(rollout.key().product()))
                    .forEach(this::add);
        }
    }

    /// Call it after [#byRole].
    Map<String, Long> triedRoles() {
        return Map.copyOf(tried);
    }

    /// The next minute in which one of the roles that were found has soaked; or NEVER.
    long review() {
        return review;
    }

    private void add(Member member) {
        int unit = reader.in().topology().unitNumberOf(member.number());
        int ring = reader.in().topology().ring(unit);
        int soak = Expedite.shortened(
                reader.in().policy().rings().get(ring).soak(), rollout.rings().expedite());
        for (String role : member.roles()) {
            Clearance.HeldTrial known = trials.get(role);
            if (known != null && known.ring() <= ring) {
                continue;
            }
            long installed = tried.getOrDefault(role, Minutes.NEVER);
            for (Rollout one : month) {
                installed = Math.min(installed, counts.of(one).firstInstalled(role));
            }
            if (installed != Minutes.NEVER && installed + soak <= reader.minute()) {
                tried.put(role, installed);
            } else if (installed != Minutes.NEVER || isExpected(unit, member)) {
                trials.put(role, new Clearance.HeldTrial(ring, member.name()));
                review = Math.min(review, installed + soak);
            }
        }
    }

    private boolean isExpected(int unit, Member member) {
        UnitProgress progress = reader.progress(IntStream.of(unit), rollout).getFirst();
        return progress.members().contains(member)
                && progress.stage(member) == UnitProgress.Stage.PENDING
                && progress.tally().pending() > 0;
    }
}
