package io.hotfleet.domain.eligibility;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// Whether a machine may hotpatch, and since when: what its entitlement states.
///
/// @param gates those that do not pass, the deciding one first
/// @param unknown no gate fails, but the facts for these gates are unknown
/// @param since the minute since which `gates` and `unknown` have had these values
@NullMarked
public record Clearance(List<Gate> gates, boolean unknown, Instant since) {
    private record Result(List<Gate> gates, boolean unknown) {
        static Result of(Facts facts) {
            Verdict verdict = Eligibility.decide(facts);
            return new Result(verdict.decidingFirst(), verdict.status() == Status.UNKNOWN);
        }
    }

    public static Clearance of(Timeline timeline, Instant present) {
        Result result = Result.of(timeline.at(present).facts());
        return new Clearance(result.gates(), result.unknown(), timeline.holdsSince(present, Result::of));
    }

    public boolean hotpatch() {
        return gates.isEmpty();
    }
}
