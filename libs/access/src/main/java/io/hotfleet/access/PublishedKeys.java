package io.hotfleet.access;

import java.io.IOException;
import java.security.Key;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Semaphore;
import org.jose4j.http.SimpleGet;
import org.jose4j.jwk.HttpsJwks;
import org.jose4j.jws.JsonWebSignature;
import org.jose4j.jwx.JsonWebStructure;
import org.jose4j.keys.resolvers.HttpsJwksVerificationKeyResolver;
import org.jose4j.keys.resolvers.VerificationKeyResolver;
import org.jose4j.lang.JoseException;
import org.jose4j.lang.UnresolvableKeyException;

/// The keys that an issuer publishes. They are read again when a token names one that is not known yet, and kept for a
/// while when it does not answer.
final class PublishedKeys implements VerificationKeyResolver {
    /// Tokens with unknown keys, which anybody can make up, let the issuer be asked no more often than this.
    private static final long ASKED_AGAIN_AFTER_MS = 1_000;
    /// Threads that such tokens may keep waiting; other bearers are told to come again.
    private static final int WAITING_MAX = 1;

    private static final Duration KEPT_WHILE_AWAY = Duration.ofHours(12);

    private final HttpsJwks published;
    private final VerificationKeyResolver keys;
    private final Semaphore waiting = new Semaphore(WAITING_MAX);

    PublishedKeys(String address, SimpleGet get) {
        this.published = new HttpsJwks(address);
        published.setSimpleHttpGet(get);
        published.setRefreshReprieveThreshold(ASKED_AGAIN_AFTER_MS);
        published.setRetainCacheOnErrorDuration(KEPT_WHILE_AWAY.toSeconds());
        this.keys = new HttpsJwksVerificationKeyResolver(published);
    }

    /// Fetches the keys now. A process's first TLS connection can take seconds, and every new token would wait for it.
    PublishedKeys prefetched() {
        try {
            published.refresh();
        } catch (IOException | JoseException e) {
            // The first token fetches them again, and its caller is told if that fails too.
        }
        return this;
    }

    /// A key may have come just after the issuer was asked: its token waits until the issuer may be asked again.
    @Override
    public Key resolveKey(JsonWebSignature token, List<JsonWebStructure> nesting) throws UnresolvableKeyException {
        try {
            return keys.resolveKey(token, nesting);
        } catch (UnresolvableKeyException unknown) {
            if (!waiting.tryAcquire()) {
                throw new TokenUndecided("The token's signing key has not been fetched yet; try again.");
            }
            try {
                Thread.sleep(ASKED_AGAIN_AFTER_MS);
                return keys.resolveKey(token, nesting);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw unknown;
            } finally {
                waiting.release();
            }
        }
    }
}
