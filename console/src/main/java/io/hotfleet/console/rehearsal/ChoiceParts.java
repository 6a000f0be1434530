package io.hotfleet.console.rehearsal;

import java.util.List;
import org.jboss.resteasy.reactive.client.api.ClientMultipartForm;
import org.jspecify.annotations.NullMarked;

/// Adds the choices about a table to a request. There can be thousands, one for each row that is left out.
@NullMarked
final class ChoiceParts {
    private ChoiceParts() {}

    /// The client keeps an entity in memory, whereas it writes each attribute to disk on the event loop.
    static void add(ClientMultipartForm parts, List<String> choices) {
        choices.forEach(choice -> parts.entity("columns", choice, "text/plain; charset=UTF-8", String.class));
    }
}
