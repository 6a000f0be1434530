package io.hotfleet.domain.apply;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.ring.RingMembers;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// What a declaration changed in a live fleet, or would change.
///
/// @param changed false if the fleet already matched the declaration
/// @param at the fleet's time
/// @param paused absent if the fleet is running
/// @param policy in effect afterwards
/// @param reported the machines whose installed update the declaration leaves open, but the fleet knows
/// @param windowsKept the machines of a partial declaration that keep a window which it omits
/// @param partnersKept the declared machines that stay in a group or cluster which the declaration omits
@JsonInclude(JsonInclude.Include.NON_NULL)
public record DeclarationResult(
        boolean created,
        boolean changed,
        Instant at,
        @Nullable FleetPause paused,
        List<Change> changes,
        List<NextUpdate> next,
        Policy policy,
        List<RingMembers> rings,
        List<Diagnostic> ringWarnings,
        List<String> reported,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> windowsKept,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> partnersKept,
        Review review) {
    public DeclarationResult {
        partnersKept = Objects.requireNonNullElse(partnersKept, List.of());
        review = Objects.requireNonNullElse(review, Review.NONE);
        windowsKept = Objects.requireNonNullElse(windowsKept, List.of());
    }

    /// With the next updates of the fleet's plan, and its warnings about the rings.
    public DeclarationResult planned(List<NextUpdate> updates, List<Diagnostic> warnings) {
        return new DeclarationResult(
                created,
                changed,
                at,
                paused,
                changes,
                updates,
                policy,
                rings,
                Stream.concat(ringWarnings.stream(), warnings.stream())
                        .distinct()
                        .toList(),
                reported,
                windowsKept,
                partnersKept,
                review);
    }

    /// With the changes in licensing-service. It also stores retired machines, so it cannot say which are extra.
    public DeclarationResult and(boolean alsoChanged, List<Change> more) {
        return new DeclarationResult(
                created,
                changed || alsoChanged,
                at,
                paused,
                Changes.merged(
                        changes,
                        more.stream()
                                .filter(change -> change.action() != Change.Action.EXTRA)
                                .toList()),
                next,
                policy,
                rings,
                ringWarnings,
                reported,
                windowsKept,
                partnersKept,
                review);
    }

    public DeclarationResult with(Review made) {
        return new DeclarationResult(
                created,
                changed,
                at,
                paused,
                changes,
                next,
                policy,
                rings,
                ringWarnings,
                reported,
                windowsKept,
                partnersKept,
                made);
    }
}
