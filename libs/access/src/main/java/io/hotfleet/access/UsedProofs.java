package io.hotfleet.access;

import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.concurrent.TimeUnit;

/// The proofs that this process has taken, for as long as they could be taken again. For many threads.
public final class UsedProofs {
    /// Some 15 MB, and 800 requests a second.
    private static final int KEPT_MAX = 100_000;

    private static final long KEPT_NANOS = TimeUnit.SECONDS.toNanos(2L * Proof.AGE_SECONDS_MAX + 1);

    private final SequencedMap<String, Long> usedAt = new LinkedHashMap<>();
    private final int keptMax;

    public UsedProofs() {
        this(KEPT_MAX);
    }

    UsedProofs(int keptMax) {
        this.keptMax = keptMax;
    }

    /// @throws TokenRefused if it was used before
    /// @throws TokenUndecided if there is no room: forgetting one would let it in again
    public synchronized void use(Proof proof, long nowNanos) {
        while (!usedAt.isEmpty() && nowNanos - usedAt.firstEntry().getValue() > KEPT_NANOS) {
            usedAt.pollFirstEntry();
        }
        if (usedAt.size() >= keptMax) {
            throw new TokenUndecided(
                    "%,d proofs came in two minutes, the most accepted; try again.".formatted(keptMax));
        }
        if (usedAt.putIfAbsent(Proof.hash(proof.thumbprint() + proof.id()), nowNanos) != null) {
            throw new TokenRefused("The proof has been used before.");
        }
    }
}
