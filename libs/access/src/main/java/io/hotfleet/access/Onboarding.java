package io.hotfleet.access;

import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// licensing-service's responses about onboarding. The records' names are those of the released schemas.
@NullMarked
public final class Onboarding {
    private Onboarding() {}

    /// A token without its secret.
    public record View(
            UUID id,
            @Nullable String label,
            Instant createdAt,
            Instant expiresAt,
            @Nullable Instant revokedAt,
            int usesMax,
            int uses) {}

    /// The only response that contains the secret.
    public record Created(View token, String secret) {}

    /// A machine that was refused because the fleet lacks it. Only the times are Hotfleet's own; the rest is what the
    /// holder of a token has claimed.
    public record UnverifiedMachine(
            String machine,
            String hardwareId,
            @Nullable String product,
            @Nullable String cluster,
            Instant firstSeen,
            Instant lastSeen) {}

    /// The keys whose access tokens may not have expired yet, but must be refused.
    public record RevokedKeys(List<RevokedKey> items) {}

    public record RevokedKey(String fleet, String machine, String thumbprint) {}
}
