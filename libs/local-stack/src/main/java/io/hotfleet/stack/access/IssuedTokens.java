package io.hotfleet.stack.access;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.hotfleet.access.Caller;
import io.hotfleet.access.SigningKey;
import io.hotfleet.stack.Failure;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.UnaryOperator;

/// Makes tokens for others, and takes them back. Those that have ended are forgotten.
public record IssuedTokens(KeyStore store) {
    static final int IN_FORCE_MAX = 5_000;
    private static final int ID_BEGIN = "00000000-0000-0000-0000-".length();
    /// Services take a token for a little longer than it says, and must know for as long that it was revoked.
    private static final Duration CLOCKS_DIFFER_MAX = Duration.ofMinutes(1);

    private static final JsonMapper JSON = JsonMapper.builder().build();

    /// @throws Failure if there is no key yet
    public String issue(Caller caller, Duration validity) {
        return issue("the token", caller, validity, IN_FORCE_MAX);
    }

    /// The limit on tokens does not apply, because a link is the way in when everything else fails.
    String issueForLink(Caller caller, Duration validity) {
        return issue("a sign-in link with the token", caller, validity, Integer.MAX_VALUE);
    }

    private String issue(String what, Caller caller, Duration validity, int inForceMax) {
        SigningKey key = key(store.read());
        String id = UUID.randomUUID().toString().substring(ID_BEGIN);
        IssuedToken token = IssuedToken.of(id, caller, Instant.now().plus(validity), key.id());
        change(tokens -> {
            if (tokens.size() >= inForceMax) {
                throw Failure.of("the limit of %,d unexpired tokens is reached; reuse a token, or use an identity"
                                .formatted(IN_FORCE_MAX)
                        + " provider");
            }
            List<IssuedToken> more = new ArrayList<>(tokens);
            more.add(token);
            return more;
        });
        store.log("issued %s %s for %s: roles %s, fleets %s, until %s"
                .formatted(what, id, token.name(), token.roles(), token.fleets(), token.end()));
        return key.token(id, caller, validity);
    }

    /// Those that have not ended, the oldest first.
    public List<IssuedToken> list() {
        return inForce(store.read());
    }

    /// Services refuse it as soon as they have read that.
    ///
    /// @throws Failure if there is none with this id
    public void revoke(String id) {
        change(tokens -> {
            IssuedToken found = find(tokens, id);
            return tokens.stream()
                    .map(token -> token.equals(found) ? token.takenBack() : token)
                    .toList();
        });
        store.log("revoked the token " + id);
    }

    /// Ends every token that is not listed, and signs with a new key from now on. No service may be running, because
    /// it would not know that key yet.
    public void endUnlisted() {
        store.change(files -> withNewKey(files, inForce(files)));
        store.log("replaced the signing key; the earlier keys verify only the listed tokens");
    }

    /// The same for a list of unknown age, whose tokens may have been revoked since. Each is refused until somebody
    /// calls [#allow].
    public void suspendAll() {
        store.change(files -> withNewKey(files, List.of()));
        store.log("replaced the signing key, and suspended all tokens");
    }

    private static Map<KeyFile, String> withNewKey(Map<KeyFile, String> files, List<IssuedToken> allowed) {
        PublicKeys closed = PublicKeys.of(files).with(key(files)).onlyFor(allowed);
        files.put(KeyFile.PUBLIC, closed.text(List.of()));
        files.put(KeyFile.SIGNING, SigningKey.generate().secret());
        return published(files);
    }

    /// The ids of the listed tokens that wait for [#allow].
    public List<String> suspended() {
        Map<KeyFile, String> files = store.read();
        PublicKeys keys = PublicKeys.of(files);
        return inForce(files).stream()
                .filter(token -> !token.revoked() && keys.suspends(token))
                .map(IssuedToken::id)
                .toList();
    }

    /// Makes a suspended token valid again.
    ///
    /// @throws Failure if there is none with this id, or it has been revoked
    public void allow(String id) {
        store.change(files -> {
            IssuedToken token = find(inForce(files), id);
            if (token.revoked()) {
                throw Failure.badInput("token %s has been revoked; create a new one".formatted(id));
            }
            files.put(KeyFile.PUBLIC, PublicKeys.of(files).allowing(token).text(List.of()));
            return published(files);
        });
        store.log("allowed the token " + id);
    }

    private static IssuedToken find(List<IssuedToken> tokens, String id) {
        return tokens.stream()
                .filter(token -> token.id().equals(id))
                .findAny()
                .orElseThrow(() -> Failure.badInput(
                        "token %s does not exist or has expired; --list shows all tokens".formatted(id)));
    }

    private void change(UnaryOperator<List<IssuedToken>> change) {
        store.change(files -> published(files, change.apply(inForce(files))));
    }

    /// The tokens of those keys are listed as revoked.
    static Map<KeyFile, String> withoutFormerKeys(Map<KeyFile, String> files) {
        String present = key(files).id();
        files.remove(KeyFile.PUBLIC);
        return published(
                files,
                inForce(files).stream()
                        .map(token -> present.equals(token.key()) ? token : token.takenBack())
                        .toList());
    }

    /// What services go by follows from the key and the tokens.
    static Map<KeyFile, String> published(Map<KeyFile, String> files) {
        return published(files, inForce(files));
    }

    private static Map<KeyFile, String> published(Map<KeyFile, String> files, List<IssuedToken> tokens) {
        List<String> revoked = tokens.stream()
                .filter(IssuedToken::revoked)
                .map(IssuedToken::id)
                .toList();
        Map<KeyFile, String> changed = new EnumMap<>(files);
        changed.put(KeyFile.PUBLIC, PublicKeys.of(files).with(key(files)).text(revoked));
        try {
            changed.put(KeyFile.TOKENS, JSON.writeValueAsString(tokens));
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("Cannot write the list of tokens as JSON", e);
        }
        return changed;
    }

    private static List<IssuedToken> inForce(Map<KeyFile, String> files) {
        try {
            IssuedToken[] all = JSON.readValue(files.getOrDefault(KeyFile.TOKENS, "[]"), IssuedToken[].class);
            Instant ended = Instant.now().minus(CLOCKS_DIFFER_MAX);
            return List.of(all).stream()
                    .filter(token -> token.end().isAfter(ended))
                    .toList();
        } catch (JsonProcessingException e) {
            throw Failure.of("cannot read " + KeyFile.TOKENS.file(), e);
        }
    }

    static SigningKey key(Map<KeyFile, String> files) {
        String key = files.get(KeyFile.SIGNING);
        if (key == null) {
            throw Failure.of("there is no signing key yet; run hotfleet up to create it");
        }
        try {
            return SigningKey.of(key);
        } catch (IllegalArgumentException e) {
            throw Failure.of("cannot read " + KeyFile.SIGNING.file(), e);
        }
    }
}
