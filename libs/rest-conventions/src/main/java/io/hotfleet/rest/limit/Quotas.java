package io.hotfleet.rest.limit;

import io.github.bucket4j.TimeMeter;
import io.hotfleet.access.Caller;
import io.hotfleet.rest.ProblemException;
import io.hotfleet.rest.ProblemType;
import java.security.Key;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// The quotas of callers, and that of the service. A caller's own is asked first: what is refused there costs the
/// others nothing.
final class Quotas {
    /// Further ones share a quota.
    static final int CALLERS_MAX = 20_000;

    private final Map<Key, Quota> callers = new ConcurrentHashMap<>();
    private final LimitsConfig limits;
    private final TimeMeter time;
    private final Quota total;
    private final long bodyBytesMax;

    /// @param fleets null for a quota that several callers share
    private record Key(String subject, Set<String> fleets, boolean isOfNodes) {}

    Quotas(LimitsConfig limits, TimeMeter time) {
        this.limits = limits;
        this.time = time;
        this.bodyBytesMax = limits.bodyBytesMax() / 2;
        this.total = new Quota(
                new Quota.Size(
                        "all callers",
                        ProblemType.OVERLOADED,
                        limits.totalRate(),
                        limits.requestsMax(),
                        limits.bodyBytesMax()),
                time);
    }

    /// Counts a request against the rates.
    ///
    /// @param caller null for one without a token
    /// @param isOfNodes whether it is a report or a poll, for which a caller has a second, larger quota
    /// @return the caller's quota
    Quota count(Caller caller, boolean isOfNodes) {
        Quota own = of(
                caller == null
                        ? new Key("anonymous", null, isOfNodes)
                        : new Key(caller.subject(), caller.fleets(), isOfNodes));
        own.count();
        total.count();
        return own;
    }

    /// No body counts for more than half of what its caller may have, so that the largest is let in, too.
    ///
    /// @return what gives the room back, once
    Runnable hold(Quota own, long bodyBytes) {
        long bytes = Math.min(bodyBytes, bodyBytesMax / 2);
        own.hold(bytes);
        try {
            total.hold(bytes);
        } catch (ProblemException full) {
            own.release(bytes);
            throw full;
        }
        return () -> {
            own.release(bytes);
            total.release(bytes);
        };
    }

    void forgetUnused() {
        callers.values().removeIf(Quota::isUnused);
    }

    private Quota of(Key caller) {
        Quota known = callers.get(caller);
        if (known != null) {
            return known;
        }
        Key key = callers.size() < CALLERS_MAX ? caller : new Key("overflow", null, caller.isOfNodes);
        return callers.computeIfAbsent(key, this::quota);
    }

    private Quota quota(Key key) {
        int requests = key.fleets == null ? limits.anonymousRequestsMax() : limits.callerRequestsMax();
        return new Quota(
                new Quota.Size(
                        "one caller",
                        ProblemType.TOO_MANY_REQUESTS,
                        key.isOfNodes ? limits.nodeRate() : limits.callerRate(),
                        key.isOfNodes ? Math.ceilDiv(limits.requestsMax(), 2) : requests,
                        bodyBytesMax),
                time);
    }
}
