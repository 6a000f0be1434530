package io.hotfleet.access;

import java.time.Duration;
import org.jspecify.annotations.NullMarked;

/// A sign-in with Active Directory, a token or a link, as licensing-service returns it to the console.
///
/// @param secret is exchanged for a [Token]; the services accept it for nothing else
@NullMarked
public record ConsoleSession(String secret) {
    /// Distinguishes a secret from a token.
    public static final String PREFIX = "hfs_";

    /// How long licensing-service relies on a check of the account, and how long the console reuses a token.
    public static final Duration RECHECK_AFTER = Duration.ofSeconds(30);

    /// A bearer token for all services.
    public record Token(String accessToken, long expiresInSeconds) {
        @Override
        public String toString() {
            return "Token[…]";
        }
    }

    @Override
    public String toString() {
        return "ConsoleSession[…]";
    }
}
