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

    private static final int LISTS_MAX = 3;
    private static final String DETAILS = "; --all --force adds causes and remedies";

    private LateServerNotes() {}

    static boolean contains(Message note) {
        return FOLDED.stream().anyMatch(note::is);
    }

    /// Empty if no server is late. To wait for the pilots is what they are for, so that alone is no warning.
    static Optional<String> line(List<Message> notes) {
        List<Message> late = notes.stream()
                .filter(note -> note.is(SetupText.LATER_THAN_FIRST_WINDOW))
                .toList();
        List<Message> unexpected =
                late.stream().filter(note -> !waitsForPilots(note)).toList();
        if (!unexpected.isEmpty()) {
            return Optional.of("warning: these servers will miss a first window: " + names(unexpected) + DETAILS);
        }
        return late.isEmpty()
                ? Optional.empty()
                : Optional.of("these servers wait for the pilots until a later window: " + names(late) + DETAILS);
    }

    private static boolean waitsForPilots(Message note) {
        return note.arguments().stream()
                .anyMatch(argument -> argument instanceof Message cause && cause.is(SetupText.BECAUSE_OF_PILOTS));
    }

    private static String names(List<Message> notes) {
        List<String> lists = notes.stream()
                .map(note -> note.arguments().getLast().toString())
                .distinct()
                .toList();
        return lists.stream()
                .limit(LISTS_MAX)
                .collect(Collectors.joining(", ", "", lists.size() > LISTS_MAX ? ", and others" : ""));
    }
}
