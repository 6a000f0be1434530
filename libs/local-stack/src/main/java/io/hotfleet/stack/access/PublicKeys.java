package io.hotfleet.stack.access;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hotfleet.access.SigningKey;
import io.hotfleet.access.TokenIssuer;
import io.hotfleet.stack.Failure;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// The keys that services believe: the one that signs, and those before and after it.
///
/// @param byId JWKs
record PublicKeys(Map<String, JsonNode> byId) {
    private static final JsonMapper JSON = JsonMapper.builder().build();

    static PublicKeys of(Map<KeyFile, String> files) {
        return new PublicKeys(read(files.getOrDefault(KeyFile.PUBLIC, "{}")));
    }

    PublicKeys with(SigningKey key) {
        Map<String, JsonNode> more = new TreeMap<>(byId);
        more.putAll(read(key.publicKeys()));
        return new PublicKeys(more);
    }

    /// Each key then verifies only those of these tokens that it may have signed.
    PublicKeys onlyFor(List<IssuedToken> tokens) {
        Map<String, JsonNode> closed = new TreeMap<>();
        byId.forEach((id, key) -> {
            ObjectNode copy = key.deepCopy();
            ArrayNode listed = copy.putArray(TokenIssuer.ONLY_FOR);
            tokens.stream().filter(token -> mayHaveSigned(id, token)).forEach(token -> listed.add(token.id()));
            closed.put(id, copy);
        });
        return new PublicKeys(closed);
    }

    /// Whether a key that verifies only some tokens may have signed this one, and does not verify it.
    boolean suspends(IssuedToken token) {
        return byId.keySet().stream().anyMatch(id -> suspends(id, token));
    }

    PublicKeys allowing(IssuedToken token) {
        Map<String, JsonNode> allowing = new TreeMap<>();
        byId.forEach((id, key) -> {
            ObjectNode copy = key.deepCopy();
            if (suspends(id, token)) {
                copy.withArrayProperty(TokenIssuer.ONLY_FOR).add(token.id());
            }
            allowing.put(id, copy);
        });
        return new PublicKeys(allowing);
    }

    private boolean suspends(String keyId, IssuedToken token) {
        JsonNode listed = byId.get(keyId).path(TokenIssuer.ONLY_FOR);
        return mayHaveSigned(keyId, token)
                && listed.isArray()
                && listed.valueStream().noneMatch(id -> id.asText().equals(token.id()));
    }

    private static boolean mayHaveSigned(String keyId, IssuedToken token) {
        return token.key() == null || token.key().equals(keyId);
    }

    /// @param revoked ids of tokens
    String text(List<String> revoked) {
        ObjectNode set = JSON.createObjectNode();
        set.putArray("keys").addAll(byId.values());
        revoked.forEach(set.putArray(TokenIssuer.REVOKED)::add);
        return set.toString();
    }

    private static Map<String, JsonNode> read(String text) {
        try {
            Map<String, JsonNode> keys = new TreeMap<>();
            JSON.readTree(text)
                    .path("keys")
                    .forEach(key -> keys.put(key.path("kid").asText(), key));
            return keys;
        } catch (JsonProcessingException e) {
            throw Failure.of("cannot read " + KeyFile.PUBLIC.file(), e);
        }
    }
}
