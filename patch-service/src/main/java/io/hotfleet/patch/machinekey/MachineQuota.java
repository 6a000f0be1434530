package io.hotfleet.patch.machinekey;

import io.github.bucket4j.Bucket;
import io.github.bucket4j.ConsumptionProbe;
import io.github.bucket4j.TimeMeter;
import io.hotfleet.access.Caller;
import io.hotfleet.access.Share;
import io.hotfleet.rest.CurrentCaller;
import io.hotfleet.rest.FleetCall;
import io.hotfleet.rest.ProblemException;
import io.hotfleet.rest.ProblemType;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/// Limits how many items of one kind each machine can send with its own key. Tokens for several machines are exempt.
///
/// An agent that was cut off for two days keeps at most 200 reports, each of which it sends with a probe, and 100
/// observations. The burst covers that, and the largest batch.
public final class MachineQuota {
    static final int BURST = 1_000;
    static final Duration ONE_MORE_EVERY = Duration.ofSeconds(10);

    private static final long SWEEP_NANOS = Duration.ofMinutes(1).toNanos();

    private final String items;
    private final TimeMeter time;
    private final AtomicLong sweptAt;

    private record Machine(Set<String> fleets, Share name) {}

    /// A full bucket is like a new one, so only machines that have sent lately have an entry.
    private final Map<Machine, Bucket> buckets = new ConcurrentHashMap<>();

    /// @param items what is counted, as a plural noun
    public MachineQuota(String items) {
        this(items, TimeMeter.SYSTEM_NANOTIME);
    }

    MachineQuota(String items, TimeMeter time) {
        this.items = items;
        this.time = time;
        this.sweptAt = new AtomicLong(time.currentTimeNanos());
    }

    /// @throws ProblemException if the batch exceeds the quota; it then costs nothing
    public void charge(FleetCall call, int count) {
        CurrentCaller.of(call.http()).ifPresent(caller -> charge(caller, count));
    }

    void charge(Caller caller, int count) {
        if (caller.boundTo().isEmpty() || !isOneMachine(caller) || count == 0) {
            return;
        }
        forgetIdleMachines();
        ConsumptionProbe probe = buckets.computeIfAbsent(new Machine(caller.fleets(), caller.share()), _ -> bucket())
                .tryConsumeAndReturnRemaining(count);
        if (!probe.isConsumed()) {
            throw new ProblemException(
                    ProblemType.TOO_MANY_REQUESTS,
                    "One machine may send %,d %s at once, and then one every %d seconds."
                            .formatted(BURST, items, ONE_MORE_EVERY.toSeconds()),
                    Duration.ofNanos(probe.getNanosToWaitForRefill()).plusSeconds(1));
        }
    }

    /// An identity provider can also bind a gateway's token to a key.
    private static boolean isOneMachine(Caller caller) {
        return caller.share().names().size() == 1
                && !caller.share().names().iterator().next().endsWith("*");
    }

    private Bucket bucket() {
        return Bucket.builder()
                .withCustomTimePrecision(time)
                .addLimit(limit -> limit.capacity(BURST).refillGreedy(1, ONE_MORE_EVERY))
                .build();
    }

    private void forgetIdleMachines() {
        long now = time.currentTimeNanos();
        long last = sweptAt.get();
        if (now - last >= SWEEP_NANOS && sweptAt.compareAndSet(last, now)) {
            buckets.values().removeIf(bucket -> bucket.getAvailableTokens() == BURST);
        }
    }
}
