package io.hotfleet.planner.ahead;

import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.diagnostic.DiagnosticCode;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.UpdatePlan.Entry;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.policy.Offer;
import io.hotfleet.planner.ring.LastChances;
import io.hotfleet.planner.state.LiveContext;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/// Advises `whenLate: continue` for the machines that a plan updates after the next Patch Tuesday, because their last
/// window opens while they wait for the minority of a production ring.
@NullMarked
record LateRingAdvice(LiveContext in) {

    /// @param timed the installations that have a time
    Optional<Diagnostic> of(List<Entry> timed) {
        if (in.policy().whenLate() == Policy.WhenLate.CONTINUE) {
            return Optional.empty();
        }
        Map<String, List<Entry>> byRollout = timed.stream()
                .filter(entry -> ring(entry) >= in.policy().productionRing())
                .collect(Collectors.groupingBy(entry -> Objects.requireNonNullElse(entry.rollout(), "")));
        Set<String> machines = new TreeSet<>();
        byRollout.forEach((rollout, entries) ->
                in.plan().offerOfRollout(rollout).ifPresent(offer -> addWaiting(offer, entries, machines)));
        return machines.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        Diagnostic.of(DiagnosticCode.PLAN_WAITS_FOR_LATE_RING).about(machines));
    }

    private void addWaiting(Offer offer, List<Entry> entries, Set<String> machines) {
        long next = RunAhead.patchTuesday(offer.month().plusMonths(1));
        NavigableMap<Integer, List<Entry>> byRing =
                entries.stream().collect(Collectors.groupingBy(this::ring, TreeMap::new, Collectors.toList()));
        byRing.forEach((ring, own) -> {
            List<String> overtaken = byRing.tailMap(ring, false).values().stream()
                    .flatMap(List::stream)
                    .filter(entry -> Minutes.of(Objects.requireNonNull(entry.start())) >= next)
                    .map(Entry::name)
                    .toList();
            if (!overtaken.isEmpty() && wouldBePassed(offer, ring, own)) {
                machines.addAll(overtaken);
            }
        });
    }

    /// The ring's machines without an entry have the update when the plan begins.
    private boolean wouldBePassed(Offer offer, int ring, List<Entry> entries) {
        long machines = in.topology()
                .machinesLike(member -> member.product().equals(offer.product()))
                .filter(member -> in.topology().unitOf(member.number()).ring() == ring)
                .count();
        long[] ends = entries.stream()
                .mapToLong(entry -> Minutes.of(Objects.requireNonNullElse(entry.end(), entry.start())))
                .sorted()
                .toArray();
        long lastOfMajority = ends.length - 1 - (machines - 1) / 2;
        long majority = lastOfMajority < 0 ? offer.appears() : ends[(int) lastOfMajority];
        int soak = in.policy().rings().get(ring).soakMinutes();
        LastChances chances = in.gates(List.of()).lastChances();
        return chances.lastWindow(offer, ring + 1, majority + soak) < ends[ends.length - 1] + soak;
    }

    private int ring(Entry entry) {
        return in.topology()
                .unitOf(in.topology().find(entry.name()).orElseThrow().number())
                .ring();
    }
}
