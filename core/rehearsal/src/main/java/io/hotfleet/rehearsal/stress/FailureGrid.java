package io.hotfleet.rehearsal.stress;

import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.StressText;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.rehearsal.stress.Moment.Phase;
import io.hotfleet.report.scenario.ClusterTimeline.Loss;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Every single failure of a bed at every moment of its night.
///
/// Members are interchangeable if they have the same vote, cluster, groups and placements. Of the cases
/// that differ only in such members, the earliest is run, because it has the most restarts still ahead of it.
final class FailureGrid {
    final PatchNight night;
    final List<SingleFailure> failures;
    final List<Moment> moments;

    /// In order of moment, the quiet one first.
    private final Map<Case, Effect> failed = new LinkedHashMap<>();

    record Case(SingleFailure failure, Moment moment) {
        Message words(UnaryOperator<String> naming) {
            Message what = failure.renamed(naming).words();
            return moment.isQuiet()
                    ? StressText.STRESS_AT_ANY_TIME.of(what)
                    : StressText.STRESS_CASE.of(what, moment.words(naming));
        }
    }

    private enum Effect {
        STOPS_AT_ONCE,
        /// It stops during a later restart, which does not wait for the failure's end.
        STOPS_LATER,
        SURVIVES
    }

    FailureGrid(PatchNight night) {
        this.night = night;
        this.failures = SingleFailure.all(night.bed);
        this.moments = night.moments();
        Map<String, String> kinds = night.bed.servers().stream()
                .collect(Collectors.toMap(TestBed.Server::name, server -> kindOf(server.name())));
        Map<List<Object>, Effect> known = new HashMap<>();
        List<String> hosts = night.bed.hosts();
        int hostPhases = 0;
        for (Moment moment : moments) {
            hostPhases += Collections.disjoint(hosts, moment.phases().keySet()) ? 0 : 1;
            List<String> state = moment.phases().entrySet().stream()
                    .map(phase -> kinds.get(phase.getKey()) + phase.getValue())
                    .sorted()
                    .toList();
            for (SingleFailure failure : failures) {
                String target = failure.isOfNode()
                        ? kinds.get(failure.target()) + moment.phases().get(failure.target())
                        : failure.target();
                Effect effect = known.computeIfAbsent(
                        List.of(state, moment.isOnset(), hostPhases, failure.kind(), target),
                        absent -> run(failure, moment));
                if (effect != Effect.SURVIVES) {
                    failed.put(new Case(failure, moment), effect);
                }
            }
        }
    }

    int cases() {
        return failures.size() * moments.size();
    }

    int failedCases() {
        return failed.size();
    }

    boolean stops(SingleFailure failure, Moment moment) {
        return failed.containsKey(new Case(failure, moment));
    }

    boolean isStoppedByPatching() {
        return !night.ownLosses.isEmpty();
    }

    boolean failsWithoutPatching() {
        return failures.stream().anyMatch(this::stopsWhenQuiet);
    }

    boolean survives() {
        return failed.isEmpty() && !isStoppedByPatching() && night.obstacle.isEmpty();
    }

    /// Whether it has two members, and stops only while one of them or their witness host restarts or resynchronises.
    boolean isPair() {
        return night.bed.members().size() == 2
                && !failed.isEmpty()
                && failsOnlyDuringRestarts()
                && !failed.containsValue(Effect.STOPS_LATER)
                && (night.bed.nodes().size() == 2
                        || failed.keySet().stream()
                                .allMatch(one -> !Collections.disjoint(
                                        one.moment().phases().keySet(), night.bed.members())));
    }

    /// Whether what is left is the price of having two members, or two places.
    boolean isAcceptable() {
        return isPair()
                || (failsOnlyDuringRestarts()
                        && failed.keySet().stream()
                                .allMatch(one -> one.failure().kind() == SingleFailure.Kind.DOMAIN));
    }

    /// Empty if it was not tested, or one node stops it at any time.
    Optional<Long> minutesAtRisk() {
        if (night.obstacle.isPresent()
                || failures.stream().anyMatch(failure -> failure.isOfNode() && stopsWhenQuiet(failure))) {
            return Optional.empty();
        }
        return Optional.of(failed.entrySet().stream()
                .filter(one -> one.getValue() == Effect.STOPS_AT_ONCE
                        && !stopsWhenQuiet(one.getKey().failure()))
                .map(one -> one.getKey().moment())
                .distinct()
                .mapToLong(moment -> moment.to() - moment.from())
                .sum());
    }

    /// A failure that needs no patching comes first, and then the likeliest. Empty if it survives, or stops anyway.
    Optional<Case> worst() {
        return isStoppedByPatching()
                ? Optional.empty()
                : failed.keySet().stream()
                        .min(Comparator.comparing((Case one) -> !one.moment().isQuiet())
                                .thenComparing(one -> failed.get(one) != Effect.STOPS_AT_ONCE)
                                .thenComparing(one -> one.moment().isOnset())
                                .thenComparing(one -> one.failure().kind()));
    }

    /// Completes "it stops"; empty if it never does.
    Optional<Message> weakness(UnaryOperator<String> naming) {
        if (!isStoppedByPatching()) {
            return worst().map(one -> one.words(naming));
        }
        long minute = Minutes.of(night.ownLosses.getFirst().from());
        Moment then = moments.stream()
                .filter(moment -> moment.from() <= minute && minute < moment.to())
                .findFirst()
                .orElse(moments.getFirst());
        return Optional.of(
                StressText.STRESS_ALONE.of(new Moment(then.from(), then.to(), then.phases(), false).words(naming)));
    }

    /// Whether a remedy has removed failed cases, and has failed none that passed.
    boolean improvesOn(FailureGrid before) {
        Set<List<Object>> now = failedKinds();
        Set<List<Object>> earlier = before.failedKinds();
        boolean addsAny = before.moments.stream()
                .flatMap(moment -> before.failures.stream().map(failure -> kindOf(new Case(failure, moment))))
                .anyMatch(tried -> now.contains(tried) && !earlier.contains(tried));
        return !addsAny && (before.isStoppedByPatching() || !now.containsAll(earlier));
    }

    /// A remedy can add machines and move restarts, so cases are compared without names and times.
    Set<List<Object>> failedKinds() {
        return failed.entrySet().stream()
                .filter(one -> one.getValue() == Effect.STOPS_AT_ONCE)
                .map(one -> kindOf(one.getKey()))
                .collect(Collectors.toSet());
    }

    private static List<Object> kindOf(Case one) {
        return List.of(
                one.failure().kind(),
                one.failure().isOfNode() ? "" : one.failure().target(),
                one.moment().phases().values().stream()
                        .filter(Phase::reducesMargin)
                        .collect(Collectors.toSet()));
    }

    private String kindOf(String machine) {
        TestBed bed = night.bed;
        return Stream.of(
                        bed.clusterOf(machine).stream()
                                .map(cluster -> cluster.name() + " "
                                        + cluster.withoutVote().contains(machine)),
                        bed.clusters().stream()
                                .filter(cluster -> machine.equals(cluster.witnessHost()))
                                .map(cluster -> "witness of " + cluster.name()),
                        bed.groups().stream()
                                .filter(group -> group.machines().contains(machine))
                                .map(group -> "group " + group.name()),
                        bed.domains().stream()
                                .filter(domain -> domain.machines().contains(machine) || machine.equals(domain.host()))
                                .map(domain -> machine.equals(domain.host()) + " "
                                        + domain.staying().contains(machine) + " " + domain.name()))
                .flatMap(traits -> traits)
                .toList()
                .toString();
    }

    private boolean failsOnlyDuringRestarts() {
        return !isStoppedByPatching() && !failsWithoutPatching() && night.obstacle.isEmpty();
    }

    private boolean stopsWhenQuiet(SingleFailure failure) {
        return stops(failure, moments.getFirst());
    }

    private Effect run(SingleFailure failure, Moment moment) {
        // A drain begins in the minute of the last node's return, and a node that fails then would never have rejoined.
        if (!moment.reducesMargin() && stopsWhenQuiet(failure)) {
            return Effect.STOPS_AT_ONCE;
        }
        Instant at = Minutes.instant(moment.minute());
        List<Loss> losses = night.losses(night.with(failure, moment.minute()));
        if (losses.stream()
                .anyMatch(loss -> !loss.from().isAfter(at) && loss.to().isAfter(at))) {
            return Effect.STOPS_AT_ONCE;
        }
        return losses.size() > night.ownLosses.size() ? Effect.STOPS_LATER : Effect.SURVIVES;
    }
}
