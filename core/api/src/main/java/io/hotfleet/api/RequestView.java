package io.hotfleet.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.hotfleet.domain.fleet.TableFindings;
import io.hotfleet.domain.message.Message;
import io.hotfleet.planner.machine.RequestAction;
import io.hotfleet.planner.machine.RequestStep;
import io.hotfleet.planner.rollout.MachineRequest.RequestState;
import io.hotfleet.planner.wait.WaitCode;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/// A request to act now, or its preview. Times are the fleet's.
///
/// @param id empty in a preview
/// @param targets the machines, clusters and patterns as they were given
/// @param fingerprint identifies the machines and their steps
/// @param open the number of machines that are waiting or running
/// @param restarts the number of steps that restart a machine
/// @param others of an undo: how many further machines have the hotpatch, and restart in their windows to remove it
/// @param otherNames the first 20 of those
/// @param restartedAgain of a preview: up to 20 machines that a request which is still running has already restarted
public record RequestView(
        String id,
        @Schema(implementation = RequestAction.class) String action,
        List<String> targets,
        @Nullable String rollout,
        @Nullable String by,
        @Nullable String reason,
        Instant created,
        Instant expires,
        @Nullable String cancelledBy,
        String fingerprint,
        int open,
        int restarts,
        List<RequestedMachine> machines,
        int others,
        List<String> otherNames,
        boolean passFreeze,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable List<String> restartedAgain) {

    /// @param code why it waits or gets nothing; null if nothing but its turn is in its way
    /// @param reason the same in English
    public record RequestedMachine(
            String machine,
            @Nullable String ring,

            List<RequestStep> steps,
            @Schema(implementation = RequestState.class) String state,

            @Schema(implementation = WaitCode.class) @Nullable
            String code,

            @Nullable String reason,

            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            Message message,

            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            String patchGroup,

            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            List<String> guests,

            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            List<String> interrupted) {

        public @Nullable String ringLabel() {
            return TableFindings.label(patchGroup, ring);
        }

        public @Nullable Message why() {
            return Message.besideOptional(reason, message);
        }

        public boolean in(RequestState... states) {
            return Stream.of(states).map(RequestState::name).anyMatch(state::equals);
        }
    }

    /// The number of machines in each state that occurs.
    public Map<String, Long> states() {
        return machines.stream()
                .collect(Collectors.groupingBy(RequestedMachine::state, TreeMap::new, Collectors.counting()));
    }
}
