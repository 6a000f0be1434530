package io.hotfleet.access;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.jose4j.http.Response;
import org.jose4j.http.SimpleResponse;
import org.jose4j.jws.JsonWebSignature;
import org.jose4j.lang.JoseException;
import org.junit.jupiter.api.Test;

class PublishedKeysTest {
    private final SigningKey key = SigningKey.generate();
    private boolean reachable;

    @Test
    void theFirstTokenNeedsNoCallIfTheKeysWereFetchedAtTheStart() throws JoseException {
        reachable = true;
        PublishedKeys keys = new PublishedKeys("keys", _ -> response()).prefetched();
        reachable = false;

        assertThat(keys.resolveKey(token(), List.of()).getAlgorithm()).isEqualTo("EC");
    }

    @Test
    void theFirstTokenFetchesTheKeysIfTheIssuerWasUnreachableAtTheStart() throws JoseException {
        reachable = false;
        PublishedKeys keys = new PublishedKeys("keys", _ -> response()).prefetched();
        reachable = true;

        assertThat(keys.resolveKey(token(), List.of()).getAlgorithm()).isEqualTo("EC");
    }

    private SimpleResponse response() throws IOException {
        if (!reachable) {
            throw new IOException("connection refused");
        }
        return new Response(200, "OK", Map.of(), key.publicKeys());
    }

    private JsonWebSignature token() {
        JsonWebSignature token = new JsonWebSignature();
        token.setAlgorithmHeaderValue("ES256");
        token.setKeyIdHeaderValue(key.id());
        return token;
    }
}
