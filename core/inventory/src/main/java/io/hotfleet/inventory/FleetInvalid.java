package io.hotfleet.inventory;

import io.hotfleet.domain.fleet.ColumnQuestion;
import io.hotfleet.domain.message.CommonText;
import io.hotfleet.domain.message.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// A file that cannot be read as a fleet. The message is one line: file, line, place, what is wrong, what is accepted.
public final class FleetInvalid extends RuntimeException {
    private static final long serialVersionUID = 1L;
    private static final int MESSAGE_CHARS_MAX = 1_000;
    private static final int ROWS_SHOWN_MAX = 20;

    private final transient List<Message> errors;
    private final String path;
    private transient Map<String, Message> doubts = Map.of();
    private transient List<ColumnQuestion> questions = List.of();

    public FleetInvalid(String message) {
        this(Message.english(message), "");
    }

    /// @param path of the value that is wrong, such as `clusters[0].witness`
    public FleetInvalid(Message message, String path) {
        super(oneLine(message.toString()));
        this.errors = List.of(Message.beside(getMessage(), message));
        this.path = path;
    }

    /// Several errors, which the message separates with bars.
    public FleetInvalid(List<Message> errors) {
        super(Message.joined(" | ", errors).toString());
        this.errors = List.copyOf(errors);
        this.path = "";
    }

    /// The errors of rows, up to 20 of which the message lists.
    ///
    /// @param doubts by the choice that would leave the rows out, such as `machine=web-01`
    public static FleetInvalid ofRows(Map<String, Message> doubts, List<Message> advice) {
        List<Message> errors = new ArrayList<>(doubts.values().stream()
                .limit(ROWS_SHOWN_MAX)
                .map(error -> Message.beside(oneLine(error.toString()), error))
                .toList());
        if (doubts.size() > errors.size()) {
            errors.add(CommonText.AND_MORE.of(doubts.size() - errors.size()));
        }
        errors.addAll(advice);
        FleetInvalid invalid = new FleetInvalid(errors);
        invalid.doubts = doubts;
        return invalid;
    }

    /// The same errors, followed by the open questions about columns, whose answers may remove them.
    public FleetInvalid asking(List<ColumnQuestion> open) {
        if (open.isEmpty()) {
            return this;
        }
        FleetInvalid invalid =
                new FleetInvalid(Stream.concat(errors.stream(), open.stream().map(ColumnQuestion::withOptions))
                        .toList());
        invalid.doubts = doubts;
        invalid.questions = open;
        return invalid;
    }

    public List<ColumnQuestion> questions() {
        return questions;
    }

    public Message withoutQuestions() {
        return Message.joined(" | ", errors.subList(0, errors.size() - questions.size()));
    }

    /// Empty unless leaving out rows would remove the errors.
    public Map<String, Message> doubts() {
        return doubts;
    }

    public List<String> errors() {
        return errors.stream().map(Message::toString).toList();
    }

    public List<Message> reasons() {
        return errors;
    }

    /// All errors in one.
    public Message reason() {
        return Message.joined(" | ", errors);
    }

    /// Empty unless one value is wrong.
    public String path() {
        return path;
    }

    private static String oneLine(String message) {
        String line = message.replaceAll("[\\p{Cntrl}\\u2028\\u2029]+", " ").strip();
        return line.length() <= MESSAGE_CHARS_MAX ? line : line.substring(0, MESSAGE_CHARS_MAX) + "…";
    }
}
