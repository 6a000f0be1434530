package io.hotfleet.console.preview;

import io.hotfleet.domain.apply.ChangePreview;
import io.hotfleet.domain.cluster.GroupLimits;
import io.hotfleet.domain.fleet.FleetProblem;
import io.hotfleet.domain.message.ChangeText;
import io.hotfleet.domain.message.CommonText;
import io.hotfleet.domain.message.Message;
import io.quarkus.qute.TemplateExtension;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/// Decides which sentences of a preview a page shows, and which it folds. A sentence of an unknown kind is shown.
@TemplateExtension
final class EffectLines {
    /// More moves are folded, because the table of the outcomes sums them up.
    private static final int MOVES_SHOWN_MAX = 2;

    private static final List<ChangeText> MOVES = List.of(
            ChangeText.EFFECT_MOVED,
            ChangeText.EFFECT_SAME_NIGHT,
            ChangeText.EFFECT_ADDED,
            ChangeText.EFFECT_DROPPED,
            ChangeText.EFFECT_OMITTED,
            ChangeText.EFFECT_MORE_MOVES);
    private static final List<ChangeText> DETAILS = List.of(
            ChangeText.EFFECT_WAITING,
            ChangeText.EFFECT_THEN_WAITING,
            ChangeText.EFFECT_LAST_END,
            ChangeText.EFFECT_LAST_END_MOVES,
            ChangeText.EFFECT_ASSUMES);

    private EffectLines() {}

    static List<Message> consequences(ChangePreview effect) {
        return lines(effect).filter(line -> !isFolded(line, effect)).toList();
    }

    static List<Message> folded(ChangePreview effect) {
        return lines(effect).filter(line -> isFolded(line, effect)).toList();
    }

    /// Whether the table of the outcomes has anything to say.
    static boolean changesOutcome(ChangePreview effect) {
        return effect.outcome() != null
                && (!effect.moves().isEmpty() || !Objects.equals(effect.outcome(), effect.outcomeBefore()));
    }

    static boolean confirmsGroup(ChangePreview effect) {
        return effect.changes().stream().anyMatch(change -> GroupLimits.PROPOSED.equals(change.field()));
    }

    /// The failures and findings that a resume accepts, which share one line.
    static List<Message> accepted(ChangePreview effect) {
        return risks(effect)
                .filter(EffectLines::isAcceptance)
                .map(risk -> risk.arguments().getLast())
                .map(what -> what instanceof Message message ? message : Message.verbatim(what.toString()))
                .toList();
    }

    static List<Message> otherRisks(ChangePreview effect) {
        return risks(effect).filter(risk -> !isAcceptance(risk)).toList();
    }

    private static boolean isAcceptance(Message risk) {
        return risk.is(CommonText.EXPLAINED) && risk.arguments().getFirst().equals(ChangeText.RISK_ACCEPTED.of());
    }

    private static boolean isFolded(Message line, ChangePreview effect) {
        if (line.is(ChangeText.EFFECT_INSTALLED_UNKNOWN)) {
            // "No machine restarts within a day" must not be read without the reason for which one might.
            return lines(effect).anyMatch(other -> other.is(ChangeText.EFFECT_PAUSED));
        }
        if (MOVES.stream().anyMatch(line::is)) {
            return effect.outcome() != null && effect.moves().size() > MOVES_SHOWN_MAX;
        }
        return DETAILS.stream().anyMatch(line::is);
    }

    private static Stream<Message> risks(ChangePreview effect) {
        return effect.risks().stream().map(FleetProblem.Text::words);
    }

    private static Stream<Message> lines(ChangePreview effect) {
        return effect.summary().stream().map(FleetProblem.Text::words);
    }
}
