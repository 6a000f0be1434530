package io.hotfleet.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.hotfleet.domain.fleet.ActionKind;
import io.hotfleet.domain.fleet.OfferedAction;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.RolloutReason;
import io.hotfleet.planner.rollout.FreezeStatus;
import io.hotfleet.planner.rollout.RolloutDeadline;
import io.hotfleet.planner.rollout.RolloutId;
import io.hotfleet.planner.rollout.RolloutProgress;
import io.hotfleet.planner.rollout.RolloutState;
import io.hotfleet.planner.wait.WaitCode;
import java.time.Instant;
import java.time.YearMonth;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/// A rollout as the API shows it.
///
/// @param kb of an out-of-band release, or of the cumulative update of an undone month; null for a month
/// @param waitingFor null unless it is running, held or undoing
/// @param undo null unless it is undoing or undone
/// @param reason why it is held, stopped, or finished without some machines; null else
/// @param started the fleet's time, as `changed`
/// @param changedBy who caused the current state; null for the scheduler
/// @param note the reason that they gave
/// @param accepted those of `unhealthy` that an operator has accepted
/// @param findings the number of open health findings
/// @param heldByFindings whether they keep the update from further machines
/// @param suspected whether a related update has done harm, so that this one stays with its pilots
/// @param suspects the KBs with which machines are failing or unhealthy, or that have open findings
/// @param actions what the caller can do now
/// @param released in the response to an action, the other rollouts whose suspicion it has ended
/// @param finishing null unless machines still install its update although it is stopped
public record RolloutView(
        @Schema(ref = "FleetId") String fleet,
        @Schema(implementation = RolloutId.class) String id,
        String product,
        YearMonth month,
        @Nullable String kb,
        List<RolloutUpdate> updates,
        @Schema(implementation = RolloutState.Name.class) String state,
        @Nullable String reason,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Message message,
        @Nullable String changedBy,
        @Nullable String note,
        @Nullable Waiting waitingFor,
        Instant appeared,
        Instant started,
        Instant changed,
        int machines,
        int done,
        int failed,
        int unhealthy,
        int repaired,
        int heldUnits,
        @Nullable UndoView undo,
        List<RolloutProgress.Ring> rings,
        int accepted,
        int skipped,
        int superseded,
        int findings,
        boolean heldByFindings,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable RolloutDeadline deadline,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Expedited expedited,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable FreezeStatus freeze,
        List<String> suspects,
        List<OfferedAction> actions,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> released,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean suspected,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Finishing finishing) {
    public RolloutView {
        suspects = suspects == null ? List.of() : suspects;
        actions = actions == null ? List.of() : actions;
        released = released == null ? List.of() : released;
        updates = updates == null ? List.of() : updates;
    }

    /// @param kb the undone update; null if the catalogue no longer has it
    /// @param remaining machines that still have it
    /// @param removed machines from which it was removed
    public record UndoView(@Nullable String kb, int remaining, int removed) {}

    /// @param names the first [#NAMES_MAX] of the machines
    public record Finishing(int machines, List<String> names) {
        public static final int NAMES_MAX = 100;

        /// Null without any machine.
        public static @Nullable Finishing of(List<String> all) {
            return all.isEmpty()
                    ? null
                    : new Finishing(all.size(), all.stream().limit(NAMES_MAX).toList());
        }

        public int unnamed() {
            return machines - names.size();
        }
    }

    /// @param until in the fleet's time; null if no time is known
    public record Waiting(
            @Schema(implementation = WaitCode.class) String code,
            String reason,
            @Nullable Instant until,

            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            Message message) {
        public Message why() {
            return Message.beside(reason, message);
        }
    }

    public @Nullable Message why() {
        return Message.besideOptional(reason, message);
    }

    /// @param restartsUntil null unless restarts may begin outside the maintenance windows now
    /// @param onlyFor absent if the rollout itself was expedited; otherwise the CVEs and months for which it was
    public record Expedited(
            long soakMinutes,
            @Nullable Instant restartsUntil,

            @JsonInclude(JsonInclude.Include.NON_EMPTY) @Nullable
            List<String> onlyFor) {}

    public boolean in(RolloutState.Name... states) {
        return Stream.of(states).anyMatch(one -> one.name().equals(state));
    }

    public boolean offers(ActionKind kind) {
        return actions.stream().anyMatch(action -> action.is(kind));
    }

    /// The actions that respond to what needs a person.
    public List<OfferedAction> decisions() {
        return actions.stream().filter(OfferedAction::decides).toList();
    }

    public boolean ended() {
        return in(RolloutState.names(RolloutState::ended));
    }

    public boolean waitsFor(WaitCode code) {
        return waitingFor != null && code.name().equals(waitingFor.code());
    }

    public boolean waitsForOwnApproval() {
        return waitingFor != null
                && waitsFor(WaitCode.APPROVAL)
                && !RolloutReason.isOtherApproval(waitingFor.why(), id);
    }

    /// Whether it has taken over the cumulative update from that rollout, after an undo.
    public boolean continues(RolloutView month) {
        return kb != null
                && id.equals(month.id() + "-" + kb)
                && month.updates().stream().anyMatch(update -> update.kb().equals(kb));
    }

    /// The KB that its undo removes or removed; empty unless it [#wasUndone].
    public Optional<String> undoneKb() {
        return Optional.ofNullable(undo)
                .map(UndoView::kb)
                .or(this::hotpatch)
                .or(() -> updates.stream().map(RolloutUpdate::kb).findFirst())
                .filter(unused -> wasUndone());
    }

    /// The KB that an undo removes if it names none.
    public Optional<String> hotpatch() {
        return updates.stream()
                .filter(RolloutUpdate::hotpatch)
                .map(RolloutUpdate::kb)
                .findFirst();
    }

    /// False for a response of a version that lists no [Concern]s.
    public boolean hasConcerns() {
        return accepted + skipped + superseded > 0
                || rings.stream().anyMatch(ring -> ring.stopErrors() + ring.suspected() + ring.removals() > 0);
    }

    /// Whether it starts again if it is resumed after its update has been unblocked.
    public boolean wasUndone() {
        return Stream.of(RolloutState.Name.values())
                .anyMatch(name -> in(name) && RolloutState.of(name, why()).wasUndone());
    }
}
