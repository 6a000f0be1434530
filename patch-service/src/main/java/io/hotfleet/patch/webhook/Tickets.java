package io.hotfleet.patch.webhook;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/// A system with one ticket for each rollout. Each step may be repeated.
sealed interface Tickets permits ServiceNow, Jira {

    /// The id of the rollout's ticket, if it has one that is open.
    Optional<String> find(Notice notice);

    String open(Notice notice);

    /// The names of its files.
    List<String> attached(String ticket);

    void attach(String ticket, String name, byte[] content);

    void close(String ticket, Notice notice);

    /// Returns the ticket's id. A rollout that ends without a ticket gets one, so that the change is on record.
    ///
    /// @param known hears of the id before a further step can fail
    default String tell(Notice notice, Attachments files, Consumer<String> known) {
        String ticket =
                Optional.ofNullable(notice.reference()).or(() -> find(notice)).orElseGet(() -> open(notice));
        known.accept(ticket);
        if (notice.ends()) {
            close(ticket, notice);
            return ticket;
        }
        List<String> missing = new ArrayList<>(files.names());
        if (!missing.isEmpty()) {
            missing.removeAll(attached(ticket));
        }
        missing.forEach(name -> files.content(name).ifPresent(content -> attach(ticket, name, content)));
        return ticket;
    }
}
