package io.hotfleet.planner.problem;

import io.hotfleet.domain.apply.ChangeWords;
import io.hotfleet.domain.fleet.Action;
import io.hotfleet.domain.fleet.ActionKind;
import io.hotfleet.domain.fleet.Audience;
import io.hotfleet.domain.fleet.FleetProblem;
import io.hotfleet.domain.message.CommonText;
import io.hotfleet.domain.message.EmergencyText;
import io.hotfleet.domain.message.ExposureText;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.ProblemText;
import io.hotfleet.domain.message.WindowsError;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.ring.Expedite;
import io.hotfleet.planner.rollout.Rollout;
import io.hotfleet.planner.rollout.RolloutId;
import io.hotfleet.planner.topology.Topology;
import io.hotfleet.planner.wait.WaitCode;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Something in a live fleet that needs a person. Times are the fleet's minutes.
///
/// @param id distinguishes it from others of its kind and rollout, and stays the same while it lasts. For DEFERRED it
///     is the report's code, for BLOCKED, HELD and STALLED the wait's code, and for FAILED the KB. A proposed group's
///     name follows the code of a wait that it causes
/// @param since NEVER if the fleet's state does not show when it began
/// @param window the start of the next maintenance window that it would waste; or NEVER
/// @param count how many machines have it; 0 for a problem of a rollout or of the fleet
/// @param machines up to [#MACHINES_MAX] of them, by name
/// @param remedy without the commands of its actions
/// @param incident the rollout whose update has caused it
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
        List<Affected> machines,
        @Nullable RolloutId incident,
        List<String> suspects,
        List<Action> actions) {
    public static final int MACHINES_MAX = 1_000;

    /// A command for more machines is too long to be checked, so the operator has to name them.
    private static final int COMMAND_MACHINES_MAX = 20;

    /// The waits in which a machine could be updated.
    private static final Map<String, ExposureText> WAIT_TITLES = Map.of(
            WaitCode.HOLD.name(),
            ExposureText.TITLE_ON_HOLD,
            WaitCode.SUPERSEDED.name(),
            ExposureText.TITLE_SUPERSEDED,
            WaitCode.HOTPATCH_MISSING.name(),
            ExposureText.TITLE_HOTPATCH_MISSING);

    private static final int DIAGNOSES_MAX = 3;
    public static final Comparator<Problem> BY_URGENCY =
            Comparator.comparing(Problem::kind).thenComparing(Problem::key);

    /// A list that an older version has stored has no actions.
    public Problem {
        suspects = suspects == null ? List.of() : suspects;
        actions = actions == null ? List.of() : actions;
    }

    /// @param quietUntil before this minute the machine is listed, but is no reason for a message
    public record Affected(String name, @Nullable Message detail, long quietUntil) {}

    public static Problem of(ProblemKind kind, String id, Message cause, Message remedy) {
        return new Problem(
                kind,
                null,
                id,
                cause,
                remedy,
                Minutes.NEVER,
                Minutes.NEVER,
                0,
                List.of(),
                null,
                List.of(),
                Remedies.actions(remedy));
    }

    public Problem in(RolloutId concerned) {
        return new Problem(
                kind, concerned, id, cause, remedy, since, window, count, machines, incident, suspects, actions);
    }

    public Problem from(long minute) {
        return new Problem(
                kind, rollout, id, cause, remedy, minute, window, count, machines, incident, suspects, actions);
    }

    public Problem on(int all, List<Affected> named) {
        return new Problem(kind, rollout, id, cause, remedy, since, window, all, named, incident, suspects, actions);
    }

    public Problem offering(Action... more) {
        return offering(List.of(more));
    }

    /// An action that takes `{machines}` gets those of the problem.
    public Problem offering(List<Action> more) {
        List<Action> all = Stream.concat(actions.stream(), more.stream())
                .map(action -> action.deciding(true))
                .distinct()
                .sorted(Comparator.comparing(Action::kind))
                .toList();
        return new Problem(kind, rollout, id, cause, remedy, since, window, count, machines, incident, suspects, all);
    }

    /// With these actions in place of its own. It advises an expedite only if that is among them.
    Problem offeringOnly(List<Action> all) {
        boolean isAdviceVoid = remedy.is(EmergencyText.DO_EXPEDITE_FIX)
                && all.stream().noneMatch(action -> action.kind() == ActionKind.EXPEDITE_FIX);
        Message advice = isAdviceVoid ? ExposureText.DO_REMOVE_EXPOSURE.of() : remedy;
        return new Problem(
                        kind, rollout, id, cause, advice, since, window, count, machines, incident, suspects, List.of())
                .offering(all);
    }

    Problem without(ActionKind refused) {
        List<Action> left =
                actions.stream().filter(action -> action.kind() != refused).toList();
        return new Problem(kind, rollout, id, cause, remedy, since, window, count, machines, incident, suspects, left);
    }

    /// Repeating an expedite replaces its options, so the plain command would revoke those that widen it.
    ///
    /// @param rollouts those that the problem would have an operator expedite
    public Problem despiteExpedites(List<Rollout> rollouts, Topology topology, long minute) {
        List<Expedite> expedites = rollouts.stream()
                .map(rollout -> rollout.rings().expedites())
                .filter(Objects::nonNull)
                .toList();
        boolean restarts = expedites.stream().anyMatch(expedite -> expedite.restartsUntil() > minute);
        if (!restarts && expedites.stream().allMatch(expedite -> expedite.freezesBefore() == 0)) {
            return this;
        }
        List<String> omitted = names().stream()
                .filter(name -> topology.find(name)
                        .filter(member -> expedites.stream().noneMatch(one -> one.isFor(member.number())))
                        .isPresent())
                .toList();
        if (!omitted.isEmpty() || (count == 0 && expedites.stream().allMatch(one -> one.ofAllMachines() == null))) {
            return omitted.isEmpty() ? this : noting(EmergencyText.DO_EXPEDITE_AGAIN.of(ChangeWords.names(omitted)));
        }
        Message advice = (restarts ? EmergencyText.DO_AWAIT_EXPEDITE : EmergencyText.DO_ALLOW_RESTARTS).of();
        return new Problem(
                        kind, rollout, id, cause, advice, since, window, count, machines, incident, suspects, actions)
                .without(ActionKind.EXPEDITE)
                .without(ActionKind.EXPEDITE_FIX);
    }

    Problem partOf(@Nullable RolloutId source) {
        return new Problem(kind, rollout, id, cause, remedy, since, window, count, machines, source, suspects, actions);
    }

    Problem suspecting(List<String> kbs) {
        return new Problem(kind, rollout, id, cause, remedy, since, window, count, machines, incident, kbs, actions);
    }

    /// The problem of one machine, which is not announced before a minute.
    public Problem on(String machine, long quietUntil) {
        return on(1, List.of(new Affected(machine, null, quietUntil)));
    }

    Problem wasting(long next) {
        return new Problem(kind, rollout, id, cause, remedy, since, next, count, machines, incident, suspects, actions);
    }

    /// Ends the remedy with a warning, because whoever follows it may expect restarts only in the next window.
    Problem duringWindow(long end) {
        return noting(ProblemText.PROBLEM_WINDOW_OPEN.of(Minutes.instant(end)));
    }

    /// Ends the remedy with a further sentence.
    Problem noting(Message note) {
        Message advice = CommonText.SPACED.of(remedy, note);
        return new Problem(
                kind, rollout, id, cause, advice, since, window, count, machines, incident, suspects, actions);
    }

    /// Starts the remedy with the diagnoses of the first error codes in the machines' details.
    public Problem diagnosed() {
        Stream<Message> diagnoses = machines.stream()
                .flatMap(one -> Stream.ofNullable(WindowsError.diagnosis(Objects.toString(one.detail(), ""))))
                .distinct()
                .limit(DIAGNOSES_MAX);
        Message advice =
                Message.joined(" ", Stream.concat(diagnoses, Stream.of(remedy)).toList());
        return new Problem(
                kind, rollout, id, cause, advice, since, window, count, machines, incident, suspects, actions);
    }

    public String key() {
        return kind + "/" + (rollout == null ? "" : rollout.value()) + "/" + id;
    }

    public Message title() {
        if (cause.is(ProblemText.CAUSE_NOT_REMOVED)) {
            return ProblemText.TITLE_NOT_REMOVED.of(count);
        }
        ExposureText own = kind == ProblemKind.BLOCKED ? WAIT_TITLES.get(id) : null;
        return own == null ? kind.title(count) : own.of(count);
    }

    public List<String> names() {
        return machines.stream().map(Affected::name).toList();
    }

    /// @param named how many machines it names at most
    public FleetProblem view(Audience audience, int named) {
        List<Action> aimed = count == 0 || count > COMMAND_MACHINES_MAX
                ? actions
                : actions.stream()
                        .map(action -> action.with("machines", String.join(",", names())))
                        .toList();
        Stream<Message> commands =
                aimed.stream().map(action -> action.view(audience.fleet()).sentence());
        return new FleetProblem(
                kind.name(),
                rollout == null ? null : rollout.value(),
                id,
                kind.isUrgent(),
                FleetProblem.Text.of(title()),
                FleetProblem.Text.of(cause),
                FleetProblem.Text.of(Message.joined(
                        " ", Stream.concat(Stream.of(remedy), commands).toList())),
                since == Minutes.NEVER ? null : Minutes.instant(since),
                window == Minutes.NEVER ? null : Minutes.instant(window),
                count,
                machines.stream()
                        .limit(named)
                        .map(one -> new FleetProblem.Machine(
                                one.name(), one.detail() == null ? null : FleetProblem.Text.of(one.detail())))
                        .toList(),
                FleetProblem.Text.of(remedy),
                incident == null ? null : incident.value(),
                suspects,
                audience.offered(aimed.stream()
                        .filter(action -> count == 0 || !action.lacks("machines"))
                        .toList()));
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
