package io.hotfleet.stack.access;

import io.hotfleet.access.SigningKey;
import io.hotfleet.stack.Failure;
import java.time.Duration;
import java.util.List;

/// Replaces the key that signs, so that no service ever sees a token whose key it does not know.
///
/// @param spread the time in which every service has read what the store says

public record KeyRotation(KeyStore store, Duration spread) {
    static final int KEYS_MAX = 8;

    /// Publishes a new key, waits, and signs with it from then on. Tokens of former keys still hold.
    public void rotate() {
        SigningKey next = SigningKey.generate();
        store.change(files -> {
            PublicKeys keys = PublicKeys.of(files);
            if (keys.byId().size() >= KEYS_MAX) {
                throw Failure.of("the limit of %d trusted keys is reached; remove the old ones with --retire-keys first"
                        .formatted(KEYS_MAX));
            }
            files.put(KeyFile.PUBLIC, keys.with(next).text(List.of()));
            return IssuedTokens.published(files);
        });
        awaitSpread();
        store.change(files -> {
            files.put(KeyFile.SIGNING, next.secret());
            return IssuedTokens.published(files);
        });
        store.log("rotated the signing key");
    }

    /// Ends all tokens of former keys, once services have had the time to sign with the present one.
    public void retire() {
        awaitSpread();
        store.change(files -> PublicKeys.of(files).byId().size() == 1 ? files : IssuedTokens.withoutFormerKeys(files));
        store.log("revoked the tokens of earlier signing keys");
    }

    private void awaitSpread() {
        try {
            Thread.sleep(spread);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw Failure.of("interrupted");
        }
    }
}
