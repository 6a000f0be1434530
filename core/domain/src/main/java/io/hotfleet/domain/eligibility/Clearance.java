package io.hotfleet.domain.eligibility;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Whether a machine may hotpatch, and since when: what its entitlement states.
///
/// @param gates those that do not pass, the deciding one first
/// @param unknown no gate fails, but the facts for these gates are unknown
/// @param since the minute since which the other components have had these values
/// @param extendedUpdates the fact `extendedSecurityUpdates`; null if it is unknown
@NullMarked
public record Clearance(
        List<Gate> gates,
        boolean unknown,
        Instant since,
        @Nullable Boolean extendedUpdates) {
    private record Result(
            List<Gate> gates, boolean unknown, @Nullable Boolean extendedUpdates) {
        static Result of(Facts facts) {
            Verdict verdict = Eligibility.decide(facts);
            return new Result(
                    verdict.decidingFirst(), verdict.status() == Status.UNKNOWN, facts.extendedSecurityUpdates());
        }
    }

    public static Clearance of(Timeline timeline, Instant present) {
        Result result = Result.of(timeline.at(present).facts());
        return new Clearance(
                result.gates(), result.unknown(), timeline.holdsSince(present, Result::of), result.extendedUpdates());
    }

    public boolean hotpatch() {
        return gates.isEmpty();
    }
}
