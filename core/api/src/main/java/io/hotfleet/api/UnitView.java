package io.hotfleet.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.hotfleet.domain.message.Message;
import io.hotfleet.planner.rollout.Incident;
import io.hotfleet.planner.wait.WaitCode;
import java.time.Instant;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/// How far a rollout is in one unit.
///
/// @param unit a cluster's name, or a stand-alone machine's
/// @param installing the machine that has a command to answer; null if none has
/// @param started whether that machine holds a slot or has reported progress; otherwise the command is only offered
/// @param held what it must wait for; null if it need not
/// @param heldCode the stable code of `held`
/// @param incidents with the rollout's releases, also those that a retry repaired
/// @param windows those that are open or begin within five weeks; null where it may be updated at any time
/// @param patchGroup that of its first machine; absent unless its ring has another name
public record UnitView(
        String unit,
        boolean cluster,
        int ring,
        int machines,
        int done,
        int failed,
        int givenUp,
        int down,
        @Nullable String installing,
        boolean started,
        @Nullable String held,
        @Schema(implementation = WaitCode.class) @Nullable String heldCode,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Message message,
        List<IncidentView> incidents,
        @Nullable List<Occurrence> windows,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String patchGroup) {
    public @Nullable Message why() {
        return Message.besideOptional(held, message);
    }

    public record Occurrence(Instant start, Instant end) {}

    /// @param detail as the machine reported it; null where it gave none
    public record IncidentView(
            String machine,
            Instant at,
            @Schema(implementation = Incident.Kind.class) String kind,
            String kb,
            @Nullable String detail) {}
}
