package io.hotfleet.cli.command;

import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.SetupText;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/// The set-up's notes on servers that miss their first window, which a terminal's first screen shows as one line.
@NullMarked
final class LateServerNotes {
    private static final List<SetupText> FOLDED = List.of(
            SetupText.MONTHS_WITH_DELAYS,
            SetupText.LATER_THAN_FIRST_WINDOW,
            SetupText.LONGER_WINDOW_HELPS,
            SetupText.LONGER_WINDOW_FAILS,
            SetupText.EARLIER_PILOTS_HELP,
            SetupText.LATER_WINDOW_HELPS);

    private LateServerNotes() {}

    static boolean contains(Message note) {
        return FOLDED.stream().anyMatch(note::is);
    }

    /// Empty if no server is late.
    static Optional<String> line(List<Message> notes) {
        String names = notes.stream()
                .filter(note -> note.is(SetupText.LATER_THAN_FIRST_WINDOW))
                .map(note -> note.arguments().getLast().toString())
                .distinct()
                .collect(Collectors.joining(", "));
        return names.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "warning: these servers will miss a first window: %s; --all --force adds causes and remedies"
                                .formatted(names));
    }
}
