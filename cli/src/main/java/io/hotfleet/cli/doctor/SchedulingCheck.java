package io.hotfleet.cli.doctor;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.cli.connection.JsonApi;
import io.hotfleet.stack.Failure;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// Checks that patch-service gives every real fleet its rounds. A service can be ready and still not do that.
@NullMarked
public record SchedulingCheck(JsonApi patch) {
    private static final String CHECK = "scheduling";

    /// Empty if every fleet is scheduled.
    public Optional<String> trouble() {
        JsonNode leader = patch.get("leader");
        int fleets = leader.path("unscheduledFleets").asInt();
        return fleets == 0
                ? Optional.empty()
                : Optional.of("%s had no successful round for five minutes, so no update is installed or stopped there"
                        .formatted(fleets == 1 ? "1 fleet has" : fleets + " fleets have"));
    }

    Finding run() {
        Optional<String> found;
        try {
            found = trouble();
        } catch (Failure e) {
            return Finding.skipped(CHECK, Finding.sentence(e), "To check it, use a token that may read all fleets.");
        }
        return found.map(trouble -> Finding.fail(
                        CHECK,
                        trouble + ".",
                        "Read the log of patch-service: a round fails, or no instance takes part in the election."))
                .orElseGet(() -> Finding.pass(CHECK, "Every real fleet is being scheduled."));
    }
}
