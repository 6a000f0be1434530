package io.hotfleet.planner.problem;

import io.hotfleet.domain.fleet.FleetProblem;
import io.hotfleet.domain.message.CommonText;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.ProblemText;
import io.hotfleet.domain.message.WindowsError;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.rollout.RolloutId;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Something in a live fleet that needs a person. Times are the fleet's minutes.
///
/// @param id distinguishes it from others of its kind and rollout, and stays the same while it lasts. For DEFERRED it
///     is the report's code, for BLOCKED, HELD and STALLED the wait's code, and for FAILED the KB
/// @param since NEVER if the fleet's state does not show when it began
/// @param window the start of the next maintenance window that it would waste; or NEVER
/// @param count how many machines have it; 0 for a problem of a rollout or of the fleet
/// @param machines up to [#MACHINES_MAX] of them, by name
@NullMarked
public record Problem(
        ProblemKind kind,
        @Nullable RolloutId rollout,
        String id,
        Message cause,
        Message remedy,
        long since,
        long window,
        int count,
        List<Affected> machines) {
    public static final int MACHINES_MAX = 1_000;
    private static final int DIAGNOSES_MAX = 3;
    public static final Comparator<Problem> BY_URGENCY =
            Comparator.comparing(Problem::kind).thenComparing(Problem::key);

    /// @param quietUntil before this minute the machine is listed, but is no reason for a message
    public record Affected(String name, @Nullable Message detail, long quietUntil) {}

    public static Problem of(ProblemKind kind, String id, Message cause, Message remedy) {
        return new Problem(kind, null, id, cause, remedy, Minutes.NEVER, Minutes.NEVER, 0, List.of());
    }

    public Problem in(RolloutId concerned) {
        return new Problem(kind, concerned, id, cause, remedy, since, window, count, machines);
    }

    public Problem from(long minute) {
        return new Problem(kind, rollout, id, cause, remedy, minute, window, count, machines);
    }

    public Problem on(int all, List<Affected> named) {
        return new Problem(kind, rollout, id, cause, remedy, since, window, all, named);
    }

    /// The problem of one machine, which is not announced before a minute.
    public Problem on(String machine, long quietUntil) {
        return on(1, List.of(new Affected(machine, null, quietUntil)));
    }

    Problem wasting(long next) {
        return new Problem(kind, rollout, id, cause, remedy, since, next, count, machines);
    }

    /// Ends the remedy with a warning, because whoever follows it may expect restarts only in the next window.
    Problem duringWindow(long end) {
        Message advice = CommonText.SPACED.of(remedy, ProblemText.PROBLEM_WINDOW_OPEN.of(Minutes.instant(end)));
        return new Problem(kind, rollout, id, cause, advice, since, window, count, machines);
    }

    /// Starts the remedy with the diagnoses of the first error codes in the machines' details.
    public Problem diagnosed() {
        Stream<Message> diagnoses = machines.stream()
                .flatMap(one -> Stream.ofNullable(WindowsError.diagnosis(Objects.toString(one.detail(), ""))))
                .distinct()
                .limit(DIAGNOSES_MAX);
        Message advice =
                Message.joined(" ", Stream.concat(diagnoses, Stream.of(remedy)).toList());
        return new Problem(kind, rollout, id, cause, advice, since, window, count, machines);
    }

    public String key() {
        return kind + "/" + (rollout == null ? "" : rollout.value()) + "/" + id;
    }

    public Message title() {
        return kind.title(count);
    }

    public List<String> names() {
        return machines.stream().map(Affected::name).toList();
    }

    /// @param named how many machines it names at most
    public FleetProblem view(int named) {
        return new FleetProblem(
                kind.name(),
                rollout == null ? null : rollout.value(),
                id,
                kind.isUrgent(),
                FleetProblem.Text.of(title()),
                FleetProblem.Text.of(cause),
                FleetProblem.Text.of(remedy),
                since == Minutes.NEVER ? null : Minutes.instant(since),
                window == Minutes.NEVER ? null : Minutes.instant(window),
                count,
                machines.stream()
                        .limit(named)
                        .map(one -> new FleetProblem.Machine(
                                one.name(), one.detail() == null ? null : FleetProblem.Text.of(one.detail())))
                        .toList());
    }

    public Announcements.Subject subject(long minute) {
        Set<String> ripe = machines.stream()
                .filter(one -> one.quietUntil() <= minute)
                .map(Affected::name)
                .collect(Collectors.toSet());
        Duration patience = kind.patience();
        if (count > 0 && ripe.isEmpty()) {
            patience = Duration.ofMinutes(Minutes.NEVER);
        } else if (kind == ProblemKind.MONTH_MISSING && minute - since >= patience.toMinutes()) {
            patience = Duration.ZERO;
        }
        return new Announcements.Subject(
                key(),
                ripe,
                patience,
                kind.recurs(),
                kind.reminder(),
                window == Minutes.NEVER ? null : Duration.ofMinutes(window - minute));
    }
}
