package io.hotfleet.domain.apply;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.diagnostic.DiagnosticCode;
import io.hotfleet.domain.ring.RingMembers;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// What applying the files changed, or in a dry run would change.
///
/// @param created whether the fleet is new
/// @param changed false if the live fleet already matched the files
/// @param at the fleet's time
/// @param machines how many the files describe, as is `clusters`
/// @param withoutWindow the machines that may be updated at any time
/// @param paused absent if the fleet is running
/// @param next empty if no machine lacks an update of the catalogue
/// @param rings empty if the fleet has one ring without batches
/// @param nextPatchTuesday the first after `at`
/// @param warnings the diagnostics in English, and the facts that were assumed
/// @param unanswered the first [#UNANSWERED_MAX] machines that tables add or upgrade, and for which it is unknown
///     whether hotpatching is enabled
/// @param proposedGroups those of the tables that are not added, because they are declined or have no answer
@JsonInclude(JsonInclude.Include.NON_NULL)
public record ApplyResult(
        String fleet,
        boolean dryRun,
        boolean created,
        boolean changed,
        boolean simulated,
        Instant at,
        int machines,
        int clusters,
        int withoutWindow,
        @Nullable FleetPause paused,
        List<Change> changes,
        List<NextUpdate> next,
        LocalDate nextPatchTuesday,
        List<Diagnostic> diagnostics,
        List<String> warnings,
        List<RingMembers> rings,
        Review review,
        List<String> unanswered,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<GroupProposal> proposedGroups) {
    public static final int UNANSWERED_MAX = 5_000;

    public ApplyResult {
        proposedGroups = Objects.requireNonNullElse(proposedGroups, List.of());
        unanswered = Objects.requireNonNullElse(unanswered, List.of());
        review = Objects.requireNonNullElse(review, Review.NONE);
    }

    /// False if `next` has only the earliest possible times.
    public boolean wasPlanned() {
        return diagnostics.stream().noneMatch(warning -> warning.code() == DiagnosticCode.PLAN_UNAVAILABLE);
    }
}
