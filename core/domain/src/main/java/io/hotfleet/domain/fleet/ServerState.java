package io.hotfleet.domain.fleet;

import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.StatusText;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// The one state that people are shown for a server. It subdivides [Protection]. The protected and the unknown
/// servers are those of the monthly report.
@NullMarked
public enum ServerState {
    PROTECTED,
    /// It gets the month's update without anybody's help.
    PLANNED,
    INSTALLING,
    /// It does not get the month's update until somebody acts, or a hold, a freeze or an outage ends.
    WAITING,
    /// It lacks the update, and its latest installation failed.
    FAILED,
    /// It lacks the update, and so does the catalogue.
    NO_UPDATE,
    UNKNOWN;

    /// A state that a later version has added is shown by its name.
    public static Message label(String name) {
        return Stream.of(values()).anyMatch(state -> state.name().equals(name))
                ? StatusText.valueOf("STATE_" + name).of()
                : Message.verbatim(name);
    }
}
