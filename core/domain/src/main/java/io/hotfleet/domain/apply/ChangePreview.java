package io.hotfleet.domain.apply;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.hotfleet.domain.fleet.FleetProblem.Text;
import io.hotfleet.domain.fleet.UpdatePlan;
import io.hotfleet.domain.message.ChangeText;
import io.hotfleet.domain.message.Message;
import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/// What a change of a live fleet would do: how its policy and members would differ, and how its plan would.
///
/// @param planned false if the plans exceeded a limit, so that only the risks are known
/// @param risks the protections that are lost, and the failures that a resume accepts
/// @param summary everything else in sentences, which clients only display
/// @param restartsSoon the machines that restart within a day, whether or not the change is the cause
/// @param lastEndBefore when the last planned work ends without the change; absent if there is none
/// @param lastEnd the same with the change
/// @param outcomeBefore without the change, for the month that it concerns; absent unless it is `planned`
/// @param outcome the same with the change
/// @param fingerprint confirms the choice of a cumulative update, or the `changes` and `risks` of an edit
/// @param changes of the policy and the members, as the audit trail will have them
@JsonInclude(JsonInclude.Include.NON_NULL)
public record ChangePreview(
        boolean planned,
        List<Text> risks,
        List<Text> summary,
        List<Move> moves,
        List<String> restartsSoon,
        @Nullable Instant lastEndBefore,
        @Nullable Instant lastEnd,
        @Nullable ProtectionOutcome outcomeBefore,
        @Nullable ProtectionOutcome outcome,
        @Nullable String fingerprint,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Change> changes) {

    public ChangePreview {
        changes = Objects.requireNonNullElse(changes, List.of());
    }

    /// @param known the consequences that need no plan
    public static ChangePreview unplanned(List<Text> risks, List<Message> known) {
        List<Text> summary = Stream.concat(known.stream(), Stream.of(ChangeText.EFFECT_UNKNOWN.of()))
                .map(Text::of)
                .toList();
        return withoutPlans(risks, summary);
    }

    public static ChangePreview unknown(List<Text> risks, Message why) {
        return withoutPlans(risks, List.of(Text.of(why)));
    }

    /// For a caller that compares several changes, and has the outcome without any from the first.
    public static ChangePreview onlyOutcome(List<Text> risks, ProtectionOutcome outcome) {
        return new ChangePreview(
                true, risks, List.of(), List.of(), List.of(), null, null, null, outcome, null, List.of());
    }

    private static ChangePreview withoutPlans(List<Text> risks, List<Text> summary) {
        return new ChangePreview(false, risks, summary, List.of(), List.of(), null, null, null, null, null, List.of());
    }

    public ChangePreview withRisks(List<Text> some) {
        return new ChangePreview(
                planned,
                some,
                summary,
                moves,
                restartsSoon,
                lastEndBefore,
                lastEnd,
                outcomeBefore,
                outcome,
                fingerprint,
                changes);
    }

    public ChangePreview of(List<Change> difference, @Nullable String confirmation) {
        return new ChangePreview(
                planned,
                risks,
                summary,
                moves,
                restartsSoon,
                lastEndBefore,
                lastEnd,
                outcomeBefore,
                outcome,
                confirmation,
                difference);
    }

    /// Machines whose work changes in the same way. If a machine gets another update of the same month, that is one
    /// move, which describes the new update.
    ///
    /// @param month that of the release; absent for a removal or a restart
    /// @param from the night of the work without the change; absent if it has no time then
    /// @param to the night with the change; absent if it has no time then
    /// @param start when the first of the machines begins with the change
    /// @param reason why the work has no time with the change, if it is still due
    @Schema(name = "PlanMove")
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Move(
            UpdatePlan.Action action,
            @Nullable YearMonth month,
            List<String> kbs,
            boolean restart,
            @Nullable LocalDate from,
            @Nullable LocalDate to,
            @Nullable Instant start,
            @Nullable Text reason,
            List<String> machines) {}
}
