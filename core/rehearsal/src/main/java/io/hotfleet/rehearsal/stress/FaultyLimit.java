package io.hotfleet.rehearsal.stress;

import io.hotfleet.domain.fleet.UpdateFault;
import io.hotfleet.domain.simulation.Downtime;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.report.scenario.ClusterTimeline;
import io.hotfleet.report.scenario.ClusterTimeline.Period;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/// How soon a faulty update must show for a subject to survive it.
///
/// The first machine that fails halts the rollout, and every machine that has the update by then fails too. The limit
/// is therefore the time in the undisturbed night from the first finished update to the one that is too many. A fault
/// may strike only the members, only the hosts or only one product, so that the others give no warning. A whole run
/// with a boot loop confirms the shortest of these times.
record FaultyLimit(PatchNight night) {
    /// The longest delay that a fault can have.
    static final long MINUTES_MAX = Duration.ofDays(30).toMinutes();

    /// @param lastChance the last minute in which a failure elsewhere keeps the update from the machine
    private record Update(String machine, long lastChance, long done) {}

    /// @param atMost the limit of another month, above which this one does not matter
    long minutes(long atMost) {
        List<Update> all = new ArrayList<>();
        night.bed.servers().forEach(server -> update(server.name()).ifPresent(all::add));
        all.sort(Comparator.comparingLong(Update::lastChance));
        List<String> nodes = night.bed.nodes();
        Set<List<Update>> struck = new HashSet<>(Set.of(all));
        struck.addAll(split(all, machine -> List.of(nodes.contains(machine), night.hosts.machines.contains(machine))));
        struck.addAll(split(all, night.bed::clusterOf));
        for (List<Update> part : List.copyOf(struck)) {
            struck.addAll(split(part, machine -> night.bed.server(machine).product()));
        }
        return confirmed(struck.stream().mapToLong(this::limit).reduce(atMost, Math::min));
    }

    private static Collection<List<Update>> split(List<Update> updates, Function<String, Object> byMachine) {
        return updates.stream()
                .collect(Collectors.groupingBy(update -> byMachine.apply(update.machine())))
                .values();
    }

    /// An agent checks again just before a restart, but finishes a hotpatch that it has begun.
    private Optional<Update> update(String machine) {
        return night.log(machine).periods().reversed().stream()
                .filter(period -> period.kb() != null)
                .findFirst()
                .map(last -> new Update(machine, lastChance(last), Minutes.notBefore(last.to())));
    }

    private static long lastChance(Period last) {
        return Minutes.of(last.from()) - (last.activity() == ClusterTimeline.Activity.RESTARTING ? 1 : 0);
    }

    private long limit(List<Update> struck) {
        long first = struck.stream().mapToLong(Update::done).min().orElse(0);
        FailureCount count = new FailureCount(night, night.quietMinute());
        long done = first;
        for (Update update : struck) {
            done = Math.max(done, update.done());
            count.takeDown(List.of(update.machine()), night.quietMinute() + done - first, Downtime.Reason.BOOT_LOOP);
            if (count.isSubjectStopped()) {
                return Math.max(0, update.lastChance() - first);
            }
        }
        return MINUTES_MAX;
    }

    /// The limit is shorter where the first failure does not halt the rollout, or meets a restart.
    private long confirmed(long estimate) {
        if (estimate == 0 || survives(estimate)) {
            return estimate;
        }
        long survived = 0;
        long failed = estimate;
        while (failed - survived > 1) {
            long middle = (survived + failed) / 2;
            if (survives(middle)) {
                survived = middle;
            } else {
                failed = middle;
            }
        }
        return survived;
    }

    private boolean survives(long delay) {
        return night.stopWith(night.updates(night.hosts.machines).stream()
                        .map(kb -> kb + ":" + UpdateFault.Kind.BOOT_LOOP.word() + "+" + delay + "m")
                        .toList())
                .isEmpty();
    }
}
