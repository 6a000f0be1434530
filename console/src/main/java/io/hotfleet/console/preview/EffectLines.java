package io.hotfleet.console.preview;

import io.hotfleet.domain.apply.ChangePreview;
import io.hotfleet.domain.fleet.FleetProblem;
import io.hotfleet.domain.message.ChangeText;
import io.hotfleet.domain.message.Message;
import io.quarkus.qute.TemplateExtension;
import java.util.List;
import java.util.stream.Stream;

/// Separates what follows from a change from what every preview says, which the page folds.
@TemplateExtension
final class EffectLines {

    private static final List<ChangeText> STANDING =
            List.of(ChangeText.EFFECT_ASSUMES, ChangeText.EFFECT_INSTALLED_UNKNOWN, ChangeText.EFFECT_LAST_END);

    private EffectLines() {}

    static List<Message> consequences(ChangePreview effect) {
        return lines(effect).filter(line -> !isStanding(line, effect)).toList();
    }

    static List<Message> standing(ChangePreview effect) {
        return lines(effect).filter(line -> isStanding(line, effect)).toList();
    }

    /// "No machine restarts within a day" must not be read without the reason for which one might.
    private static boolean isStanding(Message line, ChangePreview effect) {
        boolean qualifies = line.is(ChangeText.EFFECT_INSTALLED_UNKNOWN)
                && lines(effect).noneMatch(other -> other.is(ChangeText.EFFECT_PAUSED));
        return !qualifies && STANDING.stream().anyMatch(line::is);
    }

    private static Stream<Message> lines(ChangePreview effect) {
        return effect.summary().stream().map(FleetProblem.Text::words);
    }
}
