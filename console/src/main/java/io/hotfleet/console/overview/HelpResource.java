package io.hotfleet.console.overview;

import io.quarkus.qute.TemplateInstance;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// Explains the console's terms and points to the pages of the manual. It calls no service, so it also works during an
/// outage.
@NullMarked
@Path("/help")
@Produces(MediaType.TEXT_HTML)
class HelpResource {
    private static final List<String> TERMS =
            List.of("baseline", "hotpatch", "track", "rehearsal", "live", "ring", "hold", "block", "slot");

    /// The pages that users of the console need most, in the manual's order.
    static final List<String> MANUAL_PAGES = List.of(
            "README",
            "first-rollout",
            "questions",
            "clusters",
            "console",
            "chores",
            "bad-update",
            "troubleshooting",
            "gates");

    record Help(List<String> terms, List<String> manualPages) implements TemplateInstance {}

    @GET
    public TemplateInstance show() {
        return new Help(TERMS, MANUAL_PAGES);
    }
}
