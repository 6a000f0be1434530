package io.hotfleet.report.stress;

import static io.hotfleet.report.stress.StressSections.text;

import io.hotfleet.domain.cluster.GroupNames;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.ScenarioText;
import io.hotfleet.domain.message.StressText;
import io.hotfleet.report.section.Section;
import io.hotfleet.report.stress.StressReport.Move;
import io.hotfleet.report.wording.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// The moves of all free remedies as one list, and what the test of the whole list found.
final class MoveSection {
    private static final int MOVES_MAX = 500;
    private static final int NAMES_MAX = 12;

    private MoveSection() {}

    /// Empty for a single move, which the row of its service shows already.
    static Optional<Section> of(StressReport report) {
        List<Move> moves = report.moves();
        if (moves.size() < 2) {
            return Optional.empty();
        }
        List<String> lines = new ArrayList<>();
        moves.stream().limit(MOVES_MAX).forEach(move -> lines.add(text(line(move))));
        if (moves.size() > MOVES_MAX) {
            lines.add(text(ScenarioText.SCENARIO_MORE.of(moves.size() - MOVES_MAX)));
        }
        return Optional.of(Section.of(
                "moves",
                text(StressText.STRESS_MOVES.of()),
                Section.Bullets.of(lines),
                new Section.Paragraph(result(report))));
    }

    private static Message line(Move move) {
        return StressText.STRESS_MOVE_FOR.of(move.message(), names(move.services()));
    }

    private static String result(StressReport report) {
        List<String> endangered = report.endangeredAfterMoves();
        List<String> needRules = report.moves().stream()
                .filter(Move::antiAffinity)
                .flatMap(move -> move.services().stream())
                .distinct()
                .toList();

        List<Message> sentences = new ArrayList<>(List.of(StressText.STRESS_MOVES_TESTED.of()));
        sentences.add(
                endangered.isEmpty()
                        ? StressText.STRESS_MOVES_SUFFICE.of()
                        : StressText.STRESS_MOVES_LEAVE.of(names(endangered)));
        if (!needRules.isEmpty()) {
            sentences.add(StressText.STRESS_MOVES_RULES.of(names(needRules)));
        }
        return sentences.stream().map(StressSections::text).collect(Collectors.joining(" "));
    }

    private static String names(List<String> services) {
        return Words.names(services.stream().map(GroupNames::readable).toList(), NAMES_MAX);
    }
}
