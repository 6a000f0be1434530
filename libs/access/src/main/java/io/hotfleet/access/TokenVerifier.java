package io.hotfleet.access;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jose4j.jwa.AlgorithmConstraints;
import org.jose4j.jwa.AlgorithmConstraints.ConstraintType;
import org.jose4j.jws.AlgorithmIdentifiers;
import org.jose4j.jwt.JwtClaims;
import org.jose4j.jwt.MalformedClaimException;
import org.jose4j.jwt.NumericDate;
import org.jose4j.jwt.consumer.ErrorCodes;
import org.jose4j.jwt.consumer.InvalidJwtException;
import org.jose4j.jwt.consumer.JwtConsumer;
import org.jose4j.jwt.consumer.JwtConsumerBuilder;

/// Tells callers by their tokens, of whichever issuer. For many threads.
///
/// A signature costs some hundred microseconds, more than a report: a token that held is remembered until it ends.
public final class TokenVerifier {
    /// A remembered token takes about an eighth of this, so 512 MiB are enough for 100,000 agents.
    private static final int HEAP_BYTES_PER_TOKEN = 4_096;

    private static final int CLOCKS_DIFFER_SECONDS_MAX = 30;

    /// Public keys alone: with a secret that both ends know, who checks could also sign.
    private static final AlgorithmConstraints ALGORITHMS = new AlgorithmConstraints(
            ConstraintType.PERMIT,
            AlgorithmIdentifiers.ECDSA_USING_P256_CURVE_AND_SHA256,
            AlgorithmIdentifiers.ECDSA_USING_P384_CURVE_AND_SHA384,
            AlgorithmIdentifiers.ECDSA_USING_P521_CURVE_AND_SHA512,
            AlgorithmIdentifiers.EDDSA,
            AlgorithmIdentifiers.RSA_USING_SHA256,
            AlgorithmIdentifiers.RSA_USING_SHA384,
            AlgorithmIdentifiers.RSA_USING_SHA512,
            AlgorithmIdentifiers.RSA_PSS_USING_SHA256,
            AlgorithmIdentifiers.RSA_PSS_USING_SHA384,
            AlgorithmIdentifiers.RSA_PSS_USING_SHA512);

    /// Reads who a token says it is from, and believes nothing.
    static final JwtConsumer UNCHECKED = new JwtConsumerBuilder()
            .setSkipAllValidators()
            .setDisableRequireSignature()
            .setSkipSignatureVerification()
            .build();

    private final Map<String, TokenIssuer> issuers;
    private final Map<String, JwtConsumer> checks;
    private final long rememberedMax;

    /// By the token's hash, which is much shorter.
    private final Map<String, Known> remembered = new ConcurrentHashMap<>();

    private long prunedSeconds;

    private record Known(Caller caller, long endSeconds) {}

    public TokenVerifier(List<TokenIssuer> issuers) {
        this(issuers, Runtime.getRuntime().maxMemory() / HEAP_BYTES_PER_TOKEN);
    }

    TokenVerifier(List<TokenIssuer> issuers, long rememberedMax) {
        this.rememberedMax = rememberedMax;
        this.issuers = issuers.stream().collect(Collectors.toMap(TokenIssuer::name, Function.identity()));
        this.checks = issuers.stream().collect(Collectors.toMap(TokenIssuer::name, TokenVerifier::check));
    }

    private static JwtConsumer check(TokenIssuer issuer) {
        return new JwtConsumerBuilder()
                .setExpectedAudience(issuer.audience())
                .setRequireExpirationTime()
                .setRequireSubject()
                .setAllowedClockSkewInSeconds(CLOCKS_DIFFER_SECONDS_MAX)
                .setJwsAlgorithmConstraints(ALGORITHMS)
                .setVerificationKeyResolver(issuer.keys())
                .build();
    }

    /// Who has a token that held before, without any work.
    public Optional<Caller> known(String token) {
        Known known = remembered.get(Proof.hash(token));
        return known != null && NumericDate.now().getValue() < known.endSeconds
                ? Optional.of(known.caller)
                : Optional.empty();
    }

    /// May ask the issuer for its keys, and wait for them.
    ///
    /// @throws TokenRefused if it proves nothing
    /// @throws TokenUndecided if the issuer does not answer
    public Caller verify(String token) {
        try {
            TokenIssuer issuer = Optional.ofNullable(
                            UNCHECKED.processToClaims(token).getIssuer())
                    .flatMap(this::issuerNamed)
                    .orElseThrow(() -> new TokenRefused("The token's issuer is not trusted by this service."));
            JwtClaims claims = checks.get(issuer.name()).processToClaims(token);
            if (claims.getJwtId() != null && issuer.revoked().contains(claims.getJwtId())) {
                throw new TokenRefused("The token has been revoked.");
            }
            Caller caller = issuer.mapping().caller(claims);
            remember(token, new Known(caller, claims.getExpirationTime().getValue()));
            return caller;
        } catch (InvalidJwtException e) {
            if (e.getCause() instanceof TokenUndecided undecided) {
                throw undecided;
            }
            if (e.getCause() instanceof TokenRefused refused) {
                throw refused;
            }
            if (e.getCause() != null && e.getCause().getCause() instanceof IOException) {
                throw new TokenUndecided("The keys of the token's issuer could not be fetched; try again.");
            }
            throw new TokenRefused(reason(e));
        } catch (MalformedClaimException e) {
            throw new TokenRefused("A claim of the token has the wrong type.");
        }
    }

    private Optional<TokenIssuer> issuerNamed(String name) {
        return Optional.ofNullable(issuers.get(name)).or(() -> issuers.values().stream()
                .filter(issuer -> issuer.isNewName().test(name))
                .findFirst());
    }

    /// If there is no room, the tokens of further machines are checked with each call. Forgetting others instead would
    /// save nothing, because machines call in turns. Any other token takes the place of an arbitrary one.
    private synchronized void remember(String token, Known known) {
        long now = NumericDate.now().getValue();
        if (remembered.size() >= rememberedMax && now != prunedSeconds) {
            prunedSeconds = now;
            remembered.values().removeIf(one -> one.endSeconds <= now);
        }
        if (remembered.size() >= rememberedMax) {
            if (known.caller.boundTo().isPresent()) {
                return;
            }
            remembered.remove(remembered.keySet().iterator().next());
        }
        remembered.put(Proof.hash(token), known);
    }

    private static String reason(InvalidJwtException e) {
        if (e.hasErrorCode(ErrorCodes.EXPIRED)) {
            return "The token has expired.";
        }
        if (e.hasErrorCode(ErrorCodes.AUDIENCE_INVALID) || e.hasErrorCode(ErrorCodes.AUDIENCE_MISSING)) {
            return "The token was issued for a different audience.";
        }
        return "The token is malformed, or its signature is not valid for its issuer.";
    }
}
