package io.hotfleet.patch.webhook.message;

import io.hotfleet.api.ProtectionTotals;
import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.fleet.Audience;
import io.hotfleet.domain.fleet.FleetProblem;
import io.hotfleet.domain.message.ProblemText;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.patch.fleet.LiveTransaction;
import io.hotfleet.patch.health.OpenFindings;
import io.hotfleet.patch.inventory.ProtectionCounter;
import io.hotfleet.patch.planner.store.NodeTallies;
import io.hotfleet.patch.rollout.PostgresLiveState;
import io.hotfleet.patch.webhook.message.Topic.Kind;
import io.hotfleet.planner.policy.Offer;
import io.hotfleet.planner.problem.Problem;
import io.hotfleet.planner.problem.ProblemKind;
import io.hotfleet.planner.ring.Expedite;
import io.hotfleet.planner.ring.RolloutGates;
import io.hotfleet.planner.rollout.Rollout;
import io.hotfleet.planner.rollout.RolloutId;
import io.hotfleet.planner.rollout.RolloutProgress;
import io.hotfleet.planner.state.LiveContext;
import io.hotfleet.planner.state.RolloutStore;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// What people should know about a fleet at one moment, apart from its planned restarts.
///
/// @param ends the end of each rollout, with the fleet's minute in which it happened
/// @param running the rollouts that may update machines; the planned restarts change with them
/// @param updates the KBs of each rollout
/// @param problems the topic of each, the most urgent first
/// @param progress a sentence about each rollout that is active or of the latest month
record Situation(
        Audience audience,
        ProtectionTotals protection,
        List<Topic> lasting,
        List<Map.Entry<Long, Topic>> ends,
        Set<RolloutId> running,
        Map<RolloutId, String> updates,
        Map<Problem, Topic> problems,
        Map<Rollout.Key, Function<Words, String>> progress) {
    private static final int SUMMARY_HOUR = 8;
    private static final int SUMMARY_PROBLEMS_MAX = 20;

    static Situation of(LiveTransaction in, List<Problem> problems) {
        LiveContext context = PostgresLiveState.context(in, in.known());
        RolloutStore store = context.state().rollouts();
        List<Rollout> rollouts = store.all().get();
        Situation found = new Situation(
                Audience.anyone(in.row().id().value()),
                ProtectionCounter.count(NodeTallies.read(in.sql(), in.fleet()), context.plan(), in.minute()),
                new ArrayList<>(),
                new ArrayList<>(),
                new HashSet<>(),
                updates(context, rollouts),
                new LinkedHashMap<>(),
                new LinkedHashMap<>());
        Map<RolloutId, Rollout.Key> keys = new HashMap<>();
        for (Rollout rollout : rollouts) {
            keys.put(rollout.key().id(), rollout.key());
            RolloutProgress.Ring total =
                    store.kept(rollout.key().id()).map(RolloutProgress::total).orElse(RolloutProgress.Ring.empty(0));
            found.addState(rollout, total);
            if (!rollout.state().ended() || rollout.isCurrent(context.plan(), in.minute())) {
                found.progress.put(rollout.key(), words -> progress(rollout, total, words));
            }
            Expedite expedite = rollout.rings().expedites();
            if (expedite != null
                    && expedite.restartsUntil() > in.minute()
                    && !rollout.state().ended()) {
                found.lasting.add(Topic.of(
                        Kind.EXPEDITED,
                        rollout.key(),
                        Long.toString(expedite.restartsUntil()),
                        words -> List.of(
                                words.text("expeditedMeans", words.time(Minutes.instant(expedite.restartsUntil())))),
                        Map.of()));
            }
        }
        problems.forEach(problem -> found.addProblem(problem, keys.get(problem.rollout()), in.minute()));
        OpenFindings.of(in).forEach(finding -> found.addFinding(finding, keys.get(finding.rollout()), in.minute()));
        return found;
    }

    private void addProblem(Problem problem, Rollout.@Nullable Key rollout, long minute) {
        Function<Words, String> counts = problem.count() == 0 ? progress.getOrDefault(rollout, _ -> "") : _ -> "";
        problems.put(
                problem,
                Topic.of(
                        problem,
                        audience,
                        rollout,
                        minute,
                        words -> List.of(words.text(problem.cause()), counts.apply(words))));
    }

    /// The verdict has a finding's machines and figures. It also has suspected leaks, which hold nothing.
    private void addFinding(OpenFindings.Entry finding, Rollout.@Nullable Key rollout, long minute) {
        Problem plain = Problem.of(
                        ProblemKind.FINDING,
                        finding.id(),
                        ProblemText.TITLE_FINDING.of(),
                        ProblemText.DO_BLOCK_OR_ACCEPT.of())
                .in(finding.rollout());
        Problem listed = problems.keySet().stream()
                .filter(one -> one.key().equals(plain.key()))
                .findAny()
                .orElse(plain);
        List<Problem.Affected> machines = finding.machines().stream()
                .map(name -> new Problem.Affected(name, null, 0))
                .toList();
        problems.put(
                listed,
                Topic.of(
                        listed.on(machines.size(), machines),
                        audience,
                        rollout,
                        minute,
                        words -> List.of(finding.sentence(words.locale()))));
    }

    /// Each week is one topic, so a summary that falls into an outage is sent afterwards.
    Topic summary(ZonedDateTime now) {
        LocalDate monday =
                now.toLocalDateTime().minusHours(SUMMARY_HOUR).toLocalDate().with(DayOfWeek.MONDAY);
        return Topic.of(Kind.SUMMARY, null, monday.toString(), this::summarize, Map.of());
    }

    private List<String> summarize(Words words) {
        List<String> lines = new ArrayList<>();
        lines.add(protection.counts().stream()
                .map(count -> words.text("protection." + count.state(), count.machines()))
                .collect(Collectors.joining(" ", words.text("summaryServers", protection.all()) + " ", "")));
        lines.add(words.text("summaryProblems", problems.size()));
        problems.entrySet().stream().limit(SUMMARY_PROBLEMS_MAX).forEach(entry -> {
            FleetProblem one = entry.getKey().view(audience, FleetProblem.SHOWN_MAX);
            Rollout.Key key = entry.getValue().rollout();
            String heading = words.text(one.title().words()) + (key == null ? "" : " (" + words.rollout(key, "") + ")");
            lines.add("%s. %s %s".formatted(heading, words.text(one.times()), words.text(one.who())));
        });
        progress.forEach((rollout, counts) -> lines.add(words.rollout(rollout, "") + ". " + counts.apply(words)));
        lines.add(words.text("summaryMeans"));
        return lines;
    }

    private static Map<RolloutId, String> updates(LiveContext in, List<Rollout> rollouts) {
        RolloutGates gates = in.gates(rollouts);
        Map<RolloutId, String> updates = new HashMap<>();
        for (Rollout rollout : rollouts) {
            rollout.offer(in.plan())
                    .ifPresent(offer -> updates.put(
                            rollout.key().id(),
                            offer.rows().stream()
                                    .map(Offer.Dated::release)
                                    .filter(release -> release.patchesInMemory()
                                            ? in.plan().definition().strategy().hotpatches()
                                            : !rollout.state().undoes() && gates.covers(offer, release.kb()))
                                    .map(Release::kb)
                                    .collect(Collectors.joining("/"))));
        }
        return updates;
    }

    /// @param since the fleet's minute before which the end of a rollout is history
    Stream<Topic> topics(long since) {
        return Stream.concat(
                lasting.stream(),
                ends.stream().filter(end -> end.getKey() >= since).map(Map.Entry::getValue));
    }

    private void addState(Rollout rollout, RolloutProgress.Ring total) {
        switch (rollout.state().name()) {
            case RUNNING -> running.add(rollout.key().id());
            case UNDOING -> {
                running.add(rollout.key().id());
                lasting.add(change(Kind.UNDOING, rollout, total));
            }
            case HELD, STOPPED, PAUSED -> {}
            case ABORTED -> addEnd(Kind.ABORTED, rollout, total);
            case UNDONE -> addEnd(Kind.UNDONE, rollout, total);
            case FINISHED ->
                addEnd(
                        total.done() < total.machines() || total.unhealthy() > 0
                                ? Kind.FINISHED_WITH_PROBLEMS
                                : Kind.FINISHED,
                        rollout,
                        total);
        }
    }

    /// A rollout that no machine needed is finished in its first version, or when an undo has taken all its machines.
    private void addEnd(Kind kind, Rollout rollout, RolloutProgress.Ring total) {
        if (rollout.version() > 1 && (kind != Kind.FINISHED || total.machines() > 0)) {
            ends.add(Map.entry(rollout.changed(), change(kind, rollout, total)));
        }
    }

    private static Topic change(Kind kind, Rollout rollout, RolloutProgress.Ring total) {
        return Topic.of(
                kind,
                rollout.key(),
                Long.toString(rollout.changed()),
                words -> {
                    List<String> sentences = new ArrayList<>(List.of(progress(rollout, total, words)));
                    if (rollout.state().halted() && rollout.state().reason() != null) {
                        sentences.add(words.reason(rollout.state().message()));
                    }

                    return sentences;
                },
                Map.of());
    }

    private static String progress(Rollout rollout, RolloutProgress.Ring total, Words words) {
        if (rollout.state().undoes()) {
            return words.text("undoProgress", total.removed(), total.remaining());
        }
        return Stream.of(
                        Map.entry("failed", total.failed()),
                        Map.entry("unhealthy", total.unhealthy()),
                        Map.entry("skipped", total.skipped()),
                        Map.entry("superseded", total.superseded()))
                .filter(count -> count.getValue() > 0)
                .map(count -> " " + words.text("count." + count.getKey(), count.getValue()))
                .collect(Collectors.joining("", words.text("progress", total.done(), total.machines()), ""));
    }
}
