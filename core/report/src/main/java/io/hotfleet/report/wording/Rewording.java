package io.hotfleet.report.wording;

import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.message.Message;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// Lets the console show parts of a report in its own words. By default, everything stays as the command prints it.
@NullMarked
public interface Rewording {
    Rewording NONE = new Rewording() {};

    default Message message(Message message) {
        return message;
    }

    /// @param template a renderer's own text, translated and without its values
    default String text(String template) {
        return template;
    }

    /// Empty if the warning keeps its sentence.
    default Optional<String> warning(Diagnostic diagnostic) {
        return Optional.empty();
    }
}
