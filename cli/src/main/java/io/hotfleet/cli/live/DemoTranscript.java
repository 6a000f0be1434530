package io.hotfleet.cli.live;

import io.hotfleet.api.RolloutView;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/// The lines that the demo prints. Rollouts overlap, so a heading is repeated when an earlier rollout changes again.
@NullMarked
final class DemoTranscript {
    private final Map<String, String> states = new HashMap<>();
    private String headed = "";

    /// What has changed since the last call.
    List<String> newLines(List<RolloutView> rollouts) {
        List<String> lines = new ArrayList<>();
        for (RolloutView rollout : rollouts) {
            // A rollout is held for moments, such as before the fleet is resumed.
            String state = rollout.state().replace("HELD", "RUNNING");
            String before = states.put(rollout.id(), state);
            boolean hasNews = !state.equals(before) && !state.equals("RUNNING");
            if (before == null || (hasNews && !headed.equals(rollout.id()))) {
                headed = rollout.id();
                lines.add("");
                lines.add(before == null ? "%s: %s".formatted(headed, updates(rollout)) : headed + ", continued");
            }
            if (hasNews) {
                String progress = Terminal.word(rollout.state()) + ", " + RolloutText.progress(rollout);
                lines.add("  %s  %s"
                        .formatted(Terminal.time(rollout.changed()), Terminal.explained(progress, rollout.reason())));
            }
        }
        return lines;
    }

    private static String updates(RolloutView rollout) {
        return rollout.updates().stream()
                .map(update ->
                        "%s %s (%s)".formatted(Terminal.word(update.kind()), update.kb(), RolloutText.restart(update)))
                .collect(Collectors.joining(" or "));
    }
}
