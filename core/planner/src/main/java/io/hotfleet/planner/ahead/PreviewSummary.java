package io.hotfleet.planner.ahead;

import io.hotfleet.domain.apply.ChangePreview.Move;
import io.hotfleet.domain.apply.ChangeWords;
import io.hotfleet.domain.message.ChangeText;
import io.hotfleet.domain.message.CommonText;
import io.hotfleet.domain.message.HoldText;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.TimeText;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// Puts a [PlanDifference] into sentences. They call a machine "no longer planned" or "without a time" only if it has
/// no work at all.
final class PreviewSummary {
    private static final int MOVES_MAX = 12;
    private static final int REASONS_MAX = 3;

    private PreviewSummary() {}

    /// @param causes why the change does less than one might expect
    static List<Message> of(PlanDifference difference, List<Move> moves, List<Message> causes) {
        List<Message> lines = new ArrayList<>();
        Set<String> planned = difference.stillPlanned();
        moves.stream().limit(MOVES_MAX).forEach(move -> lines.addAll(sentences(move, planned)));
        if (moves.size() > MOVES_MAX) {
            lines.add(ChangeText.EFFECT_MORE_MOVES.of(moves.size() - MOVES_MAX));
        } else if (moves.isEmpty()) {
            lines.add(ChangeText.EFFECT_NO_MOVES.of(difference.after().month()));
        }
        difference.newlyLate().entrySet().stream()
                .limit(REASONS_MAX)
                .forEach(late -> lines.add(ChangeText.EFFECT_LATE.of(
                        late.getValue().size(), ChangeWords.names(late.getValue()), late.getKey())));
        lines.addAll(ApplicationEffects.between(difference.before(), difference.after()));
        lines.addAll(causes);
        difference.waiting().entrySet().stream()
                .sorted((one, other) -> other.getValue().size() - one.getValue().size())
                .limit(REASONS_MAX)
                .forEach(reason -> byPlanned(PlanDifference.names(reason.getValue().stream()), planned)
                        .forEach((hasWork, names) ->
                                lines.add((hasWork ? ChangeText.EFFECT_THEN_WAITING : ChangeText.EFFECT_WAITING)
                                        .of(names.size(), ChangeWords.names(names), reworded(reason.getKey())))));
        List<String> restarts = difference.restartsSoon();
        if (difference.after().paused()) {
            lines.add(ChangeText.EFFECT_PAUSED.of());
        } else if (!causes.contains(ChangeText.EFFECT_EXTERNAL.of())) {
            lines.add(
                    restarts.isEmpty()
                            ? ChangeText.EFFECT_NO_RESTART_SOON.of()
                            : ChangeText.EFFECT_RESTARTS_SOON.of(restarts.size(), ChangeWords.names(restarts)));
        }
        Instant end = PlanDifference.lastEnd(difference.after());
        Instant earlierEnd = PlanDifference.lastEnd(difference.before());
        // Machines that are no longer planned would make the end seem earlier.
        boolean dropsSome = moves.stream().anyMatch(move -> move.to() == null);
        if (end != null) {
            lines.add(
                    earlierEnd == null || earlierEnd.equals(end) || (dropsSome && end.isBefore(earlierEnd))
                            ? ChangeText.EFFECT_LAST_END.of(end)
                            : ChangeText.EFFECT_LAST_END_MOVES.of(end, earlierEnd));
        } else if (moves.isEmpty() && difference.waiting().isEmpty()) {
            lines.add(ChangeText.EFFECT_NOTHING_DUE.of());
        }
        lines.add(ChangeText.EFFECT_ASSUMES.of());
        return lines;
    }

    /// A block that the previewed change makes has no author yet.
    private static Message reworded(Message reason) {
        if (reason.is(HoldText.BLOCKED_BY) && reason.arguments().get(1).equals(FleetChange.REMARK.by())) {
            return ChangeText.EFFECT_BLOCKED.of(reason.arguments().getFirst());
        }
        return new Message(
                reason.code(),
                reason.arguments().stream()
                        .map(one -> one instanceof Message inner ? reworded(inner) : one)
                        .toList());
    }

    /// By whether they have any work. Neither list is empty.
    private static Map<Boolean, List<String>> byPlanned(List<String> machines, Set<String> planned) {
        return machines.stream().collect(Collectors.groupingBy(planned::contains, TreeMap::new, Collectors.toList()));
    }

    private static List<Message> sentences(Move move, Set<String> planned) {
        Message work = move.restart() ? ChangeText.EFFECT_WITH_RESTART.of(work(move)) : work(move);
        int count = move.machines().size();
        Message names = ChangeWords.names(move.machines());
        LocalDate from = move.from();
        LocalDate to = move.to();
        if (to == null) {
            Message night = night(Objects.requireNonNull(from));
            return byPlanned(move.machines(), planned).entrySet().stream()
                    .map(some -> (some.getKey() ? ChangeText.EFFECT_OMITTED : ChangeText.EFFECT_DROPPED)
                            .of(work, some.getValue().size(), ChangeWords.names(some.getValue()), night))
                    .toList();
        }
        if (from == null) {
            return List.of(ChangeText.EFFECT_ADDED.of(work, count, names, night(to)));
        }
        return List.of(
                from.equals(to)
                        ? ChangeText.EFFECT_SAME_NIGHT.of(work, count, names, Objects.requireNonNull(move.start()))
                        : ChangeText.EFFECT_MOVED.of(work, count, names, night(from), night(to)));
    }

    private static Message work(Move move) {
        Message kbs = ChangeWords.names(move.kbs());
        return switch (move.action()) {
            case INSTALL -> move.month() == null ? kbs : ChangeText.EFFECT_UPDATES.of(move.month());
            case UNINSTALL -> ChangeText.EFFECT_REMOVAL.of(kbs);
            case RESTART, NONE -> ChangeText.EFFECT_FIXES.of();
        };
    }

    private static Message night(LocalDate date) {
        return CommonText.BILINGUAL.of(
                TimeText.withWeekday(date, Locale.ENGLISH), TimeText.withWeekday(date, Locale.GERMAN));
    }
}
