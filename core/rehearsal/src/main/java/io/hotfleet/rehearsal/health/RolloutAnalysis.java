package io.hotfleet.rehearsal.health;

import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.health.HealthAnalysis;
import io.hotfleet.health.HealthFinding;
import io.hotfleet.health.HealthReport;
import io.hotfleet.health.Observation;
import io.hotfleet.health.Subject;
import io.hotfleet.planner.progress.WatchedMachines.Machine;
import io.hotfleet.planner.rollout.Rollout;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// The analysis behind one verdict on one rollout. Not thread-safe.
public final class RolloutAnalysis {
    /// How long after the watch a finding can lapse. Then the time before the installation begins to expire.
    private static final Duration LAPSE = Duration.ofDays(6);

    /// An agent sends an hour after its end.
    private static final Duration CURRENT = Duration.ofHours(3);

    private final HealthAnalysis analysis;
    private final Instant now;
    private final Duration watch;

    /// The updated machines that are still watched and still send signals.
    private final Set<String> observed = new HashSet<>();

    /// @param update its name in the report
    /// @param previous the findings of the previous verdict
    public RolloutAnalysis(
            String update, Collection<Machine> machines, List<HealthFinding> previous, Instant now, Policy policy) {
        this.now = now;
        this.watch = policy.signalWatch();
        this.analysis = new HealthAnalysis(
                update, machines.stream().map(RolloutAnalysis::subject).toList(), now, watch, policy.everyday());
        analysis.recall(previous);
    }

    /// How long after its update a machine keeps the verdict open. An open finding extends the watch.
    public static Duration watch(Rollout rollout, Policy policy) {
        return policy.signalWatch().plus(rollout.findings().open().isEmpty() ? Duration.ZERO : LAPSE);
    }

    public static boolean isUpdatedWithin(Duration time, Machine machine, Instant now) {
        Instant updatedAt = machine.updatedAt();
        return updatedAt != null && Minutes.of(updatedAt) + time.toMinutes() > Minutes.of(now);
    }

    /// Earlier observations are ignored.
    public Instant from() {
        return analysis.from();
    }

    /// @param hours in order of time; at least one
    public void add(Machine machine, List<Observation> hours) {
        analysis.add(machine.member().name(), apartFromInterruptions(machine, hours));
        if (isUpdatedWithin(watch.plus(LAPSE), machine, now)
                && !machine.movedOn()
                && hours.getLast().hour().plus(CURRENT).isAfter(now)) {
            observed.add(machine.member().name());
        }
    }

    /// Whether a finding of the previous verdict stays although it is not found again. It does if one of its
    /// machines fell silent, lost or replaced the update or is no longer watched, because the update would
    /// otherwise spread for lack of evidence.
    public boolean keeps(HealthFinding previous) {
        return !observed.containsAll(previous.machines());
    }

    /// This costs less than a [#report].
    public List<HealthFinding> findings() {
        return analysis.findings();
    }

    /// It lists every finding as dismissed, because the caller knows the dismissals.
    public HealthReport report() {
        return analysis.report(finding -> true);
    }

    private static List<Observation> apartFromInterruptions(Machine machine, List<Observation> hours) {
        if (machine.interruptions().isEmpty()) {
            return hours;
        }
        return hours.stream()
                .map(hour -> wasInterrupted(machine, hour) ? hour.withoutApplication() : hour)
                .toList();
    }

    private static boolean wasInterrupted(Machine machine, Observation hour) {
        long from = Minutes.of(hour.hour());
        return machine.wasInterrupted(from, from + Duration.ofHours(1).toMinutes());
    }

    private static Subject subject(Machine machine) {
        return new Subject(
                machine.member().name(),
                machine.member().roles().stream().sorted().toList(),
                machine.cluster(),
                machine.updatedAt(),
                machine.pilot(),
                machine.kb(),
                machine.group());
    }
}
