package io.hotfleet.patch.webhook.message;

import io.hotfleet.domain.Kb;
import io.hotfleet.domain.fleet.Audience;
import io.hotfleet.domain.fleet.FleetProblem;
import io.hotfleet.domain.fleet.OfferedAction;
import io.hotfleet.planner.problem.Announcements;
import io.hotfleet.planner.problem.Problem;
import io.hotfleet.planner.problem.ProblemKind;
import io.hotfleet.planner.rollout.Rollout;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// One thing that people should know about a fleet; a paragraph of a message. It is a [Problem] or an event.
///
/// @param event what a target chooses to get it
/// @param rank the same for all topics of one kind; the lowest is the most urgent
/// @param items the line for each machine that it concerns, by a key that stays the same
/// @param count how many machines it concerns, including those without a line
/// @param page the console's, below the fleet's
@SuppressWarnings("EnumOrdinal") // The rank is the order of declaration, and is never stored.
record Topic(
        Announcements.Subject subject,
        String event,
        int rank,
        Rollout.@Nullable Key rollout,
        Function<Words, String> heading,
        Function<Words, List<String>> sentences,
        Map<String, Function<Words, String>> items,
        int count,
        String page,
        List<OfferedAction> actions) {

    /// The events, the most urgent first. The names are stored.
    enum Kind {
        UNDOING("hold"),
        OVERDUE("deadline"),
        LATE("deadline"),
        EXPEDITED("restarts"),
        UNDONE("end"),
        ABORTED("end"),
        FINISHED_WITH_PROBLEMS("end"),
        FINISHED("end"),
        RESTARTS_UNKNOWN("restarts"),
        RESTARTS("restarts"),
        APPLICATION_MISSING("restarts"),
        SUMMARY("summary");

        final String event;

        Kind(String event) {
            this.event = event;
        }

        /// What a plan predicts comes and goes, so its return within a day is no news.
        private boolean isPlanned() {
            return this == OVERDUE || this == LATE || this == RESTARTS_UNKNOWN || this == RESTARTS;
        }
    }

    /// @param id distinguishes it from others of its kind and rollout, and stays the same while it lasts
    static Topic of(
            Kind kind,
            Rollout.@Nullable Key rollout,
            String id,
            Function<Words, List<String>> sentences,
            Map<String, Function<Words, String>> items) {
        // Harm after the end is a topic of its own, and does not make the end news again.
        String key = "%s/%s/%s"
                .formatted(
                        kind == Kind.FINISHED_WITH_PROBLEMS ? Kind.FINISHED : kind,
                        rollout == null ? "" : rollout.id(),
                        id);
        return new Topic(
                new Announcements.Subject(
                        key,
                        items.keySet(),
                        Duration.ofMinutes(kind == Kind.RESTARTS_UNKNOWN ? 30 : 0),
                        kind.isPlanned(),
                        kind == Kind.OVERDUE ? Duration.ofDays(7) : null,
                        null),
                kind.event,
                kind == Kind.UNDOING ? -1 : ProblemKind.values().length + kind.ordinal(),
                rollout,
                words -> words.text("heading." + kind, items.size()),
                sentences,
                items,
                items.size(),
                rollout != null ? "/rollouts/" + rollout.id() : kind.isPlanned() ? "/plan" : "",
                List.of());
    }

    /// The same with further sentences before its own.
    Topic preceded(Function<Words, List<String>> first) {
        return new Topic(
                subject,
                event,
                rank,
                rollout,
                heading,
                words -> Stream.concat(first.apply(words).stream(), sentences.apply(words).stream())
                        .toList(),
                items,
                count,
                page,
                actions);
    }

    /// @param cause the sentences before the remedy
    static Topic of(
            Problem problem,
            Audience audience,
            Rollout.@Nullable Key rollout,
            long minute,
            Function<Words, List<String>> cause) {
        FleetProblem view = problem.view(audience, Problem.MACHINES_MAX);
        Map<String, Function<Words, String>> items = new LinkedHashMap<>();
        view.machines().forEach(one -> items.put(one.machine(), words -> words.text(one.words())));
        String update =
                problem.kind() == ProblemKind.FAILED && Kb.isValid(problem.id()) ? " (" + problem.id() + ")" : "";
        return new Topic(
                problem.subject(minute),
                problem.kind().event(),
                problem.kind().ordinal(),
                rollout,
                words -> words.text(problem.title()) + update,
                words -> Stream.concat(
                                cause.apply(words).stream(),
                                Stream.of(words.text(problem.remedy()), words.text(view.times())))
                        .filter(line -> !line.isEmpty())
                        .toList(),
                items,
                problem.count(),
                view.page(),
                view.actions());
    }
}
