package io.hotfleet.patch.webhook;

import io.hotfleet.patch.outcome.PlannedPeriod;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// What a ticket needs from Hotfleet's database during one attempt, and what the attempt records there. Records are
/// committed at once, so they survive a later step that fails.
@NullMarked
interface TicketContext {

    /// The names of the fleet's attachments.
    List<String> attachments();

    /// Empty if it has been removed meanwhile.
    Optional<byte[]> attachment(String name);

    Optional<PlannedPeriod> plannedPeriod();

    void recordTicket(String id);

    /// The same for a ticket whose id is internal, with the number by which people know it.
    void recordNumber(String id, String number);

    /// Something that an administrator should correct although the receiver accepted it.
    void recordWarning(String text);
}
