package io.hotfleet.patch.fleet;

import io.hotfleet.domain.fleet.Policy;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/// Keeps an answer about a large fleet, for which a page polls, for a minute or until someone edits the fleet.
@NullMarked
public final class RecentAnswers<T> {
    private static final int UNCACHED_MACHINES_MAX = 1_000;
    private static final Duration KEPT = Duration.ofMinutes(1);

    private final Map<Integer, Kept<T>> byFleet = new ConcurrentHashMap<>();

    private record Kept<T>(T answer, int topology, Policy policy, Instant until) {}

    public T get(LiveTransaction in, Supplier<T> compute) {
        byFleet.values().removeIf(kept -> kept.until().isBefore(in.real()));
        Policy policy = in.plan().definition().policy();
        Kept<T> kept = byFleet.get(in.fleet());
        if (kept != null
                && kept.topology() == in.row().topology()
                && kept.policy().equals(policy)) {
            return kept.answer();
        }
        T answer = compute.get();
        if (in.model().topology().machines().count() > UNCACHED_MACHINES_MAX) {
            byFleet.put(
                    in.fleet(),
                    new Kept<>(answer, in.row().topology(), policy, in.real().plus(KEPT)));
        }
        return answer;
    }
}
